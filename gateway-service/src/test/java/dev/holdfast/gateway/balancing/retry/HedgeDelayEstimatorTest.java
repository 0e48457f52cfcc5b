package dev.holdfast.gateway.balancing.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;

class HedgeDelayEstimatorTest {

    private static final Duration MAX_DELAY = Duration.ofSeconds(1);

    private final HedgeDelayEstimator estimator = new HedgeDelayEstimator();

    @Test
    void usesMaximumUntilThereAreEnoughSamples() {
        assertThat(estimator.hedgeDelay(MAX_DELAY)).isEqualTo(MAX_DELAY);
        estimator.recordLatency(1_000_000);
        assertThat(estimator.hedgeDelay(MAX_DELAY)).isEqualTo(MAX_DELAY);
    }

    @Test
    void neverFallsBelowMinimumDelay() {
        recordLatencies(100, Duration.ofMillis(1));
        assertThat(estimator.hedgeDelay(MAX_DELAY)).isEqualTo(Duration.ofMillis(20));
    }

    @Test
    void adaptsQuicklyWhenClusterSlowsDown() {
        recordLatencies(100, Duration.ofMillis(1));
        recordLatencies(50, Duration.ofMillis(200));
        assertThat(estimator.hedgeDelay(MAX_DELAY)).isBetween(Duration.ofMillis(200), Duration.ofMillis(400));
    }

    @Test
    void fewNormalResponsesExceedHedgeDelay() {
        Random random = new Random(7);
        int over = 0;
        for (int i = 0; i < 100_000; i++) {
            long nanos = (long) (-Math.log(1 - random.nextDouble()) * 50_000_000);
            over += nanos > estimator.hedgeDelay(Duration.ofMinutes(1)).toNanos() ? 1 : 0;
            estimator.recordLatency(nanos);
        }
        assertThat(over).isBetween(1, 1000);
    }

    @Test
    void neverExceedsMaximumDelay() {
        recordLatencies(100, Duration.ofSeconds(5));
        assertThat(estimator.hedgeDelay(MAX_DELAY)).isEqualTo(MAX_DELAY);
    }

    private void recordLatencies(int times, Duration latency) {
        for (int i = 0; i < times; i++) {
            estimator.recordLatency(latency.toNanos());
        }
    }
}
