package dev.holdfast.benchmarks.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class TrendTest {

    private static final int SAMPLES = 120;

    private static final long INITIAL_HEAP = 100 * Resource.MEBIBYTE;

    @Test
    void initialGrowthIsFlat() {
        assertThat(heap(sample -> INITIAL_HEAP + Math.min(sample, 30) * Resource.MEBIBYTE)
                        .isFlat())
                .isTrue();
    }

    @Test
    void continuousGrowthIsNotFlat() {
        assertThat(heap(sample -> INITIAL_HEAP + sample * Resource.MEBIBYTE / 4).isFlat())
                .isFalse();
    }

    @Test
    void ignoresFewOutliers() {
        assertThat(heap(sample -> sample % 10 == 0 && sample > 80 ? 5 * INITIAL_HEAP : INITIAL_HEAP)
                        .isFlat())
                .isTrue();
    }

    private static Trend heap(LongUnaryOperator size) {
        List<Long> samples = LongStream.range(0, SAMPLES).map(size).boxed().toList();
        return Trend.of(Resource.HEAP, samples);
    }
}
