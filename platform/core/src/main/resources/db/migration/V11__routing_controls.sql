CREATE TABLE routing_control (
    id text COLLATE "C" PRIMARY KEY,
    region_id text COLLATE "C" NOT NULL REFERENCES region ON DELETE CASCADE,
    cluster_id text COLLATE "C" REFERENCES cluster ON DELETE CASCADE,
    control jsonb NOT NULL,
    version bigint NOT NULL CHECK (version > 0)
);
COMMENT ON TABLE routing_control IS 'Whether traffic goes to a region, or to a cluster there; what has no row is on. Written by region-service.';

CREATE TABLE safety_rule (
    id text COLLATE "C" PRIMARY KEY,
    rule jsonb NOT NULL,
    version bigint NOT NULL CHECK (version > 0)
);
COMMENT ON TABLE safety_rule IS 'What every change of routing controls keeps to. Written by region-service.';
