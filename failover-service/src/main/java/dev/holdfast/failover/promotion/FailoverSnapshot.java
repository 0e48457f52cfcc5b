package dev.holdfast.failover.promotion;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.operation.Operation;
import dev.holdfast.model.replication.FailoverPolicy;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.topology.NodeId;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Every fact that a decision on a cluster's primary rests on.
 *
 * @param now by the store's clock
 * @param members as declared
 * @param reports the newest report of each agent, as far as one was ever got
 * @param verdict what the quorum of observers holds of {@code record.reign().primary()}
 * @param paused nothing begins by itself
 * @param parameters of the servers, as declared
 * @param verification what came of the newest {@code Verify}, if it was of this epoch
 * @param failingSince when an UNHEALTHY primary last passed a health check; empty for any other verdict
 * @param looked whether the cluster has been looked through in this epoch, or needs not be
 * @param operation that runs on the cluster, such as a rolling restart
 */
public record FailoverSnapshot(
        Instant now,
        FailoverPolicy policy,
        PrimaryRecord record,
        List<Member> members,
        Map<NodeId, AgentReport> reports,
        HealthStatus verdict,
        boolean paused,
        Optional<Verification> verification,
        Optional<OperatorRequest> request,
        Map<String, String> parameters,
        Optional<Instant> failingSince,
        boolean looked,
        Optional<Operation> operation) {

    public FailoverSnapshot {
        members = List.copyOf(members);
        reports = Map.copyOf(reports);
        parameters = Map.copyOf(parameters);
    }

    /** Of a cluster that declares no parameters, is not to be looked through, and has no operation. */
    public FailoverSnapshot(
            Instant now,
            FailoverPolicy policy,
            PrimaryRecord record,
            List<Member> members,
            Map<NodeId, AgentReport> reports,
            HealthStatus verdict,
            boolean paused,
            Optional<Verification> verification,
            Optional<OperatorRequest> request) {
        this(
                now,
                policy,
                record,
                members,
                reports,
                verdict,
                paused,
                verification,
                request,
                Map.of(),
                Optional.empty(),
                true,
                Optional.empty());
    }

    /** Whether a row written through the primary of the epoch was read back. */
    public record Verification(long epoch, boolean passed, String detail) {}

    FailoverSnapshot with(PrimaryRecord next) {
        return with(next, reports, verdict, request);
    }

    /** As it would be if the primary were found lost now. */
    FailoverSnapshot withoutPrimary() {
        Map<NodeId, AgentReport> others = new HashMap<>(reports);
        others.computeIfPresent(
                record.reign().primary(), (node, report) -> report.with(new AgentReport.Hearing(report.age(), true)));
        return with(record, others, HealthStatus.UNHEALTHY, request);
    }

    FailoverSnapshot withoutRequest() {
        return with(record, reports, verdict, Optional.empty());
    }

    private FailoverSnapshot with(
            PrimaryRecord next, Map<NodeId, AgentReport> told, HealthStatus held, Optional<OperatorRequest> asked) {
        return new FailoverSnapshot(
                now,
                policy,
                next,
                members,
                told,
                held,
                paused,
                verification,
                asked,
                parameters,
                failingSince,
                looked,
                operation);
    }
}
