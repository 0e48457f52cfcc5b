package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.topology.NodeId;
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
 * Sends spoiled requests, each made from the seed and its own number alone, and on a connection of its own. Whatever they are, the
 * gateway answers or closes by itself, and what reaches the node is HTTP/1.1 by the letter.
 */
@Tag("system")
class HttpFuzzIT {

    /** Of each protocol. */
    private static final int REQUESTS = Integer.getInteger("holdfast.fuzz.requests", 3000);

    private static final long SEED = Long.getLong("holdfast.fuzz.seed", 1);

    private static final int CLIENTS = 64;

    /** One client of so many falls silent after its request, and has to be waited for until the gateway's limits end that. */
    private static final int SILENT = 10;

    /** The others ask for the end of the connection, wherever in a request the gateway takes them to be. */
    private static final String LAST = "GET /last HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n";

    /** Longer than the gateway waits for anything here: 30 s for the rest of a request that it has answered. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final List<String> WHOLE = List.of(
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

    private static final List<String> PIECES = List.of(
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

    /** Nothing, or an answer that is no failure of the gateway itself. */
    private static final Pattern ANSWER = Pattern.compile("|HTTP/1\\.[01] (?!500)[1-5]\\d\\d .*", Pattern.DOTALL);

    /** @param head a name and a value in each line, with a space between */
    private record Http2Request(String head, String body) {

        static Http2Request of(String method, String path, String headers, String body) {
            return new Http2Request(
                    ":method " + method + "\n:scheme http\n:authority h\n:path " + path + "\n" + headers, body);
        }
    }

    private static final List<Http2Request> WHOLE_HTTP2 = List.of(
            Http2Request.of("GET", "/a/b?c=d", "accept */*\n", ""),
            Http2Request.of("POST", "/a", "content-length 11\nx y\n", "hello world"),
            Http2Request.of("PUT", "/a%20b", "expect 100-continue\nte trailers\n", "ok"),
            Http2Request.of("DELETE", "/{a}|b", "cookie a=b\ncookie c=d\ncontent-length 1\n", "x"),
            Http2Request.of("HEAD", "/", "host h\nforwarded for=\"[::1]\"\nx-forwarded-for 1.2.3.4\n", ""));

    /** Stands for a line end within a name or a value. */
    private static final String LINE_END = "<end>";

    private static final List<String> PIECES_HTTP2 = List.of(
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

    /** The answer's status, unless that is a failure of the gateway itself, or the error of a refusal. */
    private static final Pattern OUTCOME = Pattern.compile("(?!500)[2-5]\\d\\d|[A-Z_]+|" + RawHttp2Client.CLOSED);

    /** Sends a request of its own. */
    private interface Client {

        /** Returns what is wrong with what became of it, or nothing. */
        Optional<String> fault(TestGateway gateway, RandomGenerator random);
    }

    @Test
    void answersOrClosesWhateverComesAndPassesOnlyHttpOn(@TempDir Path folder) throws InterruptedException {
        expectNoFault(
                folder,
                HttpFuzzIT::faultOverHttp1,
                "--holdfast.gateway.limits.client-idle=1s",
                "--holdfast.gateway.limits.body-idle=1s");
    }

    @Test
    void doesSoOverHttp2(@TempDir Path folder) throws InterruptedException {
        expectNoFault(folder, HttpFuzzIT::faultOverHttp2);
    }

    private static void expectNoFault(Path folder, Client client, String... limits) throws InterruptedException {
        try (RawNode node = new RawNode();
                TestGateway gateway = TestGateway.start(folder, limits)) {
            gateway.declare(Settings.patient(false), List.of());
            gateway.addNode("raw", node.address());
            AtomicInteger next = new AtomicInteger();
            Queue<String> faults = new ConcurrentLinkedQueue<>();
            List<Thread> clients = IntStream.range(0, CLIENTS)
                    .mapToObj(i -> Thread.ofVirtual().start(() -> {
                        for (int n = next.getAndIncrement(); n < REQUESTS; n = next.getAndIncrement()) {
                            fault(client, gateway, n).ifPresent(faults::add);
                        }
                    }))
                    .toList();
            for (Thread thread : clients) {
                thread.join();
            }
            assertThat(faults).as("seed %s", SEED).isEmpty();
            assertThat(node.faults()).as("seed %s", SEED).isEmpty();
            assertThat(node.count()).as("requests that reached the node").isGreaterThan(REQUESTS / 10);
            assertThat(gateway.get("/").statusCode()).isEqualTo(200);
            await().until(() -> gateway.activity().of(new NodeId("raw")).outstanding() == 0);
        }
    }

    private static Optional<String> fault(Client client, TestGateway gateway, int number) {
        try {
            return client.fault(gateway, new SplittableRandom(SEED * 1_000_003 + number))
                    .map(fault -> "request " + number + " " + fault);
        } catch (RuntimeException e) {
            return Optional.of("request " + number + " failed: " + e);
        }
    }

    private static Optional<String> faultOverHttp1(TestGateway gateway, RandomGenerator random) {
        String whole = one(random, WHOLE) + (random.nextInt(4) == 0 ? one(random, WHOLE) : "");
        String request = spoiled(random, whole, "\r\n", PIECES);
        String last = random.nextInt(SILENT) == 0 ? "" : LAST;
        try (RawClient client = new RawClient(gateway)) {
            String answer = client.exchange(request + last, PATIENCE);
            boolean fine = request.equals(whole)
                    ? SUCCESS.matcher(answer).find()
                    : ANSWER.matcher(answer).matches();
            return fine ? Optional.empty() : Optional.of("<" + request + last + "> was answered by <" + answer + ">");
        }
    }

    private static Optional<String> faultOverHttp2(TestGateway gateway, RandomGenerator random) {
        Http2Request whole = one(random, WHOLE_HTTP2);
        String head = spoiled(random, whole.head(), "\n", PIECES_HTTP2);
        try (RawHttp2Client client = new RawHttp2Client(gateway)) {
            String outcome = client.send(headers(head), rest(random, whole.body()));
            boolean fine = head.equals(whole.head())
                    ? outcome.equals("200")
                    : OUTCOME.matcher(outcome).matches();
            return fine ? Optional.empty() : Optional.of("<" + head + "> came to " + outcome);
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

    /** The body, if there is any, and sometimes a trailer. */
    private static Http2StreamFrame[] rest(RandomGenerator random, String body) {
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

    /** Puts up to four faults into it. */
    private static String spoiled(RandomGenerator random, String whole, String lineEnd, List<String> pieces) {
        StringBuilder request = new StringBuilder(whole);
        for (int faults = random.nextInt(5); faults > 0; faults--) {
            int from = random.nextInt(request.length());
            int to = Math.min(request.length(), from + 1 + random.nextInt(8));
            switch (random.nextInt(6)) {
                case 0 -> request.setCharAt(from, (char) random.nextInt(256));
                case 1 -> request.delete(from, to);
                case 2 -> request.insert(from, request.substring(from, to));
                case 3 -> request.insert(lineStart(request, lineEnd, from), one(random, pieces));
                default -> request.insert(from, one(random, pieces));
            }
        }
        return request.toString();
    }

    private static int lineStart(StringBuilder request, String lineEnd, int from) {
        int end = request.indexOf(lineEnd, from);
        return end < 0 ? from : end + lineEnd.length();
    }

    private static <T> T one(RandomGenerator random, List<T> of) {
        return of.get(random.nextInt(of.size()));
    }
}
