package dev.holdfast.region.status;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.StateView;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Reads verdicts as {@code UNKNOWN} while all observers are silent. Only observers change verdicts, so the stored ones
 * would read as current forever after the last observer stops.
 */
public final class CurrentHealth {

    private CurrentHealth() {}

    /** Returns a function that replaces the stale verdicts of a cluster. */
    public static UnaryOperator<ClusterSnapshot> of(StateView view) {
        Optional<Instant> silentSince = Observer.allSilentSince(view.observers(), view.now());
        return snapshot -> snapshot.withHealth(byNode(snapshot.health().values(), silentSince));
    }

    /** Returns the verdicts on the nodes. A node without a verdict has no entry. */
    public static Map<NodeId, NodeHealth> ofNodes(StateView view, List<Node> nodes) {
        return nodes.isEmpty()
                ? Map.of()
                : byNode(
                        view.health(nodes.stream().map(Node::id).toList()),
                        Observer.allSilentSince(view.observers(), view.now()));
    }

    private static Map<NodeId, NodeHealth> byNode(Collection<NodeHealth> verdicts, Optional<Instant> silentSince) {
        return verdicts.stream()
                .collect(Collectors.toMap(
                        NodeHealth::node,
                        verdict -> silentSince.map(verdict::unobservedSince).orElse(verdict)));
    }
}
