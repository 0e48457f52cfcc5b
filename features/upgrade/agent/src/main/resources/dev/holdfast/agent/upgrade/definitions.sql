-- Describes every object of a database, for the comparison of two servers of PostgreSQL 14 or later. Needs
-- quote_all_identifiers. Parameter: whether both servers have the MAINTAIN privilege.
--
-- "attributes" must be equal after a dump and a restore. "expressions" may differ then: each version prints expressions
-- in its own way, parsing them again can move casts and parentheses, and pg_dump does not keep some details, such as the
-- order of inherited columns. Rare kinds of objects are described by their catalog rows, which count as expressions too.
-- Row-level security, the replica identity and the privileges of ordinary roles must be equal even in an extension.
--
-- Of all built-in types, only json is printed differently: from PostgreSQL 17 on, it is neither quoted nor qualified.
WITH input AS (SELECT ?::boolean AS has_maintain),
members AS (SELECT objid FROM pg_depend WHERE deptype = 'e'),
relations AS (SELECT tableoid, * FROM pg_class WHERE oid >= 16384 AND relpersistence <> 't' AND relnamespace <> 'pg_toast'::regnamespace),
columns AS (
    SELECT attrelid, attnum, attacl, CASE relkind WHEN 'c' THEN reltype ELSE attrelid END AS parent,
        relkind NOT IN ('v', 'm') AND (relispartition OR attrelid NOT IN (SELECT inhrelid FROM pg_inherits)) AS is_exact,
        ROW(rank() OVER (PARTITION BY attrelid ORDER BY attnum), replace(format_type(atttypid, atttypmod), '"json"', 'json'),
            attcollation::regcollation,
            attnotnull, atthasdef, attgenerated, CASE WHEN NOT relispartition THEN attidentity END, nullif(attstattarget, -1),
            attoptions, ARRAY(SELECT unnest(attfdwoptions) ORDER BY 1))::text AS attributes,
        ROW(pg_get_expr(adbin, adrelid), attstorage, attcompression)::text AS expressions
    FROM pg_attribute JOIN relations AS c ON c.oid = attrelid LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
    WHERE attnum > 0 AND NOT attisdropped AND relkind NOT IN ('i', 'I', 'S')),
