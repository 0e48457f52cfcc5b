package dev.holdfast.platform.store;

import java.time.Duration;

/** Deletes expired data in bounded batches. */
public interface StoreRetention {

    /**
     * Deletes journal events, idempotency records and finished operations that are older than the given
     * ages, on the store's clock. Expired leases use the same age as operations. The latest journal event is always
     * retained, so that readers can detect that they missed events.
     *
     * @return the number of deleted rows
     */
    long prune(Duration journal, Duration idempotencyKeys, Duration operations);
}
