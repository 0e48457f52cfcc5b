package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import java.util.List;
import java.util.Optional;

/**
 * A decision about a cluster's primary.
 *
 * @param before the record on which the decision was made
 * @param record the record to store before any command is sent, by compare-and-set on the token of {@code before}
 * @param commands the commands to send afterward; all carry the fencing token of {@code record}
 * @param events the events to journal with the record, oldest first
 * @param transitions the transitions that were applied, in order
 * @param blockedReason why the primary is not being replaced despite a problem
 * @param rejection why the operator's request was rejected
 */
public record FailoverDecision(
        PrimaryRecord before,
        PrimaryRecord record,
        List<NodeCommand> commands,
        List<FailoverEvent> events,
        List<FailoverTransition> transitions,
        Optional<Rejection> blockedReason,
        Optional<Rejection> rejection) {

    public FailoverDecision {
        commands = List.copyOf(commands);
        events = List.copyOf(events);
        transitions = List.copyOf(transitions);
    }

    /** Returns whether there is anything to store. */
    public boolean hasChanges() {
        return !before.equals(record);
    }
}