objects (classid, objid, objsubid, parent, owner, acl, attributes, expressions) AS (
    SELECT tableoid, oid, 0, 0::oid, nspowner, coalesce(nspacl, acldefault('n', nspowner)), NULL, NULL
    FROM pg_namespace WHERE nspname !~ '^pg_|^information_schema$'
    UNION ALL
    SELECT c.tableoid, c.oid, 0, 0, relowner, coalesce(relacl, acldefault(CASE relkind WHEN 'S' THEN 's' ELSE 'r' END::"char", relowner)),
        ROW(relkind, relpersistence, reloftype::regtype,
            (SELECT amname FROM pg_am WHERE oid = relam), ARRAY(SELECT unnest(reloptions) ORDER BY 1),
            ARRAY(SELECT inhparent::regclass FROM pg_inherits WHERE inhrelid = c.oid ORDER BY inhseqno),
            seqstart, seqincrement, seqmin, seqmax, seqcache, seqcycle,
            (SELECT ROW(srvname, ARRAY(SELECT unnest(ftoptions) ORDER BY 1))::text
             FROM pg_foreign_table JOIN pg_foreign_server AS s ON s.oid = ftserver WHERE ftrelid = c.oid),
            CASE relkind WHEN 'S' THEN ARRAY(SELECT refobjid::regclass FROM pg_depend
                WHERE (classid, objid, refclassid) = (c.tableoid, c.oid, c.tableoid)) END)::text,
        ROW(CASE WHEN relkind IN ('v', 'm') THEN pg_get_viewdef(c.oid) WHEN relkind = 'p' THEN pg_get_partkeydef(c.oid) END,
            pg_get_expr(relpartbound, c.oid), seqtypid, (SELECT reloptions FROM pg_class WHERE oid = c.reltoastrelid))::text
    FROM relations AS c LEFT JOIN pg_sequence ON seqrelid = c.oid WHERE relkind NOT IN ('i', 'I', 'c')
    UNION ALL
    SELECT 'pg_class'::regclass, attrelid, attnum, parent, NULL, attacl,
        CASE WHEN is_exact THEN attributes END, concat(CASE WHEN NOT is_exact THEN attributes END, expressions)
    FROM columns
    UNION ALL
    -- pg_dump omits the indexes that a concurrent build has left invalid.
    SELECT c.tableoid, c.oid, 0, indrelid, NULL, NULL,
        ROW(indrelid::regclass, indnatts, indisunique, indisprimary, indisexclusion, indisreplident, indisclustered,
            (SELECT amname FROM pg_am WHERE oid = relam), reloptions,
            ARRAY(SELECT inhparent::regclass FROM pg_inherits WHERE inhrelid = c.oid))::text,
        pg_get_indexdef(c.oid)
    FROM pg_index JOIN relations AS c ON c.oid = indexrelid WHERE indisvalid OR relkind = 'I'
    UNION ALL
    -- Only PostgreSQL 18 lists all NOT NULL constraints, and each version names inherited foreign keys differently.
    SELECT tableoid, oid, 0, greatest(conrelid, contypid), NULL, NULL,
        ROW(contype, condeferrable, condeferred, convalidated, confrelid::regclass, confupdtype, confdeltype)::text,
        pg_get_constraintdef(oid)
    FROM pg_constraint WHERE oid >= 16384 AND connamespace NOT IN (SELECT oid FROM pg_namespace WHERE nspname ~ '^pg_temp')
        AND (contype IN ('p', 'u', 'x') OR contype IN ('c', 'f') AND coninhcount = 0 AND conparentid = 0)
    UNION ALL
    SELECT t.tableoid, t.oid, 0, tgrelid, NULL, NULL, ROW(tgenabled, tgtype, tgfoid::regprocedure)::text, pg_get_triggerdef(t.oid)
    FROM pg_trigger AS t JOIN relations AS c ON c.oid = tgrelid
    WHERE NOT tgisinternal AND tgparentid = 0 AND tgname <> 'holdfast_upgrade'
    UNION ALL
    SELECT r.tableoid, r.oid, 0, ev_class, NULL, NULL, ROW(ev_type, ev_enabled, is_instead)::text, pg_get_ruledef(r.oid)
    FROM pg_rewrite AS r JOIN relations AS c ON c.oid = ev_class WHERE rulename <> '_RETURN'
    UNION ALL
    SELECT p.tableoid, p.oid, 0, polrelid, NULL, NULL,
        ROW(polcmd, polpermissive, polqual IS NULL, polwithcheck IS NULL,
            ARRAY(SELECT DISTINCT unnest(polroles)::regrole::text COLLATE "C" ORDER BY 1))::text,
        ROW(pg_get_expr(polqual, polrelid), pg_get_expr(polwithcheck, polrelid))::text
    FROM pg_policy AS p JOIN relations AS c ON c.oid = polrelid
    UNION ALL
    SELECT s.tableoid, s.oid, 0, stxrelid, stxowner, NULL, ROW(stxrelid::regclass, stxkind, nullif(stxstattarget, -1))::text,
        pg_get_statisticsobjdef(s.oid)
    FROM pg_statistic_ext AS s JOIN relations AS c ON c.oid = stxrelid
    UNION ALL
    SELECT tableoid, oid, 0, 0, proowner, coalesce(proacl, acldefault('f', proowner)),
        ROW(prokind, (SELECT lanname FROM pg_language WHERE oid = prolang), prosecdef, proleakproof, proisstrict, provolatile,
            proparallel, replace(prorettype::regtype::text, '"json"', 'json'), proretset, proargnames, prosrc, probin)::text,
        CASE prokind WHEN 'a' THEN (SELECT a::text FROM pg_aggregate AS a WHERE aggfnoid = p.oid) ELSE pg_get_functiondef(oid) END
    FROM pg_proc AS p WHERE oid >= 16384
    UNION ALL
    SELECT tableoid, oid, 0, 0, typowner, coalesce(typacl, acldefault('T', typowner)),
        ROW(typtype, replace(format_type(typbasetype, typtypmod), '"json"', 'json'), typnotnull, typcollation::regcollation,
            ARRAY(SELECT enumlabel FROM pg_enum WHERE enumtypid = t.oid ORDER BY enumsortorder),
            (SELECT rngsubtype::regtype FROM pg_range WHERE rngtypid = t.oid))::text,
        pg_get_expr(typdefaultbin, 0)
    FROM pg_type AS t WHERE oid >= 16384
    UNION ALL
    SELECT tableoid, oid, 0, 0, extowner, NULL, extnamespace::regnamespace::text, extversion FROM pg_extension WHERE oid >= 16384
    UNION ALL
    SELECT tableoid, oid, 0, 0, NULL, defaclacl, NULL, NULL FROM pg_default_acl
    UNION ALL
    SELECT tableoid, oid, 0, 0, evtowner, NULL, ROW(evtevent, evtenabled, evttags, evtfoid::regprocedure)::text, NULL
    FROM pg_event_trigger
    UNION ALL
    SELECT tableoid, oid, 0, 0, pubowner, NULL, ROW(puballtables, pubinsert, pubupdate, pubdelete, pubtruncate, pubviaroot)::text, NULL
    FROM pg_publication
    UNION ALL
    SELECT tableoid, oid, 0, 0, NULL, NULL, NULL, r::text FROM pg_publication_rel AS r
    WHERE prpubid IN (SELECT oid FROM pg_publication WHERE pubname <> 'holdfast_upgrade')
    UNION ALL
    SELECT tableoid, oid, 0, 0, fdwowner, coalesce(fdwacl, acldefault('F', fdwowner)),
        ROW(fdwhandler::regproc, fdwvalidator::regproc, ARRAY(SELECT unnest(fdwoptions) ORDER BY 1))::text, NULL
    FROM pg_foreign_data_wrapper
    UNION ALL
    SELECT tableoid, oid, 0, 0, srvowner, coalesce(srvacl, acldefault('S', srvowner)),
        ROW(srvtype, srvversion, ARRAY(SELECT unnest(srvoptions) ORDER BY 1))::text, NULL
    FROM pg_foreign_server
    UNION ALL
    SELECT tableoid, oid, 0, 0, NULL, NULL, ARRAY(SELECT unnest(umoptions) ORDER BY 1)::text, NULL FROM pg_user_mapping
    UNION ALL
    SELECT tableoid, oid, 0, 0, lanowner, coalesce(lanacl, acldefault('l', lanowner)), lanpltrusted::text, NULL
    FROM pg_language WHERE oid >= 16384
    UNION ALL
    SELECT classid, objid, 0, 0, owner, NULL, NULL, definition FROM (
        SELECT tableoid, oid, oprowner, o::text FROM pg_operator AS o WHERE oid >= 16384 AND oprcode <> 0
        UNION ALL SELECT tableoid, oid, opcowner, o::text FROM pg_opclass AS o
        UNION ALL SELECT tableoid, oid, opfowner, NULL FROM pg_opfamily
        UNION ALL SELECT tableoid, oid, collowner, NULL FROM pg_collation WHERE collnamespace <> 'pg_catalog'::regnamespace
        UNION ALL SELECT tableoid, oid, conowner, o::text FROM pg_conversion AS o
        UNION ALL SELECT tableoid, oid, dictowner, dictinitoption FROM pg_ts_dict
        UNION ALL SELECT tableoid, oid, cfgowner, ARRAY(SELECT ROW(maptokentype, mapdict::regdictionary) FROM pg_ts_config_map
            WHERE mapcfg = o.oid ORDER BY maptokentype, mapseqno)::text FROM pg_ts_config AS o
        UNION ALL SELECT tableoid, oid, NULL, o::text FROM pg_cast AS o
        UNION ALL SELECT tableoid, oid, NULL, o::text FROM pg_transform AS o
        UNION ALL SELECT tableoid, oid, NULL, o::text FROM pg_am AS o
    ) AS others (classid, objid, owner, definition) WHERE objid >= 16384
    UNION ALL
    -- Of the system's own objects, users can change only the privileges.
    SELECT tableoid, oid, 0, 0, NULL, relacl, NULL, NULL FROM pg_class
    WHERE oid < 16384 AND relacl IS NOT NULL AND relnamespace = 'pg_catalog'::regnamespace
    UNION ALL
    SELECT tableoid, oid, 0, 0, NULL, relacl, NULL, NULL FROM pg_class
    WHERE oid < 16384 AND relnamespace = to_regnamespace('information_schema')
    UNION ALL
    SELECT tableoid, oid, 0, 0, NULL, nspacl, NULL, NULL FROM pg_namespace WHERE nspname = 'information_schema'
    UNION ALL
    SELECT tableoid, oid, 0, 0, NULL, coalesce(proacl, acldefault('f', proowner)), NULL, NULL FROM pg_proc
    WHERE oid < 16384 AND (proacl IS NOT NULL OR pronamespace = to_regnamespace('information_schema'))),
