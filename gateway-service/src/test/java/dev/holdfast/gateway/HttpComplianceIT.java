package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.id.NodeId;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the gateway's compliance with RFC 9110 and RFC 9112, using a client and a node that control every byte. */
class HttpComplianceIT {

    private static final String NEXT = "GET /next HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n";

    private static final RawNode node = new RawNode();

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static TestGateway gateway;

    @BeforeAll
    static void start(@TempDir Path directory) {
        gateway = TestGateway.start(directory);
        gateway.declare(TestSettings.withLongTimeouts(false), List.of());
        gateway.addNode("raw", node.address());
    }

    @AfterAll
    static void stop() {
        gateway.close();
        node.close();
    }

    @AfterEach
    void assertNodeReceivedOnlyValidHttp() {
        assertThat(node.violations()).isEmpty();
        node.reset();
    }

    private static String exchange(String request) {
        try (RawClient client = new RawClient(gateway)) {
            return client.send(request).readAll();
        }
    }

    private static String post(String headers, String body) {
        return "POST /first HTTP/1.1\r\nHost: h\r\n" + headers + "\r\n" + body;
    }

    private static String get(String headers) {
        return "GET /first HTTP/1.1\r\n" + headers + "\r\n";
    }

    private static Arguments named(String name, String request) {
        return Arguments.argumentSet(name, request);
    }

    static Stream<Arguments> ambiguous() {
        String te = "Transfer-Encoding: chunked\r\n";
        String chunks = "0\r\n\r\n";
        return Stream.of(
                named("Content-Length before Transfer-Encoding", post("Content-Length: 5\r\n" + te, chunks)),
                named("Transfer-Encoding before Content-Length", post(te + "Content-Length: 5\r\n", chunks)),
                named("conflicting lengths", post("Content-Length: 5\r\nContent-Length: 3\r\n", "abcde")),
                named("a duplicate length", post("Content-Length: 5\r\nContent-Length: 5\r\n", "abcde")),
                named("a list of lengths", post("Content-Length: 5, 5\r\n", "abcde")),
                named("a length with a sign", post("Content-Length: +5\r\n", "abcde")),
                named("a negative length", post("Content-Length: -5\r\n", "abcde")),
                named("a hexadecimal length", post("Content-Length: 0x5\r\n", "abcde")),
                named("a length with a space", post("Content-Length: 5 5\r\n", "abcde")),
                named("an empty length", post("Content-Length:\r\n", "")),
                named("an overflowing length", post("Content-Length: 99999999999999999999\r\n", "")),
                named("an unknown coding", post("Transfer-Encoding: xchunked\r\n", chunks)),
                named("another coding before", post("Transfer-Encoding: gzip, chunked\r\n", chunks)),
                named("another coding after", post("Transfer-Encoding: chunked, identity\r\n", chunks)),
                named("another coding in another header", post(te + "Transfer-Encoding: x\r\n", chunks)),
                named("duplicate chunked coding", post(te + te, chunks)),
                named("identity coding", post("Transfer-Encoding: identity\r\nContent-Length: 5\r\n", "abcde")),
                named("a tab in the coding", post("Transfer-Encoding: \u000bchunked\r\n", chunks)),
                named("a space before the colon", post("Transfer-Encoding : chunked\r\n", chunks)),
                named("a space before the first header", "POST / HTTP/1.1\r\n Host: h\r\n" + te + "\r\n" + chunks),
                named("chunks in HTTP/1.0", "POST / HTTP/1.0\r\nHost: h\r\n" + te + "\r\n" + chunks),
                named("bare line feeds", "GET / HTTP/1.1\nHost: h\n\n"),
                named("a bare line feed between headers", get("Host: h\r\nX: a\nY: b\r\n")),
                named("a bare carriage return", get("Host: h\r\nX: a\rY: b\r\n")),
                named("a NUL", get("Host: h\r\nX: a\u0000b\r\n")),
                named("no Host", get("X: a\r\n")),
                named("two Hosts", get("Host: h\r\nHost: i\r\n")),
                named("a list of Hosts", get("Host: h, i\r\n")),
                named("an empty Host", get("Host:\r\n")),
                named("a Host with a path", get("Host: h/path\r\n")),
                named("a Host with a user", get("Host: user@h\r\n")),
                named("a Host with a non-numeric port", get("Host: h:http\r\n")),
                named("a Host with an out-of-range port", get("Host: h:99999\r\n")),
                named("a URL of another Host", "GET http://i/first HTTP/1.1\r\nHost: h\r\n\r\n"),
                named("a URL without a host", "GET http:///first HTTP/1.1\r\nHost: h\r\n\r\n"),
                named("another scheme", "GET ftp://h/first HTTP/1.1\r\nHost: h\r\n\r\n"),
                named("a relative path", "GET first HTTP/1.1\r\nHost: h\r\n\r\n"),
                named("CONNECT", "CONNECT h:443 HTTP/1.1\r\nHost: h:443\r\n\r\n"),
                named("an asterisk", "OPTIONS * HTTP/1.1\r\nHost: h\r\n\r\n"),
                named("text after the version", "GET /first HTTP/1.1 x\r\nHost: h\r\n\r\n"),
                named("a space in the target", "GET /first second HTTP/1.1\r\nHost: h\r\n\r\n"),
                named("an unknown version", "GET /first HTTP/1.2\r\nHost: h\r\n\r\n"),
                named("another protocol", "GET /first SPDY/1.1\r\nHost: h\r\n\r\n"),
                named("a dot segment with a parameter", "GET /first/..;x/second HTTP/1.1\r\nHost: h\r\n\r\n"),
                named("a dot segment after an encoded slash", "GET /first/a%2F..%2fb HTTP/1.1\r\nHost: h\r\n\r\n"),
                named("a dot segment after a backslash", "GET /first/a\\%2e%2e HTTP/1.1\r\nHost: h\r\n\r\n"),
                named("no version", "GET /first\r\nHost: h\r\n\r\n"),
                named("HTTP/2.0 in a request line", "GET /first HTTP/2.0\r\nHost: h\r\n\r\n"),
                named("no colon", get("Host: h\r\nnonsense\r\n")),
                named("a space in a header name", get("Host: h\r\nX Y: a\r\n")),
                named("an empty header name", get("Host: h\r\n: a\r\n")),
                named("a method that is not a token", "G@T /first HTTP/1.1\r\nHost: h\r\n\r\n"));
    }

