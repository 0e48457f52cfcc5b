package dev.holdfast.agent.supervision;

import dev.holdfast.agent.postgres.config.ProblemRegistry;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a task periodically, and immediately when triggered. An exception in the task does not stop the loop. */
public final class ControlLoop implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(ControlLoop.class);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final String threadName;
    private final Runnable task;
    private final Supplier<Duration> interval;
    private final Semaphore triggers = new Semaphore(0);
    private @Nullable Thread thread;

    public ControlLoop(String threadName, Duration interval, Runnable task) {
        this(threadName, () -> interval, task);
    }

    private ControlLoop(String threadName, Supplier<Duration> interval, Runnable task) {
        this.threadName = threadName;
        this.task = task;
        this.interval = interval;
    }

    /** Creates a loop that asks for the interval after each run, and reports unexpected errors as a problem of the node. */
    public ControlLoop(String threadName, Supplier<Duration> interval, Runnable task, ProblemRegistry problems) {
        this(threadName, interval, () -> {
            try {
                task.run();
            } catch (RuntimeException e) {
                problems.recordFailure("run its " + threadName + " loop", e.toString());
                throw e;
            }
        });
    }

    public synchronized void start() {
        thread = Thread.ofPlatform().name(threadName).start(this::run);
    }

    public void trigger() {
        triggers.release();
    }

    @Override
    public synchronized void close() {
        Thread running = thread;
        if (running != null) {
            running.interrupt();
            try {
                running.join(STOP_TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void run() {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                task.run();
            } catch (RuntimeException e) {
                log.error("Unexpected error in a control loop", e);
            }
            try {
                if (triggers.tryAcquire(interval.get().toMillis(), TimeUnit.MILLISECONDS)) {
                    triggers.drainPermits();
                }
            } catch (InterruptedException e) {
                return;
            }
        }
    }
}
