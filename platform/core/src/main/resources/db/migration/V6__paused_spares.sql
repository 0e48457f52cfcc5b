-- By whom and why the spares of a cluster are paused; null: they aren't. Written by failover-service.
ALTER TABLE cluster_spares ADD COLUMN paused jsonb;
