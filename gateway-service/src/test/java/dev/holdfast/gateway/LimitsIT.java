package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.topology.CacheSettings;
import dev.holdfast.model.topology.Ejection;
import dev.holdfast.model.topology.Limits;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.Priority;
import dev.holdfast.model.topology.RateLimit;
import dev.holdfast.model.topology.Retries;
import dev.holdfast.model.topology.Route;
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

/** What is too much is refused, and a node that is only half well is left alone, through a whole gateway. */
class LimitsIT {

    private static final Limits TWO_PER_NODE = new Limits(Optional.of(2), Optional.empty(), false);

    private static List<TestNode> nodes = List.of();
    private static TestGateway gateway;

    private final CompletableFuture<Boolean> answers = new CompletableFuture<>();
    private final List<CompletableFuture<HttpResponse<String>>> underWay = new ArrayList<>();

    @BeforeAll
    static void start(@TempDir Path folder) {
        nodes = List.of(new TestNode("node-1"), new TestNode("node-2"));
        gateway = TestGateway.start(folder, "--holdfast.gateway.trusted-proxies=127.0.0.1");
        gateway.declare(Settings.limited(Limits.NONE), nodes);
    }

    @AfterAll
    static void stop() {
        gateway.close();
        nodes.forEach(TestNode::close);
    }

    @AfterEach
    void answerAgain() {
        answers.complete(true);
        nodes.forEach(node -> node.behave(node.answering()));
        await().until(() -> gateway.outstanding(nodes) == 0);
    }

    /** It answers once the test lets it. */
    private void holdBack(TestNode node) {
        TestNode.Behaviour answering = node.answering();
        node.behave((request, response) ->
                Mono.fromFuture(answers, true).flatMap(now -> Mono.from(answering.apply(request, response))));
    }

    private void ask(String path, int times) {
        int before = TestNode.arrivals(nodes);
        for (int i = 0; i < times; i++) {
            underWay.add(gateway.client()
                    .sendAsync(
                            HttpRequest.newBuilder(gateway.url(path)).build(), HttpResponse.BodyHandlers.ofString()));
        }
        await().until(() -> TestNode.arrivals(nodes) == before + times);
    }

    private void allAreAnswered() {
        answers.complete(true);
        assertThat(underWay)
                .allSatisfy(request -> assertThat(request.join().statusCode()).isEqualTo(200));
        await().until(() -> gateway.outstanding(nodes) == 0);
    }

    private static void isRefused(HttpResponse<String> response, int status, String code) {
        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(response.body()).contains("\"" + code + "\"");
        assertThat(response.headers().firstValueAsLong("retry-after").orElse(0)).isPositive();
    }

    private static int refusals(String reason) {
        Counter counter = gateway.process()
                .shared()
                .getBean(MeterRegistry.class)
                .find("holdfast.gateway.refusals")
                .tag("reason", reason)
                .counter();
        return counter == null ? 0 : (int) counter.count();
    }

    @Test
    void passesFullNodesOverAndRefusesWhenAllAreFull() {
        gateway.redeclare(Settings.limited(TWO_PER_NODE));
        int refusedBefore = refusals("node-limit");
        holdBack(nodes.get(0));
        ask("/", 4); // Two of them are answered.
        await().until(() -> gateway.outstanding(nodes) == 2);
        for (int i = 0; i < 10; i++) {
            assertThat(gateway.get("/").headers().firstValue("x-served-by")).contains("node-2");
            await().until(() ->
                    gateway.outstanding(nodes) == 2); // A user may have an answer before it is counted as given.
        }
        holdBack(nodes.get(1));
        ask("/", 2);
        isRefused(gateway.get("/"), 503, "cluster-overloaded");
        isRefused(gateway.post("/", "body"), 503, "cluster-overloaded");
        assertThat(refusals("node-limit")).isEqualTo(refusedBefore + 2);
        assertThat(nodes)
                .noneMatch(node -> gateway.activity()
                        .of(new NodeId(node.name()))
                        .ejectedUntil()
                        .isPresent());
        allAreAnswered();
        assertThat(gateway.get("/").statusCode()).isEqualTo(200);
    }

