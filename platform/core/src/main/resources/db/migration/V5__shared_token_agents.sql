-- The agents that version 0.1.0 has called. Only these addresses may receive the token that they all shared.
INSERT INTO resource (kind, key, cluster_id, parent_kind, parent_key, document, version)
SELECT 'shared-token-agent', identity, cluster_id, parent_kind, parent_key,
       jsonb_strip_nulls(jsonb_build_object('identity', identity, 'endpoint', endpoint, 'version', version)), version
FROM (SELECT cluster_id || '/' || id, failover ->> 'agent', cluster_id, NULL, NULL, version FROM node
      WHERE failover ->> 'agent' IS NOT NULL
      UNION ALL
      -- A host's address is encrypted, but no team can change it.
      SELECT key, NULL, NULL, kind, key, version FROM resource WHERE kind = 'host')
    AS agent (identity, endpoint, cluster_id, parent_kind, parent_key, version);
