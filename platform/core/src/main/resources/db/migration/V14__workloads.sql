CREATE TABLE host (
    id text COLLATE "C" PRIMARY KEY,
    region_id text COLLATE "C" NOT NULL REFERENCES region,
    host jsonb NOT NULL,
    version bigint NOT NULL CHECK (version > 0)
);
COMMENT ON TABLE host IS 'Machines that run instances of applications. Written by region-service.';

CREATE TABLE application (
    cluster_id text COLLATE "C" PRIMARY KEY REFERENCES cluster ON DELETE CASCADE,
    application jsonb NOT NULL,
    version bigint NOT NULL CHECK (version > 0)
);
COMMENT ON TABLE application IS 'What runs on the nodes of clusters. Written by region-service.';

CREATE TABLE deployment (
    cluster_id text COLLATE "C" NOT NULL REFERENCES application ON DELETE CASCADE,
    number bigint NOT NULL CHECK (number > 0),
    deployment jsonb NOT NULL,
    version bigint NOT NULL CHECK (version > 0),
    PRIMARY KEY (cluster_id, number)
);
COMMENT ON TABLE deployment IS 'Releases of applications on their way to regions, and those that have arrived. Written by region-service.';

CREATE TABLE instance (
    node_id text COLLATE "C" PRIMARY KEY,
    application text COLLATE "C" NOT NULL,
    host_id text COLLATE "C" NOT NULL REFERENCES host,
    port integer NOT NULL,
    instance jsonb NOT NULL,
    version bigint NOT NULL CHECK (version > 0),
    UNIQUE (host_id, port)
);
COMMENT ON TABLE instance IS 'What hosts run, or shall. A row stays until its host says that the process has ended, also when its application is gone. Written by region-service.';
