-- The hooks of failovers that are due; null: none. Written by failover-service with the decision that makes them due.
ALTER TABLE cluster_primary ADD COLUMN hooks jsonb;

CREATE TABLE cluster_spares (
    cluster_id text COLLATE "C" PRIMARY KEY REFERENCES cluster ON DELETE CASCADE,
    epoch bigint NOT NULL CHECK (epoch >= 0),
    active jsonb NOT NULL,
    lacking int NOT NULL CHECK (lacking >= 0),
    version bigint NOT NULL CHECK (version > 0)
);
COMMENT ON TABLE cluster_spares IS 'Which spares of each N+1 cluster take traffic. Written by failover-service.';
