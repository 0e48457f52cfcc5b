package dev.holdfast.agent.supervision;

import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.NodeProblem;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects storage that has stopped completing writes, on which PostgreSQL still accepts connections but cannot commit.
 *
 * <p>Storage has stalled if, for the whole timeout, no probe write has succeeded and the server's flush LSN has not advanced.
 * A busy disk that delays the probe but still flushes WAL has not stalled. The probe does not use SQL, so commits that wait
 * for standbys do not affect it. {@link #check} is for one thread; {@link #stalledFor} is thread-safe.
 */
public final class StorageProbe {

    private static final Logger log = LoggerFactory.getLogger(StorageProbe.class);

    /** A longer gap between checks means that the agent or its machine was paused, which says nothing about storage. */
    private static final Duration MAX_STEP = Duration.ofSeconds(1);

    /** A write that returns when it has been flushed. */
    @FunctionalInterface
    public interface Write {
        /**
         * Writes to the storage, and blocks until the data is flushed.
         *
         * @throws IOException if the storage rejects the write or the flush
         */
        void run() throws IOException;
    }

    private final Write write;

    private final Supplier<Optional<Lsn>> flushed;

    private final Duration timeout;

    private final Executor executor;

    private final LongSupplier nanoClock;

    private final AtomicBoolean inFlight = new AtomicBoolean();

    private final AtomicBoolean succeeded = new AtomicBoolean();

    private Optional<Lsn> lastFlushed = Optional.empty();

    private long lastCheck;
    private volatile Optional<String> writeError = Optional.empty();

    private volatile Duration withoutProgress = Duration.ZERO;

    /** How old the last progress may have been when a check noticed it. */
    private volatile Duration progressAge = Duration.ZERO;

    /**
     * @param flushed the server's flush LSN; empty if it is not known
     * @param executor runs at most one write at a time, which may block indefinitely
     */
    public StorageProbe(
            Write write, Supplier<Optional<Lsn>> flushed, Duration timeout, Executor executor, LongSupplier nanoClock) {
        this.write = write;
        this.flushed = flushed;
        this.timeout = timeout;
        this.executor = executor;
        this.nanoClock = nanoClock;
        this.lastCheck = nanoClock.getAsLong();
    }

    /** Evaluates the previous write and starts the next. Never blocks. Call it at least once per second. */
    public void check() {
        long now = nanoClock.getAsLong();
        long step = Math.min(now - lastCheck, MAX_STEP.toNanos());
        lastCheck = now;
        Optional<Lsn> position = flushed.get();
        boolean advanced = position.isPresent() && !position.equals(lastFlushed);
        lastFlushed = position.or(() -> lastFlushed);

        boolean wasStalled = stalledFor().isPresent();
        if (succeeded.getAndSet(false) || advanced) {
            withoutProgress = Duration.ZERO;
            progressAge = Duration.ofNanos(step);
        } else {
            withoutProgress = withoutProgress.plusNanos(step);
        }

        if (wasStalled != stalledFor().isPresent()) {
            log.warn(
                    wasStalled
                            ? "Storage completes writes again"
                            : "Storage has completed no write within the write timeout");
        }
        if (inFlight.compareAndSet(false, true)) {
            executor.execute(this::probe);
        }
    }

    private void probe() {
        try {
            write.run();
            succeeded.set(true);
            writeError = Optional.empty();
        } catch (IOException e) {
            writeError = Optional.of(e.toString());
            log.warn("Storage probe failed: {}", e.toString());
        } finally {
            inFlight.set(false);
        }
    }

    /** Returns whether the latest check found no progress, which may be the beginning of a stall. */
    public boolean isSlow() {
        return withoutProgress.isPositive();
    }

    /** Returns the time since storage was last known to work; empty until it has made no progress for the whole timeout. */
    public Optional<Duration> stalledFor() {
        return Optional.of(withoutProgress)
                .filter(time -> time.compareTo(timeout) >= 0)
                .map(progressAge::plus);
    }

    /** Returns that storage has stalled, or else that the last probe write failed; empty if storage works. */
    public Optional<NodeProblem> problem() {
        return stalledFor()
                .map(time -> new NodeProblem(
                        NodeProblem.Type.STORAGE_STALLED,
                        "has completed no write to storage for " + time.toSeconds() + " s"))
                .or(() -> writeError.map(error ->
                        new NodeProblem(NodeProblem.Type.TASK_FAILING, "cannot write to its storage: " + error)));
    }
}
