package dev.holdfast.gateway;

import dev.holdfast.gateway.routing.RegionalGateways;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Where this gateway leads requests.
 *
 * @param role default {@code REGIONAL}
 * @param regionalGateways for a global gateway: the cluster whose nodes are the regional ones; empty for a regional one
 */
@ConfigurationProperties("holdfast.gateway")
public record RoleSettings(
        @DefaultValue("REGIONAL") Role role,
        @DefaultValue("") String regionalGateways) {

    /** What a gateway takes for the nodes of clusters. */
    public enum Role {
        /** Their nodes. */
        REGIONAL,
        /** Regional gateways. */
        GLOBAL
    }

    public RoleSettings {
        if ((role == Role.GLOBAL) == regionalGateways.isEmpty()) {
            throw new IllegalArgumentException(
                    "holdfast.gateway.regional-gateways names the cluster of regional gateways"
                            + " that holdfast.gateway.role=GLOBAL needs; set both or neither");
        }
        if (role == Role.GLOBAL) {
            // A name that no cluster can have stops the start.
            var _ = new ClusterId(regionalGateways);
        }
    }

    public boolean isGlobal() {
        return role == Role.GLOBAL;
    }

    /** The cluster state as this gateway routes by it. */
    public ClusterState routed(ClusterState state) {
        return isGlobal() ? RegionalGateways.inPlaceOfNodes(state, new ClusterId(regionalGateways)) : state;
    }
}
