package dev.holdfast.gateway.tcp;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.gateway.tcp.route.ListenerId;
import dev.holdfast.gateway.tcp.route.TcpRoute;
import dev.holdfast.gateway.tcp.route.TcpTarget;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.policy.Listeners;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One listener of a cluster: its route and its sessions, independent of the port number. Thread-safe.
 *
 * <p>While the nodes refuse connections, one session retries on behalf of all held sessions. Independent retries by
 * thousands of sessions would overload the gateway and a primary that is starting. If it is uncertain whether the
 * primary accepts clients, its agent is probed first.
 */
final class TcpListener {

    private static final Logger log = LoggerFactory.getLogger(TcpListener.class);

    /** Short compared to any failover, and ten attempts per second cause negligible load. */
    static final Duration RETRY_INTERVAL = Duration.ofMillis(100);

    /** The delay between readiness probes during a promotion. Short, because all clients are waiting. */
    private static final Duration PROMOTION_POLL_INTERVAL = Duration.ofMillis(20);

    /**
     * Dependencies of a listener.
     *
     * @param onConnectFailure called for each node that could not be connected to
     * @param counter counts the connections to each node
     * @param primaryProbe probes whether the primary accepts clients
     * @param timer schedules repeated probes
     * @param clock monotonic, in nanoseconds
     */
    record ListenerContext(
            NodeConnector connector,
            Consumer<NodeId> onConnectFailure,
            NodeConnectionCounter counter,
            PrimaryProbe primaryProbe,
            ScheduledExecutorService timer,
            LongSupplier clock) {}

    private final ListenerId id;
    private final ConnectionCounter connectionCounter;
    private final ListenerContext context;
    private final ListenerMeters meters;
    private final Set<TcpSession> sessions = ConcurrentHashMap.newKeySet();
    private final Map<TcpTarget, Integer> connectionsByTarget = new ConcurrentHashMap<>();
    private final AtomicInteger turn = new AtomicInteger();
    private final AtomicBoolean backingOff = new AtomicBoolean();
    private final PrimaryReadinessGate readinessGate = new PrimaryReadinessGate();
    private final AtomicBoolean probeInFlight = new AtomicBoolean();
    private volatile TcpRoute route;
    private Optional<TcpRoute> confirmedPromotion = Optional.empty();
    private volatile Listeners limits;
    private volatile boolean closed;

    /** @param connectionCounter shared by all listeners of the cluster */
    TcpListener(
            ListenerId id,
            ConnectionCounter connectionCounter,
            ListenerContext context,
            ListenerMeters meters,
            TcpRoute route,
            Listeners limits) {
        this.id = id;
        this.connectionCounter = connectionCounter;
        this.context = context;
        this.meters = meters;
        this.route = route;
        this.limits = limits;
        awaitPromotion(route);
    }

    ListenerId id() {
        return id;
    }

    /** Applies a new route and new limits to both new and established connections. */
    void update(TcpRoute newer, Listeners newerLimits) {
        boolean isSameRoute;
        synchronized (this) {
            TcpRoute next = confirmedPromotion
                    .filter(newer::equals)
                    .flatMap(TcpRoute::afterPromotion)
                    .orElse(newer);
            isSameRoute = next.equals(route);
            if (isSameRoute && newerLimits.equals(limits)) {
                return;
            }
            limits = newerLimits;
            applyRoute(next);
        }
        if (!isSameRoute) {
            awaitPromotion(newer);
        }
    }

    private void applyRoute(TcpRoute next) {
        Optional<AgentAddress> agent = route.agent();
        boolean routeChanged = !next.equals(route);
        route = next;
        if (routeChanged) {
            logSuperseded(next);
            backingOff.set(false);
            if (!agent.equals(next.agent())) {
                readinessGate.reset();
            }
        }
        // Set the route first, so that every session that has read the old route is notified.
        sessions.forEach(TcpSession::onListenerChanged);
    }

    /** Polls the agent of a node that is being promoted, which knows before the store that it accepts clients. */
    private void awaitPromotion(TcpRoute promoting) {
        Optional<AgentAddress> agent = promoting.afterPromotion().flatMap(TcpRoute::agent);
        if (agent.isEmpty() || closed || !promoting.equals(route)) {
            return;
        }
        context.primaryProbe().awaitReady(agent.get(), result -> {
            if (result == PrimaryProbe.Result.READY) {
                confirmPromotion(promoting);
            } else {
                var _ = context.timer()
                        .schedule(
                                () -> awaitPromotion(promoting),
                                PROMOTION_POLL_INTERVAL.toMillis(),
                                TimeUnit.MILLISECONDS);
            }
        });
    }

    /** Routes to the promoted node, even before the store confirms it. Does nothing if the route has changed. */
    private synchronized void confirmPromotion(TcpRoute promoted) {
        if (promoted.equals(route)) {
            confirmedPromotion = Optional.of(promoted);
            promoted.afterPromotion().ifPresent(this::applyRoute);
        }
    }

    private void logSuperseded(TcpRoute newer) {
        long superseded = sessions.stream()
                .map(TcpSession::connectedTarget)
                .flatMap(Optional::stream)
                .filter(target -> !newer.allowsExisting(target))
                .count();
        if (superseded > 0) {
            log.info("The {} is closing {} connections: {}", id, superseded, newer.explanation());
        }
    }

    /** Closes all current sessions, and any that are accepted later. */
    void close() {
        closed = true;
        sessions.forEach(TcpSession::onListenerChanged);
        meters.removeAll();
    }

