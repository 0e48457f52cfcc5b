package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.HttpClusterSpecBuilder;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.BalancingPolicy;
import dev.holdfast.model.traffic.CacheSettings;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.model.traffic.MirrorSettings;
import dev.holdfast.model.traffic.Priority;
import dev.holdfast.model.traffic.RateLimit;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.model.traffic.StickyCookie;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;

/** Tests that clients receive responses, and both features work, for every pair of cluster features. */
@Tag("system")
class FeatureCombinationsIT {

    private static final ClusterId NEXT = new ClusterId("shop-next");

    /** More requests than the limits below allow concurrently, so that a leaked in-flight count is detected. */
    private static final int PAGES = 5;

    private static final Limits LIMITS = new Limits(Optional.of(2), Optional.of(3));

    private static final List<TestNode> NODES = List.of(new TestNode("node-1"), new TestNode("node-2"));
    private static final TestNode MIRROR_NODE = new TestNode("next-1");

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static TestGateway gateway;

    enum Feature {
        CACHE,
        MIRROR,
        LIMITS,
        STICKY_COOKIE,
        ROUTE,
        /** One node fails, which causes retries and its ejection. */
        FAILING_NODE;

        HttpClusterSpecBuilder applyTo(HttpClusterSpecBuilder settings) {
            return switch (this) {
                case CACHE -> settings.cache(Optional.of(CacheSettings.DEFAULT));
                case MIRROR -> settings.mirror(Optional.of(new MirrorSettings(NEXT, 100)));
                case LIMITS -> settings.limits(FeatureCombinationsIT.LIMITS);
                case STICKY_COOKIE ->
                    settings.balancing(new Balancing(
                            BalancingPolicy.WEIGHTED_ROUND_ROBIN,
                            Optional.empty(),
                            Optional.empty(),
                            0,
                            false,
                            Duration.ZERO,
                            Optional.of(new StickyCookie("shop-node", Optional.empty(), StickyCookie.Scope.NODE)),
                            Optional.empty()));
                case ROUTE ->
                    settings.routes(List.of(new Route("*", "/")
                            .withNodes(Map.of("version", "v1"))
                            .withPriority(Priority.HIGH)
                            .withRateLimit(
                                    Optional.of(new RateLimit(1000, Duration.ofSeconds(1), 1000, Optional.empty())))));
                case FAILING_NODE ->
                    settings.ejection(
                            new Ejection(2, 50, Optional.empty(), Duration.ofMinutes(1), Duration.ofMinutes(5), 50));
            };
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) {
        gateway = TestGateway.start(directory);
        gateway.declare(TestSettings.withLongTimeouts(false), NODES);
        gateway.declare(NEXT, TestSettings.withoutRoutes().with().limits(LIMITS).build(), List.of(MIRROR_NODE));
        NODES.forEach(node -> gateway.setLabels(node, Map.of("version", "v1")));
    }

    @AfterAll
    static void stop() {
        gateway.close();
        NODES.forEach(TestNode::close);
        MIRROR_NODE.close();
    }

    static Stream<Set<Feature>> pairs() {
        return Stream.of(Feature.values())
                .flatMap(one -> Stream.of(Feature.values())
                        .filter(other -> other.compareTo(one) > 0)
                        .map(other -> EnumSet.of(one, other)));
    }

    /** Ends the node's ejection. */
    @AfterEach
    void restoreFailingNode() {
        gateway.setHealth(NODES.getFirst(), HealthStatus.UNHEALTHY);
        gateway.setHealth(NODES.getFirst(), HealthStatus.HEALTHY);
    }

    @ParameterizedTest
    @MethodSource("pairs")
    void eachPairOfFeaturesWorksTogether(Set<Feature> features) {
        HttpClusterSpecBuilder declared = TestSettings.withLongTimeouts(false).with();
        for (Feature feature : features) {
            declared = feature.applyTo(declared);
        }
        gateway.redeclare(declared.build());
        NODES.forEach(node -> node.setBehavior((request, response) -> request.receive()
                .then(response.header("Cache-Control", "max-age=60")
                        .sendString(Mono.just("page"))
                        .then())));
        if (features.contains(Feature.FAILING_NODE)) {
            NODES.getFirst().setBehavior(TestNode.status(503));
        }
        int copies = MIRROR_NODE.requestCount();

        for (int i = 0; i < PAGES; i++) {
            String path = "/" + features.hashCode() + "/" + i;
            HttpResponse<String> first = gateway.get(path);
            assertThat(first.statusCode()).isEqualTo(200);
            assertThat(first.headers().firstValue("Set-Cookie").isPresent())
                    .isEqualTo(features.contains(Feature.STICKY_COOKIE));
            HttpResponse<String> second = gateway.get(path);
            assertThat(second.body()).isEqualTo("page");
            if (features.contains(Feature.CACHE)) {
                assertThat(second.headers().firstValue("Cache-Status").orElseThrow())
                        .contains("hit");
                assertThat(second.headers().firstValue("Set-Cookie")).isEmpty();
            }
        }
        assertThat(gateway.post("/order", "two apples").statusCode()).isEqualTo(200);
        if (features.contains(Feature.MIRROR)) {
            await().until(() -> MIRROR_NODE.requestCount() >= copies + PAGES);
        }
        await().until(() -> gateway.outstanding(NODES) == 0);
    }
}
