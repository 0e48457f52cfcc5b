package dev.holdfast.cli.output;

import java.math.BigDecimal;
import java.time.Duration;

/** Formats durations for reading. JSON and YAML output keeps the exact values of the API. */
public final class Durations {

    private Durations() {}

    /**
     * Returns a text such as {@code 250ms}, {@code 7.15s}, {@code 1m11s} or {@code 3d4h}. From one minute on, only the
     * two largest units are kept.
     */
    public static String format(Duration duration) {
        if (duration.toDays() > 0) {
            return duration.toDays() + "d" + unlessZero(duration.toHoursPart(), "h");
        }
        if (duration.toHours() > 0) {
            return duration.toHours() + "h" + unlessZero(duration.toMinutesPart(), "m");
        }
        if (duration.toMinutes() > 0) {
            return duration.toMinutes() + "m" + unlessZero(duration.toSecondsPart(), "s");
        }
        long millis = duration.toMillis();
        return millis > 0 && millis < 1000
                ? millis + "ms"
                : BigDecimal.valueOf(millis, 3).stripTrailingZeros().toPlainString() + "s";
    }

    private static String unlessZero(int amount, String unit) {
        return amount == 0 ? "" : amount + unit;
    }
}
