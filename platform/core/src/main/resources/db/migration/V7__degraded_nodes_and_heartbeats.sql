-- Whether a quorum holds that the node works, but badly. Written by health-service.
ALTER TABLE node_health
    ADD COLUMN degraded boolean NOT NULL DEFAULT false,
    ADD CHECK (NOT degraded OR decided IS NOT DISTINCT FROM 'HEALTHY');

CREATE TABLE node_heartbeat (
    node_id text COLLATE "C" PRIMARY KEY REFERENCES node ON DELETE CASCADE,
    at timestamptz NOT NULL
) WITH (fillfactor = 50);
COMMENT ON TABLE node_heartbeat IS 'The last sign of life that each node sent by itself. Written by health-service.';
