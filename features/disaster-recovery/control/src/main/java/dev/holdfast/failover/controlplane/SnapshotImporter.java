package dev.holdfast.failover.controlplane;

import dev.holdfast.failover.primary.api.DataReplacement;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEventType;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.snapshot.ControlPlaneSnapshot;
import dev.holdfast.platform.snapshot.UnfinishedWork;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StoredResource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Adds a snapshot to the store in one transaction. Nothing that exists is changed or deleted, and whatever could act on
 * outdated state is imported blocked or paused. See ADR 47.
 */
final class SnapshotImporter {

    enum SnapshotEvent implements JournalEventType {
        /** The last event before the gap in the revisions. */
        SNAPSHOT_IMPORT_STARTED,
        SNAPSHOT_IMPORTED
    }

    private static final String PAUSE_REASON = "imported from a control-plane snapshot, which may be outdated";

    private final StateChange change;
    private final ControlPlaneSnapshot snapshot;
    private final ControlPlaneSnapshot existing;
    private final String operator;

    private final Map<String, Integer> imported = new TreeMap<>();
    private final List<String> kept = new ArrayList<>();
    private final List<ClusterId> blocked = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();

    private SnapshotImporter(StateChange change, ControlPlaneSnapshot snapshot, String operator) {
        this.change = change;
        this.snapshot = snapshot;
        this.existing = ControlPlaneSnapshot.of(change);
        this.operator = operator;
    }

    /**
     * Imports the snapshot.
     *
     * @param merge whether the store may already have declarations
     * @throws ProblemException if it has declarations and {@code merge} is false, or they conflict with the snapshot
     */
    static SnapshotImportView run(StateChange change, ControlPlaneSnapshot snapshot, boolean merge, String operator) {
        SnapshotImporter importer = new SnapshotImporter(change, snapshot, operator);
        if (!merge) {
            ImportConflicts.requireEmpty(importer.existing);
        }
        return importer.importAll();
    }

    private SnapshotImportView importAll() {
        List<Region> regions = missing("region", ControlPlaneSnapshot::regions, Region::id);
        List<Cluster> clusters = missing("cluster", ControlPlaneSnapshot::clusters, Cluster::id);
        List<Node> nodes = nodesToImport(clusters);
        ImportConflicts.requireCompatible(existing, clusters, nodes);

        String source = "the control-plane snapshot of revision %s from %s"
                .formatted(snapshot.revision(), snapshot.exportedAt());
        change.record(JournalEntry.of(SnapshotEvent.SNAPSHOT_IMPORT_STARTED, operator, "Importing " + source));
        // Revisions order published endpoints and the epochs of webhooks. The lost store has issued an unknown number
        // of them since the export, but fewer than one per millisecond.
        change.beginImport(
                new Revision(Math.max(snapshot.revision().value(), change.now().toEpochMilli())));
        change.record(JournalEntry.of(SnapshotEvent.SNAPSHOT_IMPORTED, operator, "Imported " + source)
                .with(Map.of("regions", regions.size(), "clusters", clusters.size(), "nodes", nodes.size())));

        regions.forEach(region -> change.put(region.withVersion(Revision.NONE)));
        clusters.forEach(cluster -> change.put(cluster.withVersion(Revision.NONE)));
        change.putNodes(nodes);
        count("region", regions.size());
        count("cluster", clusters.size());
        count("node", nodes.size());
        nodes.stream()
                .filter(node -> node.adminState() != AdminState.ENABLED)
                .forEach(node -> warnings.add("Node " + node.id() + " is in admin state " + node.adminState()));
        importRoutingControls();
        importGlobalPause();
        importResources();
        Map<ClusterId, NodeId> firstNodes =
                nodes.stream().collect(Collectors.toMap(Node::cluster, Node::id, (first, _) -> first));
        for (Cluster cluster : clusters) {
            if (cluster.spec().redundancy() == Redundancy.N_PLUS_ONE) {
                pauseSpares(cluster);
            } else if (cluster.spec().hasPrimary()) {
                Optional.ofNullable(snapshot.primaries().getOrDefault(cluster.id(), firstNodes.get(cluster.id())))
                        .ifPresent(primary -> blockPrimary(cluster.id(), primary));
            }
        }
        return new SnapshotImportView(
                snapshot.revision(), snapshot.exportedAt(), change.revision(), imported, kept, blocked, warnings);
    }

    /** Returns the objects that only the snapshot has, and reports the others as kept. */
    private <T> List<T> missing(String kind, Function<ControlPlaneSnapshot, List<T>> objects, Function<T, ?> id) {
        Set<?> stored = objects.apply(existing).stream().map(id).collect(Collectors.toSet());
        List<T> missing = new ArrayList<>();
        for (T object : objects.apply(snapshot)) {
            if (stored.contains(id.apply(object))) {
                kept.add(kind + " " + id.apply(object));
            } else {
                missing.add(object);
            }
        }
        return missing;
    }

