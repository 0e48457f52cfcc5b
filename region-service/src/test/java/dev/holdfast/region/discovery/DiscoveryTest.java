package dev.holdfast.region.discovery;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.healthy;
import static dev.holdfast.model.StoreFixtures.node;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.reconciler.TestControllers;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.region.InstrumentedStore;
import dev.holdfast.region.SettableClock;
import dev.holdfast.region.deployment.kubernetes.KubernetesLabels;
import dev.holdfast.region.deployment.kubernetes.KubernetesSettings;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.File;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;

/** Tests discovery against a mock Kubernetes API that stores EndpointSlices and sends watch events. */
@EnableKubernetesMockClient(crud = true, https = false)
class DiscoveryTest {

    private static final ClusterId SHOP = new ClusterId("shop");

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(new SettableClock());

    private final InstrumentedStore instrumented = new InstrumentedStore(store);
    private final List<DiscoveryReconciler> started = new ArrayList<>();

    @SuppressWarnings("NullAway.Init") // Injected by the extension.
    private KubernetesClient client;

    @SuppressWarnings("NullAway.Init") // Injected by the extension.
    private KubernetesMockServer server;

    @SuppressWarnings("NullAway.Init") // Initialized before each test.
    private DiscoveryReconciler reconciler;

    private Controller<ClusterId> controller;

