package dev.holdfast.model.postgres;

import static java.util.Objects.requireNonNullElse;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Conditions on a node that health checks do not see, and that affect failover.
 *
 * @param writesStalledFor time for which storage has completed no write. Absent until the agent's write timeout has
 *     passed.
 * @param applyDelay value of {@code recovery_min_apply_delay}
 * @param logicalSlots logical replication slots that the node has as the primary, or would keep if it were promoted
 * @param commandFailure error of a command that has failed repeatedly. Absent if there is none.
 * @param problems problems that the agent currently detects. Each is a readiness condition and fires
 *     {@code NODE_PROBLEM}.
 * @param confirmed highest WAL position that the agent has seen the synchronous quorum confirm to this node as the
 *     primary
 * @param diskUsedPercent usage of the file system of the data or the WAL, whichever is fuller. Absent if unknown.
 * @param positionUnknownFor time for which the agent has seen no running server with a known WAL position. Zero if it
 *     sees one.
 * @param subscriptions names of the enabled logical replication subscriptions
 * @param replicationSlots persistent replication slots of the server, sorted by name. Absent, rather than empty, if
 *     they could not be read.
 * @param writeEvidence what the agent has seen of the ability to commit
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
        Optional<List<ReplicationSlot>> replicationSlots,
        WriteEvidence writeEvidence)
        implements NodeConditionsBuilder.With {

    public static final NodeConditions NONE = NodeConditionsBuilder.builder()
            .applyDelay(Duration.ZERO)
            .logicalSlots(List.of())
            .problems(List.of())
            .positionUnknownFor(Duration.ZERO)
            .subscriptions(List.of())
            .writeEvidence(WriteEvidence.NONE)
            .build();

    public NodeConditions {
        applyDelay = requireNonNullElse(applyDelay, Duration.ZERO);
        logicalSlots = List.copyOf(requireNonNullElse(logicalSlots, List.of()));
        positionUnknownFor = requireNonNullElse(positionUnknownFor, Duration.ZERO);
        writeEvidence = requireNonNullElse(writeEvidence, WriteEvidence.NONE);
        subscriptions = List.copyOf(requireNonNullElse(subscriptions, List.of()));
        problems = List.copyOf(requireNonNullElse(problems, List.of()));
        replicationSlots = replicationSlots.map(List::copyOf);
    }

    /** Returns whether the agent reports a problem of this type. */
    public boolean has(NodeProblem.Type type) {
        return problems.stream().anyMatch(problem -> problem.type() == type);
    }
}
