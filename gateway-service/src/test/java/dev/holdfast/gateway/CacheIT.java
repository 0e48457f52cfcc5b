package dev.holdfast.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.topology.CacheSettings;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/** Answers that nodes allow to be kept, as users get them. Nothing here waits for an answer to age: it is made with no time left. */
class CacheIT {

    private static final String AT_ONCE_OLD = "public, max-age=0";

    private static final AtomicInteger PAGES = new AtomicInteger();
    private static TestGateway gateway;

    private final String page = "/page-" + PAGES.incrementAndGet();
    private final List<TestNode> nodes = List.of(new TestNode("a" + PAGES.get()), new TestNode("b" + PAGES.get()));
    private final AtomicInteger answers = new AtomicInteger();

    @BeforeAll
    static void start(@TempDir Path folder) {
        gateway = TestGateway.start(folder, "--holdfast.gateway.cache.largest-answer=1KB");
        gateway.declare(Settings.fast(), List.of());
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @BeforeEach
    void declare() {
        // Each request reaches one node, however busy the machine is.
        gateway.redeclare(Settings.cached(Settings.patient(false), CacheSettings.DEFAULT));
        nodes.forEach(node -> gateway.addNode(node, "a"));
    }

    @AfterEach
    void remove() {
        nodes.forEach(gateway::removeNode);
        nodes.forEach(TestNode::close);
    }

    /** Every answer is another one: its body is how many there have been. */
    private void answerWith(String control, String... more) {
        behave((request, response) -> {
            for (int i = 0; i < more.length; i += 2) {
                response.header(more[i], more[i + 1]);
            }
            return response.header("Cache-Control", control)
                    .sendString(Mono.fromSupplier(() -> "answer " + answers.incrementAndGet()));
        });
    }

    private void behave(TestNode.Behaviour behaviour) {
        nodes.forEach(node -> node.behave(behaviour));
    }

    private HttpRequest.Builder request(String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(gateway.url(page));
        return headers.length == 0 ? request : request.headers(headers);
    }

    private static String cacheStatus(HttpResponse<?> response) {
        return response.headers().firstValue("Cache-Status").orElse("");
    }

    @Test
    void aFreshAnswerIsGivenWithoutAskingANode() {
        answerWith("max-age=60", "X-Kept", "yes");
        HttpResponse<String> first = gateway.get(page);
        assertThat(first.body()).isEqualTo("answer 1");
        assertThat(cacheStatus(first)).isEqualTo("holdfast; fwd=uri-miss; stored");
        HttpResponse<String> second = gateway.get(page);
        assertThat(second.body()).isEqualTo("answer 1");
        assertThat(second.headers().firstValue("X-Kept")).contains("yes");
        assertThat(second.headers().firstValue("Age")).isPresent();
        assertThat(cacheStatus(second)).startsWith("holdfast; hit; ttl=");
        assertThat(gateway.get(page + "?other").body()).isEqualTo("answer 2");
        HttpResponse<String> head = gateway.send(request().HEAD());
        assertThat(head.headers().firstValue("Content-Length")).contains("8");
        assertThat(TestNode.arrivals(nodes)).isEqualTo(2);
    }

    /** Nodes don't hear it, so their answers are the same. */
    @Test
    void whatAUserSaysLikeAProxyMakesNoOtherPage() {
        answerWith("max-age=60");
        gateway.send(request("X-Forwarded-Proto", "https", "X-Forwarded-Host", "elsewhere"));
        assertThat(gateway.get(page).body()).isEqualTo("answer 1");
    }

    @Test
    void aClusterThatDoesNotDeclareItGetsEveryRequest() {
        gateway.redeclare(Settings.patient(false));
        answerWith("max-age=60");
        gateway.get(page);
        HttpResponse<String> second = gateway.get(page);
        assertThat(second.body()).isEqualTo("answer 2");
        assertThat(cacheStatus(second)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'private, max-age=60', X-Any", "no-store, X-Any", "max-age=60, Set-Cookie"})
    void whatIsForOneUserIsNotKept(String control, String header) {
        answerWith(control, header, "a=b");
        gateway.get(page);
        assertThat(gateway.get(page).body()).isEqualTo("answer 2");
    }

    @Test
    void aLargeAnswerPassesWholeAndIsNotKept() {
        String large = "0123456789".repeat(200);
        behave((request, response) ->
                response.header("Cache-Control", "max-age=60").sendString(Flux.just(large, large)));
        assertThat(gateway.get(page).body()).isEqualTo(large + large);
        assertThat(gateway.get(page).body()).isEqualTo(large + large);
        assertThat(TestNode.arrivals(nodes)).isEqualTo(2);
    }

    @Test
    void usersGetTheAnswerThatIsForThem() {
        answerWith("max-age=60", "Vary", "Accept-Language");
        assertThat(gateway.send(request("Accept-Language", "de")).body()).isEqualTo("answer 1");
        assertThat(gateway.send(request("Accept-Language", "en")).body()).isEqualTo("answer 2");
        assertThat(gateway.send(request("Accept-Language", "de")).body()).isEqualTo("answer 1");
        assertThat(gateway.send(request("Accept-Language", "de", "Authorization", "Bearer a"))
                        .body())
                .isEqualTo("answer 3");
        assertThat(gateway.send(request("Accept-Language", "de")).body()).isEqualTo("answer 1");
    }

    @Test
    void whoHasTheAnswerAlreadyIsToldThatItIsStillRight() {
        answerWith("max-age=60", "ETag", "\"one\"");
        gateway.get(page);
        HttpResponse<String> same = gateway.send(request("If-None-Match", "W/\"one\""));
        assertThat(same.statusCode()).isEqualTo(304);
        assertThat(same.headers().firstValue("ETag")).contains("\"one\"");
        assertThat(gateway.send(request("If-None-Match", "\"other\"")).body()).isEqualTo("answer 1");
        assertThat(TestNode.arrivals(nodes)).isEqualTo(1);
    }

    @Test
    void anOldAnswerIsGivenOnceANodeHasFoundItStillRight() {
        behave((request, response) -> {
            response.header("Cache-Control", "no-cache").header("ETag", "\"one\"");
            return "\"one\"".equals(request.requestHeaders().get("If-None-Match"))
                    ? response.status(304).send()
                    : response.sendString(Mono.just("the page"));
        });
        gateway.get(page);
        HttpResponse<String> second = gateway.get(page);
        assertThat(second.statusCode()).isEqualTo(200);
        assertThat(second.body()).isEqualTo("the page");
        assertThat(cacheStatus(second)).startsWith("holdfast; fwd=stale; fwd-status=304");
        assertThat(gateway.send(request("If-None-Match", "\"one\"")).statusCode())
                .isEqualTo(304);
        assertThat(TestNode.arrivals(nodes)).isEqualTo(3);
    }

    @Test
    void aDeadClusterStillAnswersWhatItCan() {
        answerWith(AT_ONCE_OLD);
        gateway.get(page);
        behave(TestNode.status(503));
        assertThat(gateway.get(page).body()).isEqualTo("answer 1");
        nodes.forEach(TestNode::kill);
        HttpResponse<String> stale = gateway.get(page);
        assertThat(stale.body()).isEqualTo("answer 1");
        assertThat(stale.headers().firstValue("Cache-Control")).contains(AT_ONCE_OLD);
        assertThat(gateway.get("/never-asked-for").statusCode()).isEqualTo(502);
        nodes.forEach(TestNode::restart);
        answerWith("max-age=60");
        await().untilAsserted(() -> assertThat(gateway.get(page).body()).isEqualTo("answer 2"));
    }

    @Test
    void whatMustBeAskedForIsNotGivenByADeadCluster() {
        answerWith("max-age=0, must-revalidate", "ETag", "\"one\"");
        gateway.get(page);
        nodes.forEach(TestNode::kill);
        assertThat(gateway.get(page).statusCode()).isEqualTo(502);
    }

    @Test
    void anOldAnswerIsGivenForOneThatTakesTooLongWhichIsStillKeptWhenItComes() {
        gateway.redeclare(Settings.cached(Settings.fast(), CacheSettings.DEFAULT));
        answerWith(AT_ONCE_OLD);
        String old = gateway.get(page).body();
        Sinks.Empty<Void> released = Sinks.empty();
        behave((request, response) -> response.header("Cache-Control", "max-age=60")
                .sendString(released.asMono().thenReturn("the late one")));
        assertThat(gateway.get(page).body()).isEqualTo(old);
        assertThat(released.tryEmitEmpty().isSuccess()).isTrue();
        await().untilAsserted(() -> assertThat(gateway.get(page).body()).isEqualTo("the late one"));
    }

    @Test
    void anOldAnswerIsGivenAtOnceWhileANewOneIsAskedFor() {
        answerWith("max-age=0, stale-while-revalidate=60");
        gateway.get(page);
        Sinks.Empty<Void> released = Sinks.empty();
        behave((request, response) -> response.header("Cache-Control", "max-age=60")
                .sendString(released.asMono().thenReturn("the new one")));
        for (int i = 0; i < 3; i++) {
            assertThat(gateway.get(page).body()).isEqualTo("answer 1");
        }
        await().until(() -> TestNode.arrivals(nodes) > 1);
        assertThat(released.tryEmitEmpty().isSuccess()).isTrue();
        await().untilAsserted(() -> assertThat(gateway.get(page).body()).isEqualTo("the new one"));
        await().untilAsserted(() -> assertThat(gateway.outstanding(nodes)).isZero());
    }

    private List<CompletableFuture<HttpResponse<String>>> askAtOnce(int users) {
        return IntStream.range(0, users)
                .mapToObj(i -> gateway.client().sendAsync(request().build(), HttpResponse.BodyHandlers.ofString()))
                .toList();
    }

    @Test
    void manyWhoWantTheSamePageCostOneRequest() {
        Sinks.Empty<Void> released = Sinks.empty();
        behave((request, response) -> response.header("Cache-Control", "max-age=60")
                .sendString(released.asMono().thenReturn("the page")));
        List<CompletableFuture<HttpResponse<String>>> users = askAtOnce(20);
        await().until(() -> TestNode.arrivals(nodes) > 0);
        assertThat(released.tryEmitEmpty().isSuccess()).isTrue();
        users.forEach(user -> assertThat(user.join().body()).isEqualTo("the page"));
        assertThat(TestNode.arrivals(nodes)).isEqualTo(1);
    }

    /** The nodes answer only when both requests are there: if one waited for the other, neither would end. */
    @Test
    void nobodyWaitsForAnAnswerThatIsKnownToBeForOneUserOnly() {
        answerWith("private");
        gateway.get(page);
        Sinks.Empty<Void> bothAreThere = Sinks.empty();
        AtomicInteger there = new AtomicInteger();
        behave((request, response) -> {
            if (there.incrementAndGet() == 2) {
                bothAreThere.tryEmitEmpty();
            }
            return response.header("Cache-Control", "private")
                    .sendString(bothAreThere.asMono().thenReturn("yours"));
        });
        askAtOnce(2).forEach(user -> assertThat(user.join().body()).isEqualTo("yours"));
    }

    @Test
    void whatChangesAPageMakesTheCacheForgetIt() {
        answerWith("max-age=60");
        gateway.get(page);
        assertThat(gateway.post(page, "new text").statusCode()).isEqualTo(200);
        assertThat(gateway.get(page).body()).isEqualTo("answer 3");
        behave(TestNode.status(400));
        gateway.post(page, "nonsense");
        assertThat(gateway.get(page).body()).isEqualTo("answer 3");
    }

    /** As when one user asks too often. */
    @Test
    void whatOneUserIsRefusedOthersStillGet() {
        answerWith("max-age=60");
        gateway.get(page);
        behave(TestNode.status(429));
        assertThat(gateway.send(request("Cache-Control", "no-cache")).statusCode())
                .isEqualTo(429);
        assertThat(gateway.get(page).body()).isEqualTo("answer 1");
    }

    @Test
    void whenTheOneWhoAskedLeavesAnotherOneAsksForAll() {
        behave(TestNode.hanging());
        CompletableFuture<HttpResponse<String>> first = askAtOnce(1).getFirst();
        await().until(() -> TestNode.arrivals(nodes) == 1);
        List<CompletableFuture<HttpResponse<String>>> others = askAtOnce(5);
        answerWith("max-age=60");
        first.cancel(true);
        others.forEach(user -> assertThat(user.join().body()).isEqualTo("answer 1"));
        assertThat(TestNode.arrivals(nodes)).isEqualTo(2);
    }

    @Test
    void partsOfAnAnswerAreTheNodesMatter() {
        answerWith("max-age=60");
        gateway.get(page);
        HttpResponse<String> part = gateway.send(request("Range", "bytes=0-1"));
        assertThat(part.body()).isEqualTo("answer 2");
        assertThat(gateway.get(page).body()).isEqualTo("answer 1");
    }

    @Test
    void anAnswerPassesOnWhileItIsKept() throws IOException {
        Sinks.Empty<Void> firstPartArrived = Sinks.empty();
        behave((request, response) -> response.header("Cache-Control", "max-age=60")
                .sendString(
                        Flux.concat(
                                Mono.just("begin "), firstPartArrived.asMono().thenReturn("end")),
                        UTF_8));
        try (InputStream body = gateway.client()
                .sendAsync(request().build(), HttpResponse.BodyHandlers.ofInputStream())
                .join()
                .body()) {
            assertThat(new String(body.readNBytes(6), UTF_8)).isEqualTo("begin ");
            assertThat(firstPartArrived.tryEmitEmpty().isSuccess()).isTrue();
            assertThat(new String(body.readAllBytes(), UTF_8)).isEqualTo("end");
        }
        assertThat(gateway.get(page).body()).isEqualTo("begin end");
        assertThat(TestNode.arrivals(nodes)).isEqualTo(1);
    }

    @Test
    void anAnswerThatBreaksOffIsNotKept() {
        behave((HttpServerRequest request, HttpServerResponse response) ->
                TestNode.breakingOff().apply(request, response.header("Cache-Control", "max-age=60")));
        gateway.client()
                .sendAsync(request().build(), HttpResponse.BodyHandlers.ofString())
                .exceptionally(broken -> null)
                .join();
        answerWith("max-age=60");
        assertThat(gateway.get(page).body()).isEqualTo("answer 1");
    }
}
