package dev.holdfast.failover.upgrade.decision;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.ListenerRedirect;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * All inputs of a decision about an upgrade.
 *
 * @param now the time by the store's clock
 * @param upgrade the parameters of {@code operation}
 * @param clusters the source and the target, unless they were deleted
 */
public record UpgradeSnapshot(
        Instant now, Operation operation, Upgrade upgrade, Map<ClusterId, ClusterSnapshot> clusters) {

    public UpgradeSnapshot {
        clusters = Map.copyOf(clusters);
    }

    public Optional<ClusterSnapshot> cluster(ClusterId id) {
        return Optional.ofNullable(clusters.get(id));
    }

    public Optional<ClusterPrimary> primary(ClusterId id) {
        return cluster(id).flatMap(ClusterSnapshot::primary);
    }

    /** Returns the source and the target. */
    public List<ClusterId> clusterIds() {
        return List.of(upgrade.source(), upgrade.target());
    }

    /** Returns where the listeners of the source lead; empty if they have not been touched. */
    public Optional<ListenerRedirect> redirect() {
        return primary(upgrade.source()).flatMap(ClusterPrimary::redirect);
    }

    public boolean isRunning(String step) {
        return operation.steps().stream()
                .anyMatch(found -> found.id().equals(step) && found.state() == StepState.RUNNING);
    }

    /** Returns the kind of the step that is running or is next; empty once the upgrade has ended. */
    Optional<String> currentStep() {
        if (operation.state().isFinal()) {
            return Optional.empty();
        }
        return operation.steps().stream()
                .filter(step -> !step.state().isFinal())
                .map(OperationStep::kind)
                .findFirst();
    }

    /** Returns a text that changes whenever the primary of either cluster is replaced. */
    public String epochs() {
        return clusterIds().stream()
                .map(cluster -> primary(cluster)
                        .map(primary ->
                                Long.toString(primary.record().fencingToken().epoch()))
                        .orElse("none"))
                .collect(Collectors.joining("/"));
    }

    /** Returns the versions of the declarations of both clusters. */
    public List<Revision> declarationVersions() {
        return clusterIds().stream()
                .flatMap(id -> cluster(id).stream())
                .map(cluster -> cluster.cluster().version())
                .toList();
    }

    /** Returns whether the data was found equal, and no failover can have lost a change since then. */
    public boolean isCompared() {
        return upgrade.comparedEpochs().equals(Optional.of(epochs()));
    }

    /** Returns whether the step has begun an attempt that is neither committed nor aborted. */
    public boolean isUndecided(String step) {
        return upgrade.attemptOf(step).filter(Upgrade.Attempt::awaitsDecision).isPresent();
    }

    /** Returns whether both clusters have a confirmed primary that has not failed its health checks. */
    boolean arePrimariesUp() {
        return clusterIds().stream()
                .allMatch(id -> primary(id)
                        .map(primary -> primary.record().primaryState())
                        .filter(state -> state.confirmed()
                                && !hasVerdict(cluster(id).orElseThrow(), state.primary(), HealthStatus.UNHEALTHY))
                        .isPresent());
    }

    /** Returns why the primary of the cluster is not settled. */
    public static Optional<String> unsteadyReason(ClusterSnapshot cluster) {
        Optional<PrimaryRecord> record = cluster.primary().map(ClusterPrimary::record);
        if (record.filter(known -> known.phase() == FailoverPhase.STEADY
                        && known.primaryState().confirmed())
                .isPresent()) {
            return Optional.empty();
        }
        return Optional.of("Cluster " + cluster.cluster().id()
                + record.map(known -> " is in phase " + known.phase()).orElse(" has no primary") + ".");
    }

    /** Returns why the cluster could not take over now, or survive a failure after that. */
    public static Optional<String> unreadyReason(ClusterSnapshot cluster) {
        List<NodeId> unhealthy = cluster.nodes().stream()
                .filter(node -> node.adminState() == AdminState.ENABLED
                        && !hasVerdict(cluster, node.id(), HealthStatus.HEALTHY))
                .map(Node::id)
                .toList();
        return unsteadyReason(cluster)
                .or(() -> unhealthy.isEmpty()
                        ? Optional.empty()
                        : Optional.of("Cluster " + cluster.cluster().id() + " has nodes that are not healthy: "
                                + unhealthy + "."));
    }

    private static boolean hasVerdict(ClusterSnapshot cluster, NodeId node, HealthStatus status) {
        return cluster.healthOf(node).map(NodeHealth::status).equals(Optional.of(status));
    }
}
