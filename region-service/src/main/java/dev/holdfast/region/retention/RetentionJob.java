package dev.holdfast.region.retention;

import dev.holdfast.platform.store.Leases;
import dev.holdfast.platform.store.StoreException;
import dev.holdfast.platform.store.StoreRetention;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Periodically prunes expired rows from the store, on one replica at a time. */
final class RetentionJob {

    static final String LEASE = "retention";

    private static final Logger log = LoggerFactory.getLogger(RetentionJob.class);

    private final StoreRetention store;
    private final Leases leases;
    private final RetentionSettings settings;
    private final String holder;

    RetentionJob(StoreRetention store, Leases leases, RetentionSettings settings, String holder) {
        this.store = store;
        this.leases = leases;
        this.settings = settings;
        this.holder = holder;
    }

    /** Prunes once if this replica acquires the lease. If the store is unavailable, the next run retries. */
    void run() {
        try {
            // The lease is not released, so that pruning runs once per interval. It expires before the next run of its
            // holder.
            Duration timeToLive = settings.interval().multipliedBy(9).dividedBy(10);
            if (leases.acquire(LEASE, holder, timeToLive).isEmpty()) {
                return;
            }
            long deleted = store.prune(
                    settings.journal(), settings.observations(), settings.idempotencyKeys(), settings.operations());
            log.info("retention deleted {} expired rows", deleted);
        } catch (StoreException e) {
            log.warn("retention failed and will be retried at the next interval", e);
        }
    }
}
