package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.id.NodeId;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2StreamFrame;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sends mutated requests, each derived only from the seed and its number, and each on its own connection. The gateway
 * must respond or close the connection, and the node must receive only strictly valid HTTP/1.1.
 */
@Tag("system")
class HttpFuzzIT {

    /** The number of requests per protocol. */
    private static final int REQUESTS = Integer.getInteger("holdfast.fuzz.requests", 3000);

    private static final long SEED = Long.getLong("holdfast.fuzz.seed", 1);

    private static final int CLIENTS = 64;

    /** One in this many clients goes idle after its request, until the gateway's timeouts close the connection. */
    private static final int IDLE_CLIENT_RATIO = 10;

    /** The other clients send this to close the connection, whatever state the gateway's parser is in. */
    private static final String CLOSING_REQUEST = "GET /last HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n";

    /** Longer than any gateway timeout here, of which the longest is 30 s for draining a request body. */
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    private static final List<String> VALID_REQUESTS = List.of(
            "GET /a/b?c=d HTTP/1.1\r\nHost: h\r\nAccept: */*\r\n\r\n",
            "POST /a HTTP/1.1\r\nHost: h:80\r\nContent-Length: 11\r\nX: y\r\n\r\nhello world",
            "POST /a HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n5\r\nhello\r\n6;x=y\r\n world\r\n0\r\nX: y\r\n\r\n",
            "PUT http://h/a%20b HTTP/1.1\r\nHost: h\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\nok",
            "HEAD / HTTP/1.0\r\nConnection: keep-alive, X\r\nX: y\r\n\r\n",
            "GET / HTTP/1.1\r\nHost: [::1]:80\r\nForwarded: for=\"[::1]\";host=\"x\"\r\nX-Forwarded-For: 1.2.3.4\r\n\r\n",
            "DELETE /{a}|b HTTP/1.1\r\nHost: h\r\nCookie: a=b; c=d\r\nContent-Length: 1\r\n\r\nx",
            String.join(
                    "\r\n",
                    "GET /ws HTTP/1.1",
                    "Host: h",
                    "Connection: Upgrade",
                    "Upgrade: websocket",
                    "Sec-WebSocket-Version: 13",
                    "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==",
                    "",
                    ""));

    private static final List<String> FRAGMENTS = List.of(
            "\r",
            "\n",
            "\r\n",
            "\r\n\r\n",
            " ",
            "\t",
            ":",
            ",",
            ";",
            "%",
            "%00",
            "%zz",
            "\"",
            "[",
            "]",
            "#",
            "?",
            "//",
            "/../",
            "\u0000",
            "\u007f",
            "\u00ff",
            "0",
            "-1",
            "ffffffffffffffff",
            "http://",
            "HTTP/1.0",
            "HTTP/2.0",
            "Host: i\r\n",
            "Content-Length: 3\r\n",
            "Transfer-Encoding: chunked\r\n",
            "Transfer-Encoding: gzip\r\n",
            "Connection: close\r\n",
            "Connection: Host, Content-Length\r\n",
            "Trailer: Content-Length\r\n",
            "X-Long: " + "x".repeat(70_000) + "\r\n");

    private static final Pattern SUCCESS = Pattern.compile("HTTP/1\\.[01] 200 ");

    /** Matches no response, or a response that is not an internal error of the gateway. */
    private static final Pattern ACCEPTABLE_RESPONSE =
            Pattern.compile("|HTTP/1\\.[01] (?!500)[1-5]\\d\\d .*", Pattern.DOTALL);

    /**
     * An HTTP/2 request.
     *
     * @param head one header per line, with a space between the name and the value
     */
    private record Http2Request(String head, String body) {

        static Http2Request of(String method, String path, String headers, String body) {
            return new Http2Request(
                    ":method " + method + "\n:scheme http\n:authority h\n:path " + path + "\n" + headers, body);
        }
    }

