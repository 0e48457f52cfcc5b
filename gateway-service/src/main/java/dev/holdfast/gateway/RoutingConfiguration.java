package dev.holdfast.gateway;

import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.gateway.balancing.ClusterLoadBalancer.BalancerContext;
import dev.holdfast.gateway.balancing.activity.GatewayMeters;
import dev.holdfast.gateway.balancing.activity.NodeStatsRegistry;
import dev.holdfast.gateway.balancing.distance.ConnectLatencyProbe;
import dev.holdfast.gateway.balancing.distance.RegionLatencyMonitor;
import dev.holdfast.gateway.balancing.ejection.OutlierDetector;
import dev.holdfast.gateway.forwarding.AttemptRecorder;
import dev.holdfast.gateway.forwarding.ClusterForwardingRegistry;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.gateway.routing.feed.FeedTransport;
import dev.holdfast.gateway.routing.feed.RoutingFeedClient;
import dev.holdfast.gateway.routing.snapshot.SnapshotFile;
import dev.holdfast.gateway.routing.snapshot.SnapshotWriter;
import dev.holdfast.gateway.settings.GatewaySettings;
import dev.holdfast.gateway.settings.LocalitySettings;
import dev.holdfast.gateway.settings.NanoClock;
import dev.holdfast.gateway.settings.RoleSettings;
import dev.holdfast.gateway.tcp.TcpProxy;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.discovery.ServiceDirectory;
import dev.holdfast.platform.discovery.ServiceId;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.InstantSource;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/** Configures the routing table, its sources, and the components that depend on it. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({GatewaySettings.class, LocalitySettings.class, RoleSettings.class})
@Import({OutlierDetector.class, GatewayMeters.class, AttemptRecorder.class, RoutingTableUpdater.class})
class RoutingConfiguration {

    @Bean
    InstantSource clock() {
        return Clock.systemUTC();
    }

    @Bean
    NanoClock nanoClock() {
        return System::nanoTime;
    }

    @Bean
    RoutingTableHolder currentTable(MeterRegistry meters) {
        RoutingTableHolder table = new RoutingTableHolder();
        Gauge.builder(
                        "holdfast.gateway.table.revision",
                        () -> table.get().revision().value())
                .description("Revision of the current routing table")
                .register(meters);
        return table;
    }

    @Bean
    NodeStatsRegistry nodeStatsRegistry(RoutingTableHolder table, OutlierDetector outlierDetector, TcpProxy tcp) {
        return new NodeStatsRegistry(table, outlierDetector, tcp::connectionsTo);
    }

    @Bean(initMethod = "start")
    RegionLatencyMonitor regionDistances(RoutingTableHolder table, NanoClock nanoClock) {
        return new RegionLatencyMonitor(table, new ConnectLatencyProbe(nanoClock), daemonScheduler("region-distances"));
    }

    @Bean
    ClusterForwardingRegistry clusterForwardings(
            RoutingTableHolder table,
            OutlierDetector outlierDetector,
            NodeStatsRegistry nodes,
            NanoClock nanoClock,
            LocalitySettings settings,
            RegionLatencyMonitor monitor) {
        return new ClusterForwardingRegistry(new BalancerContext(
                table,
                outlierDetector,
                nodes::of,
                ThreadLocalRandom::current,
                nanoClock,
                settings.locality(),
                monitor::nearestRegions));
    }

    @Bean
    SnapshotFile snapshotFile(GatewaySettings settings, Credentials credentials) {
        return new SnapshotFile(settings.snapshotFile(), credentials.token());
    }

    @Bean
    SnapshotWriter snapshotWriter(SnapshotFile file, InstantSource clock, MeterRegistry meters) {
        return new SnapshotWriter(file, clock, daemonScheduler("snapshot"), meters);
    }

    /** Prefers failover-service, which reads every change without delay in any case. */
    @Bean
    FeedTransport feedTransport(ServiceDirectory services, Credentials credentials, RoleSettings role) {
        return new FeedTransport(
                () -> Stream.of(ServiceId.FAILOVER, ServiceId.REGION, ServiceId.HEALTH)
                        .flatMap(service -> services.addresses(service).get().stream())
                        .toList(),
                credentials,
                !role.isGlobal());
    }

    /** Routes by the snapshot on disk until a control service responds, and by the routing feed afterward. */
    @Bean(initMethod = "start")
    RoutingFeedClient routingFeedClient(
            FeedTransport transport,
            Environment environment,
            NanoClock nanoClock,
            SnapshotFile file,
            RoutingTableUpdater updater,
            TcpProxy tcp,
            SnapshotWriter snapshotWriter,
            MeterRegistry meters) {
        RoutingState start = updater.startFrom(file.read());
        tcp.accept(start);
        String id = environment.getProperty("HOSTNAME", "gateway-service") + "-" + UUID.randomUUID();
        ThreadFactory threads =
                Thread.ofPlatform().name("routing-feed-", 1).daemon().factory();
        RoutingFeedClient feed = new RoutingFeedClient(id, transport, start, threads, nanoClock);
        // Update the TCP listeners first: callers infer from the table revision that a node gets no new traffic.
        feed.onChange(tcp);
        feed.onChange(updater);
        feed.onChange(snapshotWriter::submit);
        snapshotWriter.rewriteAfterTokenRotation(feed::state);
        Gauge.builder("holdfast.gateway.feed.connected", () -> feed.isConnected() ? 1 : 0)
                .description("1 while the gateway follows the routing feed of a control service that reaches the"
                        + " store, otherwise 0")
                .register(meters);
        return feed;
    }

    /** Part of the readiness group, because a gateway without a routing table cannot route any request. */
    @Bean
    HealthIndicator routingTable(RoutingTableHolder table, RoutingFeedClient feed) {
        return () -> feed.isConnected() || !table.get().revision().equals(Revision.NONE)
                ? Health.up().build()
                : Health.outOfService()
                        .withDetail(
                                "reason", "no routing table has been loaded from the routing feed or a snapshot yet")
                        .build();
    }

    private static ScheduledExecutorService daemonScheduler(String name) {
        return Executors.newSingleThreadScheduledExecutor(
                Thread.ofPlatform().name(name).daemon().factory());
    }
}
