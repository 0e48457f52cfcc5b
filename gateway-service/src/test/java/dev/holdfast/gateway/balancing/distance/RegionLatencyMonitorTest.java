package dev.holdfast.gateway.balancing.distance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.gateway.routing.TestClusters;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.RegionPolicy;
import dev.holdfast.model.traffic.RegionPreference;
import dev.holdfast.platform.feed.RoutingProjection;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegionLatencyMonitorTest {

    private final RoutingTableHolder table = new RoutingTableHolder();

    @ParameterizedTest
    @CsvSource({
        "'',       eu=20 us=5 ap=80,   us eu ap",
        "us eu ap, eu=20 us=5 ap=80,   us eu ap",
        // Similar latency to its predecessor, so the order does not change.
        "eu us,    eu=20 us=17,        eu us",
        "eu us,    eu=20 us=15,        us eu",
        // One third lower, but by less than one millisecond.
        "eu us,    eu=1.5 us=1,        eu us",
        "eu us ap, us=5 ap=1,          ap us",
        "eu,       '',                 ''",
    })
    void reordersRegionsOnlyWhenSignificantlyNearer(String before, String distances, String expected) {
        Map<RegionId, Duration> known = new HashMap<>();
        for (String text : words(distances)) {
            String[] parts = text.split("=", 2);
            known.put(new RegionId(parts[0]), Duration.ofNanos((long) (Double.parseDouble(parts[1]) * 1e6)));
        }
        assertThat(RegionRanking.rerank(regions(before), known)).isEqualTo(regions(expected));
    }

    private static List<String> words(String text) {
        return Arrays.stream(text.split(" ", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private static List<RegionId> regions(String text) {
        return words(text).stream().map(RegionId::new).toList();
    }

    @Test
    void smoothsLatencyChanges() {
        Map<Integer, Duration> times = new HashMap<>();
        try (RegionLatencyMonitor monitor = new RegionLatencyMonitor(
                table,
                node -> Optional.ofNullable(times.get(node.port())),
                Executors.newSingleThreadScheduledExecutor())) {
            times.put(1, Duration.ofMillis(50));
            times.put(2, Duration.ofMillis(10));
            times.put(3, Duration.ofMillis(20));
            declare(RegionPolicy.LATENCY);
            monitor.measure();
            assertThat(monitor.nearestRegions())
                    .as("the fastest node in eu is used")
                    .isEqualTo(regions("eu us"));
            times.put(2, Duration.ofMillis(30));
            monitor.measure();
            assertThat(monitor.nearestRegions())
                    .as("a single slow sample does not change the order")
                    .isEqualTo(regions("eu us"));
            for (int i = 0; i < 10; i++) {
                monitor.measure();
            }
            assertThat(monitor.nearestRegions()).isEqualTo(regions("us eu"));
            times.remove(3);
            monitor.measure();
            monitor.measure();
            assertThat(monitor.nearestRegions())
                    .as("two failed measurements are tolerated")
                    .isEqualTo(regions("us eu"));
            monitor.measure();
            assertThat(monitor.nearestRegions()).isEqualTo(regions("eu"));
            assertThat(monitor.latencies().get(new RegionId("us")))
                    .satisfies(us -> assertThat(us.loss()).isCloseTo(0.27, within(0.01)));
        }
    }

    @Test
    void failedClusterDoesNotMakeRegionUnreachable() {
        try (RegionLatencyMonitor monitor = new RegionLatencyMonitor(
                table,
                node -> Optional.of(Duration.ofMillis(5)).filter(_ -> node.port() > 3),
                Executors.newSingleThreadScheduledExecutor())) {
            table.update(RoutingState.EMPTY.withClusters(Map.of(
                    new ClusterId("down"), cluster(false, at(1, "eu"), at(2, "eu"), at(3, "eu")),
                    new ClusterId("up"), cluster(true, at(4, "eu"), at(5, "us")))));
            monitor.measure();
            assertThat(monitor.nearestRegions()).containsExactlyInAnyOrderElementsOf(regions("eu us"));
        }
    }

    private static FeedCluster cluster(boolean healthy, Node... nodes) {
        return RoutingProjection.of(TestClusters.members(
                TestClusters.settings(
                        Balancing.DEFAULT.with(new RegionPreference(RegionPolicy.LATENCY, List.of(), Map.of())),
                        Ejection.DEFAULT),
                List.of(nodes),
                Stream.of(nodes)
                        .map(node -> TestClusters.health(node.id(), healthy))
                        .toList()));
    }

    @Test
    void measuresRealConnection() throws IOException {
        ConnectLatencyProbe connectLatencyProbe = new ConnectLatencyProbe(System::nanoTime);
        int port;
        try (ServerSocket open = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = open.getLocalPort();
            assertThat(connectLatencyProbe.apply(new Endpoint("127.0.0.1", port)))
                    .isPresent();
        }
        assertThat(connectLatencyProbe.apply(new Endpoint("127.0.0.1", port))).isEmpty();
    }

    /** Declares two nodes in eu, on ports 1 and 2, and one node in us. */
    private void declare(RegionPolicy policy) {
        List<Node> nodes = List.of(at(1, "eu"), at(2, "eu"), at(3, "us"));
        ClusterState.ClusterSnapshot clusterSnapshot = TestClusters.members(
                TestClusters.settings(
                        Balancing.DEFAULT.with(new RegionPreference(policy, List.of(), Map.of())), Ejection.DEFAULT),
                nodes,
                nodes.stream().map(node -> TestClusters.health(node.id(), true)).toList());
        table.update(RoutingProjection.of(
                new ClusterState(new Revision(1), List.of(), Map.of(new ClusterId("c"), clusterSnapshot))));
    }

    private static Node at(int port, String region) {
        Node node = StoreFixtures.node("n" + port, "c", region, "a");
        return new Node(
                node.id(),
                node.cluster(),
                node.region(),
                node.zone(),
                new Endpoint("127.0.0.1", port),
                node.weight(),
                node.failover(),
                node.labels(),
                node.adminState(),
                Optional.of(0L),
                node.version());
    }
}
