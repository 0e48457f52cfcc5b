package dev.holdfast.gateway;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.traffic.CacheSettings;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

@ParameterizedClass
@EnumSource(
        value = HttpProtocol.class,
        names = {"HTTP11", "H2C"})
class CompressionIT {

    private static final String PAGE = "compressible ".repeat(300);
    private static final String HTML = "Content-Type: text/html; charset=utf-8";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    @RegisterExtension
    static final SharedGateway shared = new SharedGateway(
            "--server.compression.enabled=true", "--server.compression.mime-types=text/*,application/*");

    private final RawNode node = new RawNode();
    private final ConnectionProvider pool = ConnectionProvider.create("compression", 1);
    private final HttpClient client;

    /** A response whose body has been decompressed if it was in gzip. */
    private record Received(int status, HttpHeaders headers, String body) {

        List<String> header(String name) {
            return headers.getAll(name);
        }
    }

    CompressionIT(HttpProtocol protocol) {
        client = HttpClient.create(pool)
                .protocol(protocol)
                .baseUrl(shared.get().url("").toString());
    }

    @BeforeEach
    void declare() {
        shared.get().declare(TestSettings.withLongTimeouts(false), List.of());
        shared.get().addNode("raw", node.address());
    }

    @AfterEach
    void stop() {
        pool.dispose();
        node.close();
    }

    private static String response(int status, String body, String... headers) {
        return RawClient.lines("HTTP/1.1 " + status + " Status", "ETag: \"1\"", "Content-Length: " + body.length())
                + RawClient.lines(headers) + "\r\n" + body;
    }

    private Received get() {
        return send(HttpMethod.GET, Map.of());
    }

    private Received send(HttpMethod method, Map<String, String> extra) {
        return client.headers(headers -> {
                    headers.set("Accept-Encoding", "gzip, deflate, br, zstd");
                    extra.forEach(headers::set);
                })
                .request(method)
                .uri("/")
                .responseSingle((head, body) -> body.asByteArray()
                        .map(bytes -> decode(head.responseHeaders(), bytes))
                        .defaultIfEmpty("")
                        .map(text -> new Received(head.status().code(), head.responseHeaders(), text)))
                .blockOptional(TIMEOUT)
                .orElseThrow();
    }

