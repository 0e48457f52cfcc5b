package dev.holdfast.cli.session;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the values of options. Each method throws {@link TypeConversionException} for an invalid value. */
public final class Converters {

    private static final Pattern DURATION = Pattern.compile("(\\d{1,9})(ms|s|m|h|d)");

    private Converters() {}

    /** Parses a duration in the syntax of the API, such as {@code 30s}. */
    public static Duration parseDuration(String text) {
        Matcher duration = DURATION.matcher(text);
        if (!duration.matches()) {
            throw new TypeConversionException("must be a duration such as 500ms, 30s, 5m, 2h or 1d (got " + text + ")");
        }
        long amount = Long.parseLong(duration.group(1));
        return switch (duration.group(2)) {
            case "ms" -> Duration.ofMillis(amount);
            case "s" -> Duration.ofSeconds(amount);
            case "m" -> Duration.ofMinutes(amount);
            case "h" -> Duration.ofHours(amount);
            default -> Duration.ofDays(amount);
        };
    }

    /** Returns a duration in the syntax of the API with the largest exact unit, or null for null. */
    public static @Nullable String formatDuration(@Nullable Duration duration) {
        if (duration == null) {
            return null;
        }
        long millis = duration.toMillis();
        return Stream.of("d", "h", "m", "s")
                .filter(unit -> millis > 0 || unit.equals("s"))
                .filter(unit -> millis % parseDuration("1" + unit).toMillis() == 0)
                .findFirst()
                .map(unit -> millis / parseDuration("1" + unit).toMillis() + unit)
                .orElse(millis + "ms");
    }

    /** Parses a time with an offset, as RFC 3339 or as PostgreSQL prints it ({@code 2026-03-01 12:00:00.5+01}). */
    public static Instant parseTime(String text) {
        try {
            return OffsetDateTime.parse(text.replace(' ', 'T')).toInstant();
        } catch (DateTimeParseException e) {
            throw new TypeConversionException(
                    "must be a time with an offset, such as 2026-03-01T12:00:00Z (got " + text + ")");
        }
    }

    /** Parses the number of items to show. */
    public static final class Limit implements ITypeConverter<Integer> {

        @Override
        public Integer convert(String text) {
            if (!text.matches("[1-9]\\d{0,8}")) {
                throw new TypeConversionException("must be a positive number (got " + text + ")");
            }
            return Integer.valueOf(text);
        }
    }
}
