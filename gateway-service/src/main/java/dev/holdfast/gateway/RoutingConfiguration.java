package dev.holdfast.gateway;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.gateway.activity.GatewayMeters;
import dev.holdfast.gateway.activity.NodeStatsRegistry;
import dev.holdfast.gateway.balancing.ClusterLoadBalancer;
import dev.holdfast.gateway.distance.ConnectLatencyProbe;
import dev.holdfast.gateway.distance.RegionLatencyMonitor;
import dev.holdfast.gateway.ejection.OutlierDetector;
import dev.holdfast.gateway.forwarding.AttemptRecorder;
import dev.holdfast.gateway.forwarding.ClusterForwardingRegistry;
import dev.holdfast.gateway.hints.HintSender;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.gateway.snapshot.SnapshotFile;
import dev.holdfast.gateway.snapshot.SnapshotWriter;
import dev.holdfast.gateway.tcp.TcpProxy;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Clock;
import java.time.InstantSource;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures the routing table, its sources, and the components that depend on it. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties({GatewaySettings.class, LocalitySettings.class, RoleSettings.class})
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
    OutlierDetector ejections(InstantSource clock, NanoClock nanoClock) {
        return new OutlierDetector(clock, nanoClock);
    }

    @Bean
    GatewayMeters gatewayMeters(MeterRegistry meters) {
        return new GatewayMeters(meters);
    }

    @Bean
    NodeStatsRegistry nodeStatsRegistry(RoutingTableHolder table, OutlierDetector outlierDetector, TcpProxy tcp) {
        return new NodeStatsRegistry(table, outlierDetector, tcp::connectionsTo);
    }

    @Bean(initMethod = "start")
    RegionLatencyMonitor regionDistances(RoutingTableHolder table, NanoClock nanoClock) {
        return new RegionLatencyMonitor(
                table,
                new ConnectLatencyProbe(nanoClock),
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().name("region-distances").daemon().factory()));
    }

    @Bean
    ClusterForwardingRegistry clusterForwardings(
            RoutingTableHolder table,
            OutlierDetector outlierDetector,
            NodeStatsRegistry nodes,
            NanoClock nanoClock,
            LocalitySettings settings,
            RegionLatencyMonitor monitor) {
        return new ClusterForwardingRegistry(
                new ClusterLoadBalancer.BalancerContext(
                        table,
                        outlierDetector,
                        nodes::of,
                        ThreadLocalRandom::current,
                        nanoClock,
                        settings.locality(),
                        monitor::nearest),
                nanoClock);
    }

    @Bean
    SnapshotFile snapshotFile(GatewaySettings settings) {
        return new SnapshotFile(settings.snapshotFile(), HoldfastJson.jsonMapper());
    }

    @Bean
    SnapshotWriter snapshotWriter(SnapshotFile file, InstantSource clock, MeterRegistry meters) {
        return new SnapshotWriter(
                file,
                clock,
                Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().name("snapshot").daemon().factory()),
                meters);
    }

    /** Routes by the snapshot on disk until the store responds, and by the store afterward. */
    @Bean(initMethod = "start")
    ClusterStateReplica clusterStateReplica(
            ClusterStateStore store,
            SnapshotFile file,
            RoutingTableUpdater updater,
            TcpProxy tcp,
            SnapshotWriter snapshotWriter) {
        ClusterState start = updater.startFrom(file.read());
        tcp.accept(start);
        ClusterStateReplica replica = new ClusterStateReplica(
                store, start, Thread.ofPlatform().name("cluster-state").daemon().factory());
        // Update the TCP listeners first: callers infer from the table revision that a node gets no new traffic.
        replica.onChange(tcp);
        replica.onChange(updater);
        replica.onChange(snapshotWriter::submit);
        return replica;
    }

    @Bean
    RoutingTableUpdater routingTableUpdater(
            RoutingTableHolder table,
            OutlierDetector outlierDetector,
            NodeStatsRegistry nodes,
            ClusterForwardingRegistry registry,
            GatewayMeters meters,
            HintSender hints,
            RoleSettings role) {
        return new RoutingTableUpdater(role::routingState, table, outlierDetector, nodes, registry, meters, hints);
    }

    @Bean
    AttemptRecorder attemptRecorder(
            RoutingTableHolder table,
            OutlierDetector outlierDetector,
            HintSender hints,
            GatewayMeters meters,
            InstantSource clock,
            NanoClock nanoClock) {
        return new AttemptRecorder(table, outlierDetector, hints, meters, clock, nanoClock);
    }

    /** Part of the readiness group, because a gateway without a routing table cannot route any request. */
    @Bean
    HealthIndicator routingTable(RoutingTableHolder table, ClusterStateReplica replica) {
        return () -> replica.isConnected() || !table.get().revision().equals(Revision.NONE)
                ? Health.up().build()
                : Health.outOfService()
                        .withDetail("reason", "no routing table has been loaded from the store or a snapshot yet")
                        .build();
    }
}
