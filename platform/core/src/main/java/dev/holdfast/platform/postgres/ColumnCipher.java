package dev.holdfast.platform.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.holdfast.platform.store.EncryptionKeys;
import java.util.List;

/**
 * Encrypts and decrypts the columns that can hold secrets, within one transaction. An encrypted value is a JSON string.
 * An older release rejects a string, whereas it would read an object with unknown fields as default settings.
 *
 * @param activeKey the fingerprint of the key that encrypts, or {@link #PLAINTEXT}
 */
record ColumnCipher(EncryptionKeys keys, String activeKey) {

    /** Stands for unencrypted values wherever a fingerprint is expected. */
    static final String PLAINTEXT = "plaintext";

    /** Every column that passes through this class. A column that is missing here would not survive a key rotation. */
    static final List<Column> COLUMNS = List.of(
            new Column("cluster", "settings", "jsonb"),
            new Column("resource", "document", "jsonb"),
            new Column("operation", "parameters", "jsonb"),
            new Column("operation", "steps", "jsonb"),
            new Column("idempotency_key", "body", "text"),
            // The digest would allow offline guessing of a password in the request.
            new Column("idempotency_key", "request_digest", "text"));

    private static final String PREFIX = '"' + EncryptionKeys.PREFIX;

    record Column(String table, String name, String type) {}

    String encrypt(String value) {
        return activeKey.equals(PLAINTEXT) ? value : '"' + keys.encrypt(activeKey, value.getBytes(UTF_8)) + '"';
    }

    /** Returns the value, which may have been stored unencrypted or under any configured key. */
    String decrypt(String stored) {
        return stored.startsWith(PREFIX)
                ? new String(keys.decrypt(stored.substring(1, stored.length() - 1)), UTF_8)
                : stored;
    }

    /** Returns the start of every value that is encrypted with the active key. */
    String activePrefix() {
        return PREFIX + activeKey + ":";
    }
}
