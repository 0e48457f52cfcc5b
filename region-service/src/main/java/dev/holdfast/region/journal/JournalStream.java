package dev.holdfast.region.journal;

import dev.holdfast.api.JournalEventView;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.authentication.TokenIntrospector;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.http.MediaType;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/**
 * Streams the journal to one client. Buffers at most one batch, so a slow client applies backpressure; the write
 * timeout of the server disconnects a stalled client.
 */
final class JournalStream {

    private static final Logger log = LoggerFactory.getLogger(JournalStream.class);

    private static final int BATCH_SIZE = 200;

    private static final long RECONNECT_MILLIS = 1_000;

    private static final long STORE_RETRY_MILLIS = 1_000;

    private final ClusterStateStore store;
    private final JournalSettings settings;
    private final LongSupplier nanoClock;
    private final JournalFilter filter;
    private final ClusterAccess access;
    private final Optional<BooleanSupplier> isRevoked =
            TokenIntrospector.revocationOf(SecurityContextHolder.getContext().getAuthentication());
    private final SseEmitter emitter;
    private final CountDownLatch ended = new CountDownLatch(1);
    private Revision position;
    private long sentAt;

    /** Call it on the thread of the request, whose token it keeps checking. */
    JournalStream(
            ClusterStateStore store,
            JournalSettings settings,
            LongSupplier nanoClock,
            JournalFilter filter,
            ClusterAccess access,
            Revision start,
            SseEmitter emitter) {
        this.store = store;
        this.settings = settings;
        this.nanoClock = nanoClock;
        this.filter = filter;
        this.access = access;
        this.position = start;
        this.emitter = emitter;
        emitter.onCompletion(ended::countDown);
        emitter.onError(_ -> ended.countDown());
    }

    /** Closes the response immediately. {@link #run} returns within one heartbeat interval. */
    void end() {
        if (ended.getCount() > 0) {
            ended.countDown();
            try {
                emitter.complete();
            } catch (IllegalStateException e) {
                // Tomcat has already ended the response, because the client disconnected.
                log.debug("The journal stream had already ended", e);
            }
        }
    }

    /** Sends events until the stream ends. */
    void run() {
        long start = nanoClock.getAsLong();
        try {
            // The first bytes make the server send the headers.
            send(SseEmitter.event().reconnectTime(RECONNECT_MILLIS).comment("journal"));
            while (!hasEnded()
                    && nanoClock.getAsLong() - start
                            < settings.maxStreamDuration().toNanos()) {
                sendNewEvents();
            }
        } catch (IOException e) {
            // After a failed write, Tomcat ends the response and reuses its objects, so it must not be completed here.
            ended.countDown();
            log.debug("journal stream client disconnected at revision {}", position, e);
        } catch (RuntimeException e) {
            log.error("journal stream failed at revision {}; the client can resume from there", position, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            end();
        }
    }

    private void sendNewEvents() throws IOException, InterruptedException {
        try {
            Revision newest = store.awaitChangeAfter(position, timeUntilHeartbeat());
            if (isRevoked.filter(BooleanSupplier::getAsBoolean).isPresent()) {
                end();
            }
            if (hasEnded()) {
                return;
            }
            if (!newest.equals(position)) {
                send(store.read(this::readNextBatch));
            }
        } catch (StoreUnavailableException e) {
            ended.await(STORE_RETRY_MILLIS, TimeUnit.MILLISECONDS);
        }
        // A heartbeat is also due when events keep arriving but the filter excludes all of them.
        if (!timeUntilHeartbeat().isPositive()) {
            sendHeartbeat();
        }
    }

    private Duration timeUntilHeartbeat() {
        return settings.heartbeat().minusNanos(nanoClock.getAsLong() - sentAt);
    }

    /** The events after the current position. {@code events} is empty if some of them are no longer available. */
    private record Batch(
            Optional<List<JournalEvent>> events, Revision newest, Predicate<Optional<ClusterId>> allowed) {}

    private Batch readNextBatch(StateView view) {
        Revision newest = view.revision();
        // A store that was restored from a backup can be behind the position of the client.
        boolean storeIsBehind = position.isAfter(newest);
        return new Batch(
                storeIsBehind ? Optional.empty() : view.eventsAfter(position, BATCH_SIZE), newest, access.filter(view));
    }

    private void send(Batch batch) throws IOException {
        if (batch.events().isEmpty()) {
            Map<String, Long> gap = Map.of(
                    "after", position.value(), "resumesAfter", batch.newest().value());
            send(SseEmitter.event().id(batch.newest().toString()).name("gap").data(gap, MediaType.APPLICATION_JSON));
            position = batch.newest();
            return;
        }
        for (JournalEvent event : batch.events().get()) {
            if (filter.matches(event) && batch.allowed().test(event.entry().cluster())) {
                send(SseEmitter.event()
                        .id(event.revision().toString())
                        .name("journal")
                        .data(JournalEventView.of(event), MediaType.APPLICATION_JSON));
            }
            position = event.revision();
        }
    }

    /** Also reports the current position, which advances past events that the filter excludes. */
    private void sendHeartbeat() throws IOException {
        send(SseEmitter.event().id(position.toString()).comment("alive"));
    }

    private void send(SseEmitter.SseEventBuilder event) throws IOException {
        try {
            emitter.send(event);
        } catch (IllegalStateException e) {
            throw new IOException("the response has already completed", e);
        }
        sentAt = nanoClock.getAsLong();
    }

    private boolean hasEnded() {
        return ended.getCount() == 0;
    }
}
