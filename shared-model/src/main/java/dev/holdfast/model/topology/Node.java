package dev.holdfast.model.topology;

import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Map;
import java.util.Optional;

/**
 * One member of a cluster.
 *
 * @param weight the share of traffic relative to other nodes, 0 to 1000; 0 means no traffic
 * @param synchronizedIn the incarnation (see {@link NodeHealth#incarnation()}) in which the node was last synchronized;
 *     empty while it is joining
 * @param version the revision of the last change
 */
@RecordBuilder
public record Node(
        NodeId id,
        ClusterId cluster,
        RegionId region,
        ZoneId zone,
        Endpoint address,
        int weight,
        FailoverTraits failover,
        Map<String, String> labels,
        AdminState adminState,
        Optional<Long> synchronizedIn,
        Revision version)
        implements NodeBuilder.With {

    public static final int DEFAULT_WEIGHT = 1;

    public static final int MAX_WEIGHT = 1000;

    public Node {
        labels = Map.copyOf(labels);
        if (weight < 0 || weight > MAX_WEIGHT) {
            throw new IllegalArgumentException(
                    "a weight must be between 0 and " + MAX_WEIGHT + " (got " + weight + ")");
        }
    }

    /**
     * Returns the synchronization phase. With a hook, each recovery from UNHEALTHY is a new incarnation that must be
     * synchronized again. Without a hook, joining once is sufficient.
     */
    public NodePhase phase(ClusterSpec settings, Optional<NodeHealth> health) {
        if (synchronizedIn.isEmpty()) {
            return NodePhase.SYNCHRONIZING;
        }
        long incarnation = health.map(NodeHealth::incarnation).orElse(0L);
        boolean current = settings.synchronization().isEmpty() || synchronizedIn.get() == incarnation;
        return current ? NodePhase.SERVING : NodePhase.SYNCHRONIZING;
    }

    /**
     * Returns whether the node may receive requests: it is enabled, synchronized, has a positive weight, and the last
     * quorum decision was HEALTHY.
     */
    public boolean takesTraffic(ClusterSpec settings, Optional<NodeHealth> health) {
        return isInService(settings, health) && health.map(NodeHealth::routable).orElse(false);
    }

    /** Returns whether the node is enabled, synchronized and has a positive weight, whatever the verdict. */
    public boolean isInService(ClusterSpec settings, Optional<NodeHealth> health) {
        return adminState == AdminState.ENABLED && weight > 0 && phase(settings, health) == NodePhase.SERVING;
    }

    /**
     * Returns a copy in {@code state}. A node that leaves maintenance may have changed and must be synchronized again.
     */
    public Node transitionTo(AdminState state) {
        Node changed = withAdminState(state);
        return adminState == AdminState.MAINTENANCE && state != AdminState.MAINTENANCE
                ? changed.withSynchronizedIn(Optional.empty())
                : changed;
    }

    /** The label that holds the number of the release that a node runs. */
    public static final String RELEASE_LABEL = "release";

    /** Returns the number of the node's release; empty if the node was not created by a deployment. */
    public Optional<Long> releaseNumber() {
        return Optional.ofNullable(labels.get(RELEASE_LABEL))
                .filter(number -> number.matches("[1-9][0-9]{0,17}"))
                .map(Long::valueOf);
    }
}
