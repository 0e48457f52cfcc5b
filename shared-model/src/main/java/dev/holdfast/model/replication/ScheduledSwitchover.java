package dev.holdfast.model.replication;

import dev.holdfast.model.id.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * A switchover that an operator has scheduled.
 *
 * @param at when it is due
 * @param from the primary to replace; the schedule is void once another node is primary
 * @param target the requested candidate; empty for the best standby at that time
 * @param by the operator
 * @param reason may be empty
 * @param force whether to proceed even if failover slots are lost; empty means false
 */
public record ScheduledSwitchover(
        Instant at, NodeId from, Optional<NodeId> target, String by, String reason, Optional<Boolean> force) {

    /** Creates a schedule that is not forced. */
    public ScheduledSwitchover(Instant at, NodeId from, Optional<NodeId> target, String by, String reason) {
        this(at, from, target, by, reason, Optional.empty());
    }
}
