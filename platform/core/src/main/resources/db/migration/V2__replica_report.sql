-- Logged, so that a report fails whenever other commits do, such as while they wait for a synchronous standby.
CREATE TABLE replica (
    id text COLLATE "C" PRIMARY KEY,
    reported_at timestamptz NOT NULL
) WITH (fillfactor = 50);
COMMENT ON TABLE replica IS 'When each control service replica last reported. Each writes its own row.';

CREATE UNLOGGED TABLE replica_report (
    replica_id text COLLATE "C" PRIMARY KEY REFERENCES replica ON DELETE CASCADE,
    document text NOT NULL
);
COMMENT ON TABLE replica_report IS 'The latest measurements for alerts. Each replica writes its own row.';
