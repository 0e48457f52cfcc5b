package dev.holdfast.simulation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/** A chronological trace of a simulation run. It is recorded only when needed, because most seeds pass. */
final class EventTrace {

    /** Sufficient for a whole run. A longer trace drops its oldest lines. */
    private static final int MAX_LINES = 20_000;

    private final boolean enabled;
    private final EventScheduler scheduler;
    private final Deque<String> lines = new ArrayDeque<>();

    EventTrace(boolean enabled, EventScheduler scheduler) {
        this.enabled = enabled;
        this.scheduler = scheduler;
    }

    void log(Supplier<String> line) {
        if (enabled) {
            lines.add("%7d ms  %s".formatted(scheduler.now(), line.get()));
            if (lines.size() > MAX_LINES) {
                lines.removeFirst();
            }
        }
    }

    String text() {
        return String.join("\n", lines);
    }
}
