package dev.holdfast.model.topology;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.Map;
import java.util.Optional;

/**
 * The desired state of a node, declared within its cluster or on its own.
 *
 * @param id node ID. Required inside a cluster declaration; otherwise optional and must match the path.
 * @param cluster cluster ID. Required when the node is declared on its own.
 * @param region region ID
 * @param zone zone ID within the region
 * @param address address of the node, as {@code host:port}
 * @param weight traffic share relative to the other nodes. 0 receives no traffic. Defaults to {@code 1}.
 * @param labels key-value labels that routes can select. Defaults to none.
 * @param adminState administrative state. Defaults to the current state, or {@code ENABLED} for a new node.
 * @param agent address of the node's agent, as {@code host:port}. Required for PostgreSQL nodes only.
 * @param priority promotion priority. Higher values are preferred. Defaults to {@code 100}.
 * @param nofailover excludes the node from promotion. Defaults to {@code false}.
 * @param spare makes the node a spare of an N+1 cluster. Defaults to {@code false}.
 * @param tier traffic tier. A higher tier receives traffic only when lower tiers have too few available nodes. Defaults
 *     to {@code 0}.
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

    public NodeSpec withZone(ZoneId newZone) {
        return new NodeSpec(
                id,
                cluster,
                region,
                newZone,
                address,
                weight,
                labels,
                adminState,
                agent,
                priority,
                nofailover,
                spare,
                tier);
    }

    public FailoverTraits toFailoverTraits() {
        return new FailoverTraits(agent, priority, nofailover, spare, tier);
    }
}