    /** An active-active cluster that was declared without nodes, as for an application, also receives its nodes. */
    private List<Node> nodesToImport(List<Cluster> importedClusters) {
        Set<ClusterId> withNodes = existing.nodes().stream().map(Node::cluster).collect(Collectors.toSet());
        Map<ClusterId, ClusterSpec> receiving = Stream.concat(
                        importedClusters.stream(),
                        existing.clusters().stream()
                                .filter(cluster -> cluster.spec().redundancy() == Redundancy.ACTIVE_ACTIVE)
                                .filter(cluster -> !withNodes.contains(cluster.id())))
                .collect(Collectors.toMap(Cluster::id, Cluster::spec));
        List<Node> nodes = new ArrayList<>();
        for (Node node : snapshot.nodes()) {
            ClusterSpec settings = receiving.get(node.cluster());
            if (settings != null) {
                // Incarnations restart at 0, and the node may have failed since a hook last synchronized it.
                Optional<Long> synchronizedIn = settings.synchronization().isEmpty()
                        ? node.synchronizedIn().map(_ -> 0L)
                        : Optional.empty();
                nodes.add(node.withSynchronizedIn(synchronizedIn).withVersion(Revision.NONE));
            }
        }
        return nodes;
    }

    /** Controls are imported together or not at all, because a mix with newer ones could turn every region off. */
    private void importRoutingControls() {
        if (!existing.routingControls().isEmpty()) {
            kept.add("all routing controls");
            return;
        }
        change.putRoutingControls(snapshot.routingControls().stream()
                .map(control -> control.withVersion(Revision.NONE))
                .toList());
        for (RoutingControl control : snapshot.routingControls()) {
            if (control.state() == ControlState.OFF) {
                warnings.add("Routing control " + control.id() + " is OFF");
            } else if (control.share() < RoutingControl.FULL_SHARE) {
                warnings.add("Routing control " + control.id() + " has a share of " + control.share() + "%");
            }
        }
        count("routing-control", snapshot.routingControls().size());
    }

    private void importGlobalPause() {
        if (existing.globalPause().isEmpty() && snapshot.globalPause().isPresent()) {
            change.put(new GlobalPause(snapshot.globalPause().get(), Revision.NONE));
            warnings.add("Automatic failover is paused in all clusters");
        }
    }

    private void importResources() {
        Set<ResourceType.Id> stored =
                existing.resources().stream().map(StoredResource::id).collect(Collectors.toSet());
        Map<ResourceType.Id, List<StoredResource>> children = new HashMap<>();
        Deque<StoredResource> pending = new ArrayDeque<>();
        for (StoredResource resource : snapshot.resources()) {
            resource.parent()
                    .<Collection<StoredResource>>map(parent -> children.computeIfAbsent(parent, _ -> new ArrayList<>()))
                    .orElse(pending)
                    .add(resource);
        }
        List<StoredResource> resources = new ArrayList<>();
        while (!pending.isEmpty()) {
            StoredResource resource = pending.remove();
            if (stored.contains(resource.id())) {
                // Its children are skipped too, because they could belong to another history of the resource.
                kept.add(resource.id().toString());
                continue;
            }
            Optional<StoredResource> paused = UnfinishedWork.pause(resource, PAUSE_REASON);
            paused.ifPresent(_ -> warnings.add("Paused " + resource.id()));
            resources.add(paused.orElse(resource));
            count(resource.id().kind(), 1);
            pending.addAll(children.getOrDefault(resource.id(), List.of()));
        }
        change.insertResources(resources);
        if (imported.containsKey("deployment")) {
            warnings.add(
                    "Instances that were started after the export receive no traffic and are not stopped. Deploy the"
                            + " current release of each application, or resume the release in the snapshot as"
                            + " docs/guides/control-plane-snapshots.md describes");
        }
    }

    /** Activations are decided again from the verdicts. With webhooks that promotes a node, so it needs an operator. */
    private void pauseSpares(Cluster cluster) {
        Optional<ClusterPrimary.Pause> pause = pauseOf(cluster.id())
                .or(() -> cluster.spec()
                        .webhooks()
                        .map(_ -> new ClusterPrimary.Pause(operator, PAUSE_REASON, change.now())));
        if (pause.isPresent()) {
            change.put(ClusterSpares.none(cluster.id())
                    .withEpoch(change.revision().value())
                    .withPaused(pause));
            warnings.add("Spare activation is paused in cluster " + cluster.id());
        }
    }

    private void blockPrimary(ClusterId cluster, NodeId lastKnownPrimary) {
        DataReplacement.blockImported(change, cluster, lastKnownPrimary, pauseOf(cluster), operator);
        blocked.add(cluster);
        Optional.ofNullable(snapshot.redirects().get(cluster)).ifPresent(redirect -> {
            change.put(change.primary(cluster).orElseThrow().withRedirect(Optional.of(redirect)));
            warnings.add("The listeners of cluster " + cluster + " lead to cluster " + redirect.to());
        });
        pauseOf(cluster).ifPresent(_ -> warnings.add("Automatic failover is paused in cluster " + cluster));
    }

    private Optional<ClusterPrimary.Pause> pauseOf(ClusterId cluster) {
        return Optional.ofNullable(snapshot.pauses().get(cluster));
    }

    private void count(String kind, int objects) {
        imported.merge(kind, objects, Integer::sum);
    }
}
