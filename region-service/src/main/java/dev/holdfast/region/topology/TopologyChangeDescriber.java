package dev.holdfast.region.topology;

import dev.holdfast.api.ClusterDeclaration;
import dev.holdfast.model.hook.RestartHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.topology.ClusterSettings;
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
import org.springframework.stereotype.Component;

/** Describes topology changes for the journal, as event details and as messages. */
@Component
final class TopologyChangeDescriber {

    /** An event about many nodes lists this many of each kind and counts the rest. */
    private static final int MAX_LISTED_IN_DETAILS = 100;

    private static final int MAX_LISTED_IN_MESSAGE = 5;

    private final DocumentProcessor documentProcessor;

    TopologyChangeDescriber(DocumentProcessor documentProcessor) {
        this.documentProcessor = documentProcessor;
    }

    /** Returns the fields that differ. {@code before} is empty for a new resource. */
    Map<String, Object> diff(Optional<?> before, Object after) {
        return DocumentDiff.between(
                before.map(documentProcessor::toFieldMap).orElse(Map.of()), documentProcessor.toFieldMap(after));
    }

    Map<String, Object> nodeChanges(Optional<Node> before, Node after) {
        return diff(before.map(NodeMapper::toFullDeclaration), NodeMapper.toFullDeclaration(after));
    }

    Map<String, Object> eventDetails(ClusterId id, ClusterChangePlan plan) {
        Map<String, Object> details = new LinkedHashMap<>();
        Map<String, Object> settings = settingsChanges(id, plan);
        putUnlessEmpty(details, "settings", settings);
        putUnlessEmpty(details, "added", abbreviatedIds(plan.added()));
        putUnlessEmpty(details, "removed", abbreviatedIds(plan.removed()));
        Map<String, Object> changed = new LinkedHashMap<>();
        plan.changed().stream()
                .limit(MAX_LISTED_IN_DETAILS)
                .forEach(node ->
                        changed.put(node.after().id().value(), nodeChanges(Optional.of(node.before()), node.after())));
        putUnlessEmpty(details, "changed", changed);
        putUnlessEmpty(details, "assumedSynchronized", abbreviatedIds(plan.assumedSynchronized()));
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
        String names = String.join(
                ", ",
                nodes.stream()
                        .limit(MAX_LISTED_IN_MESSAGE)
                        .map(node -> node.id().value())
                        .toList());
        parts.add(nodes.size() + (nodes.size() == 1 ? " node " : " nodes ") + verb + " (" + names
                + (nodes.size() > MAX_LISTED_IN_MESSAGE ? ", …)" : ")"));
    }

    /** Reports that a secret was replaced, but never its value. */
    private Map<String, Object> settingsChanges(ClusterId id, ClusterChangePlan plan) {
        Map<String, Object> changes = new LinkedHashMap<>(
                diff(plan.before().map(before -> toDeclaration(id, before)), toDeclaration(id, plan.settings())));
        Map<String, String> before =
                plan.before().map(TopologyChangeDescriber::secrets).orElse(Map.of());
        secrets(plan.settings()).forEach((path, secret) -> {
            if (before.containsKey(path) && !secret.equals(before.get(path))) {
                changes.put(path, Map.of("to", RestartHook.MASKED));
            }
        });
        return changes;
    }

    /** Returns the secrets of the health check and the hooks by field path. */
    private static Map<String, String> secrets(ClusterSettings settings) {
        Map<String, String> secrets = new LinkedHashMap<>();
        settings.check().authorization().ifPresent(secret -> secrets.put("check.authorization", secret));
        settings.restart()
                .flatMap(RestartHook::authorization)
                .ifPresent(secret -> secrets.put("restart.authorization", secret));
        settings.webhook()
                .flatMap(WebhookSettings::authorization)
                .ifPresent(secret -> secrets.put("webhook.authorization", secret));
        settings.hooks()
                .forEach(hook -> hook.authorization()
                        .ifPresent(secret -> secrets.put("failover.hooks[" + hook.name() + "].authorization", secret)));
        return secrets;
    }

    private static ClusterDeclaration toDeclaration(ClusterId id, ClusterSettings settings) {
        return ClusterDeclaration.of(id, settings, List.of());
    }

    private static void putUnlessEmpty(Map<String, Object> details, String name, Map<String, Object> value) {
        if (!value.isEmpty()) {
            details.put(name, value);
        }
    }

    private static void putUnlessEmpty(Map<String, Object> details, String name, List<String> value) {
        if (!value.isEmpty()) {
            details.put(name, value);
        }
    }
}
