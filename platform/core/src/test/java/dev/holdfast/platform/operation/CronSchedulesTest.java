package dev.holdfast.platform.operation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.ZonedDateTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronSchedulesTest {

    private static final ZonedDateTime THURSDAY_NOON = ZonedDateTime.parse("2026-01-01T12:00:00Z");

    @ParameterizedTest
    @CsvSource({
        "0 1 * * 0, 2026-01-04T01:00:00Z",
        "0 1 * * 7, 2026-01-04T01:00:00Z",
        "'  0  1 * * 1-6 ', 2026-01-02T01:00:00Z",
        "0 0 29 2 *, 2028-02-29T00:00:00Z",
        "*/10 * * * * *, 2026-01-01T12:00:10Z",
        "@daily, 2026-01-02T00:00:00Z"
    })
    void parsesCrontabFieldsSecondsAndMacros(String text, ZonedDateTime next) {
        assertThat(CronSchedules.parse(text).next(THURSDAY_NOON)).isEqualTo(next);
    }

    @ParameterizedTest
    @CsvSource({
        "'', must be a cron expression",
        "0 1 * *, must be a cron expression",
        "60 1 * * *, must be a cron expression",
        "0 1 1 * 0, must not restrict both",
        "0 0 30 2 *, must match a date that exists"
    })
    void rejectsExpression(String text, String message) {
        assertThatThrownBy(() -> CronSchedules.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(message)
                .hasMessageContaining("\"" + text + "\"");
    }

    @Test
    void parsesOnlyKnownTimeZones() {
        assertThat(CronSchedules.parseZone("Europe/Berlin").getId()).isEqualTo("Europe/Berlin");
        assertThatThrownBy(() -> CronSchedules.parseZone("Berlin"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("must be a time zone");
    }
}
