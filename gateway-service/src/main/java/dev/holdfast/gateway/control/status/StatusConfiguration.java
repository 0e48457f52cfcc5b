package dev.holdfast.gateway.control.status;

import dev.holdfast.gateway.balancing.activity.GatewayMeters;
import dev.holdfast.gateway.balancing.activity.NodeActivity;
import dev.holdfast.gateway.balancing.distance.RegionLatencyMonitor;
import dev.holdfast.gateway.control.status.GatewayClustersController.GatewayLocation;
import dev.holdfast.gateway.forwarding.ClusterForwardingRegistry;
import dev.holdfast.gateway.routing.Locality;
import dev.holdfast.gateway.routing.feed.RoutingFeedClient;
import dev.holdfast.gateway.settings.LocalitySettings;
import dev.holdfast.gateway.settings.RoleSettings;
import dev.holdfast.gateway.shutdown.ControlPlaneShutdownSignal;
import java.time.Instant;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import tools.jackson.databind.json.JsonMapper;

/** Configures the status endpoints, which read from the shared context. */
@Configuration(proxyBeanMethods = false)
@Import(CallerController.class)
public class StatusConfiguration {

    @Bean
    StatusSource statusSource(
            RoutingFeedClient feed, RoleSettings role, NodeActivity activity, ClusterForwardingRegistry registry) {
        return clusters -> StatusProjection.project(
                feed.state(),
                clusters,
                role::routesViaRegionalGateways,
                feed.isConnected(),
                feed.observersSilentSince(),
                activity.tableRevision(),
                activity::nodeView,
                registry::isInPanic);
    }

    @Bean
    StatusController statusController(StatusSource status, JsonMapper mapper, ControlPlaneShutdownSignal shutdown) {
        return new StatusController(status, source -> new StatusFeed(source, mapper, shutdown.signal()));
    }

    @Bean
    GatewayNodesController gatewayNodesController(RoutingFeedClient feed, NodeActivity activity) {
        return new GatewayNodesController(feed::state, activity);
    }

    @Bean
    GatewayClustersController gatewayClustersController(
            RoutingFeedClient feed,
            RoleSettings role,
            LocalitySettings locality,
            RegionLatencyMonitor monitor,
            NodeActivity activity,
            GatewayMeters meters,
            ClusterForwardingRegistry registry,
            ApplicationContext context) {
        return new GatewayClustersController(
                () -> role.routingState(feed.state()),
                activity,
                meters,
                registry,
                new GatewayLocation(role.isGlobal(), locality.locality().map(Locality::region), monitor),
                Instant.ofEpochMilli(context.getStartupDate()));
    }
}
