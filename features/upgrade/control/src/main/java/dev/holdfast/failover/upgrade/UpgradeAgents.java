package dev.holdfast.failover.upgrade;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.upgrade.InventoryRequest;
import dev.holdfast.api.upgrade.ServerInventory;
import dev.holdfast.api.upgrade.UpgradeAgentApi;
import dev.holdfast.api.upgrade.UpgradeObstacle;
import dev.holdfast.api.upgrade.UpgradeTask;
import dev.holdfast.api.upgrade.UpgradeTaskRequest;
import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.failover.upgrade.decision.TaskOutcome;
import dev.holdfast.failover.upgrade.decision.Upgrade;
import dev.holdfast.failover.upgrade.decision.UpgradeSnapshot;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.objects.RoleSpec;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.secret.SecretFileException;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.springframework.web.client.RestClientException;

/** Calls the agents of the two primaries of an upgrade. Every method blocks. Thread-safe. */
final class UpgradeAgents {

    /** A task, and the primary that runs it. */
    record Call(Node node, UpgradeTaskRequest request) {}

    private final ClusterStateStore store;
    private final Function<AgentAddress, UpgradeAgentApi> inspectors;
    private final Function<AgentAddress, UpgradeAgentApi> agents;
    private final SecretFiles secrets;

    /** @param inspectors creates clients with a longer timeout than {@code agents} */
    UpgradeAgents(
            ClusterStateStore store,
            Function<AgentAddress, UpgradeAgentApi> inspectors,
            Function<AgentAddress, UpgradeAgentApi> agents,
            SecretFiles secrets) {
        this.store = store;
        this.inspectors = inspectors;
        this.agents = agents;
        this.secrets = secrets;
    }

    /**
     * Inspects the primaries of the source and the target for the preflight check, and changes nothing.
     *
     * @throws ProblemException with {@code cluster-not-ready} if either cannot be inspected
     */
    List<Preflight.Side> inspectForPreflight(ClusterId source, ClusterId target) {
        Preflight.Side from = inspect(source, Optional.empty());
        Preflight.Side to = inspect(target, Optional.empty());
        Set<String> probed = Preflight.extensionsToProbe(from.server(), to.server());
        return List.of(from, probed.isEmpty() ? to : inspect(target, Optional.of(probed)));
    }

    /** Inspects both primaries, and fails if their declarations or parameters would make a cutover change the database. */
    TaskOutcome compareDeclarations(Upgrade upgrade) {
        List<UpgradeObstacle> obstacles;
        try {
            obstacles = findDifferences(upgrade);
        } catch (ProblemException e) {
            return new TaskOutcome(TaskOutcome.State.UNREACHABLE, e.detail());
        }
        return new TaskOutcome(
                obstacles.isEmpty() ? TaskOutcome.State.SUCCEEDED : TaskOutcome.State.FAILED,
                obstacles.stream().map(UpgradeObstacle::message).collect(Collectors.joining(" ")));
    }

    /**
     * Returns the differences for which {@link #compareDeclarations} fails.
     *
     * @throws ProblemException with {@code cluster-not-ready} if a primary cannot be inspected
     */
    List<UpgradeObstacle> findDifferences(Upgrade upgrade) {
        return DeclarationComparison.obstacles(
                inspect(upgrade.source(), Optional.empty()),
                inspect(upgrade.target(), Optional.empty()),
                upgrade.hasCutOver());
    }

    private Preflight.Side inspect(ClusterId id, Optional<Set<String>> probedExtensions) {
        ClusterSnapshot cluster = store.read(view -> FailoverCommands.requirePostgresCluster(view, id));
        Node primary = BackupOperations.primaryNode(cluster)
                .orElseThrow(() ->
                        new ProblemException(ProblemCode.CLUSTER_NOT_READY, "Cluster " + id + " has no primary."));
        PostgresClusterSpec spec =
                cluster.cluster().spec().as(PostgresClusterSpec.class).orElseThrow();
        Map<String, RoleSpec> roles = new TreeMap<>();
        try {
            spec.roles().forEach((name, role) -> roles.put(name, secrets.resolve(role)));
            ServerInventory server = inspectors
                    .apply(new AgentAddress.OfNode(primary))
                    .inspect(new InventoryRequest(id, primary.id(), probedExtensions));
            return new Preflight.Side(id, spec.withRoles(roles), cluster.nodes().size(), server);
        } catch (SecretFileException e) {
            throw new ProblemException(
                    ProblemCode.CLUSTER_NOT_READY, "Cannot read a password of cluster " + id + ": " + e.getMessage());
        } catch (RestClientException e) {
            throw new ProblemException(
                    ProblemCode.CLUSTER_NOT_READY, "Cannot inspect " + primary.id() + ": " + CallFailures.describe(e));
        }
    }

    /** Addresses the task to the current primary of the cluster; empty if it has none. */
    static Optional<Call> call(
            StateView view, UpgradeSnapshot snapshot, ClusterId cluster, UpgradeTask task, String step) {
        Upgrade upgrade = snapshot.upgrade();
        ClusterId other = cluster.equals(upgrade.source()) ? upgrade.target() : upgrade.source();
        return primaryOf(snapshot, cluster)
                .map(node -> new Call(
                        node,
                        new UpgradeTaskRequest(
                                cluster,
                                node.id(),
                                snapshot.operation().id().value(),
                                step,
                                task,
                                upgrade.attempt(),
                                upgrade.stream(),
                                primaryOf(snapshot, other).map(Node::address),
                                view.resource(UpgradePassword.TYPE, upgrade.source())
                                        .map(UpgradePassword::password))));
    }

    private static Optional<Node> primaryOf(UpgradeSnapshot snapshot, ClusterId cluster) {
        return snapshot.cluster(cluster).flatMap(BackupOperations::primaryNode);
    }

    /** Like {@link #run(ClusterId, Optional)}, but reads the password of the upgrade from the store first. */
    TaskOutcome run(UpgradeSnapshot snapshot, ClusterId cluster, UpgradeTask task, String step) {
        return run(cluster, store.read(view -> call(view, snapshot, cluster, task, step)));
    }

    /** Starts or polls the task. It is unreachable if the cluster has no primary, or the call fails. */
    TaskOutcome run(ClusterId cluster, Optional<Call> call) {
        if (call.isEmpty()) {
            return new TaskOutcome(TaskOutcome.State.UNREACHABLE, "Cluster " + cluster + " has no primary.");
        }
        Node node = call.get().node();
        try {
            return TaskOutcome.of(
                    agents.apply(new AgentAddress.OfNode(node)).run(call.get().request()));
        } catch (RestClientException e) {
            return new TaskOutcome(TaskOutcome.State.UNREACHABLE, JobClient.describeFailure(node, e) + ".");
        }
    }
}
