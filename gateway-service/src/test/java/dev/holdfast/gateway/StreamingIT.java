package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.traffic.CacheSettings;
import dev.holdfast.model.traffic.NodeProtocol;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/** Tests that request and response bodies are streamed with backpressure, with and without a cache. */
class StreamingIT {

    private static final TestNode NODE = new TestNode("node-1");

    private static final int CHUNK_BYTES = 16 * 1024;

    private static final long BODY_BYTES = 512L * 1024 * 1024;

    /**
     * Far more than the operating system and both servers buffer for a connection, and far less than the whole body.
     */
    private static final long MAX_BUFFERED_BYTES = 64L * 1024 * 1024;

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static TestGateway gateway;

    @BeforeAll
    static void start(@TempDir Path directory) {
        gateway = TestGateway.start(directory);
        gateway.declare(TestSettings.withLongTimeouts(false), List.of(NODE));
    }

    @AfterAll
    static void stop() {
        gateway.close();
        NODE.close();
    }

    private static void declare(boolean cache) {
        HttpClusterSpec plain = TestSettings.withLongTimeouts(false);
        gateway.redeclare(cache ? TestSettings.withCache(plain, CacheSettings.DEFAULT) : plain);
    }

    private static RawClient sendGet(String path) {
        return new RawClient(gateway).send("GET " + path + " HTTP/1.1\r\nHost: h\r\n\r\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachServerSentEventArrivesBeforeTheNextIsSent(boolean cache) {
        declare(cache);
        Sinks.Many<String> events = Sinks.many().unicast().onBackpressureBuffer();
        NODE.setBehavior((request, response) -> response.sse().sendString(events.asFlux()));
        try (RawClient client = sendGet("/events")) {
            for (int i = 1; i <= 3; i++) {
                events.tryEmitNext("data: event " + i + "\n\n").orThrow();
                assertThat(client.readUntil("\n\n")).endsWith("data: event " + i + "\n\n");
            }
        }
        await().until(() -> gateway.outstanding(List.of(NODE)) == 0);
    }

    @Test
    void latencyMetricExcludesTheResponseBody() {
        declare(false);
        NODE.setBehavior((request, response) ->
                response.sse().sendString(Flux.just("data: event\n\n").concatWith(Flux.never())));
        Search latency = gateway.process().shared().getBean(MeterRegistry.class).find("holdfast.gateway.latency");
        DoubleSupplier recordedNanos = () -> latency.timers().stream()
                .mapToDouble(timer -> timer.totalTime(TimeUnit.NANOSECONDS))
                .sum();
        double before = recordedNanos.getAsDouble();
        long sentAt = System.nanoTime();
        long firstEventNanos;
        try (RawClient client = sendGet("/events")) {
            client.readUntil("event\n\n");
            firstEventNanos = System.nanoTime() - sentAt;
            // Keeps the body open for longer than the response headers took.
            await().until(() -> System.nanoTime() - sentAt > 2 * firstEventNanos);
        }

        await().until(() -> recordedNanos.getAsDouble() > before);
        assertThat(recordedNanos.getAsDouble() - before).isLessThan((double) firstEventNanos);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void slowClientAppliesBackpressureToNode(boolean cache) {
        declare(cache);
        AtomicLong sent = new AtomicLong();
        NODE.setBehavior((request, response) -> response.header("Cache-Control", "max-age=60")
                .send(Flux.range(0, (int) (BODY_BYTES / CHUNK_BYTES)).map(i -> {
                    sent.addAndGet(CHUNK_BYTES);
                    return response.alloc().buffer(CHUNK_BYTES).writeZero(CHUNK_BYTES);
                })));
        try (RawClient client = sendGet("/endless")) {
            client.readHead();
            assertThat(awaitStall(sent)).isLessThan(MAX_BUFFERED_BYTES);
        }
        await().until(() -> gateway.outstanding(List.of(NODE)) == 0);
    }

    private static long awaitStall(AtomicLong sent) {
        AtomicLong before = new AtomicLong();
        await().atMost(Duration.ofSeconds(30))
                .pollInterval(Duration.ofMillis(200))
                .until(() -> before.getAndSet(sent.get()) == sent.get());
        return sent.get();
    }

    @ParameterizedTest
    @EnumSource(
            value = NodeProtocol.class,
            names = {"HTTP1", "H2C"})
    void slowNodeAppliesBackpressureToClient(NodeProtocol protocol) {
        gateway.redeclare(
                TestSettings.withLongTimeouts(false).with().protocol(protocol).build());
        Sinks.Empty<Void> awake = Sinks.empty();
        NODE.setBehavior((request, response) ->
                awake.asMono().thenMany(request.receive()).then(response.send().then()));
        AtomicLong sent = new AtomicLong();
        try (RawClient client = new RawClient(gateway)) {
            client.send("POST /endless HTTP/1.1\r\nHost: h\r\nContent-Length: " + BODY_BYTES + "\r\n\r\n");
            var _ = Thread.ofVirtual().start(() -> upload(client, sent));
            await().until(() -> gateway.outstanding(List.of(NODE)) == 1);
            assertThat(awaitStall(sent)).isLessThan(MAX_BUFFERED_BYTES);
        }
        // The client's disconnect becomes visible only after its buffered data has been read.
        awake.tryEmitEmpty().orThrow();
        await().until(() -> gateway.outstanding(List.of(NODE)) == 0);
    }

    private static void upload(RawClient client, AtomicLong sent) {
        String part = "x".repeat(CHUNK_BYTES);
        try {
            while (sent.get() < BODY_BYTES) {
                client.send(part);
                sent.addAndGet(CHUNK_BYTES);
            }
        } catch (UncheckedIOException closed) {
            // The test has closed the connection.
        }
    }
}
