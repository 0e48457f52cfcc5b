package dev.holdfast.platform.postgres;

import dev.holdfast.platform.postgres.PostgresView.RevisionCounter;
import dev.holdfast.platform.store.DecryptionException;
import dev.holdfast.platform.store.EncryptionKeys;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.jdbc.core.simple.JdbcClient;

/**
 * Matches this replica's keys with those that the store requires (ADR 51). The store names the active key, so replicas
 * with different key lists write the same format. Thread-safe.
 */
final class StoreEncryption {

    private static final Logger log = LoggerFactory.getLogger(StoreEncryption.class);

    private final EncryptionKeys keys;
    private final String firstKey;
    private volatile @Nullable String missingKey;

    StoreEncryption(EncryptionKeys keys) {
        this.keys = keys;
        this.firstKey = keys.fingerprints().stream().findFirst().orElse(ColumnCipher.PLAINTEXT);
    }

    /** Returns the fingerprint of this replica's first key, or {@link ColumnCipher#PLAINTEXT}. */
    String firstKey() {
        return firstKey;
    }

    /**
     * Returns the error of the first transaction that required a key that this replica lacks. From then on the replica
     * must not use the store at all, so that its leases and its observer expire and other replicas take over.
     */
    Optional<String> missingKey() {
        return Optional.ofNullable(missingKey);
    }

    /**
     * Checks that this replica can decrypt every stored value.
     *
     * @throws DecryptionException if it lacks any key that the store requires
     */
    void requireKeys(RevisionCounter counter) {
        try {
            counter.encryptionKeys().stream()
                    .filter(fingerprint -> !fingerprint.equals(ColumnCipher.PLAINTEXT))
                    .forEach(keys::require);
        } catch (DecryptionException e) {
            if (missingKey == null) {
                log.error("Cannot decrypt the cluster-state store: {}", e.getMessage());
            }
            missingKey = e.getMessage();
            throw e;
        }
    }

    /** Returns the cipher for the transaction that read {@code counter}, after {@link #requireKeys}. */
    ColumnCipher cipherFor(RevisionCounter counter) {
        requireKeys(counter);
        return new ColumnCipher(keys, counter.encryptionKeys().getFirst());
    }

    /**
     * Returns the cipher for a transaction that holds the revision lock. First activates this replica's first key, if no
     * replica reports a different one.
     *
     * @throws DecryptionException if this replica lacks any key that the store requires
     */
    ColumnCipher cipherForChange(RevisionCounter locked, JdbcClient jdbc) {
        ColumnCipher current = cipherFor(locked);
        if (current.activeKey().equals(firstKey)) {
            return current;
        }
        int activated = jdbc.sql("""
                        UPDATE revision_counter
                        SET encryption_keys = CAST(:key AS text) || array_remove(encryption_keys, CAST(:key AS text)),
                            encryption_epoch = encryption_epoch + 1
                        WHERE NOT EXISTS (SELECT FROM replica WHERE encryption_key <> :key)""").param("key", firstKey).update();
        return activated == 0 ? current : new ColumnCipher(keys, firstKey);
    }
}