described AS (
    SELECT o.*, type || ' ' || regexp_replace(identity, '("pg_catalog"\.)?"json"', 'json', 'g') AS name, initprivs,
        classid <> 'pg_policy'::regclass AND (classid = 'pg_extension'::regclass
            OR objid < 16384 AND (classid <> 'pg_namespace'::regclass OR owner IS NULL)
            OR objid IN (SELECT * FROM members) OR parent IN (SELECT * FROM members)) AS predefined,
        (SELECT ROW(relrowsecurity, relforcerowsecurity)::text FROM pg_class AS c
         WHERE (c.tableoid, c.oid, 0) = (classid, objid, o.objsubid)) AS row_security,
        (SELECT ROW(relreplident, ARRAY(SELECT pg_get_indexdef(indexrelid, n, false) FROM pg_index, generate_series(1, indnkeyatts) AS n
                WHERE indrelid = c.oid AND CASE relreplident WHEN 'd' THEN indisprimary ELSE indisreplident END ORDER BY n))::text
         FROM pg_class AS c WHERE (c.tableoid, c.oid, 0) = (classid, objid, o.objsubid) AND objid >= 16384 AND relkind IN ('r', 'p')) AS replica_identity
    FROM objects AS o CROSS JOIN pg_identify_object(classid, objid, objsubid)
        LEFT JOIN pg_init_privs AS i ON (i.classoid, i.objoid, i.objsubid) = (classid, objid, o.objsubid)
    WHERE identity !~ 'holdfast_(upgrade|agent)' AND coalesce(schema, '') !~ '^"?pg_temp'
        -- Array types, row types and the like follow the object that they belong to.
        AND (classid IN ('pg_class'::regclass, 'pg_constraint'::regclass)
            OR (classid, objid) NOT IN (SELECT classid, objid FROM pg_depend WHERE deptype = 'i')))
