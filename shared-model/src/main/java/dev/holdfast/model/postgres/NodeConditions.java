package dev.holdfast.model.postgres;

import static java.util.Objects.requireNonNullElse;

import io.soabase.recordbuilder.core.RecordBuilder;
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
 * @param problems every problem that the agent currently detects
 * @param confirmed the highest WAL position that the agent has seen the synchronous quorum confirm to this node as the primary
 * @param diskUsedPercent how full the file system of the data or of the WAL is, whichever is fuller; empty if unknown
 * @param positionUnknownFor how long the agent has seen no running server with a known WAL position; zero if it sees one
 * @param subscriptions names of the enabled logical replication subscriptions, as of the agent's last audit
 * @param replicationSlots the server's slots, ordered by name; empty, and not an empty list, if they could not be read
 */
@RecordBuilder
public record NodeConditions(
        Optional<Duration> writesStalledFor,
        Duration applyDelay,
        List<String> logicalSlots,
        Optional<String> commandFailure,
        List<NodeProblem> problems,
        Optional<WalPosition> confirmed,
        Optional<Integer> diskUsedPercent,
        Duration positionUnknownFor,
        List<String> subscriptions,
        Optional<List<ReplicationSlot>> replicationSlots)
        implements NodeConditionsBuilder.With {

    public static final NodeConditions NONE = new NodeConditions(
            Optional.empty(),
            Duration.ZERO,
            List.of(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Duration.ZERO,
            List.of(),
            Optional.empty());

    public NodeConditions {
        applyDelay = requireNonNullElse(applyDelay, Duration.ZERO);
        logicalSlots = List.copyOf(requireNonNullElse(logicalSlots, List.of()));
        positionUnknownFor = requireNonNullElse(positionUnknownFor, Duration.ZERO);
        subscriptions = List.copyOf(requireNonNullElse(subscriptions, List.of()));
        problems = List.copyOf(requireNonNullElse(problems, List.of()));
        replicationSlots = replicationSlots.map(List::copyOf);
    }

    /** Returns whether the agent reports a problem of this type. */
    public boolean has(NodeProblem.Type type) {
        return problems.stream().anyMatch(problem -> problem.type() == type);
    }
}
