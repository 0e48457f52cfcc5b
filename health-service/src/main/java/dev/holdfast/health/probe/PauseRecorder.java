package dev.holdfast.health.probe;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Records pauses of a loop that is expected to read the clock on every tick. Not thread-safe. */
final class PauseRecorder {

    /** No check takes longer than a minute, so older pauses are irrelevant. */
    private static final Duration RETENTION = Duration.ofMinutes(2);

    private final Duration tickInterval;
    private final Deque<Pause> pauses = new ArrayDeque<>();

    @Nullable
    private Duration lastTick;

    PauseRecorder(Duration tickInterval) {
        this.tickInterval = tickInterval;
    }

    /** Records that the loop is running, and returns how late it is. */
    Duration recordTick(Duration now) {
        Duration gap = lastTick == null ? Duration.ZERO : now.minus(lastTick).minus(tickInterval);
        lastTick = now;
        if (gap.compareTo(tickInterval) <= 0) {
            return Duration.ZERO;
        }
        pauses.addLast(new Pause(now, gap));
        while (now.minus(pauses.getFirst().until()).compareTo(RETENTION) > 0) {
            pauses.removeFirst();
        }
        return gap;
    }

    /** Returns the total pause time since {@code time}. Pauses of one tick or less are not detected. */
    Duration pausedTimeSince(Duration time) {
        return pauses.stream()
                .filter(pause -> pause.until().compareTo(time) > 0)
                .map(Pause::length)
                .reduce(Duration.ZERO, Duration::plus);
    }

    private record Pause(Duration until, Duration length) {}
}