    @ParameterizedTest
    @MethodSource("ambiguous")
    void rejectsAmbiguousRequests(String request) {
        String responses = exchange(request + NEXT);
        assertThat(responses).startsWith("HTTP/1.1 400 ").doesNotContain("HTTP/1.1 200 ");
        assertThat(node.requests()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-1\r\nab\r\n",
                "+2\r\nab\r\n",
                "0x2\r\nab\r\n",
                "\r\nab\r\n",
                "g\r\nab\r\n",
                "2 2\r\nab\r\n",
                "2;a\nb\r\nab\r\n",
                "2;a\rb\r\nab\r\n",
                "2\nab\r\n",
                "2\r\nabc\r\n",
                "2\r\nabXX",
                "2\r\nab\n",
                "fffffffff\r\nab\r\n",
                "10000000000000002\r\nab\r\n",
                "2\r\nab\r\n0\r\nContent Length: 5\r\n",
                "2\r\nab\r\n0\r\nX: a\nb\r\n"
            })
    void rejectsRequestWithAmbiguousChunks(String chunks) {
        String responses = exchange(post("Transfer-Encoding: chunked\r\n", chunks + "0\r\n\r\n" + NEXT));
        assertThat(responses).startsWith("HTTP/1.1 400 ").doesNotContain("HTTP/1.1 200 ");
        assertThat(node.requests()).isEmpty();
    }

    @Test
    void returns414Or431ForOversizedRequest() {
        assertThat(exchange("GET /" + "x".repeat(17_000) + " HTTP/1.1\r\nHost: h\r\n\r\n"))
                .startsWith("HTTP/1.1 414 ");
        assertThat(exchange(get("Host: h\r\nX: " + "x".repeat(70_000) + "\r\n")))
                .startsWith("HTTP/1.1 431 ");
    }

