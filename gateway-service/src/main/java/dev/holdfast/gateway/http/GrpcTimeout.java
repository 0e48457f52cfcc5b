package dev.holdfast.gateway.http;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the {@code grpc-timeout} header: up to eight digits and a unit ("gRPC over HTTP2", Requests). */
public final class GrpcTimeout {

    public static final String HEADER = "grpc-timeout";

    private static final Pattern SYNTAX = Pattern.compile("[0-9]{1,8}[HMSmun]");

    private static final Map<Character, ChronoUnit> UNITS = Map.of(
            'H',
            ChronoUnit.HOURS,
            'M',
            ChronoUnit.MINUTES,
            'S',
            ChronoUnit.SECONDS,
            'm',
            ChronoUnit.MILLIS,
            'u',
            ChronoUnit.MICROS,
            'n',
            ChronoUnit.NANOS);

    private GrpcTimeout() {}

    /** Returns zero if the header is absent or malformed. */
    public static Duration parse(@Nullable String value) {
        if (value == null || !SYNTAX.matcher(value).matches()) {
            return Duration.ZERO;
        }
        int unit = value.length() - 1;
        return Duration.of(Long.parseLong(value, 0, unit, 10), UNITS.get(value.charAt(unit)));
    }
}
