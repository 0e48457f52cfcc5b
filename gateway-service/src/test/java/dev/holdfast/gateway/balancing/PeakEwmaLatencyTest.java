package dev.holdfast.gateway.balancing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeakEwmaLatencyTest {

    private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    @Test
    void isZeroBeforeFirstResponse() {
        assertThat(new PeakEwmaLatency().estimateAt(SECOND)).isZero();
    }

    /** A monotonic clock can start at any value, including a negative one. */
    @SeededTest(seeds = 300)
    void risesImmediatelyAndDecaysOverTime(Generator random) {
        long start = random.anyLong();
        long quick = random.between(1_000L, 1_000_000_000L);
        PeakEwmaLatency latency = new PeakEwmaLatency();
        latency.record(quick, start);
        latency.record(10 * quick, start + SECOND);
        assertThat(latency.estimateAt(start + SECOND)).isCloseTo(10.0 * quick, within(quick / 100.0));
        assertThat(latency.estimateAt(start + 24 * SECOND)).isCloseTo((double) quick, within(quick / 50.0));
    }

    @Test
    void fastResponsesLowerEstimateGradually() {
        PeakEwmaLatency latency = new PeakEwmaLatency();
        latency.record(100 * MILLI, 0);
        long now = 0;
        while (now < 10 * SECOND) {
            now += 10 * MILLI;
            latency.record(10 * MILLI, now);
        }
        assertThat(latency.estimateAt(now)).isBetween(40.0 * MILLI, 45.0 * MILLI);
    }

    @Test
    void toleratesOutOfOrderTimestamps() {
        PeakEwmaLatency latency = new PeakEwmaLatency();
        latency.record(10 * MILLI, 5 * SECOND);
        latency.record(5 * MILLI, SECOND);
        assertThat(latency.estimateAt(SECOND)).isCloseTo(10.0 * MILLI, within(1.0 * MILLI));
        assertThat(latency.estimateAt(5 * SECOND)).isCloseTo(10.0 * MILLI, within(1.0 * MILLI));
    }
}