    @Test
    void rejectsAmbiguousRequestPipelinedAfterValidOne() {
        String responses = exchange(get("Host: h\r\n") + get("Host: h\r\nHost: i\r\n") + NEXT);
        assertThat(responses).containsSubsequence("HTTP/1.1 200 ", "ok", "HTTP/1.1 400 ");
        assertThat(node.requests()).hasSize(1);
    }

    @Test
    void dropsHopByHopHeaders() {
        String hopByHop = RawClient.lines(
                "Keep-Alive: timeout=5", "Proxy-Connection: keep-alive", "Upgrade: h2c", "X-Hop: a", "X-End: b");
        node.respondWith(
                "HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: keep-alive, X-Hop\r\n" + hopByHop + "\r\nok");
        String response = exchange(get(hopByHop
                + RawClient.lines(
                        "Host: h",
                        "Connection: close, x-hop ,X-Forwarded-For",
                        "Connection: X-Hop-Too",
                        "TE: trailers",
                        "HTTP2-Settings: AA",
                        "Proxy-Authorization: Basic eA==",
                        "X-Hop-Too: a")));
        RawNode.Request forwarded = node.requests().getFirst();
        assertThat(forwarded.header("X-End")).containsExactly("b");
        assertThat(forwarded.header("X-Forwarded-For")).containsExactly("127.0.0.1");
        assertThat(forwarded.head())
                .doesNotContainIgnoringCase("hop")
                .doesNotContainIgnoringCase("connection:")
                .doesNotContainIgnoringCase("keep-alive:")
                .doesNotContainIgnoringCase("te:")
                .doesNotContainIgnoringCase("upgrade:")
                .doesNotContainIgnoringCase("authorization:");
        assertThat(response)
                .startsWith("HTTP/1.1 200 ")
                .contains("X-End: b")
                .doesNotContainIgnoringCase("hop")
                .doesNotContainIgnoringCase("keep-alive")
                .doesNotContainIgnoringCase("upgrade:");
    }

    @Test
    void unfoldsMultilineHeaders() {
        exchange(get("Host: h\r\nConnection: close\r\nX-Folded: a\r\n  b\r\n\tc\r\n"));
        assertThat(node.requests().getFirst().header("X-Folded")).containsExactly("a b c");
    }

    @Test
    void acceptsAbsoluteFormTargetForSameHost() {
        exchange("GET http://H:80?q HTTP/1.1\r\nHost: h:80\r\nConnection: close\r\n\r\n");
        assertThat(node.requests().getFirst().line()).isEqualTo("GET /?q HTTP/1.1");
        assertThat(node.requests().getFirst().header("Host")).containsExactly("h:80");
    }

    /** Nodes receive the same path that routing and the cache use. */
    @ParameterizedTest
    @CsvSource({
        "/%6cogin?a=/../%6c, /login?a=/../%6c",
        "/public/../login, /login",
        "/public/%2e%2E/login/., /login/",
        "/../..//login, //login",
        "/.well-known/a%2fb%5C%c3%a9, /.well-known/a%2Fb%5C%C3%A9"
    })
    void forwardsNormalizedPath(String requested, String expected) {
        exchange("GET " + requested + " HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n");
        assertThat(node.requests().getFirst().line()).isEqualTo("GET " + expected + " HTTP/1.1");
    }

    @Test
    void servesHttp10WithoutAHost() {
        assertThat(exchange("GET /first HTTP/1.0\r\n\r\n"))
                .startsWith("HTTP/1.1 200 ")
                .endsWith("ok");
    }

    /** HTTP/1.0 has no chunked encoding. */
    @ParameterizedTest
    @ValueSource(strings = {"", "Connection: close\r\n", "Connection: keep-alive\r\n"})
    void endsHttp10ResponseByClosingConnection(String connection) {
        node.respondWith("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n");
        assertThat(exchange("GET /first HTTP/1.0\r\n" + connection + "\r\n"))
                .startsWith("HTTP/1.1 200 ")
                .containsIgnoringCase("connection: close\r\n")
                .doesNotContainIgnoringCase("transfer-encoding")
                .endsWith("\r\n\r\nok");
    }

