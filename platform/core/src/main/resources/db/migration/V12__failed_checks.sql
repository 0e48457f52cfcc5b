ALTER TABLE opinion ADD COLUMN failed_for_ms bigint NOT NULL DEFAULT 0 CHECK (failed_for_ms >= 0);
COMMENT ON COLUMN opinion.failed_for_ms IS
    'For how long checks had failed in a row when the opinion became DOWN; 0 of others, and where it is not known.';
