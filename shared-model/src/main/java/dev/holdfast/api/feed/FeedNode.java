package dev.holdfast.api.feed;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodePhase;
import dev.holdfast.model.topology.NodeRole;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * A node in the routing feed.
 *
 * @param agent the address of the agent of a PostgreSQL node
 * @param tier 0 to 9; a higher tier receives traffic only if lower tiers have too few available nodes
 * @param healthy whether the last quorum decision was HEALTHY, even if the quorum has been lost since
 * @param previewTraffic replaces {@code traffic} on routes to the newest release, which also use nodes with weight 0;
 *     present only for those nodes
 */
@RecordBuilder
public record FeedNode(
        NodeId id,
        ClusterId cluster,
        RegionId region,
        ZoneId zone,
        Endpoint address,
        Optional<Endpoint> agent,
        Map<String, String> labels,
        int tier,
        boolean healthy,
        Traffic traffic,
        Optional<Traffic> previewTraffic,
        Status status)
        implements FeedNodeBuilder.With {

    /** The label that holds the number of the release that a node runs. */
    public static final String RELEASE_LABEL = Node.RELEASE_LABEL;

    public FeedNode {
        labels = Map.copyOf(labels);
    }

    /**
     * Whether a node receives traffic, and how much. Weights are 100 times the declared weight, to allow fractions.
     *
     * @param inService whether the node may receive requests regardless of its health, as in panic mode
     * @param takesTraffic whether traffic is routed to the node
     * @param couldTakeTraffic whether traffic would be routed to the node if all routing controls were on
     * @param effectiveWeight its current weight, which is reduced while it is degraded
     * @param fullWeight what it adds to the capacity of its tier, even while it takes no traffic; 0 for an inactive
     *     spare
     */
    public record Traffic(
            boolean inService, boolean takesTraffic, boolean couldTakeTraffic, int effectiveWeight, int fullWeight) {}

    /**
     * What the gateway's status API shows about a node. It does not affect routing.
     *
     * @param weight the declared weight
     * @param verdict empty if the observers have not decided yet
     */
    public record Status(
            int weight, NodeRole role, AdminState adminState, NodePhase phase, Optional<Verdict> verdict) {}

    /**
     * The verdict of the observers.
     *
     * @param since when {@code health} last changed, on the store's clock
     * @param reason a human-readable description of the rule and the vote counts
     */
    public record Verdict(HealthStatus health, boolean degraded, Instant since, String reason) {

        /** Returns the verdict to show while no observer runs. */
        public Verdict unobservedSince(Instant lastHeartbeat) {
            return new Verdict(HealthStatus.UNKNOWN, degraded, lastHeartbeat, NodeHealth.UNOBSERVED_REASON);
        }
    }
}
