package dev.holdfast.platform.operation;

import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationStep;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * The next state of an operation, and what to do after it has been stored.
 *
 * @param journal the events to record, oldest first; empty if and only if the operation is unchanged
 * @param endedAttempts the steps whose attempt or wait ended in this decision
 * @param childrenToStart child operations that do not exist yet, by ID
 */
public record OperationDecision<A>(
        Instant now,
        Operation operation,
        List<JournalEntry> journal,
        List<OperationStep> endedAttempts,
        List<A> actions,
        Map<OperationId, OperationDefinition> childrenToStart,
        List<OperationId> childrenToCancel) {

    public boolean hasChanges() {
        return !journal.isEmpty();
    }
}
