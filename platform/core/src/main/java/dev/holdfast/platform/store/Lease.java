package dev.holdfast.platform.store;

import java.time.Instant;

/**
 * A time-limited exclusive right to perform some work. Leases distribute work across replicas; safety never depends on
 * them alone.
 *
 * @param name identifies the work
 * @param holder the replica that holds the lease
 * @param fencingToken increases with each new grant of this name; unchanged by a renewal
 * @param expiresAt the expiry time on the store's clock
 */
public record Lease(String name, String holder, long fencingToken, Instant expiresAt) {}
