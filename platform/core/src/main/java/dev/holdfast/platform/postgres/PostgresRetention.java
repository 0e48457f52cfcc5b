package dev.holdfast.platform.postgres;

import dev.holdfast.platform.store.StoreRetention;
import java.time.Duration;
import org.springframework.jdbc.core.simple.JdbcClient;

/** Deletes expired rows in batches. Each batch is a separate transaction, so that no other transaction waits long. */
record PostgresRetention(StoreTransactions transactions, JdbcClient jdbc) implements StoreRetention {

    /** Small enough to delete within milliseconds. */
    private static final int BATCH_SIZE = 1_000;

    /** The maximum number of batches for each table in one call. The next call continues. */
    private static final int MAX_BATCHES = 1_000;

    /**
     * Deletes only a prefix of the journal, regardless of clock changes, and never the latest event, so no gaps arise.
     */
    private static final String JOURNAL = """
            DELETE FROM journal WHERE revision IN (
                SELECT revision FROM journal
                WHERE revision < least(
                    (SELECT max(revision) FROM journal),
                    (SELECT min(revision) FROM journal
                     WHERE at >= clock_timestamp() - :millis * interval '1 millisecond'))
                ORDER BY revision LIMIT :batch)""";

    private static final String IDEMPOTENCY_RECORDS = """
            DELETE FROM idempotency_key WHERE (service, key) IN (
                SELECT service, key FROM idempotency_key
                WHERE at < clock_timestamp() - :millis * interval '1 millisecond' LIMIT :batch)""";

    private static final String OPERATIONS = """
            DELETE FROM operation WHERE id IN (
                SELECT id FROM operation
                WHERE NOT active AND ended_at < clock_timestamp() - :millis * interval '1 millisecond' LIMIT :batch)""";

    /**
     * Former holders of these leases can no longer act on them, so the next grant can restart at the first token. The
     * outer condition protects a lease that is being granted concurrently.
     */
    private static final String LEASES = """
            DELETE FROM lease WHERE name IN (
                SELECT name FROM lease
                WHERE expires_at < clock_timestamp() - :millis * interval '1 millisecond' LIMIT :batch)
            AND expires_at < clock_timestamp() - :millis * interval '1 millisecond'""";

    @Override
    public long prune(Duration journal, Duration idempotencyKeys, Duration operations) {
        return delete(JOURNAL, journal)
                + delete(IDEMPOTENCY_RECORDS, idempotencyKeys)
                + delete(OPERATIONS, operations)
                + delete(LEASES, operations);
    }

    private long delete(String sql, Duration age) {
        long deleted = 0;
        for (int batch = 0; batch < MAX_BATCHES; batch++) {
            int rows = transactions.write(() -> jdbc.sql(sql)
                    .param("millis", age.toMillis())
                    .param("batch", BATCH_SIZE)
                    .update());
            deleted += rows;
            if (rows < BATCH_SIZE) {
                break;
            }
        }
        return deleted;
    }
}
