ALTER TABLE cluster_primary ADD COLUMN redirect jsonb;
COMMENT ON COLUMN cluster_primary.redirect IS 'Where a major upgrade routes the listeners of the cluster.';
