package dev.holdfast.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import org.junit.jupiter.api.Test;

class ResultLineTest {

    @Test
    void formatsIndependentlyOfLocale() {
        Locale before = Locale.getDefault();
        Locale.setDefault(Locale.GERMANY);
        try {
            assertThat(new ResultLine().add("errors", 1204).add("p99_ms", 1.5)).hasToString("errors=1204 p99_ms=1.50");
        } finally {
            Locale.setDefault(before);
        }
    }
}
