package dev.holdfast.benchmarks.alone;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.Region;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.ZoneId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Writes the cluster state as the services would that aren't there. */
public record OtherServices(ClusterStateStore store) {

    public static final RegionId REGION = new RegionId("local");

    public static final ZoneId ZONE = new ZoneId("a");

    private static final String ACTOR = "benchmark";

    /** Each is written by itself, and no change may take seconds. */
    private static final int VERDICTS_AT_ONCE = 50;

    void declareRegion() {
        store.change(change -> {
            change.record(event(EventType.REGION_DECLARED).about(REGION));
            return change.put(new Region(REGION, "Local", List.of(ZONE), Map.of(), Revision.NONE));
        });
    }

    /** Declares a new cluster, whose nodes are as healthy as {@code members} says from the start. */
    public void declare(ClusterState.Members members) {
        ClusterId cluster = members.cluster().id();
        store.change(change -> {
            change.record(event(EventType.CLUSTER_DECLARED).about(cluster));
            change.put(members.cluster());
            members.primary().ifPresent(change::put);
            return change.putNodes(members.nodes());
        });
        List<NodeHealth> verdicts = List.copyOf(members.health().values());
        for (int from = 0; from < verdicts.size(); from += VERDICTS_AT_ONCE) {
            List<NodeHealth> some = verdicts.subList(from, Math.min(verdicts.size(), from + VERDICTS_AT_ONCE));
            store.change(change -> {
                change.record(event(EventType.NODE_BECAME_HEALTHY).about(cluster));
                return some.stream().map(change::put).toList();
            });
        }
    }

    /** Turns the region's routing control, and returns when that is committed. */
    public void turn(ControlState state) {
        RoutingControlId control = RoutingControlId.of(REGION);
        store.change(change -> {
            change.record(event(EventType.ROUTING_CONTROL_CHANGED).about(REGION));
            Revision before = change.routingControls().stream()
                    .filter(known -> known.id().equals(control))
                    .map(RoutingControl::version)
                    .findFirst()
                    .orElse(Revision.NONE);
            return change.put(new RoutingControl(control, state, change.now(), ACTOR, Optional.empty(), before));
        });
    }

    /** Declares the node anew. */
    public void change(NodeId node, UnaryOperator<Node> how) {
        store.change(change -> {
            Node before = change.node(node).orElseThrow();
            change.record(event(EventType.NODE_DECLARED).about(before.cluster(), node));
            return change.put(how.apply(before));
        });
    }

    /** Decides that the node is healthy, or that it isn't. */
    public void judge(ClusterId cluster, NodeId node, boolean healthy) {
        store.change(change -> {
            change.record(event(healthy ? EventType.NODE_BECAME_HEALTHY : EventType.NODE_BECAME_UNHEALTHY)
                    .about(cluster, node));
            return change.put(verdict(node, healthy, change.health(node)));
        });
    }

    /** The first verdict on a node. */
    public static NodeHealth healthy(NodeId node) {
        return verdict(node, true, Optional.empty());
    }

    private static NodeHealth verdict(NodeId node, boolean healthy, Optional<NodeHealth> before) {
        HealthStatus status = healthy ? HealthStatus.HEALTHY : HealthStatus.UNHEALTHY;
        return new NodeHealth(
                node,
                status,
                Optional.of(status),
                before.map(NodeHealth::incarnation).orElse(0L) + (healthy ? 0 : 1),
                Instant.now(),
                "The benchmark has it so",
                before.map(NodeHealth::version).orElse(Revision.NONE));
    }

    private static JournalEntry event(EventType type) {
        return JournalEntry.of(type, ACTOR, "The benchmark has it so");
    }
}
