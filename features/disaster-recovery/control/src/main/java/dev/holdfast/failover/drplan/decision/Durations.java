package dev.holdfast.failover.drplan.decision;

import java.time.Duration;

/** Formats durations for messages, in a form that declarations accept. */
public final class Durations {

    private Durations() {}

    /** Returns a text such as {@code 90s} or {@code 2h}. Milliseconds are dropped from one second on. */
    public static String format(Duration duration) {
        long seconds = duration.toSeconds();
        if (seconds == 0) {
            return duration.isZero() ? "0s" : duration.toMillis() + "ms";
        }
        return seconds % 3600 == 0 ? seconds / 3600 + "h" : seconds % 60 == 0 ? seconds / 60 + "m" : seconds + "s";
    }
}
