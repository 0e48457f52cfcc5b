ALTER TABLE cluster_primary ADD COLUMN holds jsonb;
COMMENT ON COLUMN cluster_primary.holds IS 'What unfinished operations need from the cluster.';