    @Test
    void respondsToPipelinedRequestsInOrder() {
        node.respondWith(request -> new RawNode.Response(
                "HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n"
                        + request.line().charAt(request.line().indexOf('/') + 1),
                false));
        try (RawClient client = new RawClient(gateway)) {
            String responses = client.send("POST /a HTTP/1.1\r\nHost: h\r\nContent-Length: 3\r\n\r\nabc"
                            + "GET /b HTTP/1.1\r\nHost: h\r\n\r\n"
                            + "POST /c HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n3;x=y\r\nabc\r\n0\r\n\r\n"
                            + "GET /d HTTP/1.1\r\nHost: h\r\n\r\n")
                    .readUntil("\r\n\r\nd");
            assertThat(responses).containsSubsequence("\r\n\r\na", "\r\n\r\nb", "\r\n\r\nc");
        }
        assertThat(node.requests()).extracting(RawNode.Request::body).containsExactly("abc", "", "abc", "");
    }

    /** Repeated, because the behavior depends on a race. */
    @RepeatedTest(50)
    void respondsToPipelinedRequestWithConnectionClose() {
        try (RawClient client = new RawClient(gateway)) {
            node.respondWith("HTTP/1.1 304 Not Modified\r\n\r\n");
            client.send(get("Host: h\r\n")).readHead();
            node.reset();
            assertThat(client.send(get("Host: h\r\n") + NEXT + NEXT).readAll())
                    .containsSubsequence("HTTP/1.1 200 OK", "\r\n\r\nok", "HTTP/1.1 200 OK")
                    .endsWith("connection: close\r\n\r\nok");
        }
        assertThat(node.requests()).hasSize(2);
    }

    @Test
    void forwardsAnnouncedTrailers() {
        node.respondWith(RawClient.lines(
                "HTTP/1.1 200 OK", "Transfer-Encoding: chunked", "Trailer: X-Sum", "", "2", "ok", "0", "X-Sum: 7", ""));
        assertThat(exchange(NEXT)).endsWith("2\r\nok\r\n0\r\nX-Sum: 7\r\n\r\n");
    }

    @Test
    void dropsFramingHeadersFromTrailers() {
        node.respondWith(RawClient.lines(
                "HTTP/1.1 200 OK",
                "Transfer-Encoding: chunked",
                "Trailer: Content-Length, X-Sum, Transfer-Encoding",
                "",
                "2",
                "ok",
                "0",
                "Content-Length: 5",
                "X-Sum: 7",
                "Transfer-Encoding: gzip",
                ""));
        assertThat(exchange(NEXT)).endsWith("2\r\nok\r\n0\r\nX-Sum: 7\r\n\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Connection: close", "Keep-Alive: timeout=5", "Upgrade: h2c", "X-Holdfast-Rejected: true"})
    void dropsHopByHopTrailers(String trailer) {
        respondWithTrailers(trailer, "X-Sum: 7");
        assertThat(exchange(NEXT)).endsWith("2\r\nok\r\n0\r\nX-Sum: 7\r\n\r\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Cache-Control: no-store", "Retry-After: 5", "Date: Mon, 05 Jan 2026 10:00:00 GMT"})
    void forwardsTrailersNamedLikeStandardHeaders(String trailer) {
        respondWithTrailers(trailer, "X-Sum: 7");
        assertThat(exchange(NEXT)).endsWith("2\r\nok\r\n0\r\n" + trailer + "\r\nX-Sum: 7\r\n\r\n");
    }

