package dev.holdfast.platform.reconciler;

import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.StoreUnavailableException;
import io.micrometer.core.instrument.Counter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The leases of one controller. All of them are renewed with one statement, however many there are. One thread calls
 * {@link #update}; the other methods are thread-safe.
 */
final class HeldLeases {
    private static final Logger log = LoggerFactory.getLogger(HeldLeases.class);

    private final ReconcilerRuntime runtime;
    private final ControllerOptions options;
    private final Counter lost;
    private final Map<String, Grant> grants = new ConcurrentHashMap<>();

    private Set<String> attempted = Set.of();
    private long renewAt;
    private long acquireAt;

    /**
     * A lease and the local times, in nanoseconds, that bracket the statement that granted it.
     *
     * @param requestedAt the lease lasts at least its duration from this time
     * @param receivedAt the store's clock had passed the time of the grant by this time
     */
    private record Grant(Lease lease, long requestedAt, long receivedAt) {}

    HeldLeases(ReconcilerRuntime runtime, ControllerOptions options) {
        this.runtime = runtime;
        this.options = options;
        this.renewAt = nanoTime();
        this.acquireAt = renewAt;
        this.lost = Counter.builder("holdfast.controller.leases.lost")
                .description("Leases that expired or were granted to another replica while this replica needed them")
                .tag("controller", options.name())
                .register(runtime.meters());
    }

    /** Returns the lease unless it is known to be lost. It may have expired. */
    Optional<Lease> find(String name) {
        return Optional.ofNullable(grants.get(name)).map(Grant::lease);
    }

    boolean isValid(String name) {
        Grant grant = grants.get(name);
        return grant != null
                && nanoTime() - grant.requestedAt() < options.leaseDuration().toNanos();
    }

    /** Returns a clock that extrapolates the store's time from the last renewal, or empty if the lease is not held. */
    Optional<Supplier<Instant>> storeClock(String name) {
        return Optional.ofNullable(grants.get(name))
                .map(grant -> () -> grant.lease()
                        .expiresAt()
                        .minus(options.leaseDuration())
                        .plusNanos(nanoTime() - grant.receivedAt()));
    }

    /** Forgets a lease that failed the store's fencing check, unless it has been granted again since. */
    void markLost(Lease lease) {
        Grant grant = grants.get(lease.name());
        if (grant != null
                && grant.lease().fencingToken() == lease.fencingToken()
                && grants.remove(lease.name(), grant)) {
            lost.increment();
        }
    }

    boolean isRenewalDue() {
        return nanoTime() - renewAt >= 0;
    }

    boolean holdsAll(Set<String> names) {
        return grants.keySet().containsAll(names);
    }

    Duration untilRenewal() {
        return Duration.ofNanos(Math.max(0, renewAt - nanoTime()));
    }

    Duration untilNextUpdate() {
        return Duration.ofNanos(
                Math.clamp(renewAt - nanoTime(), 0, options.retryInterval().toNanos()));
    }

    /**
     * Releases the leases that are not desired, and acquires or renews the desired ones that are due.
     *
     * @param urgent those that are taken from a holder that has missed a renewal
     * @param changed receives the name of each lease that was released, lost, acquired or became valid again
     * @throws StoreUnavailableException if the store is unavailable
     */
    void update(Set<String> desired, Set<String> urgent, Consumer<String> changed) {
        releaseAllExcept(desired, changed);
        long requestedAt = nanoTime();
        boolean renew = isRenewalDue();
        List<String> toTake = urgent.stream()
                .filter(name -> desired.contains(name) && !grants.containsKey(name))
                .toList();
        if (!toTake.isEmpty()) {
            runtime.leases().expireEarly(toTake, options.remainingAfterMissedRenewal());
        }
        boolean retry = requestedAt - acquireAt >= 0 || !toTake.isEmpty();
        List<String> names = desired.stream()
                .filter(name -> renew || (!grants.containsKey(name) && (retry || !attempted.contains(name))))
                .toList();
        if (!names.isEmpty()) {
            acquire(names, requestedAt, changed);
        }
        attempted = desired;
        if (renew) {
            renewAt = requestedAt + options.renewalInterval().toNanos();
        }
        if (renew || retry) {
            acquireAt = requestedAt + options.retryInterval().toNanos();
        }
    }

    private void acquire(List<String> names, long requestedAt, Consumer<String> changed) {
        Map<String, Lease> granted =
                runtime.leases().acquireAll(names, runtime.holder(), options.leaseDuration()).stream()
                        .collect(Collectors.toMap(Lease::name, lease -> lease));
        long receivedAt = nanoTime();
        int lostNow = 0;
        for (String name : names) {
            Lease lease = granted.get(name);
            boolean wasValid = isValid(name);
            Grant previous =
                    lease == null ? grants.remove(name) : grants.put(name, new Grant(lease, requestedAt, receivedAt));
            boolean wasLost = previous != null
                    && (lease == null
                            || lease.fencingToken() != previous.lease().fencingToken());
            if (wasLost) {
                lostNow++;
            }
            if (wasLost || (lease != null && !wasValid)) {
                changed.accept(name);
            }
        }
        if (lostNow > 0) {
            lost.increment(lostNow);
            log.warn("{} leases of the {} controller expired before they were renewed", lostNow, options.name());
        }
    }

    /**
     * Releases leases, so that another replica can acquire them without waiting for them to expire.
     *
     * @throws StoreUnavailableException if the store is unavailable; the leases then expire
     */
    void releaseAllExcept(Set<String> desired, Consumer<String> changed) {
        List<Lease> released = grants.values().stream()
                .map(Grant::lease)
                .filter(lease -> !desired.contains(lease.name()))
                .toList();
        if (!released.isEmpty()) {
            released.forEach(lease -> grants.remove(lease.name()));
            released.forEach(lease -> changed.accept(lease.name()));
            runtime.leases().releaseAll(released);
        }
    }

    private long nanoTime() {
        return runtime.nanoClock().getAsLong();
    }
}
