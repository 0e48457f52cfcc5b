package dev.holdfast.gateway.routing.feed;

import dev.holdfast.api.feed.RoutingPoll;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.api.feed.RoutingUpdate;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the routing feed of two control replicas at a time, so that the loss of one delays no update, and notifies
 * listeners of each new state, one state at a time. While no replica responds, the state is unchanged. Thread-safe. See
 * ADR 40.
 */
public final class RoutingFeedClient implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(RoutingFeedClient.class);

    private static final int SOURCES = 2;
    private static final Duration TIMEOUT = RoutingPoll.HOLD.multipliedBy(2);

    /** Applies after a read timeout, so that the gateway makes progress even if all replicas are slow. */
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration RETRY_DELAY = Duration.ofMillis(250);
    private static final Duration RECENT_FAILURE = Duration.ofMinutes(1);

    private final String gatewayId;
    private final FeedTransport transport;
    private final ThreadFactory threads;
    private final LongSupplier nanoClock;
    private final List<Consumer<RoutingState>> listeners = new CopyOnWriteArrayList<>();
    private final Set<URI> connected = ConcurrentHashMap.newKeySet();
    private volatile RoutingState state;
    private volatile boolean ignoresEmptyStore;
    private volatile Optional<Instant> observersSilentSince = Optional.empty();

    // Guarded by this.
    private final FeedState feed;
    private final Set<URI> claimed = new HashSet<>();
    private final Map<URI, Failure> failures = new HashMap<>();
    private final Map<URI, Instant> reportedSilence = new HashMap<>();
    private volatile boolean closed;

    /** @param responded whether the replica sent an error response, as it does while the store fails over */
    private record Failure(long atNanos, String reason, boolean readTimedOut, boolean responded) {}

    /**
     * Creates the client.
     *
     * @param gatewayId identifies this gateway in acknowledgments
     * @param initial the snapshot from disk, or {@link RoutingState#EMPTY}
     * @param threads creates one daemon thread per source, which may outlive {@link #close} by one poll
     */
    public RoutingFeedClient(
            String gatewayId,
            FeedTransport transport,
            RoutingState initial,
            ThreadFactory threads,
            LongSupplier nanoClock) {
        this.gatewayId = gatewayId;
        this.transport = transport;
        this.state = initial;
        this.feed = new FeedState(initial, nanoClock);
        this.threads = threads;
        this.nanoClock = nanoClock;
    }

    /** Adds a listener. It must return quickly, because no update is applied or acknowledged while it runs. */
    public void onChange(Consumer<RoutingState> listener) {
        listeners.add(listener);
    }

    public void start() {
        for (int i = 0; i < SOURCES; i++) {
            threads.newThread(this::run).start();
        }
    }

    /** Returns the latest known state, which is the initial state until a replica has responded. */
    public RoutingState state() {
        return state;
    }

    /** Returns whether the gateway is following a replica that reaches the store, and that store is not a lost one. */
    public boolean isConnected() {
        return !connected.isEmpty() && !ignoresEmptyStore;
    }

    /** Returns the last heartbeat of any observer, if a replica last reported that none is running. */
    public Optional<Instant> observersSilentSince() {
        return observersSilentSince;
    }

    /** Stops polling. No listener is called after this method returns. */
    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
    }

    private void run() {
        try {
            while (!closed) {
                claim(transport.addresses()).ifPresent(this::follow);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Claims the first replica without a recent failure, if possible on another host than the other source, or else the
     * one that failed first. Pauses if none is due.
     */
    private synchronized Optional<URI> claim(List<URI> addresses) throws InterruptedException {
        long now = nanoClock.getAsLong();
        failures.values().removeIf(failure -> now - failure.atNanos() > RECENT_FAILURE.toNanos());
        // A replica in a lost site holds a source until its timeout, so the other is kept for those that respond.
        boolean needsRunningReplica = connected.isEmpty()
                && claimed.stream().anyMatch(address -> !hasResponded(address))
                && addresses.stream().anyMatch(this::hasResponded);
        Optional<URI> next = addresses.stream()
                .filter(address -> !needsRunningReplica || hasResponded(address))
                .filter(address -> !claimed.contains(address) && sinceFailure(address, now) >= RETRY_DELAY.toNanos())
                .max(Comparator.<URI>comparingLong(address -> sinceFailure(address, now))
                        .thenComparing(address -> claimed.stream().noneMatch(other -> isSameHost(other, address))));
        next.ifPresent(claimed::add);
        if (next.isEmpty()) {
            pause(now + RETRY_DELAY.toNanos());
        }
        return next;
    }

    private static boolean isSameHost(URI first, URI second) {
        return Objects.equals(first.getHost(), second.getHost());
    }

    private boolean hasResponded(URI address) {
        Failure failure = failures.get(address);
        return failure != null && failure.responded();
    }

    private void pause(long deadline) throws InterruptedException {
        while (!closed && deadline - nanoClock.getAsLong() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadline - nanoClock.getAsLong());
        }
    }

    private long sinceFailure(URI address, long now) {
        Failure failure = failures.get(address);
        return failure == null ? Long.MAX_VALUE : now - failure.atNanos();
    }

    private void follow(URI source) {
        try {
            while (!closed) {
                poll(source);
            }
        } catch (IOException | RuntimeException e) {
            release(source, e);
        }
    }

    private void poll(URI source) throws IOException {
        RoutingState applied;
        FeedState.Position position;
        Duration timeout;
        synchronized (this) {
            applied = state;
            position = feed.position(source);
            Failure failure = failures.get(source);
            timeout = failure != null && failure.readTimedOut() ? RETRY_TIMEOUT : TIMEOUT;
        }
        RoutingPoll poll = new RoutingPoll(
                gatewayId,
                applied.revision(),
                position.stream(),
                position.state().revision());
        transport.send(source, poll, timeout, update -> {
            accept(source, update, applied);
            // Changes end the response, and reading that end keeps the connection open for the next poll.
            return update.snapshot()
                    || !update.state().revision().equals(poll.after())
                    || (timeout.equals(TIMEOUT) && isCurrent(source, position, applied));
        });
    }

    /** Returns whether a new poll would be the same as the one that was sent with these values. */
    private synchronized boolean isCurrent(URI source, FeedState.Position position, RoutingState applied) {
        return !closed && state.equals(applied) && feed.position(source).equals(position);
    }

    private synchronized void accept(URI source, RoutingUpdate update, RoutingState appliedAtPoll) {
        if (closed) {
            return;
        }
        feed.accept(source, update, appliedAtPoll).ifPresent(this::publish);
        if (feed.ignoresEmptyStore() && !ignoresEmptyStore) {
            log.warn(
                    "The store is empty; routing by revision {} until something is imported or declared",
                    state.revision());
        }
        ignoresEmptyStore = feed.ignoresEmptyStore();
        // The replicas notice a change at different times, so following the latest response would flap.
        reportedSilence.compute(source, (_, _) -> update.observersSilentSince().orElse(null));
        observersSilentSince = reportedSilence.values().stream().max(Comparator.naturalOrder());
        failures.remove(source);
        if (connected.add(source)) {
            log.info(
                    "Following the routing feed of {} from revision {}",
                    source,
                    update.state().revision());
        }
    }

    private void publish(RoutingState next) {
        if (!next.revision().isAfter(state.revision())) {
            log.warn("The store was rolled back; replacing revision {} with {}", state.revision(), next.revision());
        }
        state = next;
        for (Consumer<RoutingState> listener : listeners) {
            try {
                listener.accept(next);
            } catch (RuntimeException e) {
                log.error("A listener failed on revision {}; continuing with the other listeners", next.revision(), e);
            }
        }
    }

    private synchronized void release(URI source, Exception cause) {
        claimed.remove(source);
        connected.remove(source);
        reportedSilence.remove(source);
        feed.forget(source);
        boolean readTimedOut = cause instanceof SocketTimeoutException;
        Failure failure = new Failure(
                nanoClock.getAsLong(),
                cause.toString(),
                readTimedOut,
                cause instanceof FeedTransport.ErrorResponseException);
        Failure previous = failures.put(source, failure);
        if (!closed && (previous == null || !previous.reason().equals(failure.reason()))) {
            log.warn(
                    "Cannot poll the routing feed of {} at revision {}: {}",
                    source,
                    state.revision(),
                    failure.reason());
        }
    }
}
