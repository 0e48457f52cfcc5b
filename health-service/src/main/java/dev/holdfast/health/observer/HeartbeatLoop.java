package dev.holdfast.health.observer;

import dev.holdfast.health.publication.OpinionPublisher;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.platform.store.ObserverRegistry;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;

/**
 * Sends this observer's heartbeat, and triggers a reconciliation of all verdicts when the response shows that the
 * voters have changed. The loop survives all store failures.
 */
final class HeartbeatLoop implements Disposable {

    private static final Logger log = LoggerFactory.getLogger(HeartbeatLoop.class);

    private static final Duration INTERVAL = Duration.ofSeconds(1);

    /** A periodic resync covers missed changes and a store that was restored from a backup. */
    private static final int HEARTBEATS_PER_RESYNC = 30;

    private final ObserverSettings settings;
    private final ObserverRegistry registry;
    private final OpinionPublisher publisher;
    private final Consumer<List<Observer>> onVotersChanged;
    private final Scheduler worker;
    private Map<ObserverId, Vote> voters = Map.of();
    private long heartbeatCount;
    private boolean failing;
    private volatile boolean closed;

    /** @param onVotersChanged receives all observers whenever the voters change */
    HeartbeatLoop(
            ObserverSettings settings,
            ObserverRegistry registry,
            OpinionPublisher publisher,
            Consumer<List<Observer>> onVotersChanged,
            Scheduler worker) {
        this.settings = settings;
        this.registry = registry;
        this.publisher = publisher;
        this.onVotersChanged = onVotersChanged;
        this.worker = worker;
    }

    void start() {
        worker.schedule(this::run);
    }

    @Override
    public void dispose() {
        closed = true;
    }

    private void run() {
        if (closed) {
            return;
        }
        try {
            sendHeartbeat();
            failing = false;
        } catch (StoreUnavailableException e) {
            if (!failing) {
                log.warn("could not send the observer heartbeat: the cluster-state store is unreachable", e);
            }
            failing = true;
        } catch (RuntimeException e) {
            failing = true;
            log.error("observer heartbeat failed; retrying", e);
        } finally {
            if (!closed) {
                worker.schedule(this::run, INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            }
        }
    }

    private void sendHeartbeat() {
        List<Observer> observers = registry.heartbeat(settings.id(), settings.location(), settings.declared());
        observers.stream()
                .filter(observer -> observer.id().equals(settings.id()))
                .forEach(own -> publisher.onStoredIsolation(own.isolated()));
        publisher.onHeartbeat(observers);
        Map<ObserverId, Vote> currentVoters = observers.stream()
                .filter(Observer::live)
                .collect(Collectors.toUnmodifiableMap(
                        Observer::id, observer -> new Vote(observer.canVote(), observer.declaredObservers())));
        boolean votersChanged = !currentVoters.equals(voters);
        voters = currentVoters;
        if (votersChanged) {
            onVotersChanged.accept(observers);
            publisher.requestReconcile();
        } else if (++heartbeatCount % HEARTBEATS_PER_RESYNC == 0) {
            publisher.requestResync();
        }
    }

    private record Vote(boolean votes, int declared) {}
}
