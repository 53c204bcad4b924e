package io.vapscan.triage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** What is compared letter by letter comes to what RE2 says. */
class NamePatternTest {

    private static final String[] LETTERS = {"k", "K", "\u212a", "s", "\u017f", "i", "\u0130", ".", "-", "é", "É"};
    private static final String[] PARTS = "k K s S i - É . \\. \\- \\ * ? .* | ( ) )?( {0} [ks] \\w $ ^".split(" ");

    private final Random random = new Random(5);

    @Test
    void matchesAsTheExpressionDoes() throws MalformedException {
        int matched = 0;
        for (int i = 0; i < 20_000; i++) {
            String expression = some(PARTS, 4);
            try {
                matched += compare(expression, Pattern.compile("(?:" + expression + ")", Pattern.CASE_INSENSITIVE));
            } catch (PatternSyntaxException malformed) {
                assertThatThrownBy(() -> NamePattern.of("name", expression)).isInstanceOf(MalformedException.class);
            }
        }
        assertThat(matched).isGreaterThan(10_000);
    }

    private int compare(String expression, Pattern expected) throws MalformedException {
        NamePattern pattern = NamePattern.of("name", expression);
        int matched = 0;
        for (int i = 0; i < 30; i++) {
            String text = some(LETTERS, 3);
            boolean matches = expected.matches(text);
            assertThat(pattern.matches(text)).as("%s on %s", expression, text).isEqualTo(matches);
            if (pattern.literal() != null) {
                assertThat(NamePattern.folded(text).equals(pattern.literal())).isEqualTo(matches);
            }
            matched += matches ? 1 : 0;
        }
        return matched;
    }

    @Test
    void whatIsGeneratedCanBeLookedUp() throws MalformedException {
        assertThat(NamePattern.of("name", NamePattern.quoted("Job.v1-*")).literal())
                .isEqualTo("job.v1-*");
    }

    private String some(String[] parts, int most) {
        return random.ints(random.nextInt(most + 1), 0, parts.length)
                .mapToObj(i -> parts[i])
                .collect(Collectors.joining());
    }
}
