package dev.holdfast.failover.primary;

import dev.holdfast.failover.promotion.BootstrapDecision;
import dev.holdfast.failover.promotion.model.FailoverSnapshot;
import dev.holdfast.failover.promotion.model.FailoverSnapshot.WriteVerification;
import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.objects.InitdbOptions;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.OperationState;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The known state of an active-passive cluster, from which the decider's snapshot is built.
 *
 * @param failingSince when an UNHEALTHY primary last passed a health check; empty for any other verdict, or if not
 *     needed
 * @param consistencyChecked whether the consistency check of this epoch is done or not required
 * @param operation the operation running on the cluster; empty if there is none, or if not needed
 * @param poolerPause the result of this replica's latest attempt to pause the poolers
 */
@RecordBuilder
public record PrimaryDecisionInput(
        Instant now,
        ClusterSnapshot cluster,
        Map<NodeId, NodeObservation> reports,
        Optional<WriteVerification> verification,
        Optional<ClusterPrimary.Pause> globalPause,
        Optional<OperatorRequest> request,
        Optional<Instant> failingSince,
        boolean consistencyChecked,
        Optional<FailoverSnapshot.ActiveOperation> operation,
        Optional<FailoverSnapshot.PoolerPauseResult> poolerPause)
        implements PrimaryDecisionInputBuilder.With {

    /** Builds the input from the store and the given reports. */
    public static PrimaryDecisionInput of(
            StateView view, ClusterSnapshot cluster, Map<NodeId, NodeObservation> reports) {
        return new PrimaryDecisionInput(
                view.now(),
                cluster,
                reports,
                Optional.empty(),
                view.globalPause().map(GlobalPause::pause),
                Optional.empty(),
                failingSince(view, cluster),
                true,
                view.activeOperations().stream()
                        .filter(operation -> operation.holdsAny(
                                OperationDefinition.nodeLocks(cluster.cluster().id())))
                        .map(operation -> new FailoverSnapshot.ActiveOperation(
                                operation.id().toString(),
                                operation.type(),
                                operation.startedBy(),
                                operation.state() == OperationState.RUNNING))
                        .findFirst(),
                Optional.empty());
    }

    /** Builds the input from cached state. It omits what only a transaction needs. */
    static PrimaryDecisionInput ofCache(
            Instant now,
            ClusterSnapshot cluster,
            Map<NodeId, NodeObservation> reports,
            Optional<ClusterPrimary.Pause> globalPause) {
        return new PrimaryDecisionInput(
                now,
                cluster,
                reports,
                Optional.empty(),
                globalPause,
                Optional.empty(),
                Optional.empty(),
                true,
                Optional.empty(),
                Optional.empty());
    }

    PrimaryDecisionInput withVerification(Optional<WriteVerification> newest, boolean checked) {
        return withVerification(newest).withConsistencyChecked(checked);
    }

    public PrimaryDecisionInput withRequest(OperatorRequest operatorRequest) {
        return withRequest(Optional.of(operatorRequest));
    }

    /**
     * Counts back from the time of the verdict, because the observers' clocks may differ. An isolated observer may have
     * seen failures for hours, so the duration is capped at the maximum detection time.
     */
    private static Optional<Instant> failingSince(StateView view, ClusterSnapshot cluster) {
        Duration maxDetectionTime = cluster.cluster()
                .spec()
                .check()
                .regionalVariants()
                .map(HealthCheck::maxDetectionTime)
                .max(Comparator.naturalOrder())
                .orElseThrow();
        return cluster.primary()
                .flatMap(stored ->
                        cluster.healthOf(stored.record().primaryState().primary()))
                .filter(health -> health.status() == HealthStatus.UNHEALTHY)
                .map(health -> view.opinionsOn(health.node()).stream()
                        .map(NodeOpinion::failedFor)
                        .map(failedFor -> failedFor.compareTo(maxDetectionTime) < 0 ? failedFor : maxDetectionTime)
                        .max(Comparator.naturalOrder())
                        .map(health.since()::minus)
                        .orElse(health.since())
                        // The node may have failed right after its last successful check.
                        .minus(cluster.cluster().spec().check().interval()));
    }

    public FailoverPolicy policy() {
        return cluster.cluster().spec().failoverPolicy().orElseThrow();
    }

    /** Returns the members. A node that is out of service remains a standby but is not a candidate. */
    List<Member> members() {
        return cluster.nodes().stream()
                .map(node -> new Member(
                        node.id(), node.region(), node.zone(), node.failover().priority(), isIneligible(node)))
                .toList();
    }

    private static boolean isIneligible(Node node) {
        return node.failover().nofailover() || node.adminState() != AdminState.ENABLED;
    }

    public HealthStatus healthVerdict(NodeId node) {
        return cluster.healthOf(node).map(NodeHealth::status).orElse(HealthStatus.UNKNOWN);
    }

    Map<NodeId, HealthStatus> healthVerdicts() {
        Map<NodeId, HealthStatus> verdicts = new HashMap<>();
        cluster.nodes().forEach(node -> verdicts.put(node.id(), healthVerdict(node.id())));
        return verdicts;
    }

    /** Returns the quorum with which a new record for this primary starts. */
    public SyncQuorum initialQuorum(NodeId primary) {
        return BootstrapDecision.initialQuorum(policy(), members(), primary);
    }

    /** Decides which node becomes the first primary. */
    public BootstrapDecision decideBootstrap() {
        Optional<WebhookSettings> service = cluster.cluster().spec().webhooks();
        return service.isPresent()
                ? BootstrapDecision.decideForWebhookCluster(
                        now, cluster.cluster().version(), service.get().primary(), members(), healthVerdicts())
                : decidePostgresBootstrap();
    }

    private BootstrapDecision decidePostgresBootstrap() {
        BootstrapDecision decision = BootstrapDecision.decide(now, policy(), members(), reports, healthVerdicts());
        boolean awaitsRestore = cluster.cluster()
                .spec()
                .as(PostgresClusterSpec.class)
                .filter(settings -> settings.bootstrap() == PostgresClusterSpec.Bootstrap.RESTORE)
                .isPresent();
        return awaitsRestore && decision instanceof BootstrapDecision.Create
                ? new BootstrapDecision.Wait("bootstrap is RESTORE; start one with `holdfast restore CLUSTER`")
                : decision;
    }

    /**
     * Decides which node to adopt as the primary when the stored record is stale.
     *
     * @param expected the primary according to the operator; the only evidence in a webhook cluster
     * @param revision the store's revision, which no earlier epoch of a webhook cluster exceeds
     */
    public BootstrapDecision decideAdoption(Optional<NodeId> expected, Revision revision) {
        if (cluster.cluster().spec().webhooks().isPresent()) {
            return expected.filter(healthVerdicts()::containsKey).isPresent()
                    ? BootstrapDecision.decideForWebhookCluster(
                            now, revision.next(), expected, members(), healthVerdicts())
                    : new BootstrapDecision.Wait("the nodes of a webhook cluster cannot be queried; set the parameter"
                            + " primary to the node of this cluster that is active now");
        }
        BootstrapDecision found = BootstrapDecision.decideAdoption(now, policy(), members(), reports, healthVerdicts());
        if (found instanceof BootstrapDecision.Adopt(var record) && expected.isPresent()) {
            NodeId primary = record.primaryState().primary();
            if (!primary.equals(expected.get())) {
                return new BootstrapDecision.Wait(
                        "the agents report " + primary + " as the primary (expected " + expected.get() + ")");
            }
        }
        return found;
    }

    /** Returns the cluster's own pause, or else the global pause. */
    Optional<ClusterPrimary.Pause> effectivePause(ClusterPrimary stored) {
        return stored.paused().or(() -> globalPause);
    }

    public FailoverSnapshot toSnapshot(ClusterPrimary stored) {
        return new FailoverSnapshot(
                now,
                policy(),
                stored.record(),
                members(),
                reports,
                healthVerdict(stored.record().primaryState().primary()),
                effectivePause(stored).isPresent(),
                verification,
                request,
                // The record may be newer than the one in the snapshot of the cluster.
                cluster.withPrimary(Optional.of(stored)).effectiveParameters(),
                failingSince,
                consistencyChecked,
                operation,
                stored.holds(),
                !cluster.cluster().spec().poolers().isEmpty(),
                poolerPause);
    }

    Map<String, String> parameters() {
        return cluster.effectiveParameters();
    }

    Optional<InitdbOptions> initdb() {
        return cluster.cluster().spec().as(PostgresClusterSpec.class).flatMap(PostgresClusterSpec::initdb);
    }
}
