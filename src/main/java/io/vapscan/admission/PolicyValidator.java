package io.vapscan.admission;

import io.vapscan.admission.Decision.Action;
import io.vapscan.admission.Decision.Outcome;
import io.vapscan.policy.Validation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Runs one policy with one param against one request: match conditions, validations, messages, audit annotations ({@code
 * plugin/policy/validating/validator.go}).
 */
final class PolicyValidator {

    private final CompiledPolicy policy;
    private final EvaluationScope scope;
    private final Detail detail;
    private final boolean ignore;

    /**
     * @param scope what validations read
     * @param detail what somebody wants to know
     */
    PolicyValidator(CompiledPolicy policy, EvaluationScope scope, Detail detail) {
        this.policy = policy;
        this.scope = scope;
        this.detail = detail;
        this.ignore = policy.policy().ignoresFailures();
    }

    /**
     * @param conditionsRequest the {@code request} that match conditions see: it names the resource of the request itself
     */
    Verdicts validate(RequestView conditionsRequest) {
        ConditionOutcome conditions = MatchConditions.of(policy, scope, conditionsRequest);
        if (conditions instanceof ConditionOutcome.Failed failed) {
            return Verdicts.gated(conditions, List.of(Decision.failure(failed.error(), ignore)));
        }
        if (conditions instanceof ConditionOutcome.Undecided undecided) {
            return Verdicts.gated(conditions, List.of(Decision.undecided(undecided.reason())));
        }
        if (conditions instanceof ConditionOutcome.NotMet) {
            return Verdicts.gated(conditions, List.of());
        }
        return judge(conditions);
    }

    private Verdicts judge(ConditionOutcome conditions) {
        Allowance fresh = Allowance.of(Budget.EVALUATION);
        ExpressionRun run = ExpressionEvaluator.run(policy.validations(), scope, fresh);
        ExpressionRun messages = messages(run);
        // What messages cost is told by what they cost when nothing stops them.
        ExpressionRun unstopped = messages.isWhole() ? messages : messages(fresh);
        ExpressionRun audit = run.isWhole() && !policy.auditAnnotations().isEmpty()
                ? ExpressionEvaluator.run(policy.auditAnnotations(), scope.withoutAuthorizer(), fresh)
                : new ExpressionRun(List.of(), run.allowance());
        List<Decision> decisions = audit.isWhole() ? decisions(run, messages) : List.of(stopped(audit));
        Costs costs = new Costs(run);
        Costs messageCosts = new Costs(unstopped);
        return new Verdicts(
                conditions,
                withCosts(decisions, costs, messageCosts),
                audit.isWhole() ? AuditAnnotations.of(policy, audit.results()) : List.of(),
                costs.total(),
                messageCosts.total());
    }

    /** All of them are evaluated, for what they cost counts; only those that somebody reads where all cannot use up the budget. */
    private ExpressionRun messages(ExpressionRun run) {
        if (!run.isWhole()) {
            return messages(Allowance.of(Budget.EVALUATION));
        }
        MessageBound bound = detail == Detail.COSTS ? null : policy.messageBoundIfAskedOften();
        if (bound == null || !bound.isWithin(scope.bound(), run.allowance().left())) {
            return messages(run.allowance());
        }
        @Nullable
        CompiledExpression[] read = new CompiledExpression[policy.messages().size()];
        for (int i = 0; i < read.length && detail == Detail.MESSAGES; i++) {
            ExpressionResult result = run.results().get(i);
            read[i] = result == null || Boolean.TRUE.equals(result.value())
                    ? null
                    : policy.messages().get(i);
        }
        return ExpressionEvaluator.run(Arrays.asList(read), scope.withoutAuthorizer(), run.allowance());
    }

    private ExpressionRun messages(Allowance allowance) {
        return ExpressionEvaluator.run(policy.messages(), scope.withoutAuthorizer(), allowance);
    }

    /** What a run that did not end comes to. */
    private Decision stopped(ExpressionRun run) {
        String unknown = run.undecided();
        return unknown == null ? Decision.failure(String.valueOf(run.aborted()), ignore) : Decision.undecided(unknown);
    }

    private List<Decision> decisions(ExpressionRun run, ExpressionRun messages) {
        List<Decision> out = new ArrayList<>(run.results().size());
        for (int i = 0; i < run.results().size(); i++) {
            ExpressionResult result = run.results().get(i);
            if (result != null) {
                out.add(decision(i, result, messages));
            }
        }
        return out;
    }

    private Decision decision(int index, ExpressionResult result, ExpressionRun messages) {
        if (result.unknown() != null) {
            return Decision.undecided(result.unknown()).at(index);
        }
        if (result.error() != null) {
            return Decision.failure(result.error(), ignore).at(index);
        }
        if (messages.undecided() != null) {
            return Decision.undecided(messages.undecided()).at(index);
        }
        if (messages.aborted() != null) {
            return Decision.failure("failed messageExpression: " + messages.aborted(), ignore)
                    .at(index);
        }
        if (Boolean.TRUE.equals(result.value())) {
            return new Decision(index, "", Action.ADMIT, Outcome.ADMIT, "", "", null, null);
        }
        Validation validation = policy.policy().validations().get(index);
        return new Decision(
                index,
                "",
                Action.DENY,
                Outcome.DENY,
                Messages.of(validation, messages.results().get(index)),
                validation.statusReason(),
                null,
                null);
    }

    /** Decisions say which validation they are about, and what it cost, if there is one for each. */
    private List<Decision> withCosts(List<Decision> decisions, Costs costs, Costs messageCosts) {
        List<Validation> validations = policy.policy().validations();
        if (decisions.size() != validations.size()) {
            return decisions;
        }
        List<Decision> out = new ArrayList<>(decisions.size());
        for (Decision decision : decisions) {
            int index = decision.index();
            out.add(decision.about(validations.get(index).expression(), costs.of(index), messageCosts.of(index)));
        }
        return out;
    }
}