    private void respondWithTrailers(String first, String second) {
        node.respondWith(RawClient.lines(
                "HTTP/1.1 200 OK", "Transfer-Encoding: chunked", "", "2", "ok", "0", first, second, ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"X-Sum: 7", "Content-Length: 5", "Transfer-Encoding: gzip", "Host: i"})
    void acceptsRequestTrailersWithoutAddingThemToHeaders(String trailer) {
        String responses = exchange(
                post("Transfer-Encoding: chunked\r\nTrailer: X-Sum\r\n", "2\r\nab\r\n0\r\n" + trailer + "\r\n\r\n")
                        + NEXT);
        assertThat(responses).containsSubsequence("HTTP/1.1 200 ", "HTTP/1.1 200 ");
        assertThat(node.requests()).extracting(RawNode.Request::body).containsExactly("ab", "");
        assertThat(node.requests().getFirst().head()).doesNotContain(trailer);
    }

    @Test
    void sends100ContinueWhenExpected() {
        try (RawClient client = new RawClient(gateway)) {
            client.send(post("Content-Length: 4\r\nExpect: 100-continue\r\nConnection: close\r\n", ""));
            assertThat(client.readHead()).startsWith("HTTP/1.1 100 Continue\r\n");
            assertThat(client.send("body").readAll()).startsWith("HTTP/1.1 200 ");
        }
        assertThat(node.requests().getFirst().body()).isEqualTo("body");
        assertThat(node.requests().getFirst().header("Expect")).containsExactly("100-continue");
    }

    /** Otherwise the final response would be delivered to the next request, which may be from another client. */
    @ParameterizedTest
    @ValueSource(strings = {"100 Continue", "102 Processing", "103 Early Hints", "199 Whatever"})
    void doesNotTreatInterimResponseAsFinal(String interim) {
        String head = "HTTP/1.1 " + interim + "\r\nLink: </a>\r\n\r\n";
        node.respondWith(request -> new RawNode.Response(
                head + head + "HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\n"
                        + request.line().substring(5, 9),
                false));
        // The gateway sends 100 Continue itself, and only on request.
        String forwarded = interim.startsWith("100") ? "" : head + head;
        for (String path : List.of("mine", "your")) {
            assertThat(exchange("GET /" + path + " HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n"))
                    .startsWith(forwarded + "HTTP/1.1 200 ")
                    .endsWith("\r\n\r\n" + path);
        }
        assertThat(exchange("GET /old1 HTTP/1.0\r\n\r\n")).startsWith("HTTP/1.1 200 ");
    }

    @Test
    void keepsResponsesAlignedAfterInterimResponseToHead() {
        node.respondWith(request -> new RawNode.Response(
                "HTTP/1.1 103 Early Hints\r\n\r\nHTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n"
                        + (request.method().equals("HEAD") ? "" : "2\r\nok\r\n0\r\n\r\n"),
                false));
        String responses = exchange("GET /a HTTP/1.1\r\nHost: h\r\n\r\nHEAD /b HTTP/1.1\r\nHost: h\r\n\r\n" + NEXT);
        assertThat(responses.lines().filter(line -> !line.isEmpty() && !line.contains(":")))
                .containsExactly(
                        "HTTP/1.1 103 Early Hints",
                        "HTTP/1.1 200 OK",
                        "2",
                        "ok",
                        "0",
                        "HTTP/1.1 103 Early Hints",
                        "HTTP/1.1 200 OK",
                        "HTTP/1.1 103 Early Hints",
                        "HTTP/1.1 200 OK",
                        "2",
                        "ok",
                        "0");
    }

    @Test
    void rejectsUpgradeThatClientDidNotRequest() {
        node.respondWith("HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: h2c\r\n\r\n");
        assertThat(exchange(get("Host: h\r\nConnection: Upgrade, close\r\nUpgrade: h2c\r\n")))
                .startsWith("HTTP/1.1 502 ");
        assertThat(node.requests().getFirst().header("Upgrade")).isEmpty();
    }

    @Test
    void ignoresInternalTargetHeaderFromClient() {
        exchange(get("Host: h\r\nConnection: close\r\nX-Holdfast-Target: /second\r\n"));
        assertThat(node.requests().getFirst().head()).startsWith("GET /first ").doesNotContain("second");
    }

    @Test
    void doesNotTreatInterimResponseAsWebSocketRejection() {
        node.respondWith("HTTP/1.1 103 Early Hints\r\n\r\nHTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n");
        String response = exchange(get(RawClient.lines(
                "Host: h",
                "Connection: Upgrade, close",
                "Upgrade: websocket",
                "Sec-WebSocket-Version: 13",
                "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==")));
        assertThat(response).containsSubsequence("HTTP/1.1 103 ", "HTTP/1.1 403 ");
    }

    @Test
    void forwardsBodilessResponsesUnchanged() {
        try (RawClient client = new RawClient(gateway)) {
            client.send("HEAD /first HTTP/1.1\r\nHost: h\r\n\r\n");
            assertThat(client.readHead()).containsIgnoringCase("content-length: 2");
            for (String status : List.of("204 No Content", "304 Not Modified")) {
                node.respondWith("HTTP/1.1 " + status + "\r\nETag: \"x\"\r\n\r\n");
                client.send(get("Host: h\r\n"));
                assertThat(client.readHead())
                        .startsWith("HTTP/1.1 " + status + "\r\n")
                        .doesNotContainIgnoringCase("transfer-encoding");
            }
            node.reset();
            assertThat(client.send(NEXT).readAll()).startsWith("HTTP/1.1 200 ").endsWith("ok");
        }
    }

    @Test
    void forwardsCloseDelimitedResponse() {
        String body = "x".repeat(100_000);
        node.respondWith(request -> new RawNode.Response("HTTP/1.1 200 OK\r\nX-End: b\r\n\r\n" + body, true));
        try (RawClient client = new RawClient(gateway)) {
            String response = client.send(NEXT).readAll();
            assertThat(response.replaceAll("\r\n[0-9a-f]+\r\n", "")).contains(body);
            assertThat(response).endsWith("\r\n0\r\n\r\n");
        }
    }

    @Test
    void abortsRequestWhenClientHalfClosesDuringResponse() {
        node.respondWith(request -> new RawNode.Response("HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\nsome", false));
        try (RawClient client = new RawClient(gateway)) {
            client.send(get("Host: h\r\n")).readHead();
            client.shutdownOutput();
            client.readAll();
        }
        await().until(() -> gateway.activity().nodeView(new NodeId("raw")).outstanding() == 0);
    }

    @Test
    void abortsRequestWhenClientHalfClosesBeforeResponse() {
        node.respondWith("");
        try (RawClient client = new RawClient(gateway)) {
            client.send(get("Host: h\r\n"));
            await().until(() -> node.requestCount() == 1);
            client.shutdownOutput();
            assertThat(client.readAll()).isEmpty();
        }
        await().until(() -> gateway.activity().nodeView(new NodeId("raw")).outstanding() == 0);
    }

    /** Otherwise the node would treat the truncated body as complete. */
    @Test
    void doesNotCompleteBodyWhenClientHalfClosesWithinChunk() {
        try (RawClient client = new RawClient(gateway)) {
            client.send(post("Transfer-Encoding: chunked\r\n", "2\r\nab\r\n5\r\nhel"));
            await().until(() -> gateway.activity().nodeView(new NodeId("raw")).outstanding() == 1);
            client.shutdownOutput();
            assertThat(client.readAll()).doesNotContain("HTTP/1.1 200 ");
        }
        await().until(() -> gateway.activity().nodeView(new NodeId("raw")).outstanding() == 0);
        assertThat(node.requests()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "smuggled",
                "\r\n",
                "HTTP/1.1 200 OK\r\nContent-Length: 8\r\n\r\nsmuggled",
                "HTTP/1.1 200 OK\r\nX-Smuggled: yes\r\nX: "
            })
    void discardsDataSentAfterResponse(String extra) {
        node.respondWith(request -> new RawNode.Response(
                "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok"
                        + (request.line().contains("first") ? extra : ""),
                false));
        for (int i = 0; i < 20; i++) {
            assertThat(exchange(get("Host: h\r\n") + NEXT))
                    .containsSubsequence("HTTP/1.1 200 OK", "ok", "HTTP/1.1 200 OK", "ok")
                    .doesNotContainIgnoringCase("smuggled");
        }
    }

    @ParameterizedTest
    @CsvSource({"HEAD, 200 OK", "GET, 204 No Content", "GET, 304 Not Modified"})
    void discardsBodyOfBodilessResponse(String method, String status) {
        node.respondWith(request -> new RawNode.Response(
                "HTTP/1.1 " + (request.line().contains("first") ? status : "200 OK")
                        + "\r\nContent-Length: 2\r\n\r\nok",
                false));
        assertThat(exchange(method + " /first HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n"))
                .startsWith("HTTP/1.1 " + status)
                .endsWith("\r\n\r\n");
        assertThat(exchange(NEXT)).startsWith("HTTP/1.1 200 OK").endsWith("\r\n\r\nok");
    }

    /** Otherwise the client would treat the truncated body as complete. */
    @ParameterizedTest
    @ValueSource(strings = {"ffffffffffffffff", "10000000000000002", "80000000", "-2", "+2", "0x2", "2 2", "g", ""})
    void doesNotCompleteResponseWithAmbiguousChunks(String size) {
        String chunk = size + "\r\nab\r\n0\r\n\r\n";
        String head = "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n";
        node.respondWith(head + chunk);
        assertThat(exchange(NEXT)).startsWith("HTTP/1.1 502 ");
        node.respondWith(head + "2\r\nok\r\n" + chunk);
        assertThat(exchange(NEXT)).doesNotEndWith("0\r\n\r\n");
        node.reset();
        assertThat(exchange(NEXT)).startsWith("HTTP/1.1 200 ").endsWith("ok");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Content-Length: 2\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n",
                "Content-Length: 2\r\nContent-Length: 4\r\n\r\nsome",
                "Content-Length: +2\r\n\r\nok",
                "Content-Length: 2\nContent-Length: 4\n\nsome",
                "Content-Length: 2\r\nX: a\rSet-Cookie: b\r\n\r\nok"
            })
    void returns502ForAmbiguousResponse(String response) {
        node.respondWith("HTTP/1.1 200 OK\r\n" + response);
        assertThat(exchange(NEXT)).startsWith("HTTP/1.1 502 ").contains("bad-gateway");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Content-Length: 2\r\nContent-Length: 2", "Content-Length: 2, 2"})
    void mergesIdenticalContentLengthsOfResponse(String headers) {
        node.respondWith("HTTP/1.1 200 OK\r\n" + headers + "\r\n\r\nok");
        assertThat(exchange(NEXT).toLowerCase(Locale.ROOT))
                .startsWith("http/1.1 200 ")
                .containsOnlyOnce("content-length")
                .contains("content-length: 2\r\n")
                .endsWith("\r\n\r\nok");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "HTTP/1.1 200 OK\nX: a\nContent-Length: 3\n\no\nk",
                "HTTP/1.1 200 OK\r\nX: a\nContent-Length: 3\r\n\no\nk",
                "HTTP/1.1 100 Continue\n\nHTTP/1.1 200 OK\nX: a\nContent-Length: 3\n\no\nk",
                "HTTP/1.1 200 OK\nX: a\nTransfer-Encoding: chunked\n\n3\r\no\nk\r\n0\r\n\r\n"
            })
    void acceptsBareLineFeedsInResponseHead(String response) {
        node.respondWith(response);

        for (int request = 0; request < 2; request++) {
            assertThat(exchange(NEXT)).contains("HTTP/1.1 200 OK\r\n", "\r\nX: a\r\n", "\r\no\nk");
        }
    }

