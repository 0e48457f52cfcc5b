-- What is left to do where webhooks activate spares; null: nothing. Written by failover-service.
ALTER TABLE cluster_spares ADD COLUMN work jsonb;
