-- An encrypted value is a JSON string, so the types of the encrypted columns do not change. See ADR 51.
ALTER TABLE revision_counter
    ADD COLUMN encryption_keys text[] NOT NULL DEFAULT '{plaintext}' CHECK (cardinality(encryption_keys) > 0),
    ADD COLUMN encryption_epoch bigint NOT NULL DEFAULT 0;
COMMENT ON COLUMN revision_counter.encryption_keys IS
    'The fingerprints of the keys that stored values may need. The first is the active key, which encrypts new values.';
COMMENT ON COLUMN revision_counter.encryption_epoch IS 'Incremented whenever the active key changes.';

ALTER TABLE replica
    ADD COLUMN encryption_key text NOT NULL DEFAULT 'plaintext',
    ADD COLUMN reporting_since timestamptz NOT NULL DEFAULT clock_timestamp();
COMMENT ON COLUMN replica.encryption_key IS 'The fingerprint of the first key of the replica.';
COMMENT ON COLUMN replica.reporting_since IS 'Since when the replica has reported without letting its report expire.';
