package dev.holdfast.region.journal;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.function.LongSupplier;
import org.springframework.context.SmartLifecycle;
import org.springframework.stereotype.Component;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * Manages the open journal streams of this replica. Limits their number, runs each on its own thread, and closes all of
 * them on shutdown.
 */
@Component
final class JournalStreamManager implements SmartLifecycle {

    private final ClusterStateStore store;
    private final JournalSettings settings;
    private final ThreadFactory threads =
            Thread.ofVirtual().name("journal-stream-", 0).factory();
    private final LongSupplier nanoClock;
    private final Semaphore permits;
    private final Set<JournalStream> open = ConcurrentHashMap.newKeySet();
    private volatile boolean running;

    JournalStreamManager(
            ClusterStateStore store, JournalSettings settings, LongSupplier nanoClock, MeterRegistry meters) {
        this.store = store;
        this.settings = settings;

        this.nanoClock = nanoClock;
        this.permits = new Semaphore(settings.maxStreams());
        Gauge.builder("holdfast.journal.streams", this::openStreamCount)
                .description("Number of open journal streams on this replica")
                .register(meters);
    }

    /** Opens a stream that starts after revision {@code after}, or at the current revision if that is empty. */
    SseEmitter open(JournalFilter filter, Optional<Revision> after) {
        Revision start = after.orElseGet(() -> store.read(StateView::revision));
        if (!running) {
            throw new ProblemException(
                    ProblemCode.SERVICE_UNAVAILABLE, "This replica is shutting down; retry the request.");
        }
        if (!permits.tryAcquire()) {
            throw new ProblemException(
                    ProblemCode.TOO_MANY_REQUESTS,
                    "This replica has reached its limit of " + settings.maxStreams()
                            + " journal streams; retry later or raise holdfast.region.journal.max-streams.");
        }
        // The stream enforces its own maximum duration, because a container timeout would end it with an error.
        SseEmitter emitter = new SseEmitter(0L);
        JournalStream stream =
                new JournalStream(store, settings, nanoClock, filter, ClusterAccess.current(), start, emitter);
        open.add(stream);
        threads.newThread(() -> {
                    try {
                        stream.run();
                    } finally {
                        open.remove(stream);
                        permits.release();
                    }
                })
                .start();
        if (!running) {
            stream.end();
        }
        return emitter;
    }

    int openStreamCount() {
        return open.size();
    }

    @Override
    public void start() {
        running = true;
    }

    /** Runs in the default lifecycle phase, before the web server waits for in-flight requests. */
    @Override
    public void stop() {
        running = false;
        open.forEach(JournalStream::end);
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
