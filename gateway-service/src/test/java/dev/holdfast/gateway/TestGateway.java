package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.gateway.NodeTrafficView;
import dev.holdfast.gateway.balancing.activity.GatewayMeters;
import dev.holdfast.gateway.balancing.activity.NodeActivity;
import dev.holdfast.gateway.routing.feed.FeedTransport;
import dev.holdfast.gateway.routing.feed.RoutingFeedClient;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.feed.RoutingFeedServer;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.awaitility.Awaitility;
import org.springframework.context.support.GenericApplicationContext;

/** A complete gateway on free ports, with an in-memory store that tests write to in place of the other services. */
public final class TestGateway implements AutoCloseable {

    static final ClusterId SHOP = new ClusterId("shop");
    static final RegionId REGION = new RegionId("here");
    private static final JournalEntry CHANGE = JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "changed");

    private final InMemoryClusterStateStore store;
    private final RoutingFeedServer feed;
    private final RunningGateway process;
    private volatile Revision appliedRevision = Revision.NONE;
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(2))
            .build();

    private TestGateway(InMemoryClusterStateStore store, RoutingFeedServer feed, RunningGateway process) {
        this.feed = feed;
        this.store = store;
        this.process = process;
        // This listener is registered last, so all others have seen the state when it runs.
        process.shared().getBean(RoutingFeedClient.class).onChange(state -> appliedRevision = state.revision());
    }

    static InMemoryClusterStateStore newStore() {
        InMemoryClusterStateStore store = new InMemoryClusterStateStore(Clock.systemUTC());
        store.change(change -> {
            change.record(JournalEntry.of(EventType.REGION_DECLARED, "test", "declared")
                    .about(REGION));
            return change.put(
                    new Region(REGION, "Here", List.of(new ZoneId("a"), new ZoneId("b")), Map.of(), Revision.NONE));
        });
        return store;
    }

    public static TestGateway start(Path directory, String... extraSettings) {
        return start(newStore(), directory, extraSettings);
    }

    /**
     * Starts a gateway.
     *
     * @param extraSettings settings, such as {@code --server.port=8080}, that override the test defaults
     */
    static TestGateway start(InMemoryClusterStateStore store, Path directory, String... extraSettings) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "--holdfast.gateway.data-port", "0",
                "--holdfast.gateway.control-port", "0",
                "--holdfast.gateway.snapshot-file",
                        directory.resolve("snapshot.json").toString(),
                "--holdfast.gateway.upstream.connect-timeout", "5s",
                "--holdfast.gateway.warm-up-duration", "0s",
                "--logging.structured.format.console", ""));
        for (String setting : extraSettings) {
            int end = setting.indexOf('=');
            settings.put(setting.substring(0, end), setting.substring(end + 1));
        }
        String[] args = settings.entrySet().stream()
                .map(setting -> setting.getKey() + "=" + setting.getValue())
                .toArray(String[]::new);
        RoutingFeedServer feed = new RoutingFeedServer(store);
        FeedTransport transport = new FeedTransport(() -> List.of(feed.address()), Credentials.NONE, true);
        try {
            return new TestGateway(
                    store,
                    feed,
                    GatewayServiceApplication.start(
                            shared -> shared.initializers((GenericApplicationContext context) -> context.registerBean(
                                    "testFeed", FeedTransport.class, () -> transport, bean -> bean.setPrimary(true))),
                            args));
        } catch (RuntimeException e) {
            feed.close();
            throw e;
        }
    }

    InMemoryClusterStateStore store() {
        return store;
    }

    RoutingFeedServer feed() {
        return feed;
    }

    RunningGateway process() {
        return process;
    }

    public NodeActivity activity() {
        return process.shared().getBean(NodeActivity.class);
    }

    NodeTrafficView trafficOf(String node) {
        return activity().trafficByNode(SHOP).stream()
                .filter(traffic -> traffic.node().value().equals(node))
                .findFirst()
                .orElseThrow();
    }

    /** Waits until the node has no in-flight request and these counters. */
    void awaitCounts(String node, long responses, long errors, long latencies) {
        Awaitility.await().untilAsserted(() -> {
            assertThat(trafficOf(node).inFlight()).isZero();
            NodeTrafficView traffic = trafficOf(node);
            assertThat(List.of(
                            traffic.responses(),
                            traffic.errors(),
                            traffic.latency().total()))
                    .as("responses, errors and latencies")
                    .containsExactly(responses, errors, latencies);
        });
    }

    /** Returns the number of requests to any cluster that reached no node. */
    public long unforwardedRequests() {
        return process.shared().getBean(GatewayMeters.class).unforwardedRequests().values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /** Returns the total number of in-flight requests to the nodes. */
    public int outstanding(List<TestNode> nodes) {
        return nodes.stream()
                .mapToInt(node -> activity().nodeView(new NodeId(node.name())).outstanding())
                .sum();
    }

    /** Declares the cluster with these nodes, odd ones in zone a and even ones in zone b, all healthy. */
    public void declare(ClusterSpec settings, List<TestNode> nodes) {
        declare(SHOP, settings, nodes);
    }

    void declare(ClusterId cluster, ClusterSpec settings, List<TestNode> nodes) {
        store.change(change -> {
            change.record(CHANGE.about(cluster));
            change.put(new Cluster(cluster, settings, Revision.NONE));
            for (int i = 0; i < nodes.size(); i++) {
                add(change, cluster, nodes.get(i), i % 2 == 0 ? "a" : "b");
            }
            return true;
        });
        awaitTable();
    }

    /** Deletes all clusters, and with them their ejections, retry budgets and latencies, so that tests can share a gateway. */
    void deleteClusters() {
        change(change -> change.clusters().forEach(cluster -> {
            change.nodesOf(cluster.id()).forEach(node -> change.delete(node.id()));
            change.delete(cluster.id());
        }));
    }

    public void redeclare(ClusterSpec settings) {
        change(change -> change.put(
                new Cluster(SHOP, settings, change.cluster(SHOP).orElseThrow().version())));
    }

    void addNode(TestNode node, String zone) {
        change(change -> add(change, SHOP, node, zone));
    }

    void addNode(String name, Endpoint address) {
        change(change -> add(change, SHOP, new NodeId(name), address, "a"));
    }

    private static void add(StateChange change, ClusterId cluster, TestNode node, String zone) {
        add(change, cluster, new NodeId(node.name()), node.address(), zone);
    }

    private static void add(StateChange change, ClusterId cluster, NodeId id, Endpoint address, String zone) {
        change.put(new Node(
                id,
                cluster,
                REGION,
                new ZoneId(zone),
                address,
                1,
                FailoverTraits.DEFAULT,
                Map.of(),
                AdminState.ENABLED,
                Optional.of(0L),
                Revision.NONE));
        change.put(new NodeHealth(
                id,
                HealthStatus.HEALTHY,
                Optional.of(HealthStatus.HEALTHY),
                0,
                change.now(),
                "test",
                Revision.NONE,
                false));
    }

    void setLabels(TestNode node, Map<String, String> labels) {
        change(change -> {
            Node existing = change.node(new NodeId(node.name())).orElseThrow();
            change.put(new Node(
                    existing.id(),
                    existing.cluster(),
                    existing.region(),
                    existing.zone(),
                    existing.address(),
                    existing.weight(),
                    existing.failover(),
                    labels,
                    existing.adminState(),
                    existing.synchronizedIn(),
                    existing.version()));
        });
    }

    /** Adds a healthy node as an inactive spare. */
    void addSpare(TestNode node) {
        change(change -> {
            add(change, SHOP, node, "a");
            change.put(change.node(new NodeId(node.name()))
                    .orElseThrow()
                    .withFailover(
                            new FailoverTraits(Optional.empty(), FailoverTraits.DEFAULT_PRIORITY, false, true, 0)));
        });
    }

    void removeNode(TestNode node) {
        change(change -> change.delete(new NodeId(node.name())));
    }

    void setAdminState(TestNode node, AdminState state) {
        change(change ->
                change.put(change.node(new NodeId(node.name())).orElseThrow().withAdminState(state)));
    }

    void setWeight(TestNode node, int weight) {
        change(change ->
                change.put(change.node(new NodeId(node.name())).orElseThrow().withWeight(weight)));
    }

    void setHealth(TestNode node, HealthStatus status) {
        change(change -> {
            NodeHealth health = change.health(new NodeId(node.name())).orElseThrow();
            change.put(new NodeHealth(
                    health.node(),
                    status,
                    Optional.of(status),
                    health.incarnation() + (status == HealthStatus.UNHEALTHY ? 1 : 0),
                    change.now(),
                    "test",
                    health.version(),
                    false));
        });
    }

    private void change(Consumer<StateChange> work) {
        store.change(change -> {
            change.record(CHANGE.about(SHOP));
            work.accept(change);
            return true;
        });
        awaitTable();
    }

    /** Waits until the gateway has fully applied the newest revision. Requires a change since the gateway started. */
    void awaitTable() {
        Revision newest = store.read(view -> view.revision());
        Awaitility.await()
                .atMost(Duration.ofSeconds(5))
                .pollInterval(Duration.ofMillis(5))
                .until(() -> !newest.isAfter(appliedRevision));
    }

    boolean isStoreReachable() {
        return process.shared().getBean(RoutingFeedClient.class).isConnected();
    }

    public URI url(String path) {
        return URI.create("http://127.0.0.1:" + process.dataPort() + path);
    }

    public HttpResponse<String> get(String path) {
        return send(HttpRequest.newBuilder(url(path)).GET());
    }

    public HttpResponse<String> post(String path, String body) {
        return send(HttpRequest.newBuilder(url(path)).POST(HttpRequest.BodyPublishers.ofString(body)));
    }

    public HttpResponse<String> send(HttpRequest.Builder request) {
        // Limit the whole exchange, because the request's own timeout covers only the headers.
        return client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .orTimeout(10, TimeUnit.SECONDS)
                .join();
    }

    HttpClient client() {
        return client;
    }

    @Override
    public void close() {
        process.close();
        feed.close();
        client.close();
    }
}
