package dev.holdfast.region.topology;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.region.declaration.ClusterChangePlan;
import dev.holdfast.region.declaration.DocumentDiff;
import dev.holdfast.region.declaration.NodeMapper;
import dev.holdfast.region.request.DocumentProcessor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;

/** Describes topology changes for the journal, as event details and as messages. */
@Component
record TopologyChangeDescriber(DocumentProcessor documents) {

    /** An event about many nodes lists this many of each kind and counts the rest. */
    private static final int MAX_LISTED_IN_DETAILS = 100;

    private static final int MAX_LISTED_IN_MESSAGE = 5;

    Map<String, Object> nodeChanges(Optional<Node> before, Node after) {
        return documents.diff(before.map(NodeMapper::toFullDeclaration), NodeMapper.toFullDeclaration(after));
    }

    Map<String, Object> eventDetails(ClusterId id, ClusterChangePlan plan) {
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("settings", settingsChanges(id, plan));
        details.put("added", abbreviatedIds(plan.added()));
        details.put("removed", abbreviatedIds(plan.removed()));
        Map<String, Object> changed = new LinkedHashMap<>();
        plan.changed().stream()
                .limit(MAX_LISTED_IN_DETAILS)
                .forEach(node ->
                        changed.put(node.after().id().value(), nodeChanges(Optional.of(node.before()), node.after())));
        details.put("changed", changed);
        details.put("assumedSynchronized", abbreviatedIds(plan.assumedSynchronized()));
        details.values().removeIf(value -> value.equals(Map.of()) || value.equals(List.of()));
        if (plan.changed().size() > MAX_LISTED_IN_DETAILS) {
            details.put("changedCount", plan.changed().size());
        }
        return details;
    }

    String eventMessage(ClusterId id, ClusterChangePlan plan) {
        List<String> parts = new ArrayList<>();
        if (plan.before().isEmpty()) {
            parts.add("created");
        } else if (!plan.before().get().equals(plan.settings())) {
            parts.add(DocumentDiff.describe(settingsChanges(id, plan)));
        }
        addNodeSummary(parts, plan.added(), "added");
        addNodeSummary(
                parts,
                plan.changed().stream().map(ClusterChangePlan.NodeChange::after).toList(),
                "changed");
        addNodeSummary(parts, plan.removed(), "removed");
        return "Cluster " + id + " was declared: " + String.join("; ", parts);
    }

    /** Returns at most {@link #MAX_LISTED_IN_DETAILS} IDs, followed by the count of the rest. */
    static List<String> abbreviatedIds(List<Node> nodes) {
        List<String> names = new ArrayList<>(nodes.stream()
                .limit(MAX_LISTED_IN_DETAILS)
                .map(node -> node.id().value())
                .toList());
        if (nodes.size() > MAX_LISTED_IN_DETAILS) {
            names.add("and " + (nodes.size() - MAX_LISTED_IN_DETAILS) + " more");
        }
        return names;
    }

    private static void addNodeSummary(List<String> parts, List<Node> nodes, String verb) {
        if (nodes.isEmpty()) {
            return;
        }
        String names = nodes.stream()
                .limit(MAX_LISTED_IN_MESSAGE)
                .map(node -> node.id().value())
                .collect(Collectors.joining(", "));
        parts.add(nodes.size() + (nodes.size() == 1 ? " node " : " nodes ") + verb + " (" + names
                + (nodes.size() > MAX_LISTED_IN_MESSAGE ? ", …)" : ")"));
    }

    private Map<String, Object> settingsChanges(ClusterId id, ClusterChangePlan plan) {
        return documents.diff(
                plan.before().map(before -> toDeclaration(id, before)), toDeclaration(id, plan.settings()));
    }

    private static ClusterSpec toDeclaration(ClusterId id, ClusterSpec settings) {
        return settings.withIdAndNodes(Optional.of(id), List.of());
    }
}
