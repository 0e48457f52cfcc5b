package dev.holdfast.model.postgres;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Conditions on a node that health checks do not see, and that affect failover.
 *
 * @param writesStalledFor how long the node's storage has completed no write; empty until the agent's write timeout has passed
 * @param applyDelay {@code recovery_min_apply_delay}; zero if replay is not delayed
 * @param logicalSlots names of the logical replication slots that the node has as the primary, or would have after promotion
 * @param commandFailure the error of a command that has failed repeatedly within the last minutes
 * @param blockedReason a fault that would make the node fail its part in a failover, as a phrase that follows the node's name
 * @param confirmed the highest WAL position that the agent has seen the synchronous quorum confirm to this node as the primary
 * @param diskUsedPercent how full the file system of the data or of the WAL is, whichever is fuller; empty if unknown
 */
public record NodeConditions(
        Optional<Duration> writesStalledFor,
        Duration applyDelay,
        List<String> logicalSlots,
        Optional<String> commandFailure,
        Optional<String> blockedReason,
        Optional<WalPosition> confirmed,
        Optional<Integer> diskUsedPercent) {

    public static final NodeConditions NONE = new NodeConditions(
            Optional.empty(),
            Duration.ZERO,
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    public NodeConditions {
        applyDelay = requireNonNullElse(applyDelay, Duration.ZERO);
        logicalSlots = List.copyOf(requireNonNullElse(logicalSlots, List.of()));
    }
}
