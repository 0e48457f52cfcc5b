package dev.holdfast.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.traffic.CacheSettings;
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

/** Tests the response cache from the client's side. No test waits for expiry; responses are created already stale. */
class CacheIT {

    private static final String IMMEDIATELY_STALE = "public, max-age=0";

    private static final AtomicInteger PAGES = new AtomicInteger();
    private static TestGateway gateway;

    private final String page = "/page-" + PAGES.incrementAndGet();
    private final List<TestNode> nodes = List.of(new TestNode("a" + PAGES.get()), new TestNode("b" + PAGES.get()));
    private final AtomicInteger responses = new AtomicInteger();

    @BeforeAll
    static void start(@TempDir Path directory) {
        gateway = TestGateway.start(directory, "--holdfast.gateway.cache.max-entry-size=1KB");
        gateway.declare(TestSettings.fast(), List.of());
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @BeforeEach
    void declare() {
        // Disable hedging, so that each request reaches one node even on a busy machine.
        gateway.redeclare(TestSettings.withCache(TestSettings.withLongTimeouts(false), CacheSettings.DEFAULT));
        nodes.forEach(node -> gateway.addNode(node, "a"));
    }

    @AfterEach
    void remove() {
        nodes.forEach(gateway::removeNode);
        nodes.forEach(TestNode::close);
    }

    /** Makes every response unique: its body contains a sequence number. */
    private void respondWith(String control, String... extraHeaders) {
        setBehavior((request, response) -> {
            for (int i = 0; i < extraHeaders.length; i += 2) {
                response.header(extraHeaders[i], extraHeaders[i + 1]);
            }
            return response.header("Cache-Control", control)
                    .sendString(Mono.fromSupplier(() -> "response " + responses.incrementAndGet()));
        });
    }

    private void setBehavior(TestNode.Behavior behavior) {
        nodes.forEach(node -> node.setBehavior(behavior));
    }

    private HttpRequest.Builder request(String... headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(gateway.url(page));
        return headers.length == 0 ? request : request.headers(headers);
    }

    private static String cacheStatus(HttpResponse<?> response) {
        return response.headers().firstValue("Cache-Status").orElse("");
    }

    @Test
    void servesFreshResponseWithoutContactingNode() {
        respondWith("max-age=60", "X-Stored", "yes");
        HttpResponse<String> first = gateway.get(page);
        assertThat(first.body()).isEqualTo("response 1");
        assertThat(cacheStatus(first)).isEqualTo("holdfast; fwd=uri-miss; stored");
        HttpResponse<String> second = gateway.get(page);
        assertThat(second.body()).isEqualTo("response 1");
        assertThat(second.headers().firstValue("X-Stored")).contains("yes");
        assertThat(second.headers().firstValue("Age")).isPresent();
        assertThat(cacheStatus(second)).startsWith("holdfast; hit; ttl=");
        assertThat(gateway.get(page + "?other").body()).isEqualTo("response 2");
        HttpResponse<String> head = gateway.send(request().HEAD());
        assertThat(head.headers().firstValue("Content-Length")).contains("10");
        assertThat(TestNode.requestCount(nodes)).isEqualTo(2);
    }

    @Test
    void doesNotServePurgedResponse() {
        respondWith("max-age=60");
        gateway.get(page);
        assertThat(gateway.get(page).body()).isEqualTo("response 1");
        gateway.store().change(change -> {
            change.record(
                    JournalEntry.of(EventType.CACHE_PURGED, "test", "purged").about(TestGateway.SHOP));
            change.purgeCache(TestGateway.SHOP);
            return change.revision();
        });
        gateway.awaitTable();
        assertThat(gateway.get(page).body()).isEqualTo("response 2");
    }

    /** Nodes do not receive these headers, so their responses are the same. */
    @Test
    void untrustedForwardedHeadersDoNotChangeCacheKey() {
        respondWith("max-age=60");
        gateway.send(request("X-Forwarded-Proto", "https", "X-Forwarded-Host", "elsewhere"));
        assertThat(gateway.get(page).body()).isEqualTo("response 1");
    }

    @Test
    void forwardsEveryRequestWhenCacheIsDisabled() {
        gateway.redeclare(TestSettings.withLongTimeouts(false));
        respondWith("max-age=60");
        gateway.get(page);
        HttpResponse<String> second = gateway.get(page);
        assertThat(second.body()).isEqualTo("response 2");
        assertThat(cacheStatus(second)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'private, max-age=60', X-Any", "no-store, X-Any", "max-age=60, Set-Cookie"})
    void doesNotCachePrivateResponses(String control, String header) {
        respondWith(control, header, "a=b");
        gateway.get(page);
        assertThat(gateway.get(page).body()).isEqualTo("response 2");
    }

    @Test
    void forwardsOversizedResponseWithoutCachingIt() {
        String large = "0123456789".repeat(200);
        setBehavior((request, response) ->
                response.header("Cache-Control", "max-age=60").sendString(Flux.just(large, large)));
        assertThat(gateway.get(page).body()).isEqualTo(large + large);
        assertThat(gateway.get(page).body()).isEqualTo(large + large);
        assertThat(TestNode.requestCount(nodes)).isEqualTo(2);
    }

    @Test
    void servesVariantThatMatchesRequest() {
        respondWith("max-age=60", "Vary", "Accept-Language");
        assertThat(gateway.send(request("Accept-Language", "de")).body()).isEqualTo("response 1");
        assertThat(gateway.send(request("Accept-Language", "en")).body()).isEqualTo("response 2");
        assertThat(gateway.send(request("Accept-Language", "de")).body()).isEqualTo("response 1");
        assertThat(gateway.send(request("Accept-Language", "de", "Authorization", "Bearer a"))
                        .body())
                .isEqualTo("response 3");
        assertThat(gateway.send(request("Accept-Language", "de")).body()).isEqualTo("response 1");
    }

    @Test
    void returns304ForMatchingEtag() {
        respondWith("max-age=60", "ETag", "\"one\"");
        gateway.get(page);
        HttpResponse<String> same = gateway.send(request("If-None-Match", "W/\"one\""));
        assertThat(same.statusCode()).isEqualTo(304);
        assertThat(same.headers().firstValue("ETag")).contains("\"one\"");
        assertThat(gateway.send(request("If-None-Match", "\"other\"")).body()).isEqualTo("response 1");
        assertThat(TestNode.requestCount(nodes)).isEqualTo(1);
    }

    @Test
    void servesStaleResponseAfterRevalidation() {
        setBehavior((request, response) -> {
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
        assertThat(TestNode.requestCount(nodes)).isEqualTo(3);
    }

    @Test
    void servesStaleResponseWhenClusterIsDown() {
        respondWith(IMMEDIATELY_STALE);
        gateway.get(page);
        setBehavior(TestNode.status(503));
        assertThat(gateway.get(page).body()).isEqualTo("response 1");
        nodes.forEach(TestNode::kill);
        HttpResponse<String> stale = gateway.get(page);
        assertThat(stale.body()).isEqualTo("response 1");
        assertThat(stale.headers().firstValue("Cache-Control")).contains(IMMEDIATELY_STALE);
        assertThat(gateway.get("/never-requested").statusCode()).isEqualTo(502);
        nodes.forEach(TestNode::restart);
        respondWith("max-age=60");
        await().untilAsserted(() -> assertThat(gateway.get(page).body()).isEqualTo("response 2"));
    }

    @Test
    void honorsMustRevalidateWhenClusterIsDown() {
        respondWith("max-age=0, must-revalidate", "ETag", "\"one\"");
        gateway.get(page);
        nodes.forEach(TestNode::kill);
        assertThat(gateway.get(page).statusCode()).isEqualTo(502);
    }

    @Test
    void servesStaleResponseOnTimeoutAndCachesLateResponse() {
        gateway.redeclare(TestSettings.withCache(TestSettings.fast(), CacheSettings.DEFAULT));
        respondWith(IMMEDIATELY_STALE);
        String old = gateway.get(page).body();
        Sinks.Empty<Void> released = Sinks.empty();
        setBehavior((request, response) -> response.header("Cache-Control", "max-age=60")
                .sendString(released.asMono().thenReturn("the late one")));
        assertThat(gateway.get(page).body()).isEqualTo(old);
        assertThat(released.tryEmitEmpty().isSuccess()).isTrue();
        await().untilAsserted(() -> assertThat(gateway.get(page).body()).isEqualTo("the late one"));
    }

    @Test
    void servesStaleResponseWhileRevalidating() {
        respondWith("max-age=0, stale-while-revalidate=60");
        gateway.get(page);
        Sinks.Empty<Void> released = Sinks.empty();
        setBehavior((request, response) -> response.header("Cache-Control", "max-age=60")
                .sendString(released.asMono().thenReturn("the new one")));
        for (int i = 0; i < 3; i++) {
            assertThat(gateway.get(page).body()).isEqualTo("response 1");
        }
        await().until(() -> TestNode.requestCount(nodes) > 1);
        assertThat(released.tryEmitEmpty().isSuccess()).isTrue();
        await().untilAsserted(() -> assertThat(gateway.get(page).body()).isEqualTo("the new one"));
        await().untilAsserted(() -> assertThat(gateway.outstanding(nodes)).isZero());
    }

    private List<CompletableFuture<HttpResponse<String>>> sendConcurrently(int clients) {
        return IntStream.range(0, clients)
                .mapToObj(i -> gateway.client().sendAsync(request().build(), HttpResponse.BodyHandlers.ofString()))
                .toList();
    }

    @Test
    void coalescesConcurrentMisses() {
        Sinks.Empty<Void> released = Sinks.empty();
        setBehavior((request, response) -> response.header("Cache-Control", "max-age=60")
                .sendString(released.asMono().thenReturn("the page")));
        List<CompletableFuture<HttpResponse<String>>> clients = sendConcurrently(20);
        await().until(() -> TestNode.requestCount(nodes) > 0);
        assertThat(released.tryEmitEmpty().isSuccess()).isTrue();
        clients.forEach(client -> assertThat(client.join().body()).isEqualTo("the page"));
        assertThat(TestNode.requestCount(nodes)).isEqualTo(1);
    }

    /** The nodes respond only after both requests have arrived, so coalescing them would deadlock. */
    @Test
    void doesNotCoalesceRequestsForUncacheableUri() {
        respondWith("private");
        gateway.get(page);
        Sinks.Empty<Void> bothArrived = Sinks.empty();
        AtomicInteger arrived = new AtomicInteger();
        setBehavior((request, response) -> {
            if (arrived.incrementAndGet() == 2) {
                bothArrived.tryEmitEmpty();
            }
            return response.header("Cache-Control", "private")
                    .sendString(bothArrived.asMono().thenReturn("yours"));
        });
        sendConcurrently(2).forEach(client -> assertThat(client.join().body()).isEqualTo("yours"));
    }

    @Test
    void successfulUnsafeRequestInvalidatesEntry() {
        respondWith("max-age=60");
        gateway.get(page);
        assertThat(gateway.post(page, "new text").statusCode()).isEqualTo(200);
        assertThat(gateway.get(page).body()).isEqualTo("response 3");
        setBehavior(TestNode.status(400));
        gateway.post(page, "nonsense");
        assertThat(gateway.get(page).body()).isEqualTo("response 3");
    }

    /** For example, when a node rate-limits one client. */
    @Test
    void rejectionOfOneClientDoesNotInvalidateEntry() {
        respondWith("max-age=60");
        gateway.get(page);
        setBehavior(TestNode.status(429));
        assertThat(gateway.send(request("Cache-Control", "no-cache")).statusCode())
                .isEqualTo(429);
        assertThat(gateway.get(page).body()).isEqualTo("response 1");
    }

    @Test
    void waitingRequestTakesOverCanceledFetch() {
        setBehavior(TestNode.hanging());
        CompletableFuture<HttpResponse<String>> first = sendConcurrently(1).getFirst();
        await().until(() -> TestNode.requestCount(nodes) == 1);
        List<CompletableFuture<HttpResponse<String>>> others = sendConcurrently(5);
        respondWith("max-age=60");
        first.cancel(true);
        others.forEach(client -> assertThat(client.join().body()).isEqualTo("response 1"));
        assertThat(TestNode.requestCount(nodes)).isEqualTo(2);
    }

    @Test
    void rangeRequestsBypassCache() {
        respondWith("max-age=60");
        gateway.get(page);
        HttpResponse<String> part = gateway.send(request("Range", "bytes=0-1"));
        assertThat(part.body()).isEqualTo("response 2");
        assertThat(gateway.get(page).body()).isEqualTo("response 1");
    }

    @Test
    void streamsResponseWhileCachingIt() throws IOException {
        Sinks.Empty<Void> firstPartArrived = Sinks.empty();
        setBehavior((request, response) -> response.header("Cache-Control", "max-age=60")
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
        assertThat(TestNode.requestCount(nodes)).isEqualTo(1);
    }

    @Test
    void doesNotCacheTruncatedResponse() {
        setBehavior((HttpServerRequest request, HttpServerResponse response) ->
                TestNode.truncating().apply(request, response.header("Cache-Control", "max-age=60")));
        gateway.client()
                .sendAsync(request().build(), HttpResponse.BodyHandlers.ofString())
                .exceptionally(broken -> null)
                .join();
        respondWith("max-age=60");
        assertThat(gateway.get(page).body()).isEqualTo("response 1");
    }
}