    @Test
    void sendsNoMoreToANodeThanDeclaredHoweverManyAsk() {
        gateway.redeclare(Settings.limited(TWO_PER_NODE));
        AtomicInteger most = new AtomicInteger();
        for (TestNode node : nodes) {
            AtomicInteger atOnce = new AtomicInteger();
            TestNode.Behaviour answering = node.answering();
            node.behave((request, response) -> {
                most.accumulateAndGet(atOnce.incrementAndGet(), Math::max);
                return Mono.delay(Duration.ofMillis(5)).flatMap(now -> {
                    atOnce.decrementAndGet();
                    return Mono.from(answering.apply(request, response));
                });
            });
        }
        try (Load load = new Load(gateway, 16)) {
            load.letPass(1000);
            assertThat(load.stop().keySet())
                    .allMatch(outcome -> outcome.equals("200")
                            || (outcome.startsWith("503") && outcome.contains("cluster-overloaded")))
                    .hasSize(2);
        }
        assertThat(most.get()).isEqualTo(2);
    }

    @Test
    void refusesLowPrioritiesBeforeHighOnesAtTheClustersLimit() {
        Limits limits = new Limits(Optional.empty(), Optional.of(4), false);
        gateway.redeclare(Settings.limited(
                limits,
                new Route("*", "/", Map.of(), Priority.HIGH, Optional.empty()),
                new Route("*", "/batch", Map.of(), Priority.LOW, Optional.empty())));
        nodes.forEach(this::holdBack);
        ask("/batch", 2);
        isRefused(gateway.get("/batch"), 503, "cluster-overloaded");
        ask("/", 2);
        isRefused(gateway.get("/"), 503, "cluster-overloaded");
        assertThat(refusals("cluster-limit")).isEqualTo(2);
        allAreAnswered();
        await().until(() -> gateway.get("/batch").statusCode() == 200);
    }

    @Test
    void limitsHowOftenEachClientAsks() {
        int arrivedBefore = TestNode.arrivals(nodes);
        int refusedBefore = refusals("rate");
        RateLimit byAddress = new RateLimit(1, Duration.ofHours(1), 1, Optional.empty());
        RateLimit byKey = new RateLimit(1, Duration.ofMinutes(1), 2, Optional.of(new RateLimit.Client("X-Api-Key")));
        gateway.redeclare(Settings.limited(
                Limits.NONE,
                new Route("*", "/", Map.of(), Priority.NORMAL, Optional.of(byAddress)),
                new Route("*", "/api", Map.of(), Priority.NORMAL, Optional.of(byKey))));

        assertThat(ask("/", "X-Forwarded-For", "192.0.2.1").statusCode()).isEqualTo(200);
        isRefused(ask("/", "X-Forwarded-For", "192.0.2.1"), 429, "too-many-requests");
        assertThat(ask("/", "X-Forwarded-For", "192.0.2.2").statusCode()).isEqualTo(200);

        assertThat(ask("/api", "X-Api-Key", "ann").statusCode()).isEqualTo(200);
        assertThat(ask("/api", "X-Api-Key", "ann").statusCode()).isEqualTo(200);
        isRefused(ask("/api", "X-Api-Key", "ann"), 429, "too-many-requests");
        assertThat(ask("/api", "X-Api-Key", "bob").statusCode()).isEqualTo(200);
        assertThat(refusals("rate")).isEqualTo(refusedBefore + 2);
        assertThat(TestNode.arrivals(nodes)).isEqualTo(arrivedBefore + 5);
    }

    @Test
    void limitsHowOftenEachClientAsksForWhatTheCacheHasToo() {
        RateLimit once = new RateLimit(1, Duration.ofHours(1), 1, Optional.empty());
        Route route = new Route("*", "/", Map.of(), Priority.NORMAL, Optional.of(once));
        gateway.redeclare(Settings.cached(Settings.limited(Limits.NONE, route), CacheSettings.DEFAULT));
        nodes.forEach(node -> node.behave((request, response) ->
                response.header("Cache-Control", "max-age=60").sendString(Mono.just("the page"))));
        assertThat(ask("/page", "X-Forwarded-For", "192.0.2.3").body()).isEqualTo("the page");
        int arrived = TestNode.arrivals(nodes);
        isRefused(ask("/page", "X-Forwarded-For", "192.0.2.3"), 429, "too-many-requests");
        assertThat(ask("/page", "X-Forwarded-For", "192.0.2.4").body()).isEqualTo("the page");
        assertThat(TestNode.arrivals(nodes)).isEqualTo(arrived);
    }

