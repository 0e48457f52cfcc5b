CREATE UNLOGGED TABLE replica_report (
    replica text COLLATE "C" PRIMARY KEY,
    document text NOT NULL,
    reported_at timestamptz NOT NULL
);
COMMENT ON TABLE replica_report IS 'The latest measurements for alerts. Each control service replica writes its own row.';
