CREATE TABLE scale (
    cluster_id text COLLATE "C" NOT NULL REFERENCES application ON DELETE CASCADE,
    region_id text COLLATE "C" NOT NULL,
    scale jsonb NOT NULL,
    version bigint NOT NULL CHECK (version > 0),
    PRIMARY KEY (cluster_id, region_id)
);
COMMENT ON TABLE scale IS 'How many instances serve where their number follows the load. Written by region-service.';