    private HttpResponse<String> ask(String path, String header, String value) {
        return gateway.send(HttpRequest.newBuilder(gateway.url(path)).header(header, value));
    }

    @Test
    void countsTheRequestsOfAnAdaptiveClusterAndRefusesNoneOfThem() {
        gateway.redeclare(Settings.limited(new Limits(Optional.empty(), Optional.empty(), true)));
        try (Load load = new Load(gateway, 16)) {
            load.letPass(500);
            assertThat(load.stop()).containsOnlyKeys("200");
        }
    }

    @Test
    void ejectsANodeThatFailsEveryOtherRequest() {
        gateway.redeclare(Settings.ejecting(new Ejection(5, Duration.ofMinutes(1), Duration.ofMinutes(5), 50)));
        TestNode half = nodes.getFirst();
        TestNode.Behaviour answering = half.answering();
        AtomicInteger requests = new AtomicInteger();
        half.behave((request, response) -> requests.incrementAndGet() % 2 == 0
                ? answering.apply(request, response)
                : TestNode.status(503).apply(request, response));
        assertThat(outcomesUntilEjected(half)).containsOnlyKeys("200");
    }

    @Test
    void ejectsANodeThatAnswersWithErrorsOfItsOwn() {
        gateway.redeclare(Settings.ejecting(new Ejection(5, Duration.ofMinutes(1), Duration.ofMinutes(5), 50)));
        TestNode failing = nodes.getFirst();
        failing.behave(TestNode.status(500));
        assertThat(outcomesUntilEjected(failing)).containsKeys("200", "500 no 500");
    }

    @Test
    void ejectsANodeThatAnswersLate() {
        Ejection ejection = new Ejection(
                5, 50, Optional.of(Duration.ofMillis(400)), Duration.ofMinutes(1), Duration.ofMinutes(5), 50);
        gateway.redeclare(Settings.ejecting(ejection));
        TestNode slow = nodes.getFirst();
        TestNode.Behaviour answering = slow.answering();
        slow.behave((request, response) ->
                Mono.delay(Duration.ofMillis(450)).flatMap(now -> Mono.from(answering.apply(request, response))));
        assertThat(outcomesUntilEjected(slow)).containsOnlyKeys("200");
    }

    /** So late that nobody ever sees how late. It answers others at once, so it isn't silent, and no row of failures counts. */
    @Test
    @Tag("system")
    void ejectsANodeWhoseAnswersAreGivenUpBeforeTheyAreLate() {
        try (Load load = new Load(gateway, 16)) {
            load.letPass(2_000); // Or no node answers within 100 ms at first.
        }
        Ejection ejection = new Ejection(
                1000, 50, Optional.of(Duration.ofSeconds(5)), Duration.ofMinutes(1), Duration.ofMinutes(5), 50);
        gateway.redeclare(Settings.ejecting(ejection)
                .change()
                .retries(new Retries(3, Optional.of(Duration.ofMillis(100)), false, Duration.ofMinutes(1), 100, 1000))
                .build());
        TestNode slow = nodes.getFirst();
        TestNode.Behaviour answering = slow.answering();
        AtomicInteger requests = new AtomicInteger();
        slow.behave((request, response) ->
                requests.incrementAndGet() % 4 == 0 ? answering.apply(request, response) : Mono.never());
        assertThat(outcomesUntilEjected(slow)).containsOnlyKeys("200");
    }

    private Map<String, Long> outcomesUntilEjected(TestNode node) {
        try (Load load = new Load(gateway, 16)) {
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> gateway.activity()
                            .of(new NodeId(node.name()))
                            .ejectedUntil()
                            .isPresent());
            return load.stop();
        } finally {
            // Which ends the ejection.
            gateway.judge(node, HealthStatus.UNHEALTHY);
            gateway.judge(node, HealthStatus.HEALTHY);
        }
    }
}
