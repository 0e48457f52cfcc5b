package dev.holdfast.platform.reconciler;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.LeaseLostException;
import dev.holdfast.platform.store.StaleVersionException;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreException;
import dev.holdfast.platform.store.StoreUnavailableException;
import io.github.resilience4j.core.IntervalFunction;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a {@link Reconciler} on the keys whose leases this replica holds. Thread-safe.
 *
 * <p>Keys are isolated: a slow key occupies one worker, and a key that throws is retried with exponential backoff.
 * While it backs off it does not claim its lease, so that another replica can try it. Leases are renewed on a separate
 * thread. They only distribute work; safety comes from the fencing check and compare-and-set in the store.
 *
 * @param <K> the reconciler's key
 */
public final class Controller<K> {
    private static final Logger log = LoggerFactory.getLogger(Controller.class);

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    /** A key that has run for this long is stuck, and no longer claims its lease. */
    private static final Duration STUCK_AFTER = Duration.ofSeconds(30);

    /** After this many errors of a key in a row, the other replicas must not rely on this one for a while. */
    private static final int UNRELIABLE_AFTER_FAILURES = 3;

    private static final Duration UNRELIABLE_FOR = Duration.ofMinutes(10);

    /** How often keys that follow the cluster state are also listed without a change, while there are some or none. */
    private static final Duration RESYNC_INTERVAL = Duration.ofSeconds(1);

    private static final Duration IDLE_RESYNC_INTERVAL = Duration.ofSeconds(30);

    private final ReconcilerRuntime runtime;
    private final ControllerOptions options;
    private final Reconciler<K> reconciler;
    private final HeldLeases leases;
    private final IntervalFunction backoff;
    private final Map<K, Slot> slots = new ConcurrentHashMap<>();
    private final Map<String, Timer> timers = new ConcurrentHashMap<>();
    private final AtomicBoolean storeAvailable = new AtomicBoolean(true);

    private volatile @Nullable ScheduledThreadPoolExecutor workers;
    private volatile @Nullable ScheduledThreadPoolExecutor housekeeping;
    private final CoalescingTask keyTask = new CoalescingTask(() -> housekeeping, this::updateKeys);
    private final CoalescingTask leaseTask = new CoalescingTask(() -> housekeeping, this::updateLeases);

    private volatile boolean keysFollowState;

    private volatile Members members = Members.UNKNOWN;

    private volatile long unreliableUntil;

    /** Accessed only by the lease task. */
    private long rebalanceAt;

    Controller(ReconcilerRuntime runtime, ControllerOptions options, Reconciler<K> reconciler) {
        this.runtime = runtime;
        this.options = options;
        this.reconciler = reconciler;
        this.rebalanceAt = nanoTime();
        this.unreliableUntil = nanoTime();
        this.leases = new HeldLeases(runtime, options);
        this.backoff = IntervalFunction.ofExponentialBackoff(options.retryInterval(), 2, options.maxBackoff());
        Gauge.builder(
                        "holdfast.controller.keys",
                        () -> slots.values().stream().filter(Slot::isOwned).count())
                .description("Keys that this replica reconciles")
                .tag("controller", options.name())
                .register(runtime.meters());
        Gauge.builder(
                        "holdfast.controller.keys.stuck",
                        () -> slots.values().stream().filter(Slot::isStuck).count())
                .description("Keys whose current reconciliation has run for 30 s or longer")
                .tag("controller", options.name())
                .register(runtime.meters());
    }

    /** Reconciles the key as soon as possible, unless it is backing off. An unknown key refreshes the list of keys. */
    public void wake(K key) {
        Slot slot = slots.get(key);
        if (slot == null) {
            refreshKeys();
        } else {
            slot.task.request();
        }
    }

    /**
     * Takes the key's lease without waiting for it to expire, provided that its holder has missed a renewal. Call it
     * repeatedly while the key's work is urgent. See {@link dev.holdfast.platform.store.Leases#expireEarly}.
     */
    public void takeOver(K key) {
        Slot slot = slots.get(key);
        if (slot != null) {
            slot.urgentUntil = nanoTime() + options.renewalInterval().toNanos();
            leaseTask.request();
        }
    }

    /** Lists the keys again as soon as possible. */
    public void refreshKeys() {
        keyTask.request();
    }

    /**
     * Lists the keys again whenever the state changes, and otherwise only rarely. For a reconciler whose keys appear only
     * with a new revision.
     */
    public void refreshKeysOnChange(ClusterStateReplica replica) {
        keysFollowState = true;
        replica.onChange(_ -> refreshKeys());
    }

