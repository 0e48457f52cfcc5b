-- The history of availability. It is written outside the revision lock, and is not part of the cluster state.

CREATE TABLE availability_rollup (
    cluster_id text COLLATE "C" NOT NULL REFERENCES cluster ON DELETE CASCADE,
    resolution text NOT NULL CHECK (resolution IN ('MINUTE', 'DAY')),
    start timestamptz NOT NULL,
    since timestamptz NOT NULL,
    until timestamptz NOT NULL,
    good bigint NOT NULL CHECK (good >= 0),
    bad bigint NOT NULL CHECK (bad >= 0),
    observed_ms bigint NOT NULL CHECK (observed_ms >= 0),
    PRIMARY KEY (cluster_id, resolution, start)
) WITH (fillfactor = 70);
COMMENT ON TABLE availability_rollup IS
    'Good and bad requests, or milliseconds, in each minute and day. Written by failover-service.';
COMMENT ON COLUMN availability_rollup.since IS 'The start of the first interval that was added.';
COMMENT ON COLUMN availability_rollup.until IS
    'The end of the last interval that was added. An interval that begins earlier is ignored.';

CREATE TABLE incident (
    id text COLLATE "C" PRIMARY KEY,
    cluster_id text COLLATE "C" NOT NULL REFERENCES cluster ON DELETE CASCADE,
    started_at timestamptz NOT NULL,
    document jsonb NOT NULL
);
COMMENT ON TABLE incident IS 'The outages of clusters. Written by failover-service.';
CREATE INDEX incident_cluster ON incident (cluster_id, started_at);
CREATE INDEX incident_started_at ON incident (started_at, id);
