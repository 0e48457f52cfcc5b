package dev.holdfast.platform.snapshot;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.replication.ListenerRedirect;
import dev.holdfast.model.routing.RoutingControl;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.access.StoredToken;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoredResource;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The durable state of the control plane at one revision, including secrets. It has no health, alerts, operations,
 * leases, schedules, journal or failover progress, because none of these is valid later. See ADR 47.
 *
 * @param exportedAt the time on the store's clock
 * @param primaries the primary of each active-passive cluster that had one; informational, because it may have changed
 * @param pauses the clusters in which automatic failover or spare activation was paused
 * @param redirects the clusters whose listeners an upgrade had moved
 */
public record ControlPlaneSnapshot(
        Revision revision,
        Instant exportedAt,
        List<Region> regions,
        List<Cluster> clusters,
        List<Node> nodes,
        Map<ClusterId, NodeId> primaries,
        Map<ClusterId, ClusterPrimary.Pause> pauses,
        Map<ClusterId, ListenerRedirect> redirects,
        Optional<ClusterPrimary.Pause> globalPause,
        List<RoutingControl> routingControls,
        List<StoredResource> resources) {

    /** The kinds in which health-service stores alerts. A test in that service checks them. */
    private static final Set<String> ALERT_KINDS = Set.of("firing-alert", "resolved-alert");

    public ControlPlaneSnapshot {
        requireNonNull(revision, "revision");
        requireNonNull(exportedAt, "exportedAt");
        regions = List.copyOf(regions);
        clusters = List.copyOf(clusters);
        nodes = List.copyOf(nodes);
        primaries = Map.copyOf(primaries);
        pauses = Map.copyOf(pauses);
        redirects = Map.copyOf(requireNonNullElse(redirects, Map.of()));
        routingControls = List.copyOf(routingControls);
        resources = List.copyOf(resources);
    }

    public static ControlPlaneSnapshot of(StateView view) {
        Map<ClusterId, NodeId> primaries = new HashMap<>();
        Map<ClusterId, ClusterPrimary.Pause> pauses = new HashMap<>();
        Map<ClusterId, ListenerRedirect> redirects = new HashMap<>();
        for (ClusterPrimary primary : view.primaries()) {
            primary.redirect()
                    .filter(redirect -> !redirect.to().equals(primary.cluster()))
                    .ifPresent(redirect -> redirects.put(primary.cluster(), redirect.released()));
            primaries.put(primary.cluster(), primary.record().primaryState().primary());
            primary.paused().ifPresent(pause -> pauses.put(primary.cluster(), pause));
        }
        view.spares().forEach(spares -> spares.paused().ifPresent(pause -> pauses.put(spares.cluster(), pause)));
        return new ControlPlaneSnapshot(
                view.revision(),
                view.now(),
                view.regions(),
                view.clusters(),
                view.nodes(),
                primaries,
                pauses,
                redirects,
                view.globalPause().map(GlobalPause::pause),
                view.routingControls(),
                view.storedResources().stream()
                        .filter(resource -> !ALERT_KINDS.contains(resource.id().kind()))
                        // An import must not bring back a token that has been revoked since.
                        .filter(resource -> !resource.id().kind().equals(StoredToken.TYPE.kind()))
                        .toList());
    }
}
