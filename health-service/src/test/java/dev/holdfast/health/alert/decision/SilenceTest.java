package dev.holdfast.health.alert.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.id.Revision;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SilenceTest {

    private static final Instant START = Instant.parse("2026-03-01T02:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "-1, false",
        "0, true",
        "59, true",
        "60, false",
        "1439, false",
        "1440, true",
        "14459, true",
        "14460, false"
    })
    void matchesOnlyWithinEachPeriod(int minute, boolean matches) {
        Silence daily = new Silence(
                1,
                Optional.of(AlertType.NODE_DOWN),
                Map.of(),
                "Patching",
                "ada",
                START,
                START.plusSeconds(3600),
                Optional.of(Duration.ofDays(1)),
                Revision.NONE);
        Instant now = START.plus(Duration.ofMinutes(minute));

        assertThat(daily.matches(new AlertKey(AlertType.NODE_DOWN, Map.of()), now))
                .isEqualTo(matches);
        assertThat(daily.isActive(now)).isTrue();
    }
}
