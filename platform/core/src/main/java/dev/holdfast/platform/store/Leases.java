package dev.holdfast.platform.store;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Grants leases. Expiry is judged by the store's clock alone. Throws {@link StoreUnavailableException} as the store does. */
public interface Leases {

    /** Replicas may be configured to ask for leases of different lengths, up to this one. */
    Duration LONGEST_CONFIGURED = Duration.ofMinutes(1);

    /**
     * Grants the lease when it is free or has run out, renews it when {@code holder} has it already, and is empty when
     * another has it. One that would last for longer than {@code timeToLive} and than {@link #LONGEST_CONFIGURED} was
     * granted before the store's clock went back, and has run out.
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

    /** Gives the lease back if it is still held under this token. */
    default void release(Lease lease) {
        releaseAll(List.of(lease));
    }

    /** Releases each lease as {@link #release} does, in one round trip. */
    void releaseAll(Collection<Lease> leases);

    /** How many leases whose names begin so are held now, by whomever. */
    int countHeld(String prefix);
}