SELECT name, predefined, CASE WHEN owner IS NOT NULL THEN pg_get_userbyid(owner) END,
    hashes[1], hashes[2], hashes[3], hashes[4], hashes[5], hashes[6], hashes[7], hashes[8]
FROM described AS d, input, LATERAL (
    -- The two superusers that own predefined objects can have different names.
    SELECT string_agg(DISTINCT entry, ' ' ORDER BY entry) FILTER (WHERE NOT initial AND NOT built_in) AS privileges,
        string_agg(DISTINCT entry, ' ' ORDER BY entry) FILTER (WHERE NOT initial AND built_in) AS built_in_privileges,
        string_agg(DISTINCT entry, ' ' ORDER BY entry) FILTER (WHERE initial AND built_in AND predefined) AS initial_privileges
    FROM (VALUES (false, acl), (true, initprivs)) AS lists (initial, list), aclexplode(nullif(list, '{}')),
        LATERAL (SELECT ROW(grantee::regrole, privilege_type, is_grantable)::text COLLATE "C",
            grantee = 0 OR grantee::regrole::text ~ '^"?pg_') AS entries (entry, built_in)
    WHERE (has_maintain OR privilege_type <> 'MAINTAIN') AND NOT (predefined AND grantee = grantor)
        AND grantee::regrole::text !~ '^"holdfast_'
) AS grants, LATERAL (
    SELECT concat((SELECT description FROM pg_description AS c WHERE (c.objoid, c.classoid, c.objsubid) = (d.objid, d.classid, d.objsubid)),
        (SELECT string_agg(provider || label, ' ' ORDER BY provider) FROM pg_seclabel AS l
         WHERE (l.objoid, l.classoid, l.objsubid) = (d.objid, d.classid, d.objsubid))) AS comment
) AS comments, LATERAL (
    -- The texts can be long, contain passwords, or be invalid in the client's encoding.
    SELECT ARRAY(SELECT left(encode(sha256(convert_to(coalesce(value, ''), 'SQL_ASCII')), 'hex'), 24)
        FROM unnest(ARRAY[attributes COLLATE "C", expressions COLLATE "C", privileges, built_in_privileges, initial_privileges,
            comment COLLATE "C", row_security COLLATE "C", replica_identity COLLATE "C"]) AS value) AS hashes
    OFFSET 0
) AS hashed
