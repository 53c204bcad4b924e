package io.vapscan.triage;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * A regular expression of RE2's, matched against a whole text in any case, as Kubescape compares names. Most are plain names, or
 * begin with one: that much is compared letter by letter.
 */
final class NamePattern {

    private static final String SPECIAL = "\\.+*?()|[]{}^$";
    private static final char KELVIN = 0x212a;
    private static final char LONG_S = 0x17f;

    /** What all texts begin with that match, {@link #folded}. */
    private final String prefix;

    /** Null where the prefix is all. */
    private final @Nullable Pattern pattern;

    private NamePattern(String prefix, @Nullable Pattern pattern) {
        this.prefix = folded(prefix);
        this.pattern = pattern;
    }

    /**
     * Compiles.
     *
     * @param what which field it is from, for the message
     * @throws MalformedException for what is no expression
     */
    static NamePattern of(String what, String expression) throws MalformedException {
        StringBuilder plain = new StringBuilder();
        if (readPlain(expression, plain)) {
            return new NamePattern(plain.toString(), null);
        }
        // The last letter may be repeated, or left out; alternatives and groups may do without any.
        boolean isSure = !plain.isEmpty() && expression.indexOf('|') < 0 && expression.indexOf(')') < 0;
        try {
            return new NamePattern(
                    plain.substring(0, isSure ? plain.length() - 1 : 0),
                    Pattern.compile("(?:" + expression + ")", Pattern.CASE_INSENSITIVE));
        } catch (PatternSyntaxException malformed) {
            throw new MalformedException(
                    what + ": " + expression + " is no regular expression: " + malformed.getDescription());
        }
    }

    /** Appends the ASCII text that an expression begins with; whether that is all of it. */
    private static boolean readPlain(String expression, StringBuilder out) {
        int at = 0;
        while (at < expression.length()) {
            boolean escaped = expression.charAt(at) == '\\' && at + 1 < expression.length();
            at += escaped ? 2 : 1;
            char c = expression.charAt(at - 1);
            if (c > '~' || escaped != isSpecial(c)) {
                return false;
            }
            out.append(c);
        }
        return true;
    }

    private static boolean isSpecial(char c) {
        return SPECIAL.indexOf(c) >= 0;
    }

    /** The expression that matches that text. */
    static String quoted(String text) {
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < text.length(); i++) {
            out.append(isSpecial(text.charAt(i)) ? "\\" : "").append(text.charAt(i));
        }
        return out.toString();
    }

    /** The text with small letters for all that RE2 takes for letters of ASCII in another case. */
    static String folded(String text) {
        char[] chars = text.toCharArray();
        for (int i = 0; i < chars.length; i++) {
            chars[i] = folded(chars[i]);
        }
        return new String(chars);
    }

    private static char folded(char c) {
        if (c == LONG_S) {
            return 's';
        }
        return c <= 'Z' || c == KELVIN ? Character.toLowerCase(c) : c;
    }

    /** The one text that it matches, {@link #folded}; null where there may be others. */
    @Nullable
    String literal() {
        return pattern == null ? prefix : null;
    }

    boolean matches(String text) {
        for (int i = 0; i < prefix.length(); i++) {
            if (i == text.length() || folded(text.charAt(i)) != prefix.charAt(i)) {
                return false;
            }
        }
        return pattern == null ? text.length() == prefix.length() : pattern.matches(text);
    }
}
