package dev.holdfast.api;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Map;
import java.util.Optional;

/**
 * The desired state of a node, declared within its cluster or on its own.
 *
 * @param id required within a cluster; optional if the path names the node
 * @param cluster required if the node is declared on its own; optional within a cluster
 * @param address {@code host:port}
 * @param weight the share of traffic relative to other nodes; default 1; 0 means no traffic
 * @param adminState if omitted, an existing node keeps its state and a new node is {@code ENABLED}
 * @param agent {@code host:port} of the agent; required for PostgreSQL nodes only
 * @param priority nodes with a higher priority are preferred for promotion; default 100
 * @param nofailover whether the node is excluded from promotion; default false
 * @param spare in an N+1 cluster, whether the node receives traffic only when needed; default false
 * @param tier a higher tier receives traffic only if lower tiers have too few available nodes; default 0
 */
public record NodeSpec(
        Optional<NodeId> id,
        Optional<ClusterId> cluster,
        @NotNull RegionId region,
        @NotNull ZoneId zone,
        @NotNull Endpoint address,
        @Min(0) @Max(Node.MAX_WEIGHT) Integer weight,
        @Size(max = 64) Map<@Size(max = 63) String, @NotNull @Size(max = 253) String> labels,
        Optional<AdminState> adminState,
        Optional<Endpoint> agent,
        @Min(0) @Max(FailoverTraits.MAX_PRIORITY) Integer priority,
        Boolean nofailover,
        Boolean spare,
        @Min(0) @Max(FailoverTraits.MAX_TIER) Integer tier) {

    public NodeSpec {
        weight = requireNonNullElse(weight, Node.DEFAULT_WEIGHT);
        labels = requireNonNullElse(labels, Map.of());
        priority = requireNonNullElse(priority, FailoverTraits.DEFAULT_PRIORITY);
        nofailover = requireNonNullElse(nofailover, false);
        spare = requireNonNullElse(spare, false);
        tier = requireNonNullElse(tier, 0);
    }

    public FailoverTraits toFailoverTraits() {
        return new FailoverTraits(agent, priority, nofailover, spare, tier);
    }
}
