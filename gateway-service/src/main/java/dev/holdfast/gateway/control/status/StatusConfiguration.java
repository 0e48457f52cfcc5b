package dev.holdfast.gateway.control.status;

import dev.holdfast.gateway.PlaceSettings;
import dev.holdfast.gateway.RoleSettings;
import dev.holdfast.gateway.activity.NodeActivity;
import dev.holdfast.gateway.control.ControlPlaneClosing;
import dev.holdfast.gateway.distance.RegionDistances;
import dev.holdfast.gateway.forwarding.ClusterForwardings;
import dev.holdfast.gateway.routing.Place;
import dev.holdfast.platform.store.ClusterStateReplica;
import java.util.function.Supplier;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.json.JsonMapper;

/** Serves the status from what both planes share. */
@Configuration(proxyBeanMethods = false)
public class StatusConfiguration {

    @Bean
    StatusController statusController(
            ClusterStateReplica replica,
            RoleSettings role,
            NodeActivity activity,
            ClusterForwardings forwardings,
            JsonMapper mapper,
            ControlPlaneClosing closing) {
        Supplier<StatusView> status = () -> StatusProjection.project(
                role.routed(replica.state()),
                replica.inContact(),
                activity.tableRevision(),
                activity::of,
                forwardings::inPanic);
        return new StatusController(status, new StatusFeed(status, mapper, closing.signal()));
    }

    @Bean
    GatewayNodesController gatewayNodesController(ClusterStateReplica replica, NodeActivity activity) {
        return new GatewayNodesController(replica::state, activity);
    }

    @Bean
    GatewayClustersController gatewayClustersController(
            ClusterStateReplica replica,
            RoleSettings role,
            PlaceSettings place,
            RegionDistances distances,
            NodeActivity activity,
            ClusterForwardings forwardings) {
        return new GatewayClustersController(
                () -> role.routed(replica.state()),
                activity,
                forwardings,
                new GatewayClustersController.PlaceOfGateway(
                        role.isGlobal(), place.place().map(Place::region), distances));
    }
}
