package dev.holdfast.platform.store;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Grants leases. Expiry depends only on the store's clock. All methods throw {@link StoreUnavailableException} if the
 * store is unavailable.
 */
public interface Leases {

    /** The longest lease duration that a replica can be configured with. Replicas may use different durations. */
    Duration MAX_CONFIGURED_TTL = Duration.ofMinutes(1);

    /**
     * Grants the lease if it is free or expired, or renews it if {@code holder} already has it. Returns empty if
     * another holder has it. A lease whose remaining time exceeds both {@code timeToLive} and
     * {@link #MAX_CONFIGURED_TTL} was granted before the store's clock was set back, and counts as expired.
     */
    default Optional<Lease> acquire(String name, String holder, Duration timeToLive) {
        return acquireAll(List.of(name), holder, timeToLive).stream().findFirst();
    }

    /**
     * Acquires or renews each lease as {@link #acquire} does, in one round trip. Does not wait for transactions: an
     * expired lease that a transaction still requires is not granted.
     *
     * @return the granted leases, in no particular order
     */
    List<Lease> acquireAll(Collection<String> names, String holder, Duration timeToLive);

    /** Releases the lease if it is still held with this fencing token. */
    default void release(Lease lease) {
        releaseAll(List.of(lease));
    }

    /** Releases each lease as {@link #release} does, in one round trip. */
    void releaseAll(Collection<Lease> leases);

    /**
     * Ends each of these leases now if it would expire within {@code remaining}, whoever holds it. Its holder finds out
     * at its next transaction or renewal, so this must not be used where safety depends on the time of expiry.
     */
    void expireEarly(Collection<String> names, Duration remaining);

    /** Returns the names of the currently held leases that start with {@code prefix}, across all holders. */
    List<String> listHeld(String prefix);
}
