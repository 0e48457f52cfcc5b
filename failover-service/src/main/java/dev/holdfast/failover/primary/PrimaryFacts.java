package dev.holdfast.failover.primary;

import dev.holdfast.failover.promotion.AgentReport;
import dev.holdfast.failover.promotion.Appointment;
import dev.holdfast.failover.promotion.FailoverSnapshot;
import dev.holdfast.failover.promotion.FailoverSnapshot.Verification;
import dev.holdfast.failover.promotion.Member;
import dev.holdfast.failover.promotion.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.operation.Operation;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPolicy;
import dev.holdfast.model.replication.PauseEverywhere;
import dev.holdfast.model.replication.PostgresSettings;
import dev.holdfast.model.replication.WebhookSettings;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.HealthCheck;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What is known of a cluster with a replicated database, as the decider takes it.
 *
 * @param failingSince when an UNHEALTHY primary last passed a health check; empty for any other verdict, and
 *     where it doesn't matter
 * @param looked whether the cluster has been looked through in this epoch, or needs not be
 * @param operation that runs on the cluster; empty when none does, and where it doesn't matter
 */
record PrimaryFacts(
        Instant now,
        ClusterState.Members cluster,
        Map<NodeId, AgentReport> reports,
        Optional<Verification> verification,
        Optional<ClusterPrimary.Pause> pausedEverywhere,
        Optional<OperatorRequest> request,
        Optional<Instant> failingSince,
        boolean looked,
        Optional<Operation> operation) {

    /** What the store knows by itself. */
    static PrimaryFacts of(StateView view, ClusterState.Members cluster, Map<NodeId, AgentReport> reports) {
        return new PrimaryFacts(
                view.now(),
                cluster,
                reports,
                Optional.empty(),
                view.pauseEverywhere().map(PauseEverywhere::pause),
                Optional.empty(),
                failingSince(view, cluster),
                true,
                view.activeOperations().stream()
                        .filter(operation ->
                                operation.cluster().equals(cluster.cluster().id()))
                        .findFirst());
    }

    PrimaryFacts knowing(Optional<Verification> newest, boolean isLooked) {
        return new PrimaryFacts(
                now, cluster, reports, newest, pausedEverywhere, request, failingSince, isLooked, operation);
    }

    PrimaryFacts asking(OperatorRequest asked) {
        return new PrimaryFacts(
                now,
                cluster,
                reports,
                verification,
                pausedEverywhere,
                Optional.of(asked),
                failingSince,
                looked,
                operation);
    }

    /**
     * Reckoned back from the verdict, for the observers' clocks may differ. One that was cut off may have seen failures for hours:
     * no more counts than it takes at most to notice one.
     */
    private static Optional<Instant> failingSince(StateView view, ClusterState.Members cluster) {
        Duration most = cluster.cluster()
                .settings()
                .check()
                .everywhere()
                .map(HealthCheck::detection)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return cluster.primary()
                .flatMap(primary -> cluster.healthOf(primary.record().reign().primary()))
                .filter(health -> health.status() == HealthStatus.UNHEALTHY)
                .map(health -> view.opinionsOn(health.node()).stream()
                        .map(NodeOpinion::failedFor)
                        .map(failedFor -> failedFor.compareTo(most) < 0 ? failedFor : most)
                        .max(Comparator.naturalOrder())
                        .map(health.since()::minus)
                        .orElse(health.since())
                        // The node may have failed just after the check before the first failed one.
                        .minus(cluster.cluster().settings().check().interval()));
    }

    FailoverPolicy policy() {
        return cluster.cluster().settings().failover().orElseThrow();
    }

    /** A node that is not in service is no candidate, and goes on as a standby. */
    List<Member> members() {
        return cluster.nodes().stream()
                .map(node ->
                        new Member(node.id(), node.region(), node.failover().priority(), isNoCandidate(node)))
                .toList();
    }

    private static boolean isNoCandidate(Node node) {
        return node.failover().nofailover() || node.adminState() != AdminState.ENABLED;
    }

    HealthStatus verdict(NodeId node) {
        return cluster.healthOf(node).map(NodeHealth::status).orElse(HealthStatus.UNKNOWN);
    }

    Map<NodeId, HealthStatus> verdicts() {
        Map<NodeId, HealthStatus> verdicts = new HashMap<>();
        cluster.nodes().forEach(node -> verdicts.put(node.id(), verdict(node.id())));
        return verdicts;
    }

    /** Who is to be the first primary. */
    Appointment appointment() {
        Optional<WebhookSettings> service = cluster.cluster().settings().webhook();
        return service.isPresent()
                ? Appointment.ofService(
                        now, cluster.cluster().version(), service.get().primary(), members(), verdicts())
                : Appointment.decide(now, policy(), members(), reports, verdicts());
    }

    /** Who is to be the primary in place of a record that can't be relied on. */
    Appointment appointmentAnew() {
        return Appointment.anew(now, policy(), members(), reports, verdicts());
    }

    /** Why nothing begins by itself, here or anywhere. */
    Optional<ClusterPrimary.Pause> pause(ClusterPrimary primary) {
        return primary.paused().or(() -> pausedEverywhere);
    }

    FailoverSnapshot snapshot(ClusterPrimary primary) {
        return new FailoverSnapshot(
                now,
                policy(),
                primary.record(),
                members(),
                reports,
                verdict(primary.record().reign().primary()),
                pause(primary).isPresent(),
                verification,
                request,
                parameters(),
                failingSince,
                looked,
                operation);
    }

    /** Of PostgreSQL servers, as declared. */
    Map<String, String> parameters() {
        return cluster.cluster()
                .settings()
                .postgresql()
                .map(PostgresSettings::parameters)
                .orElse(Map.of());
    }
}
