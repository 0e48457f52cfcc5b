package dev.holdfast.model.replication;

import dev.holdfast.model.id.Identity;
import dev.holdfast.model.id.NodeId;
import java.time.Instant;
import java.util.Optional;

/**
 * A switchover that an operator has scheduled.
 *
 * @param at scheduled start time
 * @param from primary to replace. The schedule is void if the primary changes first.
 * @param target node to promote. If absent, the best standby is chosen.
 * @param by user who scheduled the switchover
 * @param reason reason given. May be empty.
 * @param force whether it proceeds even if failover slots are lost. Absent means {@code false}.
 */
public record ScheduledSwitchover(
        @Identity Instant at,
        NodeId from,
        Optional<NodeId> target,
        String by,
        String reason,
        Optional<Boolean> force) {}
