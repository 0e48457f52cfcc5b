package dev.holdfast.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class MedianTest {

    @Test
    void ignoresExtremeValues() {
        assertThat(Median.of(LongStream.of(3))).isEqualTo(3);
        assertThat(Median.of(LongStream.of(900, 1, 2))).isEqualTo(2);
        assertThat(Median.of(LongStream.of(900, 5, 1, 2))).isEqualTo(4);
    }
}
