package dev.holdfast.model.traffic;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LatencyHistogramTest {

    private static LatencyHistogram histogram(long responses, Duration latency) {
        return LatencyHistogram.of(bucket -> bucket == LatencyHistogram.bucketOf(latency.toNanos()) ? responses : 0);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3, 10, 77, 2_000, 100_000})
    void overestimatesQuantileByAtMostOneBucket(long millis) {
        Duration latency = Duration.ofMillis(millis);

        assertThat(histogram(5, latency).quantile(0.5).orElseThrow())
                .isBetween(latency, Duration.ofNanos(latency.toNanos() * 119 / 100));
    }

    @Test
    void separatesMedianFromTail() {
        LatencyHistogram mixed = histogram(94, Duration.ofMillis(1)).plus(histogram(6, Duration.ofSeconds(2)));

        assertThat(mixed.quantile(0.5)).hasValue(Duration.ofMillis(1));
        assertThat(mixed.quantile(0.95).orElseThrow()).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
        assertThat(mixed.countSlowerThan(Duration.ofMillis(1))).isEqualTo(6);
        assertThat(mixed.countSlowerThan(Duration.ofSeconds(2))).isZero();
    }

    @Test
    void keepsExtremeValuesInFirstAndLastBucket() {
        assertThat(LatencyHistogram.bucketOf(-1)).isZero();
        assertThat(LatencyHistogram.bucketOf(Long.MAX_VALUE)).isEqualTo(LatencyHistogram.BUCKETS - 1);
    }

    @Test
    void hasNoQuantileAfterAllResponsesAreSubtracted() {
        LatencyHistogram difference = histogram(3, Duration.ofMillis(10)).minus(histogram(4, Duration.ofMillis(10)));

        assertThat(difference).isEqualTo(LatencyHistogram.EMPTY);
        assertThat(difference.quantile(0.5)).isEmpty();
    }
}
