package dev.holdfast.region.synchronization;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.StateChange;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Marks nodes as synchronized in the store. */
final class SynchronizationRecorder {

    private static final String ACTOR = "region-service";

    private SynchronizationRecorder() {}

    /**
     * Marks the nodes. Skips nodes whose address, incarnation or other relevant state has changed.
     *
     * @param joining a batch small enough not to delay other transactions
     * @param detail the evidence that the nodes are synchronized
     * @return the nodes that were marked
     */
    static List<JoiningNode> markSynchronized(StateChange change, List<JoiningNode> joining, String detail) {
        List<NodeId> ids = joining.stream().map(JoiningNode::id).toList();
        Map<JoiningNode, Node> unchanged = new LinkedHashMap<>();
        Map<NodeId, NodeHealth> health =
                change.health(ids).stream().collect(Collectors.toMap(NodeHealth::node, verdict -> verdict));
        Map<ClusterId, Optional<Cluster>> clusters = new HashMap<>();
        for (Node node : change.nodes(ids)) {
            clusters.computeIfAbsent(node.cluster(), change::cluster)
                    .flatMap(
                            cluster -> JoiningNode.of(node, cluster.spec(), Optional.ofNullable(health.get(node.id()))))
                    .filter(joining::contains)
                    .ifPresent(matched -> unchanged.put(matched, node));
        }
        change.recordAll(unchanged.entrySet().stream()
                .map(matched -> synchronizedEntry(matched.getKey(), matched.getValue(), detail))
                .toList());
        if (!unchanged.isEmpty()) {
            change.putNodes(unchanged.entrySet().stream()
                    .map(matched -> matched.getValue()
                            .withSynchronizedIn(Optional.of(matched.getKey().incarnation())))
                    .toList());
        }
        return List.copyOf(unchanged.keySet());
    }

    private static JournalEntry synchronizedEntry(JoiningNode joining, Node node, String detail) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("address", joining.address().toString());
        details.put("incarnation", joining.incarnation());
        details.put("response", detail);
        return JournalEntry.of(
                        EventType.NODE_SYNCHRONIZED, ACTOR, "Node " + joining.id() + " is synchronized: " + detail)
                .about(node.region())
                .about(joining.cluster(), joining.id())
                .with(details);
    }
}
