CREATE TABLE cluster_traffic (
    cluster_id text COLLATE "C" PRIMARY KEY REFERENCES cluster ON DELETE CASCADE,
    fault jsonb,
    cache_purged bigint NOT NULL CHECK (cache_purged >= 0),
    version bigint NOT NULL CHECK (version > 0)
);
COMMENT ON TABLE cluster_traffic IS 'Faults of drills, and purges of caches, that operators have ordered. Written by region-service.';
