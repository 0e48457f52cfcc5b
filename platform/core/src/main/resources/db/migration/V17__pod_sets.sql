CREATE TABLE pod_set (
    application text COLLATE "C" NOT NULL,
    region_id text COLLATE "C" NOT NULL,
    release bigint NOT NULL CHECK (release > 0),
    pod_set jsonb NOT NULL,
    version bigint NOT NULL CHECK (version > 0),
    PRIMARY KEY (application, region_id, release)
);
COMMENT ON TABLE pod_set IS 'What Kubernetes runs of releases, or shall. A row stays until Kubernetes has nothing of it any more, also when its application is gone. Written by region-service.';
