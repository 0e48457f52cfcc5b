-- The schema of the cluster-state store. IDs sort bytewise (COLLATE "C"), as they do in Java. Values that queries
-- compare, filter or page by are columns; documents that are only read as a whole are jsonb. An encrypted
-- document is a JSON string (ADR 51).

CREATE TABLE revision_counter (
    singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton),
    value bigint NOT NULL CHECK (value >= 0),
    encryption_keys text[] NOT NULL DEFAULT '{plaintext}' CHECK (cardinality(encryption_keys) > 0),
    encryption_epoch bigint NOT NULL DEFAULT 0
);
COMMENT ON TABLE revision_counter IS 'The latest revision. Its row lock serializes changes. Written by every service.';
COMMENT ON COLUMN revision_counter.encryption_keys IS
    'The fingerprints of the keys that stored values may need. The first is the active key, which encrypts new values.';
COMMENT ON COLUMN revision_counter.encryption_epoch IS 'Incremented whenever the active key changes.';
INSERT INTO revision_counter (value) VALUES (0);

CREATE TABLE region (
    id text COLLATE "C" PRIMARY KEY,
    display_name text NOT NULL,
    labels jsonb NOT NULL,
    version bigint NOT NULL CHECK (version > 0)
);
COMMENT ON TABLE region IS 'Regions. Written by region-service.';

CREATE TABLE zone (
    region_id text COLLATE "C" NOT NULL REFERENCES region ON DELETE CASCADE,
    id text COLLATE "C" NOT NULL,
    position integer NOT NULL,
    PRIMARY KEY (region_id, id)
);
COMMENT ON TABLE zone IS 'The zones of each region, in declaration order. Written by region-service.';

CREATE TABLE cluster (
    id text COLLATE "C" PRIMARY KEY,
    settings jsonb NOT NULL,
    version bigint NOT NULL CHECK (version > 0)
);
COMMENT ON TABLE cluster IS 'Clusters and their settings. Written by region-service.';

CREATE TABLE node (
    id text COLLATE "C" PRIMARY KEY,
    cluster_id text COLLATE "C" NOT NULL REFERENCES cluster ON DELETE CASCADE,
    region_id text COLLATE "C" NOT NULL,
    zone_id text COLLATE "C" NOT NULL,
    host text NOT NULL,
    port integer NOT NULL CHECK (port BETWEEN 1 AND 65535),
    weight integer NOT NULL CHECK (weight BETWEEN 0 AND 1000),
    failover jsonb NOT NULL,
    labels jsonb NOT NULL,
    admin_state text NOT NULL CHECK (admin_state IN ('ENABLED', 'DRAINING', 'MAINTENANCE')),
    synchronized_in bigint CHECK (synchronized_in >= 0),
    version bigint NOT NULL CHECK (version > 0),
    FOREIGN KEY (region_id, zone_id) REFERENCES zone
);
COMMENT ON TABLE node IS 'Cluster members. Written by region-service.';
CREATE INDEX node_cluster ON node (cluster_id);
CREATE INDEX node_zone ON node (region_id, zone_id);

CREATE TABLE node_health (
    node_id text COLLATE "C" PRIMARY KEY REFERENCES node ON DELETE CASCADE,
    status text NOT NULL CHECK (status IN ('HEALTHY', 'UNHEALTHY', 'UNKNOWN')),
    decided text CHECK (decided IN ('HEALTHY', 'UNHEALTHY')),
    incarnation bigint NOT NULL CHECK (incarnation >= 0),
    since timestamptz NOT NULL,
    reason text NOT NULL,
    degraded boolean NOT NULL,
    version bigint NOT NULL CHECK (version > 0),
    CHECK (status = 'UNKNOWN' OR (decided IS NOT NULL AND decided = status)),
    CHECK (NOT degraded OR decided IS NOT DISTINCT FROM 'HEALTHY')
);
COMMENT ON TABLE node_health IS 'The health verdict on each node. Written by health-service.';

CREATE TABLE node_heartbeat (
    node_id text COLLATE "C" PRIMARY KEY REFERENCES node ON DELETE CASCADE,
    at timestamptz NOT NULL
) WITH (fillfactor = 50);
COMMENT ON TABLE node_heartbeat IS 'The latest heartbeat that each node sent. Written by health-service.';

CREATE TABLE observer (
    id text COLLATE "C" PRIMARY KEY,
    location text NOT NULL,
    declared_observers integer NOT NULL CHECK (declared_observers > 0),
    heartbeat_at timestamptz NOT NULL
) WITH (fillfactor = 50);
COMMENT ON TABLE observer IS 'Replicas of health-service and their latest heartbeat. Written by health-service.';

