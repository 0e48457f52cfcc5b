package dev.holdfast.region.declaration;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupRepository;
import dev.holdfast.model.backup.BackupRetention;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.PgBackRestOptions;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.policy.Listeners;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.model.traffic.Route;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what the replacement or deletion of a cluster takes away. A declaration is replaced whole, so a truncated
 * manifest or an empty list looks like a request to remove everything that it omits.
 */
public final class ClusterRemovals {

    private static final int MAX_NAMES = 10;

    private ClusterRemovals() {}

    /**
     * A change that cuts clients off, and so requires {@code force}.
     *
     * @param field the path of the field in the declaration
     * @param effect a phrase such as "removes all routes (shop.example.com/)"
     */
    public record Outage(ProblemCode code, String field, String effect) {

        /** Records the conflict for a request that is not forced. */
        public void reject(Violations violations) {
            violations.addConflict(
                    code,
                    field,
                    "the declaration " + effect + "; if that is intended, retry with force=true and a reason");
        }
    }

    /** Returns the ways in which the plan cuts off the clients of the cluster; none if it is not in service. */
    public static List<Outage> outages(ClusterSnapshot before, ClusterChangePlan plan) {
        List<Outage> outages = new ArrayList<>();
        List<Node> inService =
                before.nodes().stream().filter(ClusterRemovals::isInService).toList();
        List<Node> serving =
                before.nodes().stream().filter(before::takesTraffic).toList();
        ClusterSnapshot after = plan.applyTo(before);
        if (!serving.isEmpty() && after.nodes().stream().noneMatch(after::takesTraffic)) {
            outages.add(new Outage(
                    ProblemCode.LAST_HEALTHY_NODE,
                    "nodes",
                    "removes, moves or disables all serving nodes " + nodeNames(serving)));
        } else if (!serving.isEmpty() && !before.lacksServingNode() && after.lacksServingNode()) {
            outages.add(new Outage(
                    ProblemCode.LAST_HEALTHY_NODE,
                    "routes",
                    "has no route that selects the labels of a serving node " + nodeNames(serving)));
        } else if (!inService.isEmpty() && after.nodes().isEmpty()) {
            outages.add(new Outage(
                    ProblemCode.LAST_HEALTHY_NODE, "nodes", "removes all nodes " + nodeNames(before.nodes())));
        }
        if (!inService.isEmpty() || before.primary().isPresent()) {
            findRemovedEntryPoints(before.cluster().spec(), plan.settings())
                    .forEach((field, effect) -> outages.add(new Outage(ProblemCode.LAST_ROUTE, field, effect)));
        }
        return outages;
    }

    private static Map<String, String> findRemovedEntryPoints(ClusterSpec before, ClusterSpec after) {
        Map<String, String> removed = new LinkedHashMap<>();
        if (!before.routes().isEmpty() && after.routes().isEmpty()) {
            removed.put("routes", "removes all routes " + routeNames(before));
        }
        Map<String, String> remaining = endpoints(after);
        endpoints(before).forEach((field, endpoint) -> {
            if (!remaining.containsKey(field)) {
                removed.put(field, "removes " + endpoint);
            }
        });
        return removed;
    }

    /** Describes the listeners and published names by their field. */
    private static Map<String, String> endpoints(ClusterSpec settings) {
        Map<String, String> endpoints = new LinkedHashMap<>();
        Optional<Listeners> listeners = settings.as(PostgresClusterSpec.class).map(PostgresClusterSpec::listeners);
        listeners
                .flatMap(Listeners::readWrite)
                .ifPresent(port -> endpoints.put("listeners.readWrite", "the listener on port " + port));
        listeners
                .flatMap(Listeners::readOnly)
                .ifPresent(port -> endpoints.put("listeners.readOnly", "the listener on port " + port));
        settings.publish()
                .flatMap(Publication::dns)
                .ifPresent(dns -> endpoints.put("publish.dns", "the DNS records " + names(dns.names())));
        settings.publish()
                .flatMap(Publication::kubernetes)
                .ifPresent(target ->
                        endpoints.put("publish.kubernetes", "the Kubernetes Services " + names(target.services())));
        return endpoints;
    }

