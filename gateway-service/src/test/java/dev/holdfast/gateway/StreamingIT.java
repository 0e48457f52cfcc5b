package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.model.topology.CacheSettings;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.NodeProtocol;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

/** Bodies pass on as they come, and no faster than they are read: answers, with a cache and without, and requests. */
class StreamingIT {

    private static final TestNode NODE = new TestNode("node-1");

    private static final int PART_BYTES = 16 * 1024;

    private static final long ENDLESS = 512L * 1024 * 1024;

    /** What the system and both servers hold for a connection is far less, and all of it would be far more. */
    private static final long HELD = 64L * 1024 * 1024;

    @SuppressWarnings("NullAway.Init") // Started before all tests.
    private static TestGateway gateway;

    @BeforeAll
    static void start(@TempDir Path folder) {
        gateway = TestGateway.start(folder);
        gateway.declare(Settings.patient(false), List.of(NODE));
    }

    @AfterAll
    static void stop() {
        gateway.close();
        NODE.close();
    }

    private static void declare(boolean cache) {
        ClusterSettings plain = Settings.patient(false);
        gateway.redeclare(cache ? Settings.cached(plain, CacheSettings.DEFAULT) : plain);
    }

    private static RawClient asking(String path) {
        return new RawClient(gateway).send("GET " + path + " HTTP/1.1\r\nHost: h\r\n\r\n");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void eachServerSentEventArrivesBeforeTheNextIsSent(boolean cache) {
        declare(cache);
        Sinks.Many<String> events = Sinks.many().unicast().onBackpressureBuffer();
        NODE.behave((request, response) -> response.sse().sendString(events.asFlux()));
        try (RawClient user = asking("/events")) {
            for (int i = 1; i <= 3; i++) {
                events.tryEmitNext("data: event " + i + "\n\n").orThrow();
                assertThat(user.receivedUntil("\n\n")).endsWith("data: event " + i + "\n\n");
            }
        }
        await().until(() -> gateway.outstanding(List.of(NODE)) == 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aUserWhoDoesNotReadHoldsAFastNodeBack(boolean cache) {
        declare(cache);
        AtomicLong sent = new AtomicLong();
        NODE.behave((request, response) -> response.header("Cache-Control", "max-age=60")
                .send(Flux.range(0, (int) (ENDLESS / PART_BYTES)).map(i -> {
                    sent.addAndGet(PART_BYTES);
                    return response.alloc().buffer(PART_BYTES).writeZero(PART_BYTES);
                })));
        try (RawClient user = asking("/endless")) {
            user.receivedHead();
            assertThat(atStandstill(sent)).isLessThan(HELD);
        }
        await().until(() -> gateway.outstanding(List.of(NODE)) == 0);
    }

    private static long atStandstill(AtomicLong sent) {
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
    void aNodeThatDoesNotReadHoldsAFastUserBack(NodeProtocol protocol) {
        gateway.redeclare(Settings.patient(false).change().protocol(protocol).build());
        Sinks.Empty<Void> awake = Sinks.empty();
        NODE.behave((request, response) ->
                awake.asMono().thenMany(request.receive()).then(response.send().then()));
        AtomicLong sent = new AtomicLong();
        try (RawClient user = new RawClient(gateway)) {
            user.send("POST /endless HTTP/1.1\r\nHost: h\r\nContent-Length: " + ENDLESS + "\r\n\r\n");
            var _ = Thread.ofVirtual().start(() -> upload(user, sent));
            await().until(() -> gateway.outstanding(List.of(NODE)) == 1);
            assertThat(atStandstill(sent)).isLessThan(HELD);
        }
        // That the user has left shows behind what it has sent.
        awake.tryEmitEmpty().orThrow();
        await().until(() -> gateway.outstanding(List.of(NODE)) == 0);
    }

    private static void upload(RawClient user, AtomicLong sent) {
        String part = "x".repeat(PART_BYTES);
        try {
            while (sent.get() < ENDLESS) {
                user.send(part);
                sent.addAndGet(PART_BYTES);
            }
        } catch (UncheckedIOException closed) {
            // The test has seen enough.
        }
    }
}
