package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.traffic.Retries;
import dev.holdfast.model.traffic.Route;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.ByteBufFlux;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/** With healthy nodes and default settings, an application behaves the same through the gateway as without it. */
class HealthyApplicationIT {

    @RegisterExtension
    static final SharedGateway SHARED = new SharedGateway();

    private static final HttpClusterSpec DEFAULTS =
            HttpClusterSpec.DEFAULT.with().routes(List.of(new Route("*", "/"))).build();

    private final TestGateway gateway = SHARED.get();

    private final List<TestNode> nodes = IntStream.rangeClosed(1, 4)
            .mapToObj(number -> new TestNode("node-" + number))
            .toList();

    /** By the request's {@code X-Id} header, across all nodes. */
    private final Map<String, Integer> executions = new ConcurrentHashMap<>();

    private record Exchange(String request, int status, String body, List<String> trailers, int executions) {}

    @BeforeEach
    void declareAndWarmUp() {
        nodes.forEach(node -> node.setBehavior(this::application));
        gateway.declare(DEFAULTS, nodes);
        // Fast responses lower the hedge delay to its minimum.
        for (int i = 0; i < 100; i++) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
        }
    }

    @AfterEach
    void stopNodes() {
        nodes.forEach(TestNode::close);
    }

    private Publisher<Void> application(HttpServerRequest request, HttpServerResponse response) {
        int execution = executions.merge(request.requestHeaders().get("X-Id", ""), 1, Integer::sum);
        List<String> path = List.of(request.uri().split("/", -1));
        return switch (path.get(1)) {
            case "once" ->
                execution > 1
                        ? response.status(404).send()
                        : response.sendString(Mono.delay(Duration.ofMillis(Long.parseLong(path.get(2))))
                                .thenReturn("done"));
            case "status" -> response.status(Integer.parseInt(path.get(2))).send();
            case "trailers" ->
                response.header("Trailer", "X-Sum")
                        .trailerHeaders(trailers -> trailers.set("X-Sum", "7").set("X-Unannounced", "8"))
                        .sendString(Flux.just("a", "b"));
            case "events" ->
                response.header("Content-Type", path.get(2).replace('.', '/'))
                        .sendHeaders()
                        .then()
                        .then(Mono.never());
            case "download" ->
                response.header("Content-Length", "1000").sendHeaders().then().then(Mono.never());
            case "connection" -> response.sendString(Mono.just(request.remoteAddress() + ";"));
            case "reset" -> TestNode.resetConnection(request);
            case "truncate" -> TestNode.truncating().apply(request, response);

            case "upgrade" ->
                response.status(426).header("Upgrade", "websocket").send();
            case "reject" -> response.status(401).keepAlive(false).sendString(Mono.just("no"));
            default ->
                response.sendString(request.receive()
                        .aggregate()
                        .asString()
                        .defaultIfEmpty("")
                        .map(body -> request.method() + " " + request.uri() + " " + body));
        };
    }

    /** @param request method, target and optionally a body, separated by spaces */
    private Mono<Exchange> exchange(HttpClient client, String id, String request) {
        List<String> parts = List.of(request.split(" ", -1));
        return client.headers(headers -> headers.set("X-Id", id))
                .request(HttpMethod.valueOf(parts.get(0)))
                .uri(parts.get(1))
                .send((head, out) -> parts.size() > 2 ? out.send(ByteBufFlux.fromString(Mono.just(parts.get(2)))) : out)
                .responseSingle((response, body) -> body.asString()
                        .defaultIfEmpty("")
                        .flatMap(text -> response.trailerHeaders()
                                .map(trailers -> new Exchange(
                                        request,
                                        response.status().code(),
                                        text,
                                        trailers.entries().stream()
                                                .map(trailer -> (trailer.getKey() + "=" + trailer.getValue())
                                                        .toLowerCase(Locale.ROOT))
                                                .filter(trailer -> !trailer.startsWith("x-http2-"))
                                                .sorted()
                                                .toList(),
                                        executions.getOrDefault(id, 0)))));
    }

    private Mono<List<Exchange>> exchangeAll(int port, HttpProtocol protocol, List<String> requests) {
        HttpClient client = HttpClient.create()
                .protocol(protocol)
                .disableRetry(true)
                .host("127.0.0.1")
                .port(port);
        return Flux.range(0, requests.size())
                .flatMapSequential(i -> exchange(client, port + "/" + i, requests.get(i)))
                .collectList();
    }

    private List<Exchange> assertSameAsDirect(HttpProtocol protocol, List<String> requests) {
        var both = Mono.zip(
                        exchangeAll(nodes.getFirst().address().port(), protocol, requests),
                        exchangeAll(gateway.process().dataPort(), protocol, requests))
                .blockOptional(Duration.ofMinutes(1))
                .orElseThrow();
        assertThat(both.getT2()).hasSameSizeAs(requests).containsExactlyElementsOf(both.getT1());
        assertNoNodeIsEjected();
        return both.getT2();
    }

    private void assertNoNodeIsEjected() {
        assertThat(nodes)
                .allSatisfy(node -> assertThat(gateway.activity()
                                .nodeView(new NodeId(node.name()))
                                .ejectedUntil())
                        .isEmpty());
    }

    @ParameterizedTest
    @ValueSource(strings = {"HTTP11", "H2C"})
    void matchesDirectStatusesBodiesTrailersAndExecutions(HttpProtocol protocol) {
        List<Exchange> exchanges = assertSameAsDirect(
                protocol,
                List.of(
                        "GET /trailers",
                        "GET /once/300",
                        "DELETE /once/1500",
                        "PUT /once/1500",
                        "POST /once/1500 body",
                        "GET /once/1500",
                        "HEAD /status/200",
                        "GET /echo?p=%u00e9&q=a|b&r={1}&s=100%",
                        "GET /echo/a%2Fb//c?",
                        "POST /echo body",
                        "PUT /echo body",
                        "PATCH /echo body",
                        "DELETE /echo body",
                        "PROPFIND /echo",
                        "OPTIONS /echo",
                        "GET /status/204",
                        "GET /status/301",
                        "GET /status/304",
                        "GET /status/404",
                        "GET /status/429",
                        "GET /status/500",
                        "POST /status/503 body"));
        assertThat(exchanges.getFirst().trailers()).contains("x-sum=7");
        assertThat(exchanges).extracting(Exchange::executions).containsOnly(1);
    }

    @Test
    @Tag("system")
    void executesLongPollsOnceAndEjectsNoNode() {
        assertSameAsDirect(
                HttpProtocol.HTTP11,
                IntStream.range(0, 22)
                        .mapToObj(i -> "GET /once/" + (i == 0 ? 29_000 : i == 1 ? 3000 : 5000))
                        .toList());
    }

    @ParameterizedTest
    @ValueSource(ints = {502, 503, 504})
    void ejectsNoNodeForPathThatFailsEverywhere(int status) {
        for (int i = 0; i < 40; i++) {
            assertThat(gateway.get("/status/" + status).statusCode()).isEqualTo(status);
        }
        assertNoNodeIsEjected();
    }

    @Test
    void ejectsNoNodeForPathThatClosesConnectionEverywhere() {
        List<String> requests = IntStream.range(0, 40)
                .mapToObj(i -> i % 2 == 0 ? "GET /reset" : "POST /reset body")
                .toList();
        assertThat(exchangeAll(gateway.process().dataPort(), HttpProtocol.HTTP11, requests)
                        .block())
                .extracting(Exchange::status)
                .containsOnly(502);
        assertNoNodeIsEjected();
    }

    @Test
    void ejectsNoNodeForPathThatIsTruncatedEverywhere() {
        sendIgnoringErrors("/truncate", 80);
        assertNoNodeIsEjected();
    }

    @Test
    void ejectsOnlyNodeThatTruncatesResponses() {
        nodes.getFirst().setBehavior(TestNode.truncating());
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            sendIgnoringErrors("/", 40);
            return gateway.activity()
                    .nodeView(new NodeId("node-1"))
                    .ejectedUntil()
                    .isPresent();
        });
    }

    private void sendIgnoringErrors(String path, int count) {
        HttpClient client =
                HttpClient.create().host("127.0.0.1").port(gateway.process().dataPort());
        Flux.range(0, count)
                .concatMap(i -> exchange(client, "" + i, "GET " + path).onErrorComplete())
                .blockLast(Duration.ofSeconds(30));
    }

    @Test
    void forwardsRequiredUpgrade() {
        assertThat(gateway.get("/upgrade").headers().allValues("Upgrade")).containsExactly("websocket");
    }

    @Test
    void ejectsNoNodeForPathThatTimesOutEverywhere() {
        gateway.redeclare(DEFAULTS.with()
                .retries(new Retries(3, Optional.empty(), true, Duration.ofSeconds(1), 20, 3))
                .build());
        List<String> requests =
                IntStream.range(0, 40).mapToObj(i -> "POST /once/5000 body").toList();
        assertThat(exchangeAll(gateway.process().dataPort(), HttpProtocol.HTTP11, requests)
                        .block())
                .extracting(Exchange::status)
                .containsOnly(504);
        await().until(() -> nodes.stream()
                .allMatch(node ->
                        gateway.activity().lastFailure(new NodeId(node.name())).isPresent()));
        assertNoNodeIsEjected();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/events/text.event-stream", "/events/application.json", "/download"})
    void forwardsHeadersBeforeBodyBegins(String path) {
        try (RawClient client = new RawClient(gateway)) {
            assertThat(client.send("GET " + path + " HTTP/1.1\r\nHost: h\r\n\r\n")
                            .readHead())
                    .startsWith("HTTP/1.1 200 ");
        }
    }

    @Test
    void doesNotAskForBodyThatNodeRejects() {
        for (int i = 0; i < 28; i++) {
            try (RawClient client = new RawClient(gateway)) {
                client.send(
                        "PUT /reject HTTP/1.1\r\nHost: h\r\nContent-Length: 20000000\r\nExpect: 100-continue\r\n\r\n");
                assertThat(client.readAll()).startsWith("HTTP/1.1 401 ").endsWith("no");
            }
        }
    }

    @Test
    void forwardsEarlyRejectionOfUploadWithoutExpect() {
        String body = "x".repeat(20_000_000);
        for (int i = 0; i < 10; i++) {
            try (RawClient client = new RawClient(gateway)) {
                client.send("PUT /reject HTTP/1.1\r\nHost: h\r\nContent-Length: 20000000\r\n\r\n" + body);
                assertThat(client.readUntil("\r\n")).startsWith("HTTP/1.1 401 ");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"NTLM TlRMTVNTUAAB", "negotiate YIIB"})
    void keepsAuthenticatedConnectionPrivateToItsClient(String credentials) {
        try (RawClient owner = new RawClient(gateway);
                RawClient other = new RawClient(gateway)) {
            String connection = connectionId(owner, "Authorization: " + credentials + "\r\n");
            for (int i = 0; i < 2 * nodes.size(); i++) {
                assertThat(connectionId(other, "")).isNotEqualTo(connection);
                assertThat(connectionId(owner, "")).isEqualTo(connection);
            }
        }
    }

    private static String connectionId(RawClient client, String headers) {
        client.send("GET /connection HTTP/1.1\r\nHost: h\r\n" + headers + "\r\n")
                .readHead();
        return client.readUntil(";");
    }
}
