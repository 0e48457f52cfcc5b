package dev.holdfast.region.status;

import static dev.holdfast.api.Condition.READY;
import static dev.holdfast.api.Condition.Status.FALSE;
import static dev.holdfast.api.Condition.Status.TRUE;
import static dev.holdfast.api.Condition.Status.UNKNOWN;

import dev.holdfast.api.ClusterStatus;
import dev.holdfast.api.Condition;
import dev.holdfast.api.NodeStatus;
import dev.holdfast.api.NodeView;
import dev.holdfast.api.replication.PrimaryView;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.region.declaration.NodeMapper;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Derives the status of nodes and clusters. All verdicts must come from {@link CurrentHealth}. */
public final class TopologyStatus {

    private static final String HEALTHY = "HEALTHY";

    private TopologyStatus() {}

    /** Returns the view of a node of {@code cluster}. */
    public static NodeView nodeView(Node node, ClusterSnapshot cluster) {
        Optional<NodeHealth> health = cluster.healthOf(node.id());
        NodeStatus status = new NodeStatus(
                node.version(),
                List.of(ready(node, cluster)),
                cluster.roleOf(node.id()),
                node.adminState(),
                node.phase(cluster.cluster().spec(), health),
                healthOf(node, cluster.health()),
                health.filter(NodeHealth::degraded).isPresent(),
                health.map(NodeHealth::since),
                cluster.takesTraffic(node));
        return new NodeView(node.id(), node.version(), NodeMapper.toDeclaration(node), status);
    }

    /** @param applied the result of {@link AppliedConditions#of} */
    public static ClusterStatus ofCluster(
            ClusterSnapshot cluster, Optional<GlobalPause> globalPause, List<Condition> applied) {
        boolean needsPrimary = cluster.cluster().spec().hasPrimary();
        Stream<Condition> service = Stream.of(
                needsPrimary ? primaryReady(cluster) : anyNodeReady(cluster),
                healthy(cluster.nodes(), cluster.health()));
        return new ClusterStatus(
                cluster.cluster().version(),
                Stream.concat(service, applied.stream()).toList(),
                cluster.cluster().spec().redundancy(),
                cluster.nodes().stream().map(node -> nodeView(node, cluster)).toList(),
                cluster.primary().map(primary -> PrimaryView.of(globalPause, primary)));
    }

    /** Returns the condition {@code HEALTHY}: whether each of the nodes that is enabled is healthy. */
    public static Condition healthy(List<Node> nodes, Map<NodeId, NodeHealth> verdicts) {
        List<HealthStatus> health = nodes.stream()
                .filter(node -> node.adminState() == AdminState.ENABLED)
                .map(node -> healthOf(node, verdicts))
                .toList();
        if (health.isEmpty()) {
            return new Condition(HEALTHY, UNKNOWN, "NO_NODES", "There is no enabled node.");
        }
        int unhealthy = Collections.frequency(health, HealthStatus.UNHEALTHY);
        int unknown = Collections.frequency(health, HealthStatus.UNKNOWN);
        String message = "Enabled nodes: %d healthy, %d unhealthy, %d unknown."
                .formatted(health.size() - unhealthy - unknown, unhealthy, unknown);
        if (unhealthy > 0) {
            return new Condition(HEALTHY, FALSE, "NODES_UNHEALTHY", message);
        }
        return unknown > 0
                ? new Condition(HEALTHY, UNKNOWN, "HEALTH_UNKNOWN", message)
                : new Condition(HEALTHY, TRUE, "NODES_HEALTHY", message);
    }

    /** Returns the status of the node's verdict; {@code UNKNOWN} if it has none. */
    public static HealthStatus healthOf(Node node, Map<NodeId, NodeHealth> verdicts) {
        NodeHealth verdict = verdicts.get(node.id());
        return verdict == null ? HealthStatus.UNKNOWN : verdict.status();
    }

    private static Condition ready(Node node, ClusterSnapshot cluster) {
        if (!cluster.takesTraffic(node)) {
            return withoutTraffic(node, cluster);
        }
        return healthOf(node, cluster.health()) == HealthStatus.HEALTHY
                ? new Condition(READY, TRUE, "SERVING", "Node " + node.id() + " is healthy and receives traffic.")
                : new Condition(READY, UNKNOWN, "HEALTH_UNKNOWN", "Node " + node.id() + " has no current verdict.");
    }

    /** Explains why {@link ClusterSnapshot#takesTraffic} is false. */
    private static Condition withoutTraffic(Node node, ClusterSnapshot cluster) {
        BiFunction<String, String, Condition> because =
                (reason, text) -> new Condition(READY, FALSE, reason, "Node " + node.id() + " " + text + ".");
        Optional<HealthStatus> decided = cluster.healthOf(node.id()).flatMap(NodeHealth::decided);
        if (cluster.isBlockedByRoutingControl(node)) {
            return because.apply("ROUTING_CONTROL_OFF", "is behind a routing control that is off");
        }
        if (node.adminState() != AdminState.ENABLED && cluster.roleOf(node.id()) != NodeRole.PRIMARY) {
            return because.apply(node.adminState().name(), "is in admin state " + node.adminState());
        }
        if (decided.isEmpty()) {
            return because.apply("NO_VERDICT", "has not passed a health check yet");
        }
        if (decided.get() == HealthStatus.UNHEALTHY) {
            return because.apply("UNHEALTHY", "was last found unhealthy");
        }
        if (cluster.isInactiveSpare(node) || cluster.cluster().spec().routesToPrimaryOnly()) {
            return because.apply("STANDING_BY", "receives traffic only after it replaces another node");
        }
        return node.weight() == 0
                ? because.apply("ZERO_WEIGHT", "has weight 0")
                : because.apply("SYNCHRONIZING", "has not finished synchronizing");
    }

    private static Condition anyNodeReady(ClusterSnapshot cluster) {
        List<HealthStatus> serving = cluster.nodes().stream()
                .filter(cluster::serves)
                .map(node -> healthOf(node, cluster.health()))
                .toList();
        if (serving.isEmpty()) {
            return new Condition(READY, FALSE, "NO_SERVING_NODE", "No node receives traffic.");
        }
        return serving.contains(HealthStatus.HEALTHY)
                ? new Condition(READY, TRUE, "SERVING", "At least one healthy node receives traffic.")
                : new Condition(READY, UNKNOWN, "HEALTH_UNKNOWN", "No serving node has a current verdict.");
    }

    private static Condition primaryReady(ClusterSnapshot cluster) {
        if (cluster.hibernates()) {
            return new Condition(READY, FALSE, "HIBERNATED", "The cluster is hibernated.");
        }
        Optional<Node> primary = cluster.nodes().stream()
                .filter(node -> cluster.roleOf(node.id()) == NodeRole.PRIMARY)
                .findFirst();
        if (primary.isEmpty()) {
            return new Condition(READY, FALSE, "NO_PRIMARY", "The cluster has no primary.");
        }
        FailoverPhase phase = cluster.primary().orElseThrow().record().phase();
        String message = "The phase is " + phase + ": " + phase.description() + ".";
        Condition node = ready(primary.get(), cluster);
        return switch (phase) {
            case STEADY, RECOVERING -> node;
            case SUSPECTED, BLOCKED ->
                new Condition(READY, node.status() == FALSE ? FALSE : UNKNOWN, phase.name(), message);
            case FENCING, PROMOTING, REPOINTING, VERIFYING -> new Condition(READY, FALSE, phase.name(), message);
        };
    }
}
