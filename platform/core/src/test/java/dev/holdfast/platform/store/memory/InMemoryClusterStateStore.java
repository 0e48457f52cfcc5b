package dev.holdfast.platform.store.memory;

import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.NodeHeartbeats;
import dev.holdfast.platform.store.NodeHeartbeats.Beat;
import dev.holdfast.platform.store.ObserverRegistry;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreRetention;
import dev.holdfast.platform.store.StoreUnavailableException;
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
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The cluster-state store without a database, for tests: the same promises, on the clock it is given. Only {@link
 * #awaitChangeAfter} waits in real time. {@link #goAway} and {@link #comeBack} play the loss of the store.
 */
public final class InMemoryClusterStateStore
        implements ClusterStateStore, Leases, ObserverRegistry, NodeHeartbeats, StoreRetention {

    public static final Duration OBSERVER_TTL = Duration.ofSeconds(5);

    private final InstantSource clock;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private Tables committed = new Tables();
    private boolean away;
    private long contacts = 1;
    private final ThreadLocal<Boolean> inside = ThreadLocal.withInitial(() -> false);

    public InMemoryClusterStateStore(InstantSource clock) {
        this.clock = clock;
    }

    /** From now on every call fails as when the store can't be reached. */
    public void goAway() {
        alone(() -> {
            away = true;
            changed.signalAll();
            return true;
        });
    }

    /** Ends {@link #goAway}; all that was committed is still there. */
    public void comeBack() {
        alone(() -> {
            away = false;
            return ++contacts;
        });
    }

    @Override
    public <T> T read(Function<? super StateView, ? extends T> query) {
        Tables snapshot = reached(() -> committed);
        try (MemoryView view = new MemoryView(snapshot, now(), OBSERVER_TTL)) {
            return applied(query, view);
        }
    }

    @Override
    public <T> T change(Function<? super StateChange, ? extends T> work) {
        return reached(() -> {
            Tables copy = committed.copy();
            T result = apply(work, copy);
            committed = copy;
            changed.signalAll();
            return result;
        });
    }

    @Override
    public <T> T rehearse(Function<? super StateChange, ? extends T> work) {
        return reached(() -> apply(work, committed.copy()));
    }

    private <T> T apply(Function<? super StateChange, ? extends T> work, Tables copy) {
        try (MemoryChange change = new MemoryChange(copy, now(), OBSERVER_TTL)) {
            return applied(work, change);
        }
    }

    private <V, T> T applied(Function<? super V, ? extends T> function, V view) {
        inside.set(true);
        try {
            return function.apply(view);
        } finally {
            inside.remove();
        }
    }

    @Override
    public Revision awaitChangeAfter(Revision held, Duration atMost) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long remaining = atMost.toNanos();
            while (!away && !committed.revision.isAfter(held) && remaining > 0) {
                remaining = changed.awaitNanos(remaining);
            }
            requirePresent();
            return committed.revision;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public long contacts() {
        return alone(() -> contacts);
    }

    @Override
    public List<Lease> acquireAll(Collection<String> names, String holder, Duration timeToLive) {
        return reached(() -> {
            Instant now = now();
            Duration longest = timeToLive.compareTo(LONGEST_CONFIGURED) > 0 ? timeToLive : LONGEST_CONFIGURED;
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
        reached(() -> {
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
    public int countHeld(String prefix) {
        return reached(() -> Math.toIntExact(committed.leases.values().stream()
                .filter(lease ->
                        lease.name().startsWith(prefix) && lease.expiresAt().isAfter(now()))
                .count()));
    }

    @Override
    public List<Observer> heartbeat(ObserverId id, String location, int declaredObservers) {
        return reached(() -> {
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
    public void beat(NodeId node) {
        reached(() -> {
            Tables copy = committed.copy();
            if (copy.nodes.containsKey(node)) {
                copy.heartbeats.put(node, now());
            }
            committed = copy;
            return true;
        });
    }

    @Override
    public Map<NodeId, Beat> newest() {
        return reached(() -> committed.heartbeats.entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        Map.Entry::getKey,
                        sent -> new Beat(sent.getValue(), Duration.between(sent.getValue(), now())))));
    }

    @Override
    public long prune(Duration journal, Duration observations, Duration answers, Duration operations) {
        return reached(() -> {
            Tables copy = committed.copy();
            long before = rows(copy);
            Instant now = now();
            while (copy.journal.size() > 1
                    && copy.journal.firstEntry().getValue().at().isBefore(now.minus(journal))) {
                copy.journal.pollFirstEntry();
            }
            copy.observations.removeIf(observation -> observation.recordedAt().isBefore(now.minus(observations)));
            copy.answers.values().removeIf(answer -> answer.at().isBefore(now.minus(answers)));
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
                + tables.observations.size()
                + tables.answers.size()
                + tables.operations.size()
                + tables.leases.size();
    }

    /** PostgreSQL keeps microseconds. */
    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MICROS);
    }

    private <T> T reached(Supplier<T> call) {
        return alone(() -> {
            requirePresent();
            return call.get();
        });
    }

    private <T> T alone(Supplier<T> call) {
        if (inside.get()) {
            throw new IllegalStateException("a call of the store from inside another");
        }
        lock.lock();
        try {
            return call.get();
        } finally {
            lock.unlock();
        }
    }

    private void requirePresent() {
        if (away) {
            throw new StoreUnavailableException(
                    "the cluster-state store can't be reached", new SQLNonTransientConnectionException("gone away"));
        }
    }
}