    /** Wakes the key of each cluster that changes, unless its new state is {@code busy}. */
    public void wakeOnClusterChange(
            ClusterStateReplica replica, Function<ClusterId, K> key, Predicate<ClusterSnapshot> busy) {
        replica.onClusterChange(id -> {
            ClusterSnapshot cluster = replica.state().clusters().get(id);
            if (cluster == null || !busy.test(cluster)) {
                wake(key.apply(id));
            }
        });
    }

    /** Lists the keys again and reconciles all of them as soon as possible. */
    public void wakeAll() {
        refreshKeys();
        slots.values().forEach(slot -> slot.task.request());
    }

    /** Returns whether this replica held the key's lease at the last renewal. Another replica may hold it by now. */
    public boolean owns(K key) {
        Slot slot = slots.get(key);
        return slot != null && slot.isOwned();
    }

    /** Returns whether this replica owns the key and its lease has not expired. Check it before external changes. */
    public boolean holdsLease(K key) {
        return owns(key) && reconciler.leaseName(key).map(leases::isValid).orElse(true);
    }

    /**
     * Lists the keys, updates the leases and reconciles each key once, on the calling thread. With an injected clock,
     * this steps a controller deterministically.
     *
     * @throws IllegalStateException if the controller is running
     */
    public void runOnce() {
        if (isRunning()) {
            throw new IllegalStateException(
                    "cannot call runOnce() while the " + options.name() + " controller is running");
        }
        updateKeys();
        updateLeases();
        List.copyOf(slots.values()).forEach(Slot::run);
    }

    public synchronized void start() {
        if (!isRunning()) {
            workers = newExecutor("worker", Math.max(1, options.workers()), options.hasWorkerPerKey());
            // Two threads, so that listing the keys cannot delay a renewal.
            housekeeping = newExecutor("housekeeping", 2, false);
            wakeAll();
            leaseTask.request();
        }
    }

    /** Waits for in-flight reconciliations, then releases all keys and leases so that another replica takes over. */
    public synchronized void stop() {
        List<ScheduledThreadPoolExecutor> executors = new ArrayList<>();
        Optional.ofNullable(workers).ifPresent(executors::add);
        Optional.ofNullable(housekeeping).ifPresent(executors::add);
        workers = null;
        housekeeping = null;
        executors.forEach(ScheduledThreadPoolExecutor::shutdown);
        executors.forEach(Controller::awaitTermination);
        slots.values().stream().filter(slot -> !slot.running).forEach(Slot::release);
        slots.clear();
        try {
            leases.releaseAllExcept(Set.of(), _ -> {});
        } catch (StoreException e) {
            log.warn("Cannot release the leases of the {} controller; they will expire", options.name(), e);
        }
    }

    public boolean isRunning() {
        return workers != null;
    }

    private ScheduledThreadPoolExecutor newExecutor(String role, int threads, boolean virtual) {
        Thread.Builder builder =
                virtual ? Thread.ofVirtual() : Thread.ofPlatform().daemon();
        ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(
                threads,
                builder.name(options.name() + "-" + role + "-", 1).factory(),
                new ThreadPoolExecutor.DiscardPolicy());
        executor.setRemoveOnCancelPolicy(true);
        executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
        return executor;
    }

