package dev.holdfast.health.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.health.probe.HeartbeatProbe.Arrival;
import dev.holdfast.health.probe.HeartbeatProbe.Snapshot;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.store.NodeHeartbeats.Heartbeat;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class HeartbeatProbeTest {

    private static final NodeId NODE = new NodeId("batch-1");

    private static final Duration TTL = Duration.ofSeconds(30);

    private static final Instant SENT = Instant.parse("2026-01-01T00:00:00Z");

    private final AtomicLong nanos = new AtomicLong();
    private Supplier<Map<NodeId, Heartbeat>> reply = Map::of;
    private final HeartbeatProbe probe = new HeartbeatProbe(() -> reply.get(), nanos::get);

    @Test
    void heartbeatIsValidForItsTtl() {
        Snapshot snapshot = snapshot(100, Map.of(NODE, Duration.ofSeconds(20)));
        assertThat(evaluate(snapshot, 100)).contains(ProbeOutput.success("heartbeat 20 s ago"));
        assertThat(evaluate(snapshot, 110)).contains(ProbeOutput.success("heartbeat 30 s ago"));
        assertThat(evaluate(snapshot, 111))
                .contains(new ProbeOutput(ProbeOutcome.OVERDUE, "no heartbeat for 31 s; expected every 30 s"));
    }

    @Test
    void measuresAgeByObserverClockDespiteStoreClockChanges() {
        reply = () -> Map.of(NODE, new Heartbeat(SENT, Duration.ofSeconds(10)));
        assertThat(evaluateAt(0)).contains(ProbeOutput.success("heartbeat 10 s ago"));
        reply = () -> Map.of(NODE, new Heartbeat(SENT, Duration.ofHours(1)));
        assertThat(evaluateAt(20)).contains(ProbeOutput.success("heartbeat 30 s ago"));
        reply = () -> Map.of(NODE, new Heartbeat(SENT, Duration.ofHours(-1)));
        assertThat(evaluateAt(40)).map(ProbeOutput::outcome).contains(ProbeOutcome.OVERDUE);
        reply = () -> Map.of(NODE, new Heartbeat(SENT.minusSeconds(3600), Duration.ofSeconds(1)));
        assertThat(evaluateAt(60)).contains(ProbeOutput.success("heartbeat 1 s ago"));
        reply = () -> Map.of(NODE, new Heartbeat(SENT.minusSeconds(3590), Duration.ofHours(1)));
        assertThat(evaluateAt(70)).contains(ProbeOutput.success("heartbeat 10 s ago"));
    }

    @Test
    void slowStoreMakesCheckInconclusive() {
        reply = () -> Map.of(NODE, new Heartbeat(SENT, Duration.ZERO));
        assertThat(evaluateAt(0)).isPresent();
        reply = () -> {
            nanos.addAndGet(nanos(5));
            return Map.of(NODE, new Heartbeat(SENT, Duration.ofSeconds(45)));
        };
        assertThat(evaluateAt(40)).isEmpty();
    }

    @Test
    void missingHeartbeatIsInconclusiveJustAfterTheStoreBecomesReachable() {
        assertThat(evaluate(snapshot(29, Map.of(NODE, Duration.ofHours(1))), 29))
                .isEmpty();
        assertThat(evaluate(snapshot(29, Map.of()), 29)).isEmpty();
        assertThat(evaluate(snapshot(30, Map.of()), 30))
                .contains(new ProbeOutput(ProbeOutcome.OVERDUE, "no heartbeat yet; expected every 30 s"));
        assertThat(evaluate(snapshot(1, Map.of(NODE, Duration.ZERO)), 1))
                .contains(ProbeOutput.success("heartbeat 0 s ago"));
    }

    /** The deadline is 12 minutes after the heartbeat, which is 10 minutes old when the observer starts. */
    @Test
    void restartExtendsTheDeadlineOnlyByTheDowntime() {
        Duration ttl = Duration.ofMinutes(12);
        reply = () -> Map.of(NODE, new Heartbeat(SENT, Duration.ofMinutes(10)));
        probe.recordDowntime(Duration.ofMinutes(1));
        Snapshot snapshot = probe.read();

        assertThat(snapshot.evaluate(NODE, ttl, nanos(179))).isEmpty();
        assertThat(snapshot.evaluate(NODE, ttl, nanos(181)))
                .map(ProbeOutput::outcome)
                .contains(ProbeOutcome.OVERDUE);
    }

    @Test
    void slowReadsDoNotHideADeadJob() {
        Duration ttl = Duration.ofMinutes(12);
        reply = () -> {
            nanos.addAndGet(nanos(2));
            return Map.of(NODE, new Heartbeat(SENT, Duration.ofNanos(nanos.get())));
        };
        for (int minute = 0; minute < 13; minute++) {
            nanos.set(nanos(60 * minute));
            var _ = probe.read();
        }

        assertThat(probe.read().evaluate(NODE, ttl, nanos(13 * 60)))
                .map(ProbeOutput::outcome)
                .contains(ProbeOutcome.OVERDUE);
    }

    private Optional<ProbeOutput> evaluateAt(int second) {
        nanos.set(nanos(second));
        return probe.read().evaluate(NODE, TTL, nanos.get());
    }

    /** Returns a snapshot from a store that has been reachable since second 0. */
    private static Snapshot snapshot(int second, Map<NodeId, Duration> ages) {
        return new Snapshot(
                0,
                ages.entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey,
                                age -> new Arrival(
                                        SENT, nanos(second) - age.getValue().toNanos(), 0))));
    }

    private static Optional<ProbeOutput> evaluate(Snapshot snapshot, int second) {
        return snapshot.evaluate(NODE, TTL, nanos(second));
    }

    private static long nanos(int second) {
        return Duration.ofSeconds(second).toNanos();
    }
}
