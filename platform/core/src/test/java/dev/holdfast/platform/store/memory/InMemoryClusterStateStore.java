package dev.holdfast.platform.store.memory;

import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.NodeHeartbeats;
import dev.holdfast.platform.store.NodeHeartbeats.Heartbeat;
import dev.holdfast.platform.store.ObserverRegistry;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreRetention;
import dev.holdfast.platform.store.StoreUnavailableException;
import dev.holdfast.platform.store.TransactionAbortedException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.SQLNonTransientConnectionException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * An in-memory cluster-state store for tests, with the same contract and an injected clock. Only
 * {@link #awaitChangeAfter} waits in real time. {@link #startOutage} and {@link #endOutage} simulate an outage.
 */
public final class InMemoryClusterStateStore
        implements ClusterStateStore, Leases, ObserverRegistry, NodeHeartbeats, StoreRetention {

    public static final Duration OBSERVER_TTL = Duration.ofSeconds(5);

    /** Two round trips to another region, which a write needs. */
    private static final Duration DISTANT_CALL = Duration.ofMillis(60);

    private static final Duration MAX_CHANGE_DURATION = Duration.ofSeconds(3);

    private volatile boolean distant;
    private final AtomicLong distantCalls = new AtomicLong();

    private final InstantSource clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private Tables committed = new Tables();
    private boolean unavailable;
    private long connectionCount = 1;
    private final ThreadLocal<Boolean> inTransaction = ThreadLocal.withInitial(() -> false);

    public InMemoryClusterStateStore(InstantSource clock) {
        this.clock = clock;
    }

    /** Makes all subsequent calls fail as if the store were unreachable. */
    public void startOutage() {
        withLock(() -> {
            unavailable = true;
            changed.signalAll();
            return true;
        });
    }

    /** Ends the outage that {@link #startOutage} started. All committed data is retained. */
    public void endOutage() {
        withLock(() -> {
            unavailable = false;
            return ++connectionCount;
        });
    }

    @Override
    public <T> T read(Function<? super StateView, ? extends T> query) {
        Tables snapshot = ifAvailable(() -> committed);
        try (MemoryView view = new MemoryView(snapshot, now(), OBSERVER_TTL)) {
            return applyInTransaction(query, view);
        }
    }

    @Override
    public <T> T change(Function<? super StateChange, ? extends T> work) {
        List<Runnable> afterCommit = new ArrayList<>();
        T result = ifAvailable(() -> {
            Tables copy = committed.copy();
            T applied = apply(work, copy, afterCommit);
            committed = copy;
            changed.signalAll();
            return applied;
        });
        afterCommit.forEach(Runnable::run);
        return result;
    }

    @Override
    public <T> T dryRun(Function<? super StateChange, ? extends T> work) {
        return ifAvailable(() -> apply(work, committed.copy(), new ArrayList<>()));
    }

    private <T> T apply(Function<? super StateChange, ? extends T> work, Tables copy, List<Runnable> afterCommit) {
        try (MemoryChange change = new MemoryChange(copy, now(), OBSERVER_TTL, afterCommit)) {
            return applyInTransaction(work, distant ? withRoundTrips(change) : change);
        }
    }

    /** Sets whether to abort a change that would take too long with a round trip of 30 ms to the store. */
    public void setDistant(boolean distant) {
        this.distant = distant;
    }

    /** Returns the simulated time that all changes have spent waiting for the distant store. */
    public Duration timeInRoundTrips() {
        return DISTANT_CALL.multipliedBy(distantCalls.get());
    }

    private StateChange withRoundTrips(StateChange change) {
        Duration deadline = timeInRoundTrips().plus(MAX_CHANGE_DURATION);
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            if (!Set.of("now", "revision", "afterCommit").contains(method.getName())) {
                distantCalls.incrementAndGet();
            }
            if (timeInRoundTrips().compareTo(deadline) > 0) {
                throw new TransactionAbortedException("the change took too long");
            }
            try {
                return method.invoke(change, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (StateChange)
                Proxy.newProxyInstance(StateChange.class.getClassLoader(), new Class<?>[] {StateChange.class}, handler);
    }

    private <V, T> T applyInTransaction(Function<? super V, ? extends T> function, V view) {
        inTransaction.set(true);
        try {
            return function.apply(view);
        } finally {
            inTransaction.remove();
        }
    }

    @Override
    public Revision awaitChangeAfter(Revision held, Duration timeout) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long remaining = timeout.toNanos();
            while (!unavailable && !committed.revision.isAfter(held) && remaining > 0) {
                remaining = changed.awaitNanos(remaining);
            }
            requireAvailable();
            return committed.revision;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public long connectionCount() {
        return withLock(() -> connectionCount);
    }

    @Override
    public List<Lease> acquireAll(Collection<String> names, String holder, Duration timeToLive) {
        return ifAvailable(() -> {
            Instant now = now();
            Duration longest = timeToLive.compareTo(MAX_CONFIGURED_TTL) > 0 ? timeToLive : MAX_CONFIGURED_TTL;
            Tables copy = committed.copy();
            List<Lease> granted = new ArrayList<>();
            for (String name : names) {
                Lease held = copy.leases.getOrDefault(name, new Lease(name, "", 0, now));
                boolean current = held.expiresAt().isAfter(now);
                boolean own = held.holder().equals(holder);
                if (!current || own || held.expiresAt().isAfter(now.plus(longest))) {
                    long token = held.fencingToken() + (current && own ? 0 : 1);
                    granted.add(new Lease(name, holder, token, now.plus(timeToLive)));
                    copy.leases.put(name, granted.getLast());
                }
            }
            committed = copy;
            return granted;
        });
    }

    @Override
    public void releaseAll(Collection<Lease> leases) {
        ifAvailable(() -> {
            Tables copy = committed.copy();
            Instant now = now();
            leases.forEach(lease -> copy.leases.computeIfPresent(
                    lease.name(),
                    (name, held) -> held.fencingToken() == lease.fencingToken()
                                    && held.expiresAt().isAfter(now)
                            ? new Lease(name, held.holder(), held.fencingToken(), now)
                            : held));
            committed = copy;
            return copy;
        });
    }

    @Override
    public void expireEarly(Collection<String> names, Duration remaining) {
        releaseAll(ifAvailable(() -> committed.leases.values().stream()
                .filter(lease ->
                        names.contains(lease.name()) && !lease.expiresAt().isAfter(now().plus(remaining)))
                .toList()));
    }

    @Override
    public List<String> listHeld(String prefix) {
        return ifAvailable(() -> committed.leases.values().stream()
                .filter(lease ->
                        lease.name().startsWith(prefix) && lease.expiresAt().isAfter(now()))
                .map(Lease::name)
                .toList());
    }

    @Override
    public List<Observer> heartbeat(ObserverId id, String location, int declaredObservers) {
        return ifAvailable(() -> {
            Tables copy = committed.copy();
            Instant now = now();
            boolean isolated = Optional.ofNullable(copy.observers.get(id))
                    .map(Observer::isolated)
                    .orElse(false);
            copy.observers.put(id, new Observer(id, location, declaredObservers, isolated, now, true));
            committed = copy;
            return MemoryView.observers(copy, now, OBSERVER_TTL);
        });
    }

    @Override
    public void recordHeartbeat(NodeId node) {
        ifAvailable(() -> {
            Tables copy = committed.copy();
            if (copy.nodes.containsKey(node)) {
                copy.heartbeats.put(node, now());
            }
            committed = copy;
            return true;
        });
    }

    @Override
    public Map<NodeId, Heartbeat> latest() {
        return ifAvailable(() -> committed.heartbeats.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey,
                        sent -> new Heartbeat(sent.getValue(), Duration.between(sent.getValue(), now())))));
    }

    @Override
    public long prune(Duration journal, Duration idempotencyKeys, Duration operations) {
        return ifAvailable(() -> {
            Tables copy = committed.copy();
            long before = rows(copy);
            Instant now = now();
            while (copy.journal.size() > 1
                    && copy.journal.firstEntry().getValue().at().isBefore(now.minus(journal))) {
                copy.journal.pollFirstEntry();
            }
            copy.idempotencyRecords.values().removeIf(stored -> stored.at().isBefore(now.minus(idempotencyKeys)));
            copy.operations
                    .values()
                    .removeIf(operation -> operation.state().isFinal()
                            && operation
                                    .endedAt()
                                    .filter(end -> end.isBefore(now.minus(operations)))
                                    .isPresent());
            copy.leases.values().removeIf(lease -> lease.expiresAt().isBefore(now.minus(operations)));
            committed = copy;
            return before - rows(copy);
        });
    }

    private static long rows(Tables tables) {
        return (long) tables.journal.size()
                + tables.idempotencyRecords.size()
                + tables.operations.size()
                + tables.leases.size();
    }

    /** PostgreSQL stores timestamps with microsecond precision. */
    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MICROS);
    }

    private <T> T ifAvailable(Supplier<T> call) {
        return withLock(() -> {
            requireAvailable();
            return call.get();
        });
    }

    private <T> T withLock(Supplier<T> call) {
        if (inTransaction.get()) {
            throw new IllegalStateException("nested store calls are not allowed");
        }
        lock.lock();
        try {
            return call.get();
        } finally {
            lock.unlock();
        }
    }

    private void requireAvailable() {
        if (unavailable) {
            throw new StoreUnavailableException(
                    "the cluster-state store is unreachable",
                    new SQLNonTransientConnectionException("simulated outage"));
        }
    }
}
