package dev.holdfast.platform.store;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** A lease that is acquired on demand and renewed before it expires. Thread-safe. */
public final class RenewingLease {

    private final Leases leases;
    private final String name;
    private final String holder;
    private final Duration timeToLive;
    private final LongSupplier nanoClock;
    private Optional<Lease> held = Optional.empty();
    private long acquiredAtNanos;

    public RenewingLease(Leases leases, String name, String holder, Duration timeToLive, LongSupplier nanoClock) {
        this.leases = leases;
        this.name = name;
        this.holder = holder;
        this.timeToLive = timeToLive;
        this.nanoClock = nanoClock;
    }

    /**
     * Returns the lease, acquiring or renewing it if necessary; empty while another replica holds it.
     *
     * @throws StoreUnavailableException if the store is unavailable
     */
    public synchronized Optional<Lease> current() {
        long now = nanoClock.getAsLong();
        boolean fresh = held.isPresent()
                && now - acquiredAtNanos < timeToLive.dividedBy(3).toNanos();
        if (!fresh) {
            held = Optional.empty();
            held = leases.acquire(name, holder, timeToLive);
            acquiredAtNanos = now;
        }
        return held;
    }

    /** Discards the cached lease after it was found to be lost. */
    public synchronized void invalidate() {
        held = Optional.empty();
    }

    /**
     * Releases the lease so that another replica can take over immediately.
     *
     * @throws StoreUnavailableException if the store is unavailable
     */
    public synchronized void release() {
        Optional<Lease> released = held;
        held = Optional.empty();
        released.ifPresent(leases::release);
    }
}
