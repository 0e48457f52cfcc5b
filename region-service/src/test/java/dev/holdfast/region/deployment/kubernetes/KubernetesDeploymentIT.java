package dev.holdfast.region.deployment.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.region.ApiTest;
import dev.holdfast.region.model.deployment.PodSet;
import dev.holdfast.region.store.RegionResources;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.http.HttpMethod;
import org.springframework.http.MediaType;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.TestPropertySource;

/** Runs the whole service against a real Kubernetes API. Simulated pods start immediately and are healthy. */
@ExtendWith(KubernetesAvailableCondition.class)
@DirtiesContext
@TestPropertySource(
        properties = {"holdfast.region.deployments.interval=100ms", "holdfast.region.kubernetes.interval=100ms"})
@Tag("system")
class KubernetesDeploymentIT extends ApiTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final ClusterId SHOP = new ClusterId("shop");

    @TempDir
    @SuppressWarnings("NullAway.Init") // Injected before all tests.
    static Path directory;

    private static @Nullable KubernetesControlPlane kubernetes;

    @DynamicPropertySource
    static void start(DynamicPropertyRegistry registry) throws IOException, GeneralSecurityException {
        KubernetesControlPlane started = KubernetesControlPlane.start(directory);
        kubernetes = started;
        registry.add("holdfast.region.kubernetes.regions.eu.kubeconfig", started::kubeconfig);
    }

    @AfterAll
    static void stop() {
        kubernetes().close();
    }

    private static KubernetesControlPlane kubernetes() {
        return Objects.requireNonNull(kubernetes);
    }

    @BeforeEach
    void declare() {
        expectSuccess(put("/api/v1/regions/eu", EU));
        expectSuccess(put("/api/v1/clusters/shop", """
                {"check": {"path": "/health"}, "drainTimeout": "3s"}"""));
        declare(2, "");
        awaitPods();
    }

    /**
     * Declares the application.
     *
     * @param extraFields additional JSON fields for the region, each preceded by a comma
     */
    private void declare(int nodes, String extraFields) {
        expectSuccess(put("/api/v1/applications/shop", """
                {"regions": {"eu": {"nodes": %d, "environment": {"CURRENCY": "EUR"}, "resources": {"cpu": "250m"}%s}}}""".formatted(nodes, extraFields)));
    }

    private void deploy(String release) {
        expectSuccess(call(HttpMethod.POST, "/api/v1/deployments")
                .contentType(MediaType.APPLICATION_JSON)
                .content("""
                        {"application": "shop", "release": %s, "rollout": {"bakeTime": "0s",
                         "strategy": {"minReadyTime": "0s", "analysis": {"requireTraffic": false}}}}""".formatted(release)));
    }

    private static String image(String version) {
        return """
                {"version": "%s", "container": {"image": "registry.example/shop:%s", "port": 8080, "memory": "64Mi"}}""".formatted(version, version);
    }

    /**
     * Runs all pods and marks them healthy until {@code names} are the only Deployments, all pods serve, and no
     * deployment is in progress.
     */
    private void awaitPods(String... names) {
        // A node can be deleted before its verdict is recorded.
        var waiter = await().atMost(TIMEOUT).ignoreException(NoSuchElementException.class);
        waiter.pollInterval(Duration.ofMillis(100)).untilAsserted(() -> {
            kubernetes().runPods();
            nodes().forEach(this::markHealthy);
            assertThat(deployments())
                    .extracting(deployment -> deployment.getMetadata().getName())
                    .containsExactlyInAnyOrder(names);
            assertThat(podSets()).extracting(PodSet::name).containsExactlyInAnyOrder(names);
            assertThat(nodes())
                    .hasSize(podSets().stream().mapToInt(PodSet::replicas).sum());
            assertThat(nodes()).allMatch(node -> node.weight() == 100);
            assertThat(body(get("/api/v1/deployments?application=shop"))).doesNotContain("RUNNING");
        });
    }

    private void markHealthy(Node node) {
        if (store.read(view -> view.health(node.id())).isEmpty()) {
            setVerdict(node.id().value(), HealthStatus.HEALTHY, 0);
            markSynchronized(node.id().value(), 0);
        }
    }

    private List<Node> nodes() {
        return store.read(view -> view.nodesOf(SHOP));
    }

    private List<PodSet> podSets() {
        return store.read(view -> view.resources(RegionResources.POD_SET));
    }

    private static List<Deployment> deployments() {
        return kubernetes()
                .client()
                .apps()
                .deployments()
                .inNamespace("default")
                .list()
                .getItems();
    }

    private static Set<String> pods() {
        return kubernetes().client().pods().inNamespace("default").list().getItems().stream()
                .map(Pod::getMetadata)
                .map(meta -> meta.getName())
                .collect(Collectors.toSet());
    }

    @Test
    void successiveReleasesLeaveNoObjectsBehind() {
        deploy(image("1"));
        awaitPods("shop-1");
        Deployment first = deployments().getFirst();
        var container = first.getSpec().getTemplate().getSpec().getContainers().getFirst();
        assertThat(container.getEnv())
                .extracting(variable -> variable.getName() + "=" + variable.getValue())
                .containsExactly("CURRENCY=EUR", "PORT=8080");
        assertThat(container.getResources().getRequests())
                .isEqualTo(Map.of("cpu", new Quantity("250m"), "memory", new Quantity("64Mi")));
        assertThat(container.getReadinessProbe().getHttpGet().getPath()).isEqualTo("/health");
        assertThat(first.getSpec().getTemplate().getSpec().getTerminationGracePeriodSeconds())
                .isEqualTo(33);
        var client = kubernetes().client();
        Stream.<HasMetadata>of(
                        client.policy()
                                .v1()
                                .podDisruptionBudget()
                                .inNamespace("default")
                                .withName("shop-1")
                                .get(),
                        client.network()
                                .v1()
                                .networkPolicies()
                                .inNamespace("default")
                                .withName("shop-1")
                                .get())
                .forEach(object -> assertThat(object).isNotNull());

        deploy(image("2"));
        awaitPods("shop-2");
        await("Kubernetes garbage-collects the objects of the previous release")
                .atMost(TIMEOUT)
                .until(() -> client.services()
                                .inNamespace("default")
                                .withName("shop-1-nodes")
                                .get()
                        == null);

        expectSuccess(delete("/api/v1/applications/shop?confirm=shop"));
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(deployments()).isEmpty();
            assertThat(podSets()).isEmpty();
        });
    }

    @Test
    void scalesUpAndRemovesDrainedPodsFirstOnScaleDown() {
        deploy(image("1"));
        awaitPods("shop-1");
        declare(4, "");
        awaitPods("shop-1");
        Set<String> four = pods();
        assertThat(four).hasSize(4);

        declare(3, "");
        await().until(() -> podSets().getFirst().replicas() == 3);
        Set<String> draining = nodes().stream()
                .filter(node -> node.adminState() == AdminState.DRAINING)
                .map(node -> node.id().value())
                .collect(Collectors.toSet());
        awaitPods("shop-1");
        assertThat(pods()).hasSize(3).isSubsetOf(four).doesNotContainAnyElementsOf(draining);
    }

    @Test
    void nextReleaseStartsWithAutoscaledReplicaCount() {
        declare(2, ", \"scaling\": {\"min\": 2, \"max\": 6, \"cpu\": 50}");
        deploy(image("1"));
        awaitPods("shop-1");
        var client = kubernetes().client();
        await().until(() -> client.autoscaling()
                        .v2()
                        .horizontalPodAutoscalers()
                        .inNamespace("default")
                        .withName("shop-1")
                        .get()
                != null);

        client.apps().deployments().inNamespace("default").withName("shop-1").scale(5);
        await().until(() -> podSets().getFirst().replicas() == 5);
        awaitPods("shop-1");
        assertThat(pods()).hasSize(5);

        expectSuccess(put("/api/v1/regions/us", EU));
        expectSuccess(call(HttpMethod.POST, "/api/v1/regions/us/evacuations")
                .contentType(MediaType.APPLICATION_JSON)
                .content("{}"));
        await("scale-down is blocked while another region is being evacuated")
                .until(() -> autoscalerMinReplicas() == 5);
        expectSuccess(call(HttpMethod.POST, "/api/v1/evacuations/us-1/abort")
                .contentType(MediaType.APPLICATION_JSON)
                .content("{}"));
        await().until(() -> autoscalerMinReplicas() == 2);

        deploy(image("2"));
        awaitPods("shop-2");
        assertThat(pods()).hasSize(5);
    }

    private static int autoscalerMinReplicas() {
        return kubernetes()
                .client()
                .autoscaling()
                .v2()
                .horizontalPodAutoscalers()
                .inNamespace("default")
                .withName("shop-1")
                .get()
                .getSpec()
                .getMinReplicas();
    }

    @Test
    void doesNotModifyUnmanagedObjects() {
        var services = kubernetes().client().services().inNamespace("default");
        var other = services.resource(new ServiceBuilder()
                .withNewMetadata()
                .withName("shop-1-nodes")
                .endMetadata()
                .withNewSpec()
                .addNewPort()
                .withPort(80)
                .endPort()
                .endSpec()
                .build());
        String version = other.create().getMetadata().getResourceVersion();
        try {
            deploy(image("1"));
            await().until(() -> !deployments().isEmpty());
            await().during(Duration.ofSeconds(1)).until(() -> nodes().isEmpty());
            assertThat(other.get().getMetadata().getResourceVersion()).isEqualTo(version);
        } finally {
            other.delete();
        }
        awaitPods("shop-1");
    }

    @Test
    void rejectsInvalidRelease() {
        String artifact = """
                {"version": "1", "artifact": {"url": "http://files.example/shop", "sha256": "%s"}}""".formatted("a".repeat(64));
        Stream.of(
                        "{\"version\": \"1\"}",
                        artifact,
                        image("1").replace("8080", "0"),
                        image("1").replace("64Mi", "much"))
                .forEach(release -> expectProblem(
                        call(HttpMethod.POST, "/api/v1/deployments")
                                .contentType(MediaType.APPLICATION_JSON)
                                .content("{\"application\": \"shop\", \"release\": " + release + "}"),
                        422,
                        "validation-failed",
                        null));
        assertThat(podSets()).isEmpty();
    }
}
