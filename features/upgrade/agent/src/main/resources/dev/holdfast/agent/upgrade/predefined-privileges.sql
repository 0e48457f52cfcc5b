-- Describes the privileges on the members of extensions and on information_schema, except for those of their owners.
-- Selects the object, the version of its extension, the statements that grant and revoke one privilege, and whether an
-- extension's script could name the grantee. An object also has a row without statements.
WITH objects (classid, objid, namespace, kind, owner, acl, attname) AS (
    SELECT tableoid, oid, oid, 'SCHEMA', nspowner, coalesce(nspacl, acldefault('n', nspowner)), NULL::name FROM pg_namespace
    UNION ALL
    SELECT tableoid, oid, relnamespace, CASE relkind WHEN 'S' THEN 'SEQUENCE' ELSE 'TABLE' END, relowner, relacl, NULL
    FROM pg_class WHERE relkind NOT IN ('i', 'I', 'c')
    UNION ALL
    SELECT c.tableoid, c.oid, relnamespace, 'TABLE', relowner, attacl, attname
    FROM pg_class AS c JOIN pg_attribute ON attrelid = c.oid WHERE relkind IN ('r', 'p', 'v', 'm', 'f') AND attnum > 0 AND NOT attisdropped
    UNION ALL
    SELECT tableoid, oid, pronamespace, 'ROUTINE', proowner, coalesce(proacl, acldefault('f', proowner)), NULL FROM pg_proc
    UNION ALL
    SELECT tableoid, oid, typnamespace, 'TYPE', typowner, coalesce(typacl, acldefault('T', typowner)), NULL
    FROM pg_type WHERE typarray <> 0 AND typtype <> 'm'),
predefined AS MATERIALIZED (
    SELECT o.*, extversion FROM objects AS o
        LEFT JOIN pg_depend AS d ON (d.classid, d.objid, deptype) = (o.classid, o.objid, 'e')
        LEFT JOIN pg_extension AS e ON e.oid = refobjid
    WHERE e.oid >= 16384 OR namespace = to_regnamespace('information_schema')),
named AS (
    SELECT p.*, concat('(' || quote_ident(attname) || ') ', 'ON ', kind, ' ', identity) AS object
    FROM predefined AS p CROSS JOIN pg_identify_object(classid, objid, 0))
SELECT object, extversion, NULL, NULL, false FROM named
UNION ALL
SELECT object, extversion,
    format('GRANT %s %s TO %s', privilege_type, object, name) || CASE WHEN bool_or(is_grantable) THEN ' WITH GRANT OPTION' ELSE '' END,
    format('REVOKE %s %s FROM %s CASCADE', privilege_type, object, name), name ~ '^("?pg_|PUBLIC$)'
FROM named CROSS JOIN aclexplode(nullif(acl, '{}'))
    JOIN (SELECT oid, quote_ident(rolname) FROM pg_roles WHERE rolname !~ '^holdfast_' UNION ALL SELECT 0, 'PUBLIC') AS grantees (oid, name)
        ON grantees.oid = grantee
WHERE grantee <> owner
GROUP BY object, extversion, privilege_type, name
