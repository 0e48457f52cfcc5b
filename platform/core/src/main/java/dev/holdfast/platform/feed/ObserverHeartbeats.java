package dev.holdfast.platform.feed;

import dev.holdfast.model.health.Observer;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches the heartbeats of the observers, which change no revision and so are not in the cluster state. The cache keeps
 * aging while the store cannot be read, so observers are never assumed to run. Thread-safe.
 */
final class ObserverHeartbeats {

    private static final Logger log = LoggerFactory.getLogger(ObserverHeartbeats.class);

    static final Duration REFRESH_INTERVAL = Duration.ofSeconds(5);

    private final ClusterStateStore store;
    private final LongSupplier nanoClock;

    // Guarded by this.
    private List<Observer> observers = List.of();
    private Instant storeTime = Instant.EPOCH;
    private long readAtNanos;
    private long attemptedAtNanos;
    private boolean refreshing;

    ObserverHeartbeats(ClusterStateStore store, LongSupplier nanoClock) {
        this.store = store;
        this.nanoClock = nanoClock;
        this.attemptedAtNanos = nanoClock.getAsLong();
    }

    /** Reads the heartbeats in the caller's transaction. */
    void read(StateView view) {
        List<Observer> current = view.observers();
        Instant now = view.now();
        synchronized (this) {
            observers = current;
            storeTime = now;
            readAtNanos = nanoClock.getAsLong();
            attemptedAtNanos = readAtNanos;
        }
    }

    /** Starts a read if one is due. Does not wait for it, because a slow store must not delay a routing update. */
    synchronized void refreshIfDue() {
        long now = nanoClock.getAsLong();
        if (!refreshing && now - attemptedAtNanos >= REFRESH_INTERVAL.toNanos()) {
            refreshing = true;
            attemptedAtNanos = now;
            Thread.ofVirtual().name("observer-heartbeats").start(this::refresh);
        }
    }

    private void refresh() {
        try {
            store.read(view -> {
                read(view);
                return true;
            });
        } catch (StoreException e) {
            log.warn("Cannot read the heartbeats of the observers: {}", e.getMessage());
        } finally {
            synchronized (this) {
                refreshing = false;
            }
        }
    }

    /** See {@link Observer#allSilentSince}. */
    synchronized Optional<Instant> allSilentSince() {
        return Observer.allSilentSince(observers, storeTime.plusNanos(nanoClock.getAsLong() - readAtNanos));
    }
}
