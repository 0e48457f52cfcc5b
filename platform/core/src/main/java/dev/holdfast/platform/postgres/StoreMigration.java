package dev.holdfast.platform.postgres;

import dev.holdfast.platform.lifecycle.StopSignal;
import dev.holdfast.platform.store.StoreUnavailableException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.flyway.autoconfigure.FlywayMigrationStrategy;

/**
 * Migrates the store's schema at startup or, if the store is unreachable, as soon as it becomes reachable. Until then,
 * the service runs without a store and is not ready. Any other migration failure at startup is fatal.
 */
final class StoreMigration implements FlywayMigrationStrategy, AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(StoreMigration.class);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    private final ThreadFactory threads;
    private final StopSignal closed = new StopSignal();
    private volatile @Nullable String pendingReason;

    StoreMigration(ThreadFactory threads) {
        this.threads = threads;
    }

    /** Returns why the store must not be used yet, or empty if its schema is up to date. */
    Optional<String> pendingReason() {
        return Optional.ofNullable(pendingReason);
    }

    @Override
    public void migrate(Flyway flyway) {
        try {
            flyway.migrate();
        } catch (RuntimeException e) {
            if (!(StoreExceptionTranslator.translate(e) instanceof StoreUnavailableException)) {
                throw e;
            }
            log.warn("the cluster-state store is unreachable; starting without it and migrating later", e);
            pendingReason = "the schema of the cluster-state store is not up to date yet";
            threads.newThread(() -> retryUntilMigrated(flyway)).start();
        }
    }

    @Override
    public void close() {
        closed.stop();
    }

    private void retryUntilMigrated(Flyway flyway) {
        String lastLoggedReason = "";
        while (!closed.await(RETRY_INTERVAL)) {
            try {
                flyway.migrate();
                pendingReason = null;
                log.info("the schema of the cluster-state store is up to date");
                return;
            } catch (RuntimeException e) {
                String reason = String.valueOf(e.getMessage());
                if (!reason.equals(lastLoggedReason)) {
                    log.warn("cannot migrate the schema of the cluster-state store yet; retrying: {}", reason, e);
                }
                lastLoggedReason = reason;
            }
        }
    }
}