CREATE TABLE observer_isolation (
    observer_id text COLLATE "C" PRIMARY KEY REFERENCES observer ON DELETE CASCADE
);
COMMENT ON TABLE observer_isolation IS
    'Isolated observers. A separate table, so that heartbeats never wait for a change. Written by health-service.';

CREATE TABLE opinion (
    node_id text COLLATE "C" NOT NULL REFERENCES node ON DELETE CASCADE,
    observer_id text COLLATE "C" NOT NULL REFERENCES observer ON DELETE CASCADE,
    opinion text NOT NULL CHECK (opinion IN ('UP', 'DOWN')),
    since timestamptz NOT NULL,
    evidence jsonb NOT NULL,
    falls jsonb NOT NULL,
    failed_for_ms bigint NOT NULL CHECK (failed_for_ms >= 0),
    PRIMARY KEY (node_id, observer_id)
);
COMMENT ON TABLE opinion IS 'The current opinion of each observer on each node. Written by health-service.';
COMMENT ON COLUMN opinion.falls IS 'Recent transitions to DOWN, oldest first. Flap damping resumes from them.';
COMMENT ON COLUMN opinion.failed_for_ms IS
    'How long checks had been failing when the opinion became DOWN; 0 if it is UP or the duration is unknown.';
CREATE INDEX opinion_observer ON opinion (observer_id);

CREATE TABLE cluster_primary (
    cluster_id text COLLATE "C" PRIMARY KEY REFERENCES cluster ON DELETE CASCADE,
    record jsonb NOT NULL,
    paused jsonb,
    scheduled jsonb,
    hooks jsonb NOT NULL,
    version bigint NOT NULL CHECK (version > 0)
);
COMMENT ON TABLE cluster_primary IS
    'The primary and failover state of each active-passive cluster. Written by failover-service.';

CREATE TABLE cluster_spares (
    cluster_id text COLLATE "C" PRIMARY KEY REFERENCES cluster ON DELETE CASCADE,
    epoch bigint NOT NULL CHECK (epoch >= 0),
    active jsonb NOT NULL,
    shortfall integer NOT NULL CHECK (shortfall >= 0),
    failing jsonb NOT NULL,
    paused jsonb,
    pending_work jsonb NOT NULL,
    version bigint NOT NULL CHECK (version > 0)
);
COMMENT ON TABLE cluster_spares IS 'The active spares of each N+1 cluster. Written by failover-service.';

CREATE TABLE failover_pause (
    singleton boolean PRIMARY KEY DEFAULT true CHECK (singleton),
    pause jsonb NOT NULL,
    version bigint NOT NULL CHECK (version > 0)
);
COMMENT ON TABLE failover_pause IS
    'At most one row. While it exists, no automatic failover starts. Written by failover-service.';

CREATE TABLE cache_purge (
    cluster_id text COLLATE "C" PRIMARY KEY REFERENCES cluster ON DELETE CASCADE,
    revision bigint NOT NULL CHECK (revision > 0)
);
COMMENT ON TABLE cache_purge IS 'The last purge of the response cache of each cluster. Written by region-service.';

CREATE TABLE routing_control (
    id text COLLATE "C" PRIMARY KEY,
    region_id text COLLATE "C" NOT NULL REFERENCES region ON DELETE CASCADE,
    cluster_id text COLLATE "C" REFERENCES cluster ON DELETE CASCADE,
    control jsonb NOT NULL,
    version bigint NOT NULL CHECK (version > 0)
);
COMMENT ON TABLE routing_control IS
    'Whether a region, or a cluster in it, receives traffic. No row means on. Written by region-service.';

CREATE TABLE resource (
    kind text COLLATE "C" NOT NULL,
    key text COLLATE "C" NOT NULL,
    cluster_id text COLLATE "C" REFERENCES cluster ON DELETE CASCADE,
    region_id text COLLATE "C" REFERENCES region ON DELETE CASCADE,
    parent_kind text COLLATE "C",
    parent_key text COLLATE "C",
    document jsonb NOT NULL,
    version bigint NOT NULL CHECK (version > 0),
    PRIMARY KEY (kind, key),
    FOREIGN KEY (parent_kind, parent_key) REFERENCES resource MATCH FULL ON DELETE CASCADE
);
COMMENT ON TABLE resource IS 'Documents of the types that services declare. Each kind is written by one service.';
CREATE INDEX resource_cluster ON resource (cluster_id);
CREATE INDEX resource_region ON resource (region_id);
CREATE INDEX resource_parent ON resource (parent_kind, parent_key);

