package dev.holdfast.health.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.health.probe.HeartbeatProtocol.Arrival;
import dev.holdfast.health.probe.HeartbeatProtocol.Heard;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.platform.store.NodeHeartbeats.Beat;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class HeartbeatProtocolTest {

    private static final NodeId NODE = new NodeId("batch-1");

    private static final Duration TTL = Duration.ofSeconds(30);

    private static final Instant SENT = Instant.parse("2026-01-01T00:00:00Z");

    private final AtomicLong nanos = new AtomicLong();
    private Supplier<Map<NodeId, Beat>> reply = Map::of;
    private final HeartbeatProtocol protocol = new HeartbeatProtocol(() -> reply.get(), nanos::get);

    @Test
    void aHeartbeatCountsForItsTimeToLive() {
        Heard heard = heard(100, Map.of(NODE, Duration.ofSeconds(20)));
        assertThat(judge(heard, 100)).contains(Seen.success("heartbeat 20 s ago"));
        assertThat(judge(heard, 110)).contains(Seen.success("heartbeat 30 s ago"));
        assertThat(judge(heard, 111))
                .contains(new Seen(ProbeOutcome.OVERDUE, "no heartbeat for 31 s, and one is due every 30 s"));
    }

    @Test
    void silenceIsMeasuredByThisObserversClockHoweverTheStoresIsSet() {
        reply = () -> Map.of(NODE, new Beat(SENT, Duration.ofSeconds(10)));
        assertThat(judgeAt(0)).contains(Seen.success("heartbeat 10 s ago"));
        reply = () -> Map.of(NODE, new Beat(SENT, Duration.ofHours(1)));
        assertThat(judgeAt(20)).contains(Seen.success("heartbeat 30 s ago"));
        reply = () -> Map.of(NODE, new Beat(SENT, Duration.ofHours(-1)));
        assertThat(judgeAt(40)).map(Seen::outcome).contains(ProbeOutcome.OVERDUE);
        reply = () -> Map.of(NODE, new Beat(SENT.minusSeconds(3600), Duration.ofSeconds(1)));
        assertThat(judgeAt(60)).contains(Seen.success("heartbeat 1 s ago"));
        reply = () -> Map.of(NODE, new Beat(SENT.minusSeconds(3590), Duration.ofHours(1)));
        assertThat(judgeAt(70)).contains(Seen.success("heartbeat 10 s ago"));
    }

    @Test
    void aStoreThatTakesItsTimeKeepsHeartbeatsWaitingToo() {
        reply = () -> Map.of(NODE, new Beat(SENT, Duration.ZERO));
        assertThat(judgeAt(0)).isPresent();
        reply = () -> {
            nanos.addAndGet(nanos(5));
            return Map.of(NODE, new Beat(SENT, Duration.ofSeconds(45)));
        };
        assertThat(judgeAt(40)).isEmpty();
    }

    @Test
    void silenceTellsNothingUntilTheNodeCouldBeHeardForLongEnough() {
        assertThat(judge(heard(29, Map.of(NODE, Duration.ofHours(1))), 29)).isEmpty();
        assertThat(judge(heard(29, Map.of()), 29)).isEmpty();
        assertThat(judge(heard(30, Map.of()), 30))
                .contains(new Seen(ProbeOutcome.OVERDUE, "no heartbeat yet, and one is due every 30 s"));
        assertThat(judge(heard(1, Map.of(NODE, Duration.ZERO)), 1)).contains(Seen.success("heartbeat 0 s ago"));
    }

    private Optional<Seen> judgeAt(int second) {
        nanos.set(nanos(second));
        return protocol.read().judge(NODE, TTL, nanos.get());
    }

    /** By a store that has been there since second 0. */
    private static Heard heard(int second, Map<NodeId, Duration> ages) {
        return new Heard(
                0,
                ages.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey,
                                age -> new Arrival(
                                        SENT, nanos(second) - age.getValue().toNanos()))));
    }

    private static Optional<Seen> judge(Heard heard, int second) {
        return heard.judge(NODE, TTL, nanos(second));
    }

    private static long nanos(int second) {
        return Duration.ofSeconds(second).toNanos();
    }
}