    @Test
    void acceptsBareLineFeedsOnTheNewConnectionOfARetry() {
        exchange(NEXT);
        AtomicBoolean first = new AtomicBoolean(true);
        node.respondWith(request -> new RawNode.Response(first.getAndSet(false) ? "" : "HTTP/1.0 200 OK\n\nok", true));

        assertThat(exchange(NEXT)).startsWith("HTTP/1.1 200 ").contains("ok");
    }

    @Test
    void acceptsBareLineFeedsInUpgradeResponse() {
        node.respondWith("HTTP/1.1 101 Switching Protocols\nConnection: upgrade\nUpgrade: websocket\n"
                + "Sec-WebSocket-Accept: a\n\nfirst\nbytes");

        try (RawClient client = new RawClient(gateway)) {
            client.send(get("Host: h\r\nConnection: upgrade\r\nUpgrade: websocket\r\n"));

            assertThat(client.readHead()).startsWith("HTTP/1.1 101 ");
            assertThat(client.readUntil("bytes")).isEqualTo("first\nbytes");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "2\nok\r\n0\r\n\r\n",
                "2\r\nok\n0\r\n\r\n",
                "2\r\nok\r\n0\n\r\n",
                "2\r\nok\r\n0\r\n\n",
                "2\r\nok\r\n0\r\nX: a\n\r\n"
            })
    void abortsResponseWithBareLineFeedInChunkFraming(String body) {
        node.respondWith("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n" + body);

        assertThat(exchange(NEXT))
                .satisfiesAnyOf(
                        response -> assertThat(response).startsWith("HTTP/1.1 502 "),
                        response -> assertThat(response)
                                .doesNotContain("\r\n0\r\n")
                                .doesNotContainIgnoringCase("content-length"));
    }
}
