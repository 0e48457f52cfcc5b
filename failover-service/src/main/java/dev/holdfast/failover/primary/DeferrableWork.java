package dev.holdfast.failover.primary;

import dev.holdfast.model.id.ClusterId;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;

/**
 * Limits store access that is not urgent to one worker at a time. After a takeover, every cluster looks up its history
 * in the journal, and those queries must not occupy the workers that a failover needs. Thread-safe.
 */
final class DeferrableWork {

    private final SequencedMap<ClusterId, Runnable> waiting = new LinkedHashMap<>();
    private boolean busy;

    /** Runs the work on the calling thread, or skips it and calls {@code wake} when it is the cluster's turn. */
    void runOrDefer(ClusterId cluster, Runnable wake, Runnable work) {
        if (tryAcquire(cluster, wake)) {
            try {
                work.run();
            } finally {
                release().ifPresent(Runnable::run);
            }
        }
    }

    private synchronized boolean tryAcquire(ClusterId cluster, Runnable wake) {
        if (busy) {
            waiting.put(cluster, wake);
            return false;
        }
        waiting.remove(cluster);
        busy = true;
        return true;
    }

    private synchronized Optional<Runnable> release() {
        busy = false;
        return Optional.ofNullable(waiting.pollFirstEntry()).map(next -> next.getValue());
    }
}
