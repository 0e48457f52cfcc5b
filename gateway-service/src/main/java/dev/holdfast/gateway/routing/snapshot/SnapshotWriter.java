package dev.holdfast.gateway.routing.snapshot;

import dev.holdfast.api.feed.RoutingState;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.TimeGauge;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/**
 * Writes the latest routing state to disk when it changes, at most twice per second, so that a burst of changes causes
 * two writes. A failed write is logged, counted and retried, and does not affect routing.
 */
public final class SnapshotWriter implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(SnapshotWriter.class);

    private static final Duration MIN_WRITE_INTERVAL = Duration.ofMillis(500);

    /** Causes such as a full disk do not clear quickly. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    private static final Duration KEY_CHECK_INTERVAL = Duration.ofSeconds(5);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    private final SnapshotFile file;
    private final InstantSource clock;
    private final ScheduledExecutorService executor;
    private final Counter failures;
    private final AtomicReference<@Nullable RoutingState> pending = new AtomicReference<>();
    private volatile @Nullable Instant writtenAt;

    /** @param executor a single-threaded executor, which is shut down on close */
    public SnapshotWriter(
            SnapshotFile file, InstantSource clock, ScheduledExecutorService executor, MeterRegistry meters) {
        this.file = file;
        this.clock = clock;
        this.executor = executor;
        this.failures = Counter.builder("holdfast.gateway.snapshot.failures")
                .description("Failed snapshot writes")
                .register(meters);
        TimeGauge.builder("holdfast.gateway.snapshot.age", this::snapshotAgeSeconds, TimeUnit.SECONDS)
                .description("Time since the snapshot was last written; absent before the first write")
                .register(meters);
    }

    private Number snapshotAgeSeconds() {
        Instant written = writtenAt;
        return written == null
                ? Double.NaN
                : Duration.between(written, clock.instant()).toMillis() / 1000.0;
    }

    /** Schedules a write of the state. Does not block. */
    public void submit(RoutingState state) {
        if (pending.getAndSet(state) == null) {
            var _ = executor.schedule(this::write, untilNextWrite().toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Also writes the current state whenever the gateway's token has been rotated. */
    public void rewriteAfterTokenRotation(Supplier<RoutingState> current) {
        long millis = KEY_CHECK_INTERVAL.toMillis();
        var _ = executor.scheduleWithFixedDelay(
                () -> rewriteIfKeyIsOutdated(current), millis, millis, TimeUnit.MILLISECONDS);
    }

    /** A pending write will use the new key in any case. */
    void rewriteIfKeyIsOutdated(Supplier<RoutingState> current) {
        if (file.hasOutdatedKey() && pending.compareAndSet(null, current.get())) {
            write();
        }
    }

    /** An isolated change is written immediately, because unwritten state is lost if the process is killed. */
    private Duration untilNextWrite() {
        Instant written = writtenAt;
        if (written == null) {
            return Duration.ZERO;
        }
        Duration remaining = MIN_WRITE_INTERVAL.minus(Duration.between(written, clock.instant()));
        boolean clockWasSetBack = remaining.compareTo(MIN_WRITE_INTERVAL) > 0;
        return remaining.isNegative() || clockWasSetBack ? Duration.ZERO : remaining;
    }

    private void write() {
        RoutingState state = pending.getAndSet(null);
        if (state == null) {
            return;
        }
        try {
            Instant now = clock.instant();
            file.write(state, now);
            writtenAt = now;
        } catch (IOException | JacksonException e) {
            failures.increment();
            log.error(
                    "Cannot write the snapshot of revision {}; the previous snapshot is retained", state.revision(), e);
            scheduleRetry(state);
        }
    }

    /** Does nothing if a newer state is pending, because its write is already scheduled. */
    private void scheduleRetry(RoutingState state) {
        if (!executor.isShutdown() && pending.compareAndSet(null, state)) {
            var _ = executor.schedule(this::write, RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    /** Waits for a pending write to complete. */
    @Override
    public void close() {
        executor.shutdown();
        try {
            if (!executor.awaitTermination(CLOSE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                log.warn("Timed out waiting for the snapshot write; the snapshot may be out of date");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
