package dev.holdfast.gateway.settings;

import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.gateway.routing.GlobalGatewayStateMapper;
import dev.holdfast.model.id.ClusterId;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Selects whether this gateway is regional or global.
 *
 * @param role a regional gateway forwards requests to nodes, and a global gateway to regional gateways
 * @param regionalGateways for a global gateway, the cluster whose nodes are the regional gateways; otherwise empty
 */
@ConfigurationProperties("holdfast.gateway")
public record RoleSettings(
        @DefaultValue("REGIONAL") Role role,
        @DefaultValue("") String regionalGateways) {

    /** Determines where the gateway sends requests. */
    public enum Role {
        /** Routes requests to the nodes of a cluster. */
        REGIONAL,
        /** Routes requests to regional gateways. */
        GLOBAL
    }

    public RoleSettings {
        if ((role == Role.GLOBAL) == regionalGateways.isEmpty()) {
            throw new IllegalArgumentException("holdfast.gateway.regional-gateways must be set if and only if "
                    + "holdfast.gateway.role is GLOBAL (got role " + role + ")");
        }
        if (role == Role.GLOBAL) {
            // Fail at startup if the cluster name is invalid.
            var _ = new ClusterId(regionalGateways);
        }
    }

    public boolean isGlobal() {
        return role == Role.GLOBAL;
    }

    /** Returns whether this gateway reaches the nodes of the cluster only through regional gateways. */
    public boolean routesViaRegionalGateways(FeedCluster cluster) {
        return isGlobal() && GlobalGatewayStateMapper.isSubstituted(cluster, new ClusterId(regionalGateways));
    }

    /** Returns the routing state that this gateway uses for routing. */
    public RoutingState routingState(RoutingState state) {
        return isGlobal()
                ? GlobalGatewayStateMapper.substituteRegionalGateways(state, new ClusterId(regionalGateways))
                : state;
    }
}
