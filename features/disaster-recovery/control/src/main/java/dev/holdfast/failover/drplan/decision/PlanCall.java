package dev.holdfast.failover.drplan.decision;

/** An action of one attempt at a step. A replica repeats it only until it has a final result. */
public record PlanCall(String step, int attempt, StepAction action) {

    /** Identifies the result of a call, whatever the arguments of its action. */
    public record Key(String step, int attempt, Class<? extends StepAction> type) {}

    public Key key() {
        return new Key(step, attempt, action.getClass());
    }
}
