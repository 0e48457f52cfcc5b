package dev.holdfast.platform.reconciler;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A repeating task that never overlaps itself. Requests that arrive before a run are merged. Thread-safe. */
final class CoalescingTask {
    private final Supplier<@Nullable ScheduledThreadPoolExecutor> executor;
    private final Supplier<Optional<Duration>> body;

    private @Nullable ScheduledFuture<?> scheduled;
    private boolean running;
    private boolean requestedWhileRunning;

    /**
     * Creates a task that is not scheduled yet.
     *
     * @param executor supplies the executor, or null while requests are to be ignored
     * @param body returns the delay until the next run, or empty to wait for a request
     */
    CoalescingTask(Supplier<@Nullable ScheduledThreadPoolExecutor> executor, Supplier<Optional<Duration>> body) {
        this.executor = executor;
        this.body = body;
    }

    /** Runs the task as soon as possible. */
    synchronized void request() {
        if (running) {
            requestedWhileRunning = true;
        } else if (scheduled == null || scheduled.isDone() || scheduled.getDelay(TimeUnit.NANOSECONDS) > 0) {
            schedule(Duration.ZERO);
        }
    }

    private void schedule(Duration delay) {
        if (scheduled != null) {
            scheduled.cancel(false);
        }
        ScheduledThreadPoolExecutor current = executor.get();
        scheduled = current == null ? null : current.schedule(this::run, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    private void run() {
        if (!begin()) {
            return;
        }
        Optional<Duration> delay = Optional.empty();
        try {
            delay = body.get();
        } finally {
            end(delay);
        }
    }

    /** A run that was cancelled too late can start while its replacement is running. */
    private synchronized boolean begin() {
        requestedWhileRunning = running;
        if (running) {
            return false;
        }
        running = true;
        return true;
    }

    private synchronized void end(Optional<Duration> delay) {
        running = false;
        if (scheduled != null) {
            scheduled.cancel(false);
            scheduled = null;
        }
        (requestedWhileRunning ? Optional.of(Duration.ZERO) : delay).ifPresent(this::schedule);
    }
}
