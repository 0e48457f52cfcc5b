package dev.holdfast.health.availability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.AvailabilityObjective;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BurnRatesTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    /** Each minute has 1,000 requests, of which {@code bad} fail between {@code from} and {@code to} minutes ago. */
    @ParameterizedTest
    @CsvSource({"15, 60, 1, true", "14, 60, 1, false", "1000, 1, 1, true", "1000, 60, 31, false", "7, 360, 1, true"})
    void firesWhenBothWindowsBurnFast(int bad, int from, int to, boolean fires) {
        List<Rollup> minutes = IntStream.rangeClosed(1, 360)
                .mapToObj(age -> {
                    Instant start = NOW.minus(Duration.ofMinutes(age));
                    int failed = age <= from && age >= to ? bad : 0;
                    return new Rollup(SHOP, start, start.plusSeconds(60), 1000 - failed, failed, 60_000);
                })
                .toList();

        assertThat(new BurnRates(new AvailabilityObjective(99.9, 30, List.of()), minutes, List.of(), NOW).signals(SHOP))
                .filteredOn(signal -> signal.rule() == AlertType.ERROR_BUDGET_FAST_BURN)
                .extracting(Signal::value)
                .containsExactly(fires ? 1L : 0L);
    }

    @Test
    void switchoverOfANewClusterFiresNothing() {
        List<Rollup> first = List.of(new Rollup(SHOP, NOW.minusSeconds(60), NOW, 59_000, 1000, 60_000));

        assertThat(new BurnRates(new AvailabilityObjective(99.9, 30, List.of()), first, first, NOW).signals(SHOP))
                .extracting(Signal::value)
                .containsOnly(0L);
    }

    @Test
    void reportsNothingWithoutRecentMeasurements() {
        assertThat(new BurnRates(new AvailabilityObjective(99.9, 30, List.of()), List.of(), List.of(), NOW)
                        .signals(SHOP))
                .isEmpty();
    }
}