CREATE TABLE journal (
    revision bigint PRIMARY KEY CHECK (revision > 0),
    at timestamptz NOT NULL,
    type text NOT NULL,
    actor text NOT NULL,
    region_id text COLLATE "C",
    cluster_id text COLLATE "C",
    node_id text COLLATE "C",
    message text NOT NULL,
    evidence jsonb NOT NULL,
    trace_id text
);
COMMENT ON TABLE journal IS 'One event for each revision. Rows are never updated. Written by every service.';
CREATE INDEX journal_cluster ON journal (cluster_id, revision);
CREATE INDEX journal_node ON journal (node_id, revision);
CREATE INDEX journal_region ON journal (region_id, revision);
CREATE INDEX journal_type ON journal (type, revision);

CREATE TABLE operation (
    id uuid PRIMARY KEY,
    type text NOT NULL,
    subject_kind text NOT NULL,
    subject_name text COLLATE "C" NOT NULL,
    locks jsonb NOT NULL,
    parent_id uuid,
    node_id text COLLATE "C",
    state text NOT NULL
        CHECK (state IN ('RUNNING', 'WAITING_FOR_OPERATOR', 'CANCELLING', 'SUCCEEDED', 'FAILED', 'CANCELLED')),
    active boolean NOT NULL GENERATED ALWAYS AS (state IN ('RUNNING', 'WAITING_FOR_OPERATOR', 'CANCELLING')) STORED,
    parameters jsonb NOT NULL,
    steps jsonb NOT NULL,
    started_by text NOT NULL,
    started_at timestamptz NOT NULL,
    ended_at timestamptz,
    outcome text,
    version bigint NOT NULL UNIQUE CHECK (version > 0)
);
COMMENT ON TABLE operation IS
    'Long-running operations, retained after their subject is deleted. Run by the service that registered the type.';
CREATE INDEX operation_state ON operation (state);
CREATE INDEX operation_subject ON operation (subject_kind, subject_name, version);
CREATE INDEX operation_ended_at ON operation (ended_at) WHERE NOT active;

CREATE TABLE operation_schedule (
    name text COLLATE "C" PRIMARY KEY,
    scheduled_until timestamptz NOT NULL
);
COMMENT ON TABLE operation_schedule IS
    'The time up to which each cron schedule has been handled. Written by the service that owns the schedule.';

CREATE TABLE lease (
    name text COLLATE "C" PRIMARY KEY,
    holder text NOT NULL,
    fencing_token bigint NOT NULL CHECK (fencing_token > 0),
    expires_at timestamptz NOT NULL
) WITH (fillfactor = 50);
COMMENT ON TABLE lease IS
    'Leases. An expired row is kept until retention deletes it, so that the next grant has a higher fencing token.';

CREATE TABLE idempotency_key (
    service text NOT NULL,
    key text NOT NULL,
    request_digest text NOT NULL,
    status integer NOT NULL CHECK (status BETWEEN 100 AND 599),
    headers text NOT NULL,
    body text NOT NULL,
    at timestamptz NOT NULL,
    PRIMARY KEY (service, key)
);
COMMENT ON TABLE idempotency_key IS
    'Stored responses to requests with an idempotency key. Written by the service that the row names.';
CREATE INDEX idempotency_key_at ON idempotency_key (at);

CREATE TABLE journal_cursor (
    consumer text PRIMARY KEY,
    revision bigint NOT NULL CHECK (revision >= 0)
);
COMMENT ON TABLE journal_cursor IS
    'The last revision that each journal consumer has processed. Written by that consumer.';

-- Logged, so that a report fails whenever other commits do, such as while they wait for a synchronous standby.
CREATE TABLE replica (
    id text COLLATE "C" PRIMARY KEY,
    reported_at timestamptz NOT NULL,
    encryption_key text NOT NULL DEFAULT 'plaintext',
    reporting_since timestamptz NOT NULL DEFAULT clock_timestamp()
) WITH (fillfactor = 50);
COMMENT ON TABLE replica IS 'When each control service replica last reported. Each writes its own row.';
COMMENT ON COLUMN replica.encryption_key IS 'The fingerprint of the first key of the replica.';
COMMENT ON COLUMN replica.reporting_since IS 'Since when the replica has reported without letting its report expire.';

CREATE UNLOGGED TABLE replica_report (
    replica_id text COLLATE "C" PRIMARY KEY REFERENCES replica ON DELETE CASCADE,
    document text NOT NULL
);
COMMENT ON TABLE replica_report IS 'The latest measurements for alerts. Each replica writes its own row.';