    @BeforeEach
    void start() {
        store.change(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED));
            change.put(region("eu", "a", "b"));
            change.put(cluster("shop"));
            change.put(cluster("other"));
            return change.put(node("by-hand", "shop", "eu", "a"));
        });
        startWatching("eu");
    }

    private void startWatching(String... regions) {
        reconciler = new DiscoveryReconciler(
                () -> store.<ClusterState>read(ClusterStateReplica::readAll),
                changed -> Stream.of(regions)
                        .map(region ->
                                new EndpointSliceWatcher(new RegionId(region), client, Optional.empty(), changed))
                        .toList(),
                Duration.ofMillis(200));
        started.add(reconciler);
        controller = TestControllers.of(
                new ReconcilerRuntime(instrumented, store, "me", System::nanoTime, new SimpleMeterRegistry()),
                reconciler);
        controller.start();
    }

    @AfterEach
    void stop() {
        controller.stop();
        started.forEach(DiscoveryReconciler::close);
    }

    private static Endpoint pod(String name, String address, boolean terminating) {
        return new EndpointBuilder()
                .withAddresses(address)
                .withZone("b")
                .withNewConditions()
                .withTerminating(terminating)
                .endConditions()
                .withTargetRef(new ObjectReferenceBuilder()
                        .withKind("Pod")
                        .withName(name)
                        .build())
                .build();
    }

    private void publishEndpoints(String cluster, Endpoint... pods) {
        publishSlice("web-1", cluster, pods);
    }

    private void publishSlice(String slice, String cluster, Endpoint... pods) {
        client.discovery()
                .v1()
                .endpointSlices()
                .inNamespace("default")
                .resource(new EndpointSliceBuilder()
                        .withNewMetadata()
                        .withName(slice)
                        .withLabels(Map.of(KubernetesLabels.NODES_OF, cluster))
                        .endMetadata()
                        .withAddressType("IPv4")
                        .withPorts(
                                new EndpointPortBuilder()
                                        .withName("metrics")
                                        .withPort(9000)
                                        .build(),
                                new EndpointPortBuilder()
                                        .withName("http")
                                        .withPort(8080)
                                        .build())
                        .withEndpoints(pods)
                        .build())
                .createOr(NonDeletingOperation::update);
    }

    private Map<String, Node> nodes() {
        return store.<List<Node>>read(view -> view.nodesOf(SHOP)).stream()
                .collect(Collectors.toMap(node -> node.id().value(), Function.identity()));
    }

    private void awaitNodes(String... ids) {
        await().untilAsserted(() -> assertThat(nodes()).containsOnlyKeys(ids));
    }

    @Test
    void nodesFollowPodLifecycleAndDeclaredNodesRemain() {
        publishEndpoints("shop", pod("web-x1", "10.1.0.1", false), pod("web-x2", "10.1.0.2", false));
        awaitNodes("by-hand", "web-x1", "web-x2");
        Node first = Objects.requireNonNull(nodes().get("web-x1"));
        assertThat(first.address().toString()).isEqualTo("10.1.0.1:8080");
        assertThat(first.zone().value()).isEqualTo("b");

        publishEndpoints("shop", pod("web-x1", "10.1.0.9", false), pod("web-x2", "10.1.0.2", true));
        await().untilAsserted(() -> assertThat(nodes().values())
                .extracting(node -> node.address() + " " + node.adminState())
                .contains("10.1.0.9:8080 ENABLED", "10.1.0.2:8080 DRAINING"));

        publishEndpoints("shop", pod("web-x1", "10.1.0.9", false));
        awaitNodes("by-hand", "web-x1");
        publishEndpoints("other");
        awaitNodes("by-hand");
    }

    @Test
    void discoversManyPodsOnDistantStore() {
        store.setDistant(true);

        publishEndpoints(
                "shop",
                IntStream.range(0, 100)
                        .mapToObj(i -> pod("web-" + i, "10.1.0." + (i + 1), false))
                        .toArray(Endpoint[]::new));

        await().untilAsserted(() -> assertThat(nodes()).hasSize(101));
    }

    @Test
    void retainsLastServingNodeWhenItsEndpointDisappears() {
        publishEndpoints("shop", pod("web-x1", "10.1.0.1", false), pod("web-x2", "10.1.0.2", false));
        awaitNodes("by-hand", "web-x1", "web-x2");
        store.change(change -> {
            change.record(entry(EventType.NODE_BECAME_HEALTHY).about(SHOP));
            change.put(healthy("web-x2"));
            return change.put(change.node(new NodeId("web-x2")).orElseThrow().withSynchronizedIn(Optional.of(0L)));
        });

        publishEndpoints("shop");

        awaitNodes("by-hand", "web-x2");
    }

    @Test
    void deletesNoNodeUnlessTheApiServerConfirmsItsAbsence() {
        publishEndpoints("shop", pod("web-x1", "10.1.0.1", false), pod("web-x2", "10.1.0.2", false));
        awaitNodes("by-hand", "web-x1", "web-x2");
        AtomicInteger listings = new AtomicInteger();
        server.expect()
                .get()
                .withPath("/apis/discovery.k8s.io/v1/endpointslices?labelSelector=holdfast.dev%2Fnodes-of%3Dshop")
                .andReply(503, _ -> "failure " + listings.incrementAndGet())
                .always();

        publishEndpoints("shop", pod("web-x1", "10.1.0.1", false));

        await().until(() -> listings.get() >= 2);
        assertThat(nodes()).containsKey("web-x2");
    }

    @Test
    void storeFailureInOneClusterDoesNotBlockOthers() {
        // In reconciliation order.
        List<ClusterId> clusters = List.copyOf(store.<ClusterState>read(ClusterStateReplica::readAll)
                .clusters()
                .keySet());
        instrumented.beforeCommit(change -> {
            if (change.nodesOf(clusters.getFirst()).stream().anyMatch(KubernetesLabels::isDiscovered)) {
                throw new IllegalStateException("refused");
            }
        });

        publishSlice("web-1", clusters.getFirst().value(), pod("web-x1", "10.1.0.1", false));
        publishSlice("web-2", clusters.getLast().value(), pod("web-x2", "10.1.0.2", false));

        await().until(() -> store.<Optional<Node>>read(view -> view.node(new NodeId("web-x2")))
                .isPresent());
    }

    @Test
    void failureInOneRegionDoesNotBlockOtherRegions() {
        controller.stop();
        store.change(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED));
            return change.put(region("us", "a", "b"));
        });
        instrumented.beforeCommit(change -> {
            if (change.nodesOf(SHOP).stream()
                    .anyMatch(node -> node.region().value().equals("us"))) {
                throw new IllegalStateException("refused");
            }
        });
        publishEndpoints("shop", pod("web-x1", "10.1.0.1", false));

        startWatching("us", "eu");
        awaitNodes("by-hand", "web-x1");
        publishEndpoints("shop", pod("web-x1", "10.1.0.1", false), pod("web-x2", "10.1.0.2", false));

        awaitNodes("by-hand", "web-x1", "web-x2");
    }

    @Test
    void mapsInvalidPodNamesToDistinctNodeIds() {
        String name = "web." + "x".repeat(80);
        assertThat(KubernetesLabels.nodeIdForPod("web-1")).isEqualTo(new NodeId("web-1"));
        assertThat(KubernetesLabels.nodeIdForPod(name + "1").value())
                .hasSize(63)
                .isNotEqualTo(KubernetesLabels.nodeIdForPod(name + "2").value());
        assertThat(KubernetesLabels.nodeIdForPod("10.1.0.1").value()).startsWith("10-1-0-1-");
    }

    @Test
    void bindsRegionSettings() {
        var properties = new MapConfigurationPropertySource(
                Map.of("holdfast.region.kubernetes.regions.eu-1.kubeconfig", "/run/eu/kubeconfig"));

        KubernetesSettings settings = new Binder(properties)
                .bind("holdfast.region.kubernetes", KubernetesSettings.class)
                .get();

        assertThat(settings.regions())
                .containsExactly(Map.entry(
                        new RegionId("eu-1"),
                        new KubernetesSettings.ClusterAccess(
                                Optional.of(new File("/run/eu/kubeconfig")), Optional.empty())));
    }
}
