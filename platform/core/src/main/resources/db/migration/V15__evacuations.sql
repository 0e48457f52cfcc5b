CREATE TABLE evacuation (
    region_id text COLLATE "C" NOT NULL REFERENCES region ON DELETE CASCADE,
    number bigint NOT NULL CHECK (number > 0),
    evacuation jsonb NOT NULL,
    version bigint NOT NULL CHECK (version > 0),
    PRIMARY KEY (region_id, number)
);
COMMENT ON TABLE evacuation IS 'Regions taken out of service and brought back. Written by region-service.';
