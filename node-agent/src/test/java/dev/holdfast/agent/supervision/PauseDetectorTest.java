package dev.holdfast.agent.supervision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.supervision.ClockGap.Reading;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class PauseDetectorTest {

    private static final Duration TOLERANCE = Duration.ofSeconds(1);

    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private static final Reading BEFORE = new Reading(0, NOON);

    @Test
    void ignoresGapWithinTolerance() {
        assertThat(ClockGap.detectBetween(BEFORE, after(Duration.ofMillis(900), Duration.ofMillis(900)), TOLERANCE))
                .isEmpty();
    }

    @Test
    void detectsPausedProcess() {
        assertThat(ClockGap.detectBetween(BEFORE, after(Duration.ofSeconds(60), Duration.ofSeconds(60)), TOLERANCE))
                .hasValueSatisfying(gap -> assertThat(gap.duration()).isEqualTo(Duration.ofSeconds(60)));
    }

    @Test
    void detectsSuspendWithStoppedMonotonicClock() {
        assertThat(ClockGap.detectBetween(BEFORE, after(Duration.ofMillis(100), Duration.ofHours(1)), TOLERANCE))
                .hasValueSatisfying(gap -> assertThat(gap.duration()).isEqualTo(Duration.ofHours(1)));
    }

    @Test
    void detectsBackwardClockJump() {
        assertThat(ClockGap.detectBetween(BEFORE, after(Duration.ofMillis(100), Duration.ofHours(-1)), TOLERANCE))
                .hasValueSatisfying(gap -> {
                    assertThat(gap.duration()).isEqualTo(Duration.ofMillis(100));
                    assertThat(gap.clockMovedBy()).isNegative();
                });
    }

    @Test
    void roleIsUnverifiedUntilLatestPauseIsConfirmed() {
        AtomicReference<Reading> clocks = new AtomicReference<>(BEFORE);
        PauseDetector pauseDetector =
                new PauseDetector(() -> clocks.get().nanos(), () -> clocks.get().wall(), TOLERANCE);
        pauseDetector.confirmRole(pauseDetector.unverifiedSince().orElseThrow());
        assertThat(pauseDetector.isRoleUnverified()).isFalse();

        clocks.set(after(Duration.ofSeconds(60), Duration.ofSeconds(60)));
        assertThat(pauseDetector.isRoleUnverified()).isTrue();
        long first = pauseDetector.unverifiedSince().orElseThrow();

        clocks.set(after(Duration.ofSeconds(90), Duration.ofSeconds(90)));
        assertThat(pauseDetector.isRoleUnverified()).isTrue();
        pauseDetector.confirmRole(first); // Confirms only the earlier pause.
        assertThat(pauseDetector.isRoleUnverified()).isTrue();
        pauseDetector.confirmRole(pauseDetector.unverifiedSince().orElseThrow());
        assertThat(pauseDetector.isRoleUnverified()).isFalse();
        assertThat(pauseDetector.pauseCount()).isEqualTo(2);
    }

    private static Reading after(Duration monotonic, Duration wall) {
        return new Reading(monotonic.toNanos(), NOON.plus(wall));
    }
}
