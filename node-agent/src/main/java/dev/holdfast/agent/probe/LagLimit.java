package dev.holdfast.agent.probe;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses sizes in PostgreSQL notation: {@code 1048576}, {@code 16kB}, {@code 10MB}. */
final class LagLimit {

    private static final Pattern SIZE = Pattern.compile("(\\d{1,15})\\s*([A-Za-z]{0,2})");

    private static final Map<String, Long> UNITS =
            Map.of("", 1L, "b", 1L, "kb", 1L << 10, "mb", 1L << 20, "gb", 1L << 30, "tb", 1L << 40);

    private LagLimit() {}

    /** Returns the size in bytes, or empty if the text is not a valid size. */
    static Optional<Long> parse(String text) {
        Matcher matcher = SIZE.matcher(text.strip());
        if (!matcher.matches()) {
            return Optional.empty();
        }
        Long unit = UNITS.get(matcher.group(2).toLowerCase(Locale.ROOT));
        try {
            return unit == null
                    ? Optional.empty()
                    : Optional.of(Math.multiplyExact(Long.parseLong(matcher.group(1)), unit));
        } catch (ArithmeticException e) {
            return Optional.empty();
        }
    }
}
