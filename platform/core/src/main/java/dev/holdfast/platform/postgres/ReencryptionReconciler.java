package dev.holdfast.platform.postgres;

import dev.holdfast.platform.postgres.ColumnCipher.Column;
import dev.holdfast.platform.postgres.PostgresView.RevisionCounter;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import java.sql.ResultSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Rewrites values that are not encrypted with the active key, and then records that the store requires no other key. It
 * changes no version and records no event.
 */
final class ReencryptionReconciler implements Reconciler<String> {

    static final String NAME = "store-encryption";
    static final Duration INTERVAL = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(ReencryptionReconciler.class);

    /** The rows that one scan finds. A scan does not hold the revision lock. */
    private static final int SCAN_SIZE = 1_000;

    /** The rows that one transaction rewrites while it holds the revision lock. */
    private static final int BATCH_SIZE = 50;

    private final StoreTransactions transactions;
    private final JdbcClient jdbc;
    private final StoreEncryption encryption;
    private volatile boolean pending = true;

    ReencryptionReconciler(StoreTransactions transactions, JdbcClient jdbc, StoreEncryption encryption) {
        this.transactions = transactions;
        this.jdbc = jdbc;
        this.encryption = encryption;
    }

    /** Returns false only if the store required nothing but this replica's first key when it was last read. */
    boolean isPending() {
        return pending || encryption.missingKey().isPresent();
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions(NAME, 1, Duration.ofSeconds(15), INTERVAL);
    }

    @Override
    public Set<String> keys() {
        RevisionCounter counter = transactions.runInAutocommit(() -> RevisionCounter.read(jdbc));
        encryption.requireKeys(counter);
        pending = !counter.encryptionKeys().equals(List.of(encryption.firstKey()));
        return pending ? Set.of(NAME) : Set.of();
    }

    @Override
    public Duration reconcile(String key, ReconcileContext context) {
        return reencrypt() ? Duration.ofMillis(100) : INTERVAL;
    }

    /** Performs a bounded amount of work, and returns whether more may remain. */
    boolean reencrypt() {
        RevisionCounter start = transactions.change(
                () -> {
                    encryption.cipherForChange(RevisionCounter.lock(jdbc), jdbc);
                    return RevisionCounter.read(jdbc);
                },
                false);
        if (start.encryptionKeys().size() == 1) {
            return false;
        }
        ColumnCipher cipher = encryption.cipherFor(start);
        for (Column column : ColumnCipher.COLUMNS) {
            List<String> rows = transactions.read(() -> findOutdated(column, cipher));
            if (!rows.isEmpty()) {
                rows.stream()
                        .gather(Gatherers.windowFixed(BATCH_SIZE))
                        .forEach(batch -> transactions.change(() -> rewrite(column, batch), false));
                return true;
            }
        }
        return !retireInactiveKeys(start);
    }

    private List<String> findOutdated(Column column, ColumnCipher cipher) {
        return jdbc.sql("SELECT ctid FROM %s WHERE NOT starts_with(CAST(%s AS text), :prefix) LIMIT %d"
                        .formatted(column.table(), column.name(), SCAN_SIZE))
                .param("prefix", cipher.activePrefix())
                .query((row, _) -> row.getString(1))
                .list();
    }

    /** Reads the rows again under the revision lock, so that no change since the scan is lost. */
    private int rewrite(Column column, List<String> candidates) {
        ColumnCipher cipher = encryption.cipherFor(RevisionCounter.lock(jdbc));
        List<String> rows = new ArrayList<>();
        List<String> values = new ArrayList<>();
        jdbc.sql("SELECT ctid, %s FROM %s WHERE ctid = ANY(CAST(:rows AS tid[])) FOR NO KEY UPDATE"
                        .formatted(column.name(), column.table()))
                .param("rows", candidates.toArray(String[]::new))
                .query((ResultSet row) -> {
                    rows.add(row.getString(1));
                    values.add(cipher.encrypt(cipher.decrypt(row.getString(2))));
                });
        return jdbc.sql("""
                        UPDATE %s AS stored SET %s = CAST(given.value AS %s)
                        FROM unnest(CAST(:rows AS tid[]), CAST(:values AS text[])) AS given (location, value)
                        WHERE stored.ctid = given.location""".formatted(column.table(), column.name(), column.type()))
                .param("rows", rows.toArray(String[]::new))
                .param("values", values.toArray(String[]::new))
                .update();
    }

    /** The scans prove nothing if another key was active in the meantime, which the epoch reveals. */
    private boolean retireInactiveKeys(RevisionCounter start) {
        int retired = transactions.change(
                () -> jdbc.sql("UPDATE revision_counter SET encryption_keys = ARRAY[encryption_keys[1]]"
                                + " WHERE encryption_epoch = :epoch")
                        .param("epoch", start.encryptionEpoch())
                        .update(),
                false);
        if (retired > 0) {
            log.info(
                    "Re-encrypted the cluster-state store with key {}; it requires no other key",
                    start.encryptionKeys().getFirst());
        }
        return retired > 0;
    }
}
