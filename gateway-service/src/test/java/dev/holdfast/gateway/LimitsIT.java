package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.traffic.CacheSettings;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.model.traffic.Priority;
import dev.holdfast.model.traffic.RateLimit;
import dev.holdfast.model.traffic.Retries;
import dev.holdfast.model.traffic.Route;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** Tests, through a complete gateway, that excess requests are rejected and degraded nodes are ejected. */
class LimitsIT {

    private static final Limits TWO_PER_NODE = new Limits(Optional.of(2), Optional.empty());

    private static List<TestNode> nodes = List.of();
    private static TestGateway gateway;

    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final List<CompletableFuture<HttpResponse<String>>> inFlight = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path directory) {
        nodes = List.of(new TestNode("node-1"), new TestNode("node-2"));
        gateway = TestGateway.start(directory, "--holdfast.gateway.trusted-proxies=127.0.0.1");
        gateway.declare(TestSettings.withLimits(Limits.NONE), nodes);
    }

    @AfterAll
    static void stop() {
        gateway.close();
        nodes.forEach(TestNode::close);
    }

    @AfterEach
    void resetNodes() {
        released.complete(true);
        nodes.forEach(node -> node.setBehavior(node.responding()));
        await().until(() -> gateway.outstanding(nodes) == 0);
    }

    /** Makes the node delay its responses until the test releases them. */
    private void holdResponses(TestNode node) {
        TestNode.Behavior responding = node.responding();
        node.setBehavior((request, response) ->
                Mono.fromFuture(released, true).flatMap(now -> Mono.from(responding.apply(request, response))));
    }

    private void send(String path, int times) {
        int before = TestNode.requestCount(nodes);
        for (int i = 0; i < times; i++) {
            inFlight.add(gateway.client()
                    .sendAsync(
                            HttpRequest.newBuilder(gateway.url(path)).build(), HttpResponse.BodyHandlers.ofString()));
        }
        await().until(() -> TestNode.requestCount(nodes) == before + times);
    }

    private void releaseAndAssertAllSucceed() {
        released.complete(true);
        assertThat(inFlight)
                .allSatisfy(request -> assertThat(request.join().statusCode()).isEqualTo(200));
        await().until(() -> gateway.outstanding(nodes) == 0);
    }

    private static void assertRejected(HttpResponse<String> response, int status, String code) {
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.body()).contains("\"" + code + "\"");
        assertThat(response.headers().firstValueAsLong("retry-after").orElse(0)).isPositive();
    }

    private static int rejections(String reason) {
        Counter counter = gateway.process()
                .shared()
                .getBean(MeterRegistry.class)
                .find("holdfast.gateway.rejections")
                .tag("reason", reason)
                .counter();
        return counter == null ? 0 : (int) counter.count();
    }

    @Test
    void skipsFullNodesAndRejectsWhenAllAreFull() {
        gateway.redeclare(TestSettings.withLimits(TWO_PER_NODE));
        int rejectedBefore = rejections("node-limit");
        holdResponses(nodes.get(0));
        send("/", 4); // Two of them receive a response.
        await().until(() -> gateway.outstanding(nodes) == 2);
        for (int i = 0; i < 10; i++) {
            assertThat(gateway.get("/").headers().firstValue("x-served-by")).contains("node-2");
            await().until(() -> gateway.outstanding(nodes)
                    == 2); // A client may receive a response before it is counted as complete.
        }
        holdResponses(nodes.get(1));
        send("/", 2);
        assertRejected(gateway.get("/"), 503, "cluster-overloaded");
        assertRejected(gateway.post("/", "body"), 503, "cluster-overloaded");
        assertThat(rejections("node-limit")).isEqualTo(rejectedBefore + 2);
        assertThat(nodes)
                .noneMatch(node -> gateway.activity()
                        .nodeView(new NodeId(node.name()))
                        .ejectedUntil()
                        .isPresent());
        releaseAndAssertAllSucceed();
        assertThat(gateway.get("/").statusCode()).isEqualTo(200);
    }

    @Test
    void enforcesNodeLimitUnderLoad() {
        gateway.redeclare(TestSettings.withLimits(TWO_PER_NODE));
        AtomicInteger peak = new AtomicInteger();
        for (TestNode node : nodes) {
            AtomicInteger concurrent = new AtomicInteger();
            TestNode.Behavior responding = node.responding();
            node.setBehavior((request, response) -> {
                peak.accumulateAndGet(concurrent.incrementAndGet(), Math::max);
                return Mono.delay(Duration.ofMillis(5)).flatMap(now -> {
                    concurrent.decrementAndGet();
                    return Mono.from(responding.apply(request, response));
                });
            });
        }
        try (LoadGenerator load = new LoadGenerator(gateway, 16)) {
            load.awaitResponses(1000);
            assertThat(load.stop().keySet())
                    .allMatch(outcome -> outcome.equals("200")
                            || (outcome.startsWith("503") && outcome.contains("cluster-overloaded")))
                    .hasSize(2);
        }
        assertThat(peak.get()).isEqualTo(2);
    }

    @Test
    void rejectsLowPrioritiesFirstAtClusterLimit() {
        Limits limits = new Limits(Optional.empty(), Optional.of(4));
        gateway.redeclare(TestSettings.withLimits(
                limits,
                new Route("*", "/").withPriority(Priority.HIGH),
                new Route("*", "/batch").withPriority(Priority.LOW)));
        nodes.forEach(this::holdResponses);
        send("/batch", 2);
        assertRejected(gateway.get("/batch"), 503, "cluster-overloaded");
        send("/", 2);
        assertRejected(gateway.get("/"), 503, "cluster-overloaded");
        assertThat(rejections("cluster-limit")).isEqualTo(2);
        releaseAndAssertAllSucceed();
        await().until(() -> gateway.get("/batch").statusCode() == 200);
    }

    @Test
    void enforcesRateLimitPerClient() {
        int arrivedBefore = TestNode.requestCount(nodes);
        int rejectedBefore = rejections("rate");
        RateLimit byAddress = new RateLimit(1, Duration.ofHours(1), 1, Optional.empty());
        RateLimit byKey = new RateLimit(1, Duration.ofMinutes(1), 2, Optional.of(new RateLimit.Client("X-Api-Key")));
        gateway.redeclare(TestSettings.withLimits(
                Limits.NONE,
                new Route("*", "/").withRateLimit(Optional.of(byAddress)),
                new Route("*", "/api").withRateLimit(Optional.of(byKey))));

        assertThat(send("/", "X-Forwarded-For", "192.0.2.1").statusCode()).isEqualTo(200);
        assertRejected(send("/", "X-Forwarded-For", "192.0.2.1"), 429, "too-many-requests");
        assertThat(send("/", "X-Forwarded-For", "192.0.2.2").statusCode()).isEqualTo(200);

        assertThat(send("/api", "X-Api-Key", "ann").statusCode()).isEqualTo(200);
        assertThat(send("/api", "X-Api-Key", "ann").statusCode()).isEqualTo(200);
        assertRejected(send("/api", "X-Api-Key", "ann"), 429, "too-many-requests");
        assertThat(send("/api", "X-Api-Key", "bob").statusCode()).isEqualTo(200);
        assertThat(rejections("rate")).isEqualTo(rejectedBefore + 2);
        assertThat(TestNode.requestCount(nodes)).isEqualTo(arrivedBefore + 5);
    }

    @Test
    void appliesRateLimitToCachedResponses() {
        RateLimit once = new RateLimit(1, Duration.ofHours(1), 1, Optional.empty());
        Route route = new Route("*", "/").withRateLimit(Optional.of(once));
        gateway.redeclare(TestSettings.withCache(TestSettings.withLimits(Limits.NONE, route), CacheSettings.DEFAULT));
        nodes.forEach(node -> node.setBehavior((request, response) ->
                response.header("Cache-Control", "max-age=60").sendString(Mono.just("the page"))));
        assertThat(send("/page", "X-Forwarded-For", "192.0.2.3").body()).isEqualTo("the page");
        int arrived = TestNode.requestCount(nodes);
        assertRejected(send("/page", "X-Forwarded-For", "192.0.2.3"), 429, "too-many-requests");
        assertThat(send("/page", "X-Forwarded-For", "192.0.2.4").body()).isEqualTo("the page");
        assertThat(TestNode.requestCount(nodes)).isEqualTo(arrived);
    }

    private HttpResponse<String> send(String path, String header, String value) {
        return gateway.send(HttpRequest.newBuilder(gateway.url(path)).header(header, value));
    }

    @Test
    void ejectsANodeThatFailsEveryOtherRequest() {
        gateway.redeclare(TestSettings.withEjection(
                new Ejection(5, 50, Optional.empty(), Duration.ofMinutes(1), Duration.ofMinutes(5), 50)));
        TestNode flaky = nodes.getFirst();
        TestNode.Behavior responding = flaky.responding();
        AtomicInteger requests = new AtomicInteger();
        flaky.setBehavior((request, response) -> requests.incrementAndGet() % 2 == 0
                ? responding.apply(request, response)
                : TestNode.status(503).apply(request, response));
        assertThat(outcomesUntilEjected(flaky)).containsOnlyKeys("200");
    }

    @Test
    void ejectsNodeThatReturns500() {
        gateway.redeclare(TestSettings.withEjection(
                new Ejection(5, 50, Optional.empty(), Duration.ofMinutes(1), Duration.ofMinutes(5), 50)));
        TestNode failing = nodes.getFirst();
        failing.setBehavior(TestNode.status(500));
        assertThat(outcomesUntilEjected(failing)).containsKeys("200", "500 status 500");
    }

    @Test
    void ejectsSlowNode() {
        Ejection ejection = new Ejection(
                5, 50, Optional.of(Duration.ofMillis(400)), Duration.ofMinutes(1), Duration.ofMinutes(5), 50);
        gateway.redeclare(TestSettings.withEjection(ejection));
        TestNode slow = nodes.getFirst();
        TestNode.Behavior responding = slow.responding();
        slow.setBehavior((request, response) ->
                Mono.delay(Duration.ofMillis(450)).flatMap(now -> Mono.from(responding.apply(request, response))));
        assertThat(outcomesUntilEjected(slow)).containsOnlyKeys("200");
    }

    /**
     * The attempts time out, so their latency is never observed. The node responds immediately to other requests, so it
     * is not unresponsive, and consecutive failures do not apply.
     */
    @Test
    @Tag("system")
    void ejectsNodeWhoseAttemptsTimeOutBeforeSlowThreshold() {
        try (LoadGenerator load = new LoadGenerator(gateway, 16)) {
            load.awaitResponses(2_000); // Warm up, or no node initially responds within 100 ms.
        }
        Ejection ejection = new Ejection(
                1000, 50, Optional.of(Duration.ofSeconds(5)), Duration.ofMinutes(1), Duration.ofMinutes(5), 50);
        gateway.redeclare(TestSettings.withEjection(ejection)
                .with()
                .retries(new Retries(3, Optional.of(Duration.ofMillis(100)), false, Duration.ofMinutes(1), 100, 1000))
                .build());
        TestNode slow = nodes.getFirst();
        TestNode.Behavior responding = slow.responding();
        AtomicInteger requests = new AtomicInteger();
        slow.setBehavior((request, response) ->
                requests.incrementAndGet() % 4 == 0 ? responding.apply(request, response) : Mono.never());
        assertThat(outcomesUntilEjected(slow)).containsOnlyKeys("200");
    }

    private Map<String, Long> outcomesUntilEjected(TestNode node) {
        try (LoadGenerator load = new LoadGenerator(gateway, 16)) {
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> gateway.activity()
                            .nodeView(new NodeId(node.name()))
                            .ejectedUntil()
                            .isPresent());
            return load.stop();
        } finally {
            // This ends the ejection.
            gateway.setHealth(node, HealthStatus.UNHEALTHY);
            gateway.setHealth(node, HealthStatus.HEALTHY);
        }
    }
}
