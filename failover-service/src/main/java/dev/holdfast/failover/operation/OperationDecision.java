package dev.holdfast.failover.operation;

import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.operation.Operation;
import dev.holdfast.model.operation.OperationStep;
import java.util.List;

/**
 * The next state and actions of an operation.
 *
 * @param operation the operation to store; the input operation if nothing changes
 * @param journal the events to record with it, oldest first; empty if and only if nothing changes
 * @param actions the actions to perform after the operation is stored
 * @param transitions the applied transitions, in order
 */
public record OperationDecision(
        Operation operation, List<JournalEntry> journal, List<Action> actions, List<AppliedTransition> transitions) {

    public OperationDecision {
        journal = List.copyOf(journal);
        actions = List.copyOf(actions);
        transitions = List.copyOf(transitions);
    }

    /** Returns whether there is anything to store. */
    public boolean hasChanges() {
        return !transitions.isEmpty();
    }

    /** A transition that was applied. */
    public sealed interface AppliedTransition {}

    public record StepChanged(StepTransition transition, OperationStep before, OperationStep after)
            implements AppliedTransition {}

    public record OperationChanged(OperationTransition transition, Operation after) implements AppliedTransition {}
}
