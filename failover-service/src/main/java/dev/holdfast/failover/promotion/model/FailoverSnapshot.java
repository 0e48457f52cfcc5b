package dev.holdfast.failover.promotion.model;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.PrimaryRecord;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All inputs of a decision about a cluster's primary.
 *
 * @param now the time by the store's clock
 * @param members the declared nodes
 * @param reports the latest report of each agent that has ever responded
 * @param verdict the observer quorum's verdict on the primary in {@code record}
 * @param paused whether automatic failover is paused
 * @param parameters the declared PostgreSQL parameters
 * @param verification the result of the latest {@code Verify} command, if it belongs to this epoch
 * @param failingSince when an UNHEALTHY primary last passed a health check; empty for any other verdict
 * @param consistencyChecked whether the consistency check of this epoch is done or not required
 * @param operation the operation running on the cluster, such as a rolling restart
 * @param holds what other operations need from the cluster
 * @param hasPoolers whether the cluster declares poolers, which a switchover pauses before it stops the primary
 * @param poolerPause the result of this controller's latest attempt to pause the poolers
 */
@RecordBuilder
public record FailoverSnapshot(
        Instant now,
        FailoverPolicy policy,
        PrimaryRecord record,
        List<Member> members,
        Map<NodeId, NodeObservation> reports,
        HealthStatus verdict,
        boolean paused,
        Optional<WriteVerification> verification,
        Optional<OperatorRequest> request,
        Map<String, String> parameters,
        Optional<Instant> failingSince,
        boolean consistencyChecked,
        Optional<ActiveOperation> operation,
        List<Hold> holds,
        boolean hasPoolers,
        Optional<PoolerPauseResult> poolerPause)
        implements FailoverSnapshotBuilder.With {

    /**
     * An unfinished operation on the cluster's nodes.
     *
     * @param running false while it waits for an operator or is being canceled
     */
    public record ActiveOperation(String id, String type, String startedBy, boolean running) {}

    public FailoverSnapshot {
        holds = List.copyOf(holds);
        members = List.copyOf(members);
        reports = Map.copyOf(reports);
        parameters = Map.copyOf(parameters);
    }

    /** The result of writing a test row on the epoch's primary and reading it back. */
    public record WriteVerification(long epoch, boolean passed, String detail) {}

    /**
     * The result of pausing the poolers for the switchover of an epoch.
     *
     * @param confirmed whether every declared pooler confirmed that it is paused
     */
    public record PoolerPauseResult(long epoch, boolean confirmed, String detail) {}

    public FailoverSnapshot with(PrimaryRecord next) {
        return withRecord(next);
    }

    /** Returns the snapshot as it would be if the primary failed now. */
    public FailoverSnapshot withFailedPrimary() {
        Map<NodeId, NodeObservation> others = new HashMap<>(reports);
        others.computeIfPresent(
                record.primaryState().primary(),
                (node, report) -> report.with(new NodeObservation.Freshness(report.age(), true)));
        return withReports(others).withVerdict(HealthStatus.UNHEALTHY);
    }

    public FailoverSnapshot withoutRequest() {
        return withRequest(Optional.empty());
    }
}