    private static final List<Http2Request> VALID_HTTP2_REQUESTS = List.of(
            Http2Request.of("GET", "/a/b?c=d", "accept */*\n", ""),
            Http2Request.of("POST", "/a", "content-length 11\nx y\n", "hello world"),
            Http2Request.of("PUT", "/a%20b", "expect 100-continue\nte trailers\n", "ok"),
            Http2Request.of("DELETE", "/{a}|b", "cookie a=b\ncookie c=d\ncontent-length 1\n", "x"),
            Http2Request.of("HEAD", "/", "host h\nforwarded for=\"[::1]\"\nx-forwarded-for 1.2.3.4\n", ""));

    /** A placeholder for a line break within a header name or value. */
    private static final String LINE_END = "<end>";

    private static final List<String> HTTP2_FRAGMENTS = List.of(
            LINE_END,
            LINE_END + LINE_END,
            LINE_END + "x: y",
            "\n",
            " ",
            "\t",
            ":",
            "%",
            "#",
            "//",
            "/../",
            "\u0000",
            "\u00ff",
            "0",
            "-1",
            "http://",
            " HTTP/1.1",
            "host i\n",
            ":authority i\n",
            ":path /b\n",
            ":method CONNECT\n",
            ":status 200\n",
            "content-length 3\n",
            "transfer-encoding chunked\n",
            "connection close\n",
            "upgrade websocket\n",
            "te gzip\n",
            "trailer content-length\n",
            "x-http2-scheme https\n",
            "x-long " + "x".repeat(70_000) + "\n");

    /** Matches a status other than 500, the error code of a stream reset, or a closed connection. */
    private static final Pattern OUTCOME = Pattern.compile("(?!500)[2-5]\\d\\d|[A-Z_]+|" + RawHttp2Client.CLOSED);

    /** Sends one generated request. */
    private interface Client {

        /** Returns a description of the unexpected outcome, or empty if the outcome is acceptable. */
        Optional<String> findViolation(TestGateway gateway, RandomGenerator random);
    }

    @Test
    void handlesFuzzedHttp1RequestsAndForwardsOnlyValidHttp(@TempDir Path directory) throws InterruptedException {
        assertNoViolations(
                directory,
                HttpFuzzIT::fuzzHttp1,
                "--holdfast.gateway.limits.client-idle-timeout=1s",
                "--holdfast.gateway.limits.body-idle-timeout=1s");
    }

    @Test
    void handlesFuzzedHttp2RequestsAndForwardsOnlyValidHttp(@TempDir Path directory) throws InterruptedException {
        assertNoViolations(directory, HttpFuzzIT::fuzzHttp2);
    }

    private static void assertNoViolations(Path directory, Client client, String... limits)
            throws InterruptedException {
        try (RawNode node = new RawNode();
                TestGateway gateway = TestGateway.start(directory, limits)) {
            gateway.declare(TestSettings.withLongTimeouts(false), List.of());
            gateway.addNode("raw", node.address());
            AtomicInteger next = new AtomicInteger();
            Queue<String> faults = new ConcurrentLinkedQueue<>();
            List<Thread> clients = IntStream.range(0, CLIENTS)
                    .mapToObj(i -> Thread.ofVirtual().start(() -> {
                        for (int n = next.getAndIncrement(); n < REQUESTS; n = next.getAndIncrement()) {
                            findViolation(client, gateway, n).ifPresent(faults::add);
                        }
                    }))
                    .toList();
            for (Thread thread : clients) {
                thread.join();
            }
            assertThat(faults).as("seed %s", SEED).isEmpty();
            assertThat(node.violations()).as("seed %s", SEED).isEmpty();
            assertThat(node.requestCount()).as("requests that reached the node").isGreaterThan(REQUESTS / 10);
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
            await().until(() -> gateway.activity().nodeView(new NodeId("raw")).outstanding() == 0);
        }
    }

