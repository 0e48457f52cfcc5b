package dev.holdfast.health.publication;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Consumer;

/**
 * Limits a transaction by time instead of by size. Each node takes several statements, so with a distant store or on a
 * busy host, a batch of a fixed size would exceed the time limit of a change in every attempt.
 */
final class TimedBatch {

    /** All other changes wait meanwhile, including those of a failover. */
    private static final Duration BUDGET = Duration.ofMillis(200);

    private TimedBatch() {}

    /** Passes items to the action until the time is used up, but at least one. Returns the remaining items. */
    static <T> List<T> process(List<T> items, InstantSource clock, Consumer<T> action) {
        Instant deadline = clock.instant().plus(BUDGET);
        int done = 0;
        while (done < items.size() && (done == 0 || clock.instant().isBefore(deadline))) {
            action.accept(items.get(done++));
        }
        return items.subList(done, items.size());
    }
}