    /**
     * Returns the effects of new settings on the backups of a database, which the previous declaration cannot undo.
     * None if the cluster has no database yet.
     */
    public static List<String> backupLosses(ClusterSnapshot before, ClusterSpec after) {
        Optional<BackupSettings> current = before.cluster().spec().backup();
        if (current.isEmpty() || before.primary().isEmpty()) {
            return List.of();
        }
        List<String> kept = repositories(after).map(BackupRepository::location).toList();
        List<String> effects = new ArrayList<>();
        repositories(before.cluster().spec())
                .filter(repository -> !kept.contains(repository.location()))
                .forEach(repository -> effects.add(describeRemoval(repository)));
        ClusterId id = before.cluster().id();
        String stanza = new BackupLocation(id, current.get()).stanza();
        after.backup()
                .map(backup -> new BackupLocation(id, backup).stanza())
                .filter(next -> !next.equals(stanza))
                .ifPresent(next -> effects.add("leaves the backups in stanza " + stanza + " for stanza " + next));
        after.backup()
                .map(BackupSettings::retention)
                .filter(retention -> canKeepLess(current.get(), retention))
                .ifPresent(retention -> effects.add(
                        (retention.explicit() ? "changes backup.retention" : "resets backup.retention to its default")
                                + ", which can delete backups that are kept now"));
        return List.copyOf(effects);
    }

    /**
     * A window and a number of backups cannot be compared. A declared stanza may hold adopted backups, which only the
     * default keeps forever.
     */
    private static boolean canKeepLess(BackupSettings current, BackupRetention next) {
        BackupRetention previous = current.retention();
        if (previous.fullBackups().isPresent() && next.fullBackups().isPresent()) {
            return next.fullBackups().get() < previous.fullBackups().get();
        }
        boolean exposesAdopted = !previous.explicit()
                && next.explicit()
                && current.pgbackrest().flatMap(PgBackRestOptions::stanza).isPresent();
        return exposesAdopted
                || previous.fullBackups().isPresent()
                || next.fullBackups().isPresent()
                || next.window()
                                .orElse(BackupRetention.DEFAULT_WINDOW)
                                .compareTo(previous.window().orElse(BackupRetention.DEFAULT_WINDOW))
                        < 0;
    }

    /** Returns the effects of deleting the cluster; none if it has no primary and none of its nodes has joined. */
    public static List<String> deletionEffects(ClusterSnapshot cluster) {
        if (cluster.primary().isEmpty() && cluster.nodes().stream().noneMatch(ClusterRemovals::hasJoined)) {
            return List.of();
        }
        ClusterSpec settings = cluster.cluster().spec();
        List<String> effects = new ArrayList<>();
        cluster.primary()
                .ifPresent(primary -> effects.add("ends failover for the primary "
                        + primary.record().primaryState().primary()));
        effects.add("removes all nodes " + nodeNames(cluster.nodes()));
        if (!settings.routes().isEmpty()) {
            effects.add("removes all routes " + routeNames(settings));
        }
        endpoints(settings).values().forEach(endpoint -> effects.add("removes " + endpoint));
        repositories(settings).forEach(repository -> effects.add(describeRemoval(repository)));
        return List.copyOf(effects);
    }

    private static Stream<BackupRepository> repositories(ClusterSpec settings) {
        return settings.backup().stream().flatMap(backup -> backup.repositories().values().stream());
    }

    private static String describeRemoval(BackupRepository repository) {
        return "ends backups to " + repository.location()
                + (repository.encryptionKey().isPresent() ? " and discards their encryption key" : "");
    }

    /** Returns whether the node is meant to serve, even if it is down or its health is unknown. */
    public static boolean isInService(Node node) {
        return node.adminState() == AdminState.ENABLED && hasJoined(node);
    }

    private static boolean hasJoined(Node node) {
        return node.synchronizedIn().isPresent();
    }

    private static String nodeNames(List<Node> nodes) {
        return names(nodes.stream().map(Node::id).toList());
    }

    private static String routeNames(ClusterSpec settings) {
        return names(settings.routes().stream().map(Route::name).toList());
    }

    private static String names(List<?> items) {
        String rest = items.size() > MAX_NAMES ? " and " + (items.size() - MAX_NAMES) + " more" : "";
        return items.stream().limit(MAX_NAMES).map(String::valueOf).collect(Collectors.joining(", ", "(", rest + ")"));
    }
}