    private static Optional<String> findViolation(Client client, TestGateway gateway, int number) {
        try {
            return client.findViolation(gateway, new SplittableRandom(SEED * 1_000_003 + number))
                    .map(violation -> "request " + number + " " + violation);
        } catch (RuntimeException e) {
            return Optional.of("request " + number + " failed: " + e);
        }
    }

    private static Optional<String> fuzzHttp1(TestGateway gateway, RandomGenerator random) {
        String valid =
                pickRandom(random, VALID_REQUESTS) + (random.nextInt(4) == 0 ? pickRandom(random, VALID_REQUESTS) : "");
        String request = mutate(random, valid, "\r\n", FRAGMENTS);
        String last = random.nextInt(IDLE_CLIENT_RATIO) == 0 ? "" : CLOSING_REQUEST;
        try (RawClient client = new RawClient(gateway)) {
            String response = client.exchange(request + last, TIMEOUT);
            boolean acceptable = request.equals(valid)
                    ? SUCCESS.matcher(response).find()
                    : ACCEPTABLE_RESPONSE.matcher(response).matches();
            return acceptable
                    ? Optional.empty()
                    : Optional.of("<" + request + last + "> received the response <" + response + ">");
        }
    }

    private static Optional<String> fuzzHttp2(TestGateway gateway, RandomGenerator random) {
        Http2Request valid = pickRandom(random, VALID_HTTP2_REQUESTS);
        String head = mutate(random, valid.head(), "\n", HTTP2_FRAGMENTS);
        try (RawHttp2Client client = new RawHttp2Client(gateway)) {
            String outcome = client.send(headers(head), bodyFrames(random, valid.body()));
            boolean acceptable = head.equals(valid.head())
                    ? outcome.equals("200")
                    : OUTCOME.matcher(outcome).matches();
            return acceptable ? Optional.empty() : Optional.of("<" + head + "> resulted in " + outcome);
        }
    }

    private static Http2Headers headers(String lines) {
        Http2Headers headers = new DefaultHttp2Headers(false);
        lines.lines().filter(line -> !line.isEmpty()).forEach(line -> {
            String[] parts = line.replace(LINE_END, "\r\n").split(" ", 2);
            headers.add(parts[0], parts.length == 1 ? "" : parts[1]);
        });
        return headers;
    }

    /** Returns the frames of the body, if there is one, sometimes followed by a trailer. */
    private static Http2StreamFrame[] bodyFrames(RandomGenerator random, String body) {
        if (body.isEmpty()) {
            return new Http2StreamFrame[0];
        }
        boolean trailer = random.nextInt(4) == 0;
        Http2StreamFrame data =
                new DefaultHttp2DataFrame(Unpooled.copiedBuffer(body, StandardCharsets.ISO_8859_1), !trailer);
        return trailer
                ? new Http2StreamFrame[] {data, new DefaultHttp2HeadersFrame(headers("x-sum 7"), true)}
                : new Http2StreamFrame[] {data};
    }

    /** Applies up to four random mutations. */
    private static String mutate(RandomGenerator random, String valid, String lineEnd, List<String> fragments) {
        StringBuilder request = new StringBuilder(valid);
        for (int faults = random.nextInt(5); faults > 0; faults--) {
            int from = random.nextInt(request.length());
            int to = Math.min(request.length(), from + 1 + random.nextInt(8));
            switch (random.nextInt(6)) {
                case 0 -> request.setCharAt(from, (char) random.nextInt(256));
                case 1 -> request.delete(from, to);
                case 2 -> request.insert(from, request.substring(from, to));
                case 3 -> request.insert(lineStart(request, lineEnd, from), pickRandom(random, fragments));
                default -> request.insert(from, pickRandom(random, fragments));
            }
        }
        return request.toString();
    }

    private static int lineStart(StringBuilder request, String lineEnd, int from) {
        int end = request.indexOf(lineEnd, from);
        return end < 0 ? from : end + lineEnd.length();
    }

    private static <T> T pickRandom(RandomGenerator random, List<T> options) {
        return options.get(random.nextInt(options.size()));
    }
}