    /** Returns the close cause for a session whose node the route no longer allows. */
    CloseCause supersededCause() {
        return switch (id.kind()) {
            case READ_WRITE -> CloseCause.EPOCH;
            case READ_ONLY -> CloseCause.INELIGIBLE;
        };
    }

    // Methods that sessions call, each on its own event loop.

    /** Registers the session. Returns false if the cluster has reached its connection limit. */
    boolean tryRegister(TcpSession session) {
        if (!connectionCounter.tryAcquire(limits.maxConnections())) {
            meters.recordRefusedOnAccept(RefuseCause.LIMIT);
            return false;
        }
        meters.recordHeld();
        sessions.add(session);
        return true;
    }

    void onRefused(TcpSession session, RefuseCause cause) {
        unregister(session);
        meters.recordRefused(cause);
    }

    void onEstablished(long waitedNanos) {
        meters.recordEstablished(waitedNanos);
        if (backingOff.compareAndSet(true, false)) {
            notifyHeldSessions();
        }
    }

    void onClosed(TcpSession session, CloseCause cause) {
        unregister(session);
        meters.recordClosed(cause);
    }

    private void unregister(TcpSession session) {
        sessions.remove(session);
        connectionCounter.release();
    }

    boolean isClosed() {
        return closed;
    }

    TcpRoute route() {
        return route;
    }

    Listeners limits() {
        return limits;
    }

    NodeConnector connector() {
        return context.connector();
    }

    long now() {
        return context.clock().getAsLong();
    }

    /**
     * Selects a node, and counts a connection to it until {@link #releaseTarget} is called. The count is taken while
     * the selecting route is still current, so that a node gets no new connection once a route excludes it.
     */
    Optional<TcpTarget> chooseTarget(Set<TcpTarget> tried) {
        while (true) {
            TcpRoute before = route;
            Optional<TcpTarget> choice =
                    before.choose(tried, target -> connectionsByTarget.getOrDefault(target, 0), turn.getAndIncrement());
            choice.ifPresent(this::acquireTarget);
            if (before.equals(route)) {
                return choice;
            }
            choice.ifPresent(this::releaseTarget);
        }
    }

    private void acquireTarget(TcpTarget target) {
        connectionsByTarget.merge(target, 1, Integer::sum);
        context.counter().increment(target.node());
    }

    void releaseTarget(TcpTarget target) {
        context.counter().decrement(target.node());
        connectionsByTarget.computeIfPresent(target, (key, count) -> count == 1 ? null : count - 1);
    }

    void onConnectFailed(TcpTarget target, Throwable failure) {
        log.debug("The {} cannot connect to {}", id, target, failure);
        context.onConnectFailure().accept(target.node());
        if (hasAgentFor(target)) {
            readinessGate.close(now());
        }
    }

    /** Called when the node has closed a connection before the client did. */
    void onClosedByNode(TcpTarget target, long lastClientDataAt) {
        if (hasAgentFor(target)) {
            readinessGate.onNodeDisconnect(now(), lastClientDataAt);
        }
    }

    /** Returns whether the route has an agent that can be probed for this node. */
    private boolean hasAgentFor(TcpTarget target) {
        TcpRoute now = route;
        return now.agent().isPresent() && now.allowsExisting(target);
    }

    /**
     * Probes whether the primary accepts clients. New connections are held while it does not. A node that is still
     * being promoted is not probed, because a negative result is expected.
     */
    void probePrimary() {
        TcpRoute probed = route;
        if (probed.afterPromotion().isPresent()) {
            return;
        }
        probed.agent().filter(agent -> probeInFlight.compareAndSet(false, true)).ifPresent(agent -> {
            long probedAt = now();
            context.primaryProbe().probe(agent, result -> {
                probeInFlight.set(false);
                if (probed.agent().equals(route.agent())) {
                    readinessGate.onProbeResult(probedAt, result != PrimaryProbe.Result.NOT_READY);
                }
                if (isBackingOffFromNodes() && !isReadinessUnconfirmed()) {
                    retryWithOneSession();
                }
            });
        });
    }

    /** Returns whether new connections must wait for a readiness probe. */
    boolean isReadinessUnconfirmed() {
        return readinessGate.isClosed();
    }

    // Backoff while the nodes refuse connections.

    boolean isBackingOffFromNodes() {
        return backingOff.get();
    }

    /** Starts the shared retry, because every node has refused a session or may not accept clients. */
    void onRefused(EventLoop loop) {
        if (backingOff.compareAndSet(false, true)) {
            scheduleRetry(loop);
        }
    }

    private void scheduleRetry(EventLoop loop) {
        var _ = loop.schedule(() -> retry(loop), RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void retry(EventLoop loop) {
        if (!backingOff.get()) {
            return;
        }
        boolean connecting = sessions.stream().anyMatch(TcpSession::isConnecting);
        if (!connecting) {
            if (sessions.stream().noneMatch(TcpSession::isHeld)) {
                backingOff.set(false);
                // A session may have started waiting in the meantime.
                notifyHeldSessions();
                return;
            }
            if (isReadinessUnconfirmed()) {
                probePrimary();
            } else {
                retryWithOneSession();
            }
        }
        scheduleRetry(loop);
    }

    /** Lets one held session test whether a node accepts connections again. */
    private void retryWithOneSession() {
        sessions.stream().filter(TcpSession::isHeld).findAny().ifPresent(TcpSession::attemptConnect);
    }

    private void notifyHeldSessions() {
        sessions.stream().filter(TcpSession::isHeld).forEach(TcpSession::onListenerChanged);
    }
}
