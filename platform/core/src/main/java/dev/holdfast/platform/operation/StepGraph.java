package dev.holdfast.platform.operation;

import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The steps of an operation during one decision. Handlers see every change that the decision has made so far. */
public final class StepGraph {

    private final Operation operation;
    private final Map<String, OperationStep> steps = new LinkedHashMap<>();
    private final Map<String, OperationStep> running = new LinkedHashMap<>();
    private boolean failed;

    StepGraph(Operation operation) {
        this.operation = operation;
        operation.steps().forEach(this::put);
    }

    /** Returns the operation as it was before this decision. */
    public Operation operation() {
        return operation;
    }

    /** Returns a copy of the steps, in dependency order. */
    public List<OperationStep> steps() {
        return List.copyOf(steps.values());
    }

    public Optional<OperationStep> step(String id) {
        return Optional.ofNullable(steps.get(id));
    }

    public List<OperationStep> running() {
        return List.copyOf(running.values());
    }

    /** Returns whether the operation is stopping early, because it was canceled or a step failed. */
    public boolean isStopping() {
        return failed || operation.state() == OperationState.CANCELLING;
    }

    /** Returns the ID of the child operation of the step's latest attempt, whether or not it exists. */
    public OperationId childId(OperationStep step) {
        return OperationId.derivedFrom(operation.id() + "/" + step.id() + "/" + step.attempts());
    }

    boolean dependenciesFinished(OperationStep step) {
        return step.dependsOn().stream()
                .allMatch(id -> step(id).orElseThrow().state().isFinal());
    }

    /** Returns the state of the operation that follows from its steps. */
    OperationState state() {
        boolean canceled = operation.state() == OperationState.CANCELLING;
        if (steps.values().stream().allMatch(step -> step.state().isFinal())) {
            return failed ? OperationState.FAILED : canceled ? OperationState.CANCELLED : OperationState.SUCCEEDED;
        }
        if (canceled) {
            return OperationState.CANCELLING;
        }
        boolean waiting = running.values().stream().anyMatch(OperationStep::awaitingApproval);
        return waiting ? OperationState.WAITING_FOR_OPERATOR : OperationState.RUNNING;
    }

    void put(OperationStep step) {
        steps.put(step.id(), step);
        failed |= step.state() == StepState.FAILED;
        if (step.state() == StepState.RUNNING) {
            running.put(step.id(), step);
        } else {
            running.remove(step.id());
        }
    }
}