    private static String decode(HttpHeaders headers, byte[] bytes) {
        if (!headers.contains("Content-Encoding", "gzip", true)) {
            return new String(bytes, UTF_8);
        }
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void assertCompressed(Received received, String body) {
        assertThat(received.header("Content-Encoding")).containsExactly("gzip");
        assertThat(received.header("ETag")).containsExactly("W/\"1\"");
        assertThat(received.header("Vary")).containsOnlyOnce("Accept-Encoding");
        assertThat(received.body()).isEqualTo(body);
    }

    private static void assertUnchanged(Received received, String body) {
        assertThat(received.header("Content-Encoding"))
                .as("%s", received.headers())
                .doesNotContain("gzip");
        assertThat(received.header("ETag")).containsExactly("\"1\"");
        assertThat(received.body()).isEqualTo(body);
    }

    @Test
    void compressesAndAdjustsHeaders() {
        for (String body : List.of(PAGE, PAGE.repeat(300), PAGE, PAGE)) {
            node.respondWith(response(200, body, HTML, "Vary: Cookie", "Accept-Ranges: bytes"));
            Received received = get();
            assertCompressed(received, body);
            assertThat(received.header("Vary")).contains("Cookie");
            assertThat(received.header("Accept-Ranges")).isEmpty();
        }
    }

    @Test
    void leavesIneligibleResponsesUnchanged() {
        for (String response : List.of(
                response(200, PAGE, HTML, "Content-Encoding: br"),
                response(206, PAGE, HTML, "Content-Range: bytes 0-3899/5000"),
                response(200, PAGE, HTML, "Cache-Control: public, No-Transform"),
                response(200, PAGE, HTML, "Content-Digest: sha-256=:AA==:"),
                response(200, PAGE, "Content-Type: text/event-stream"),
                response(200, PAGE, "Content-Type: application/grpc+proto"),
                response(200, PAGE, "Content-Type: image/png"),
                response(200, PAGE, "Content-Type: invalid"))) {
            node.respondWith(response);
            assertUnchanged(get(), PAGE);
        }
        node.respondWith(response(200, "short", HTML));
        assertUnchanged(get(), "short");
    }

    @Test
    void honorsClientPreferences() {
        node.respondWith(response(200, PAGE, HTML));
        assertCompressed(send(HttpMethod.GET, Map.of("Accept-Encoding", "br, gzip;q=0.05")), PAGE);
        for (String codings : List.of("", "identity", "br", "gzip;q=0", "gzip; q=0.000, *")) {
            Received received = send(HttpMethod.GET, Map.of("Accept-Encoding", codings));
            assertUnchanged(received, PAGE);
            assertThat(received.header("Vary")).containsExactly("Accept-Encoding");
        }
        assertUnchanged(send(HttpMethod.GET, Map.of("Cache-Control", "no-transform")), PAGE);
    }

    @Test
    void addsNoBodyToBodilessResponses() {
        node.respondWith(response(200, PAGE, HTML).replace(PAGE, ""));
        Received head = send(HttpMethod.HEAD, Map.of());
        assertUnchanged(head, "");
        assertThat(head.header("Content-Length")).containsExactly("3900");
        for (int status : List.of(204, 304)) {
            node.respondWith(RawClient.lines("HTTP/1.1 " + status + " Status", "ETag: \"1\"", HTML, ""));
            assertUnchanged(get(), "");
        }
        assertRevalidatesCompressedCopy();
    }

    private void assertRevalidatesCompressedCopy() {
        Received received = send(HttpMethod.GET, Map.of("If-None-Match", "W/\"1\""));
        assertThat(received.status()).isEqualTo(304);
        assertThat(received.header("ETag")).containsExactly("W/\"1\"");
        assertThat(received.header("Vary")).containsExactly("Accept-Encoding");
    }

    @Test
    void servesBothFormsFromOneCacheEntry() {
        shared.get().redeclare(TestSettings.withCache(TestSettings.withLongTimeouts(false), CacheSettings.DEFAULT));
        node.respondWith(response(200, PAGE, HTML, "Cache-Control: max-age=60"));
        assertCompressed(get(), PAGE);
        assertCompressed(get(), PAGE);
        assertUnchanged(send(HttpMethod.GET, Map.of("Accept-Encoding", "identity")), PAGE);
        assertRevalidatesCompressedCopy();
        assertThat(node.requestCount()).isEqualTo(1);
    }

    @Test
    void deliversChunksOfUnfinishedStream() {
        node.respondWith(RawClient.lines("HTTP/1.1 200 OK", HTML, "Transfer-Encoding: chunked", "", "5", "first"));
        assertThat(client.compress(true)
                        .get()
                        .uri("/")
                        .responseContent()
                        .asString()
                        .blockFirst(TIMEOUT))
                .isEqualTo("first");
    }

    @Test
    void forwardsEarlyHintsAndTrailersOverHttp1() {
        node.respondWith(RawClient.lines(
                "HTTP/1.1 103 Early Hints",
                "",
                "HTTP/1.1 200 OK",
                HTML,
                "Transfer-Encoding: chunked",
                "",
                "4",
                "page",
                "0",
                "x-cost: 7",
                ""));
        try (RawClient raw = new RawClient(shared.get())) {
            raw.send(RawClient.lines("GET / HTTP/1.1", "Host: shop", "Accept-Encoding: gzip", "")
                    .repeat(2));
            for (int i = 0; i < 2; i++) {
                assertThat(raw.readHead()).startsWith("HTTP/1.1 103").doesNotContain("gzip");
                assertThat(raw.readHead()).startsWith("HTTP/1.1 200").contains("gzip");
                assertThat(raw.readHead()).endsWith("0\r\nx-cost: 7\r\n\r\n");
            }
        }
    }

    @Test
    void leavesUpgradedConnectionUnchanged() {
        String upgrade = RawClient.lines("Connection: upgrade", "Upgrade: websocket", "");
        node.respondWith(RawClient.lines("HTTP/1.1 101 Switching Protocols", HTML, "Sec-WebSocket-Accept: any")
                + upgrade + "frame");
        try (RawClient raw = new RawClient(shared.get())) {
            raw.send(RawClient.lines("GET / HTTP/1.1", "Host: shop", "Accept-Encoding: gzip") + upgrade);
            assertThat(raw.readUntil("frame")).startsWith("HTTP/1.1 101").doesNotContain("gzip");
        }
    }
}
