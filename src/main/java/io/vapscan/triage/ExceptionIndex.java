package io.vapscan.triage;

import io.vapscan.object.Lists;
import io.vapscan.scan.ControlInfo;
import io.vapscan.scan.RuleResponse;
import io.vapscan.scan.ScannedObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Finds the exceptions in force that match a finding. There may be one for each object of a repository, so none is asked that names
 * another object, and none twice about one object or one rule. For one report; any thread may ask.
 */
final class ExceptionIndex {

    private final List<ExceptionPolicy> policies;
    private final Map<List<String>, List<Listed>> designators = new HashMap<>();
    private final Map<Integer, List<Integer>> byObject = new ConcurrentHashMap<>();
    private final Map<Rule, BitSet> byRule = new ConcurrentHashMap<>();

    /** A designator of the exception of that number. */
    private record Listed(Designator designator, int number) {}

    private record Rule(String controlId, String controlName, String name) {}

    /** Indexes those that have not expired by then. */
    ExceptionIndex(List<ExceptionPolicy> policies, Instant now) {
        this.policies = policies;
        for (int i = 0; i < policies.size(); i++) {
            if (now.isBefore(policies.get(i).expires())) {
                for (Designator designator : policies.get(i).designators()) {
                    designators
                            .computeIfAbsent(designator.key(), key -> new ArrayList<>(1))
                            .add(new Listed(designator, i));
                }
            }
        }
    }

    /** The numbers of those that match, from 0, in ascending order. */
    List<Integer> matching(ControlInfo control, RuleResponse response) {
        ScannedObject object = response.object();
        List<Integer> numbers =
                designators.isEmpty() ? List.of() : byObject.computeIfAbsent(object.ordinal(), ordinal -> of(object));
        if (numbers.isEmpty()) {
            return numbers;
        }
        BitSet ofRule = byRule.computeIfAbsent(
                new Rule(control.id(), control.name(), response.rule().name()), rule -> of(control, rule.name));
        return Lists.filtered(numbers, ofRule::get);
    }

    private List<Integer> of(ScannedObject object) {
        Set<Integer> numbers = new TreeSet<>();
        for (List<String> key : Designator.keys(object)) {
            for (Listed listed : designators.getOrDefault(key, List.of())) {
                if (listed.designator.matches(object)) {
                    numbers.add(listed.number);
                }
            }
        }
        return List.copyOf(numbers);
    }

    private BitSet of(ControlInfo control, String rule) {
        BitSet numbers = new BitSet();
        for (int i = 0; i < policies.size(); i++) {
            numbers.set(i, policies.get(i).isFor(control, rule));
        }
        return numbers;
    }
}
