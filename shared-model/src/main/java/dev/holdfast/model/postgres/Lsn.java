package dev.holdfast.model.postgres;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A PostgreSQL log sequence number (LSN), in PostgreSQL's notation: {@code 16/B374D848}.
 *
 * @param value the unsigned byte offset from the start of the WAL
 */
public record Lsn(long value) implements Comparable<Lsn> {

    public static final Lsn ZERO = new Lsn(0);

    private static final Pattern PATTERN = Pattern.compile("([0-9A-Fa-f]{1,8})/([0-9A-Fa-f]{1,8})");

    /**
     * Parses an LSN such as {@code 16/B374D848}.
     *
     * @throws IllegalArgumentException if the format is invalid
     */
    @JsonCreator
    public static Lsn parse(String text) {
        Matcher matcher = PATTERN.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "a WAL position (LSN) must be two hexadecimal numbers, such as \"16/B374D848\"");
        }
        return new Lsn(Long.parseLong(matcher.group(1), 16) << 32 | Long.parseLong(matcher.group(2), 16));
    }

    public boolean isBefore(Lsn other) {
        return compareTo(other) < 0;
    }

    /** Returns the number of bytes by which this LSN is ahead of {@code other}; 0 if it is not ahead. */
    public long bytesAheadOf(Lsn other) {
        return compareTo(other) <= 0 ? 0 : value - other.value;
    }

    @Override
    public int compareTo(Lsn other) {
        return Long.compareUnsigned(value, other.value);
    }

    @JsonValue
    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%X/%X", value >>> 32, value & 0xFFFFFFFFL);
    }
}
