package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.model.traffic.RegionPolicy;
import dev.holdfast.model.traffic.RegionPreference;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Tests a global gateway in front of two regional gateways, each with one application node in its region. */
class GlobalGatewayIT {

    private static final ClusterId GATEWAYS = new ClusterId("gateways");

    private static final RegionId EU = new RegionId("eu");

    private static final RegionId US = new RegionId("us");

    private static final JournalEntry REGION_CHANGED = JournalEntry.of(EventType.REGION_DECLARED, "test", "changed");

    private static final JournalEntry CLUSTER_CHANGED = JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "changed");

    private static final int REQUESTS = 20;

    private static final String REJECTED_HEADER = "x-holdfast-rejected";

    private static final InMemoryClusterStateStore store = TestGateway.newStore();

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static TestGateway eu;

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static TestGateway us;

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static TestGateway global;

    private final TestNode inEu = new TestNode("shop-eu");
    private final TestNode inUs = new TestNode("shop-us");

    @BeforeAll
    static void start(@TempDir Path euDirectory, @TempDir Path usDirectory, @TempDir Path globalDirectory) {
        eu = regional(euDirectory, EU);
        us = regional(usDirectory, US);
        global = TestGateway.start(
                store,
                globalDirectory,
                "--holdfast.gateway.role=GLOBAL",
                "--holdfast.gateway.regional-gateways=" + GATEWAYS);
    }

    private static TestGateway regional(Path directory, RegionId region) {
        return TestGateway.start(
                store,
                directory,
                "--holdfast.gateway.region=" + region,
                "--holdfast.gateway.zone=a",
                "--holdfast.gateway.trusted-proxies=127.0.0.1");
    }

    @AfterAll
    static void stop() {
        List.of(global, eu, us).forEach(TestGateway::close);
    }

    @BeforeEach
    void declare() {
        for (RegionId region : List.of(EU, US)) {
            change(REGION_CHANGED.about(region), change -> change.put(StoreFixtures.region(region.value(), "a")));
        }
        declare(
                TestGateway.SHOP,
                TestSettings.with(preferring(RegionPolicy.LOCAL, List.of())),
                Map.of(EU, inEu.address(), US, inUs.address()));
        declare(
                GATEWAYS,
                TestSettings.with(preferring(RegionPolicy.PRIORITY, List.of(EU, US)))
                        .with()
                        .routes(List.of())
                        .build(),
                Map.of(EU, address(eu), US, address(us)));
        awaitTables();
    }

    /** Also removes their routing controls, verdicts and ejections. */
    @AfterEach
    void deleteClustersAndRegions() {
        for (ClusterId cluster : List.of(TestGateway.SHOP, GATEWAYS)) {
            change(CLUSTER_CHANGED.about(cluster), change -> change.delete(cluster));
        }
        for (RegionId region : List.of(EU, US)) {
            change(REGION_CHANGED.about(region), change -> change.delete(region));
        }
        awaitTables();
        List.of(inEu, inUs).forEach(TestNode::close);
    }

    private static void change(JournalEntry entry, Consumer<StateChange> work) {
        store.change(change -> {
            change.record(entry);
            work.accept(change);
            return true;
        });
    }

    private static Endpoint address(TestGateway gateway) {
        return new Endpoint("127.0.0.1", gateway.process().dataPort());
    }

    private static Balancing preferring(RegionPolicy policy, List<RegionId> order) {
        return Balancing.DEFAULT.with(new RegionPreference(policy, order, Map.of()));
    }

    /** Declares the cluster with one healthy node in each region. */
    private static void declare(ClusterId cluster, HttpClusterSpec settings, Map<RegionId, Endpoint> addresses) {
        change(CLUSTER_CHANGED.about(cluster), change -> {
            change.put(new Cluster(cluster, settings, Revision.NONE));
            addresses.forEach((region, address) -> {
                Node node = StoreFixtures.node(cluster + "-" + region, cluster.value(), region.value(), "a");
                change.put(withAddress(address, node.withSynchronizedIn(Optional.of(0L))));
                change.put(StoreFixtures.healthy(node.id().value()));
            });
        });
    }

    private static Node withAddress(Endpoint address, Node node) {
        return new Node(
                node.id(),
                node.cluster(),
                node.region(),
                node.zone(),
                address,
                node.weight(),
                node.failover(),
                node.labels(),
                node.adminState(),
                node.synchronizedIn(),
                node.version());
    }

    private static void awaitTables() {
        List.of(eu, us, global).forEach(TestGateway::awaitTable);
    }

    private void assertServedBy(TestNode expected) {
        for (int i = 0; i < REQUESTS; i++) {
            HttpResponse<String> received = global.get("/offers?page=2");
            assertThat(received.statusCode()).isEqualTo(200);
            assertThat(received.body()).isEqualTo(expected.name() + " GET /offers?page=2");
        }
    }

    @Test
    void runsFiltersOnlyOnTheRegionalGateway() {
        List<Route> routes = TestSettings.withRoutes(
                        "{pathPrefix: /a, predicates: [Query=x], filters: [StripPrefix, 'AddResponseHeader=A, b']}")
                .routes();
        change(CLUSTER_CHANGED.about(TestGateway.SHOP), change -> {
            Cluster shop = change.cluster(TestGateway.SHOP).orElseThrow();
            change.put(shop.withSpec(StoreFixtures.httpSpec(shop).withRoutes(routes)));
        });
        awaitTables();

        HttpResponse<String> response = global.get("/a/b/c?x");

        assertThat(response.body()).endsWith("GET /b/c?x");
        assertThat(response.headers().allValues("A")).containsExactly("b");
    }

    @Test
    void forwardsClientAddressAndHostThroughBothGateways() {
        inEu.setBehavior((request, response) -> response.sendString(Mono.just(String.join(
                " | ",
                request.requestHeaders().getAll("X-Forwarded-For").toString(),
                request.requestHeaders().getAll("X-Forwarded-Host").toString(),
                request.requestHeaders().getAll("X-Forwarded-Proto").toString(),
                request.requestHeaders().getAll("Host").toString()))));
        try (RawClient client = new RawClient(global, "127.0.0.7")) {
            client.send("GET / HTTP/1.1\r\nHost: shop.example:81\r\nConnection: close\r\n"
                    + RawClient.lines("X-Forwarded-For: 6.6.6.6", "X-Forwarded-Proto: https")
                    + "\r\n");
            assertThat(client.readAll())
                    .endsWith("[127.0.0.7, 127.0.0.1] | [shop.example:81] | [http] | [shop.example:81]");
        }
    }

    @Test
    void disabledRegionReceivesNoRequests() {
        assertServedBy(inEu);
        change(REGION_CHANGED.about(EU), change -> change.put(StoreFixtures.disabledControl(EU.value())));
        awaitTables();
        int before = inEu.requestCount();
        assertServedBy(inUs);
        assertThat(inEu.requestCount()).isEqualTo(before);
    }

    @Test
    void requestsSucceedWhenRegionalGatewaysCrash() {
        assertServedBy(inEu);
        // Point the node at a closed port. Stopping the gateway would stop threads that the whole JVM shares.
        TestNode dead = new TestNode("dead");
        dead.kill();
        NodeId gateway = new NodeId(GATEWAYS + "-" + EU);
        JournalEntry entry = CLUSTER_CHANGED.about(GATEWAYS, gateway);
        change(
                entry,
                change -> change.put(
                        withAddress(dead.address(), change.node(gateway).orElseThrow())));
        awaitTables();
        // No observer has marked it down yet, so the requests must detect the failure.
        assertServedBy(inUs);

        change(
                entry,
                change -> change.put(new NodeHealth(
                        gateway,
                        HealthStatus.UNHEALTHY,
                        Optional.of(HealthStatus.UNHEALTHY),
                        1,
                        change.now(),
                        "test",
                        change.health(gateway).orElseThrow().version(),
                        false)));
        awaitTables();
        assertThat(global.activity().nodeView(gateway).takesTraffic()).isFalse();
        assertServedBy(inUs);
    }

    @Test
    void failsOverWhenServiceFailsInOneRegion() {
        inEu.setBehavior(TestNode.status(503));
        assertServedBy(inUs);
    }

    @Test
    void overloadRejectionIsNotRegionFailure() {
        Sinks.Empty<Void> released = Sinks.empty();
        inEu.setBehavior(
                (request, response) -> response.sendString(released.asMono().then(Mono.just("late"))));
        limitShop(new Limits(Optional.empty(), Optional.of(1)));
        CompletableFuture<HttpResponse<String>> held = global.client()
                .sendAsync(
                        HttpRequest.newBuilder(global.url("/"))
                                .POST(HttpRequest.BodyPublishers.noBody())
                                .build(),
                        HttpResponse.BodyHandlers.ofString());
        Awaitility.await().until(() -> inEu.requestCount() == 1);

        assertThat(eu.post("/", "").headers().map()).containsKey(REJECTED_HEADER);
        for (int i = 0; i < REQUESTS; i++) {
            HttpResponse<String> rejected = global.post("/", "");
            assertThat(rejected.statusCode()).isEqualTo(503);
            assertThat(rejected.headers().map()).containsKey("retry-after").doesNotContainKey(REJECTED_HEADER);
        }
        assertThat(global.get("/").body()).as("response from the other region").isEqualTo("shop-us GET /");

        released.tryEmitEmpty();
        assertThat(held.join().body()).isEqualTo("late");
        limitShop(Limits.NONE);
        inEu.setBehavior(inEu.responding());
        assertServedBy(inEu);
    }

    private static void limitShop(Limits limits) {
        change(CLUSTER_CHANGED.about(TestGateway.SHOP), change -> {
            Cluster existing = change.cluster(TestGateway.SHOP).orElseThrow();
            change.put(new Cluster(
                    existing.id(),
                    StoreFixtures.httpSpec(existing).with().limits(limits).build(),
                    existing.version()));
        });
        awaitTables();
    }

    @Test
    void stripsRejectionHeaderSentByNode() {
        inEu.setBehavior((request, response) ->
                response.status(503).header(REJECTED_HEADER, "true").sendString(Mono.just("mine")));
        HttpResponse<String> received = eu.post("/", "");
        assertThat(received.body()).isEqualTo("mine");
        assertThat(received.headers().map()).doesNotContainKey(REJECTED_HEADER);
    }
}
