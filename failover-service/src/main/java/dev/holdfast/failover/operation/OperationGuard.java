package dev.holdfast.failover.operation;

import java.util.function.Predicate;

/** The guard conditions of operation transitions. */
enum OperationGuard {
    ALWAYS("always", progress -> true),
    OPERATOR_NEEDED("a step is waiting for an operator", OperationGuard::isOperatorNeeded),
    OPERATOR_NOT_NEEDED("no step is waiting for an operator", progress -> !isOperatorNeeded(progress)),
    FINISHED_WITH_FAILURE(
            "all steps have finished and at least one failed",
            progress -> progress.hasFinished() && progress.hasFailed()),
    FINISHED("all steps have finished", OperationProgress::hasFinished);

    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // The predicates are stateless.
    private final Predicate<OperationProgress> condition;

    OperationGuard(String description, Predicate<OperationProgress> condition) {
        this.description = description;
        this.condition = condition;
    }

    String description() {
        return description;
    }

    boolean holds(OperationProgress progress) {
        return condition.test(progress);
    }

    private static boolean isOperatorNeeded(OperationProgress progress) {
        return StepGuard.stepsWaitingForOperator(progress).findAny().isPresent();
    }
}
