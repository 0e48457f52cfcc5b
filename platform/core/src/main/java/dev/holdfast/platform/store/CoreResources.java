package dev.holdfast.platform.store;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.routing.RoutingControl;
import java.util.List;
import java.util.Optional;

/**
 * The resources that several services read as part of the cluster state. Version 0.1 reads them from tables of their own,
 * so they stay there, and {@link StateView#storedResources} does not list them.
 */
public final class CoreResources {

    /**
     * The last purge of a cluster's response cache.
     *
     * @param version the revision of the purge
     */
    public record CachePurge(ClusterId cluster, Revision version) {}

    /** The key of the only {@link #PAUSE}. */
    static final String GLOBAL = "global";

    public static final ResourceType<ClusterSpares> SPARES = ResourceType.of(
                    "cluster_spares",
                    ClusterSpares.class,
                    spares -> List.of(spares.cluster()),
                    ClusterSpares::version,
                    ClusterSpares::withVersion)
            .ownedByCluster(ClusterSpares::cluster);

    public static final ResourceType<CachePurge> CACHE_PURGE = ResourceType.of(
                    "cache_purge",
                    CachePurge.class,
                    purge -> List.of(purge.cluster()),
                    CachePurge::version,
                    (purge, version) -> new CachePurge(purge.cluster(), version))
            .ownedByCluster(CachePurge::cluster);

    public static final ResourceType<GlobalPause> PAUSE = ResourceType.of(
            "failover_pause", GlobalPause.class, _ -> List.of(GLOBAL), GlobalPause::version, GlobalPause::withVersion);

    public static final ResourceType<RoutingControl> ROUTING_CONTROL = new ResourceType<>(
            "routing_control",
            RoutingControl.class,
            control -> List.of(control.id().value()),
            RoutingControl::version,
            RoutingControl::withVersion,
            control -> control.id().cluster(),
            control -> Optional.of(control.id().region()),
            _ -> Optional.empty());

    private CoreResources() {}
}