    private static void awaitTermination(ScheduledThreadPoolExecutor executor) {
        try {
            if (!executor.awaitTermination(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                executor.shutdownNow();
            }
        } catch (InterruptedException e) {
            executor.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }

    private Optional<Duration> updateKeys() {
        try {
            Set<K> keys = reconciler.keys();
            slots.forEach((key, slot) -> slot.setExists(keys.contains(key)));
            boolean added = false;
            for (K key : keys) {
                if (!slots.containsKey(key)) {
                    Slot slot = new Slot(key);
                    slots.put(key, slot);
                    slot.task.request();
                    added = true;
                }
            }
            ScheduledThreadPoolExecutor pool = workers;
            if (pool != null && options.hasWorkerPerKey()) {
                pool.setCorePoolSize(Math.max(1, slots.size()));
            }
            if (added) {
                leaseTask.request();
            }
            if (keysFollowState) {
                return Optional.of(slots.isEmpty() ? IDLE_RESYNC_INTERVAL : RESYNC_INTERVAL);
            }
        } catch (RuntimeException | Error e) {
            logFailure("list its keys", e);
        }
        return Optional.of(options.retryInterval());
    }

    private Optional<Duration> updateLeases() {
        try {
            Set<String> desired = new HashSet<>();
            slots.values().stream().filter(Slot::claimsLease).forEach(slot -> slot.leaseName.ifPresent(desired::add));
            Set<String> urgent = new HashSet<>();
            slots.values().stream().filter(Slot::isUrgent).forEach(slot -> slot.leaseName.ifPresent(urgent::add));
            boolean balance = reconciler.location().isPresent()
                    ? !slots.isEmpty()
                    : slots.size() > 1 && slots.keySet().stream().anyMatch(reconciler::canRebalance);
            boolean renewal = leases.isRenewalDue();
            if (balance && isReliable()) {
                desired.add(Members.leaseName(options.name(), runtime.holder(), reconciler.location()));
            }
            Set<String> changed = new HashSet<>();
            try {
                leases.update(desired, urgent, changed::add);
            } finally {
                slots.values().stream()
                        .filter(slot -> slot.leaseName.filter(changed::contains).isPresent())
                        .forEach(slot -> slot.task.request());
            }
            if (renewal && !desired.isEmpty()) {
                storeAvailable.set(true);
            }
            if (balance && renewal && nanoTime() - rebalanceAt >= 0) {
                rebalance();
            }
            return untilNextLeaseUpdate(desired);
        } catch (RuntimeException | Error e) {
            logFailure("renew its leases", e);
            Duration renewal = options.renewalInterval();
            return Optional.of(renewal.compareTo(options.retryInterval()) < 0 ? renewal : options.retryInterval());
        }
    }

    /** A replica that cannot reconcile one of its keys is no member, so that no other leaves keys to it. */
    private boolean isReliable() {
        return nanoTime() - unreliableUntil >= 0 && slots.values().stream().noneMatch(Slot::isStuck);
    }

    /** Polls only for leases that are missing. Whatever else changes the desired leases requests the lease task. */
    private Optional<Duration> untilNextLeaseUpdate(Set<String> desired) {
        boolean settled = leases.holdsAll(desired) && slots.values().stream().allMatch(Slot::claimsLease);
        if (!settled) {
            return Optional.of(leases.untilNextUpdate());
        }
        return desired.isEmpty() ? Optional.empty() : Optional.of(leases.untilRenewal());
    }

    /**
     * Gives up keys while this replica has more than its share. Free leases are always acquired at once, because their
     * holder may have died, so a replica that starts later gets keys only this way.
     */
    private void rebalance() {
        members = new Members(runtime.leases().listHeld(Members.prefix(options.name())));
        List<Slot> owned = slots.values().stream()
                .filter(slot -> slot.isOwned() && slot.claimsLease())
                .toList();
        int excess = owned.size() - members.share(slots.size());
        if (excess > 0) {
            // A few at a time, because a key is not reconciled until another replica has acquired it.
            owned.stream()
                    .filter(slot -> reconciler.canRebalance(slot.key))
                    .limit(Math.ceilDiv(excess, 10))
                    .forEach(slot -> slot.suspend(options.renewalInterval()));
            leaseTask.request();
        } else {
            rebalanceAt = nanoTime() + options.leaseDuration().toNanos();
        }
    }

    /** Logs an outage of the store once, however many keys it affects. */
    private void logFailure(String action, Throwable failure) {
        if (!(failure instanceof StoreUnavailableException)) {
            log.error("The {} controller failed to {}", options.name(), action, failure);
        } else if (storeAvailable.getAndSet(false) && isRunning()) {
            log.warn("The {} controller is waiting for the state store", options.name(), failure);
        }
    }

    private long nanoTime() {
        return runtime.nanoClock().getAsLong();
    }

    /** The queue entry and retry state of one key. */
    private final class Slot {
        private final K key;
        private final Optional<String> leaseName;
        private final CoalescingTask task = new CoalescingTask(() -> workers, this::run);

        private volatile boolean exists = true;
        private volatile boolean removed;
        private volatile boolean running;
        private volatile long startedAt;
        private volatile long suspendedUntil = nanoTime();
        private volatile long urgentUntil = nanoTime();

        private boolean hasState;
        private int failures;
        private long fencingToken;

        Slot(K key) {
            this.key = key;
            this.leaseName = reconciler.leaseName(key);
        }

        void setExists(boolean now) {
            if (exists != now) {
                exists = now;
                task.request();
                leaseTask.request();
            }
        }

        void suspend(Duration duration) {
            suspendedUntil = nanoTime() + duration.toNanos();
        }

        boolean isOwned() {
            return exists
                    && !removed
                    && leaseName.map(name -> leases.find(name).isPresent()).orElse(true);
        }

        boolean isStuck() {
            return running && nanoTime() - startedAt >= STUCK_AFTER.toNanos();
        }

        boolean isUrgent() {
            return nanoTime() - urgentUntil < 0;
        }

        private boolean isLeftToOthers() {
            return !isUrgent() && reconciler.avoidsLocation(key) && members.spanLocations();
        }

        boolean claimsLease() {
            return running ? !isStuck() : exists && nanoTime() - suspendedUntil >= 0 && !isLeftToOthers();
        }

        Optional<Duration> run() {
            if (!isOwned()) {
                release();
                // If the key reappears during this removal, the next listing creates a new slot.
                if (!exists && slots.remove(key, this)) {
                    removed = true;
                    leaseTask.request();
                }
                return Optional.empty();
            }
            long suspendedFor = suspendedUntil - nanoTime();
            if (suspendedFor > 0) {
                return Optional.of(Duration.ofNanos(suspendedFor));
            }
            // An expired lease suspends the key until the next renewal shows who holds it.
            Optional<Lease> lease = leaseName.flatMap(leases::find);
            if (leaseName.isPresent() && (lease.isEmpty() || !leases.isValid(leaseName.get()))) {
                return Optional.of(options.retryInterval());
            }
            lease.ifPresent(this::releaseIfHeldByAnotherSince);
            return Optional.of(reconcile(lease));
        }

        /** Each grant increments the token, so a gap means that another replica has worked on the key. */
        private void releaseIfHeldByAnotherSince(Lease lease) {
            long grants = lease.fencingToken() - fencingToken;
            if (grants < 0 || grants > 1) {
                release();
            }
            fencingToken = lease.fencingToken();
        }

        private Duration reconcile(Optional<Lease> lease) {
            Supplier<Instant> clock = leaseName
                    .flatMap(leases::storeClock)
                    .orElse(() -> runtime.store().read(StateView::now));
            Duration retryDelay = Duration.ofMillis(backoff.apply(failures + 1));
            ReconcileContext context =
                    new ReconcileContext(runtime.store(), lease, clock, failures, retryDelay, task::request);
            String outcome = "success";
            startedAt = nanoTime();
            running = true;
            hasState = true;
            try {
                Duration delay = reconciler.reconcile(key, context);
                failures = context.failuresAfterCall();
                outcome = context.hasFailed() ? "backoff" : outcome;
                return delay;
            } catch (LeaseLostException e) {
                outcome = "lease_lost";
                log.info("The {} controller lost the lease of {}", options.name(), key);
                // This replica may have regained the lease. The next run discards the key's state if it has not.
                lease.ifPresent(leases::markLost);
                leaseTask.request();
                return options.retryInterval();
            } catch (StaleVersionException e) {
                outcome = "conflict";
                log.info("The {} controller will retry {}: {}", options.name(), key, e.getMessage());
                return options.retryInterval();
            } catch (StoreUnavailableException e) {
                outcome = "store_unavailable";
                logFailure("reconcile " + key, e);
                return options.retryInterval();
            } catch (RuntimeException | Error e) {
                outcome = "error";
                failures++;
                if (failures >= UNRELIABLE_AFTER_FAILURES) {
                    unreliableUntil = nanoTime() + UNRELIABLE_FOR.toNanos();
                }
                suspend(retryDelay);
                logFailure("reconcile " + key + " (failure " + failures + "; retrying in " + retryDelay + ")", e);
                return retryDelay;
            } finally {
                running = false;
                if (!claimsLease()) {
                    leaseTask.request();
                }
                timer(outcome).record(nanoTime() - startedAt, TimeUnit.NANOSECONDS);
            }
        }

        void release() {
            if (hasState) {
                hasState = false;
                try {
                    reconciler.release(key);
                } catch (RuntimeException | Error e) {
                    logFailure("release " + key, e);
                }
            }
        }
    }

    private Timer timer(String outcome) {
        return timers.computeIfAbsent(
                outcome,
                _ -> Timer.builder("holdfast.controller.reconciliations")
                        .description("Duration of reconciling one key")
                        .tags("controller", options.name(), "outcome", outcome)
                        .register(runtime.meters()));
    }
}
