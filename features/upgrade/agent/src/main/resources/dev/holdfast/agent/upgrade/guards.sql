-- The objects that guard one database during a major upgrade. pg_dump carries them to the target. See ADR 72.

CREATE SCHEMA holdfast_upgrade;
COMMENT ON SCHEMA holdfast_upgrade IS 'Guards this database during a major upgrade by Holdfast.';

-- A view and not a row: every write transaction holds a lock on it, and no snapshot can hide a new definition.
CREATE VIEW holdfast_upgrade.fence AS SELECT false AS fenced;

-- Not replicated.
CREATE TABLE holdfast_upgrade.local_state (name text PRIMARY KEY, value text NOT NULL);

-- A subscriber that sees a token has applied every transaction that committed before it.
CREATE TABLE holdfast_upgrade.marker (id boolean PRIMARY KEY, token uuid NOT NULL);

-- The last refresh of each materialized view, which the subscriber repeats in the same time zone.
CREATE TABLE holdfast_upgrade.refresh (
    name text PRIMARY KEY, token uuid NOT NULL, populated boolean NOT NULL, time_zone text NOT NULL);

GRANT USAGE ON SCHEMA holdfast_upgrade TO PUBLIC;
GRANT SELECT ON ALL TABLES IN SCHEMA holdfast_upgrade TO PUBLIC;

-- Identifies the database on all nodes of its cluster.
CREATE FUNCTION holdfast_upgrade.location() RETURNS text LANGUAGE sql
SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
    SELECT system_identifier || '/' || oid FROM pg_control_system(), pg_database WHERE datname = current_database()
$$;

-- A dump of a guarded database contains the guards, which must have no effect where it is restored.
CREATE FUNCTION holdfast_upgrade.is_restored_dump() RETURNS boolean LANGUAGE sql
SECURITY DEFINER SET search_path = pg_catalog, pg_temp AS $$
    SELECT coalesce(bool_or(name = 'location' AND value <> holdfast_upgrade.location()), true)
    FROM holdfast_upgrade.local_state
$$;

-- Sums up everything that the commands which guard_ddl lists can change. Omits temporary objects, the guards
-- themselves, what VACUUM, TRUNCATE and REINDEX change, and the offsets of tokens in stored expressions.
CREATE FUNCTION holdfast_upgrade.definitions() RETURNS text LANGUAGE plpgsql
SET search_path = pg_catalog, pg_temp SET quote_all_identifiers = on SET bytea_output = hex
SET extra_float_digits = 3 SET jit = off AS $$
BEGIN
    RETURN (
        WITH n AS (SELECT * FROM pg_namespace WHERE nspname !~ '^(pg_(toast|temp)|holdfast_(agent|upgrade)$)'),
        c AS (SELECT * FROM pg_class WHERE relnamespace IN (SELECT oid FROM n) AND relkind NOT IN ('i', 'I')),
        own AS (SELECT oid FROM c WHERE oid >= 16384)
        SELECT sum(hashtextextended(definition COLLATE "C", 0)) FROM (
            SELECT n::text FROM n
            UNION ALL SELECT ROW(oid, relname, relnamespace, relowner, relam, reltablespace, reloftype, relpersistence,
                    relreplident, relrowsecurity, relforcerowsecurity, relacl, reloptions, relpartbound,
                    (SELECT t.reloptions FROM pg_class AS t WHERE t.oid = c.reltoastrelid))::text FROM c
            UNION ALL SELECT ROW(indrelid, relname, reltablespace, reloptions, relispartition, indisreplident, indisclustered,
                    ARRAY(SELECT attstattarget FROM pg_attribute WHERE attrelid = i.oid ORDER BY attnum))::text
                FROM pg_index JOIN own ON own.oid = indrelid JOIN pg_class AS i ON i.oid = indexrelid
                WHERE indisvalid OR relkind = 'I'
            UNION ALL SELECT ROW(attrelid, attnum, attname, atttypid, atttypmod, attnotnull, attidentity, attgenerated,
                    attstattarget, attstorage, attcompression, attcollation, attacl, attoptions, attfdwoptions)::text
                FROM pg_attribute JOIN c ON c.oid = attrelid WHERE (attnum > 0 AND c.oid >= 16384) OR attacl IS NOT NULL
            UNION ALL SELECT i::text FROM pg_inherits AS i JOIN own ON own.oid = inhrelid
            UNION ALL SELECT s::text FROM pg_sequence AS s JOIN own ON own.oid = seqrelid
            UNION ALL SELECT d::text FROM pg_depend AS d JOIN own ON own.oid = objid
                WHERE classid = 'pg_class'::regclass AND deptype IN ('a', 'x')
            UNION ALL SELECT d::text FROM pg_depend AS d WHERE deptype = 'x' AND classid = 'pg_proc'::regclass
            UNION ALL SELECT f::text FROM pg_foreign_table AS f
            UNION ALL SELECT ROW(oid, conname, condeferrable, condeferred, convalidated, connoinherit, to_jsonb(k) -> 'conenforced')::text
                FROM pg_constraint AS k WHERE oid >= 16384 AND connamespace IN (SELECT oid FROM n)
            UNION ALL SELECT t::text FROM pg_type AS t
                WHERE typnamespace IN (SELECT oid FROM n) AND (oid >= 16384 OR typacl IS NOT NULL)
            UNION ALL SELECT e::text FROM pg_enum AS e JOIN pg_type AS t ON t.oid = enumtypid JOIN n ON n.oid = typnamespace
            UNION ALL SELECT ROW(type, identity, description)::text FROM pg_description, pg_identify_object(classoid, objoid, objsubid)
                WHERE (objoid >= 16384 OR classoid = 'pg_namespace'::regclass) AND identity !~ '\mpg_temp(_\d+)?"?\.|"holdfast_agent"'
            UNION ALL SELECT ROW(defaclrole, defaclnamespace, defaclobjtype, defaclacl)::text FROM pg_default_acl
            UNION ALL SELECT ROW(oid, lanacl)::text FROM pg_language
            UNION ALL SELECT ROW(oid, fdwacl)::text FROM pg_foreign_data_wrapper
            UNION ALL SELECT ROW(oid, srvacl)::text FROM pg_foreign_server
            UNION ALL SELECT ROW(oid, extversion, extnamespace)::text FROM pg_extension
            UNION ALL SELECT regexp_replace(expression, ' :(stmt_len|\w*location|r?expr_list_\w+|list_(start|end)) -?\d+', '', 'g') FROM (
                SELECT ROW(adrelid, adnum, adbin)::text FROM pg_attrdef JOIN own ON own.oid = adrelid
                UNION ALL SELECT r::text FROM pg_rewrite AS r JOIN own ON own.oid = ev_class
                UNION ALL SELECT p::text FROM pg_policy AS p JOIN own ON own.oid = polrelid
                UNION ALL SELECT p::text FROM pg_proc AS p
                    WHERE pronamespace IN (SELECT oid FROM n) AND (oid >= 16384 OR proacl IS NOT NULL)
                UNION ALL SELECT ROW(t.oid, tgname, tgfoid, tgtype, tgenabled, tgdeferrable, tginitdeferred, tgattr, tgargs,
                        tgqual, tgoldtable, tgnewtable)::text
                    FROM pg_trigger AS t JOIN own ON own.oid = tgrelid
                    WHERE NOT (tgname = 'holdfast_upgrade' AND tgfoid = 'holdfast_upgrade.guard_write'::regproc
                        AND tgenabled = 'O' AND tgtype = 62 AND tgqual IS NULL AND tgattr = '')
            ) AS expressions (expression)
        ) AS definitions (definition));
END $$;

CREATE FUNCTION holdfast_upgrade.record_baseline() RETURNS void LANGUAGE sql AS $$
    INSERT INTO holdfast_upgrade.local_state
    VALUES ('location', holdfast_upgrade.location()), ('definitions', holdfast_upgrade.definitions())
    ON CONFLICT DO NOTHING
$$;

CREATE FUNCTION holdfast_upgrade.has_same_definitions() RETURNS boolean LANGUAGE sql AS $$
    SELECT EXISTS (
        SELECT FROM holdfast_upgrade.local_state WHERE name = 'definitions' AND value = holdfast_upgrade.definitions())
$$;

-- Whether the statement is CREATE INDEX CONCURRENTLY IF NOT EXISTS, and the index exists beside every table that it
-- can refer to.
CREATE FUNCTION holdfast_upgrade.creates_existing_index(statement text) RETURNS boolean LANGUAGE sql
SET search_path = pg_catalog, pg_temp AS $$
    SELECT coalesce(bool_and(EXISTS (
        SELECT FROM pg_class WHERE relnamespace = t.relnamespace AND relname = (parse_ident(names[1]))[1])), false)
    FROM regexp_match(statement, replace(
            '^\s*create\s+(?:unique\s+)?index\s+concurrently\s+if\s+not\s+exists\s+(ID)\s+on\s+(?:(ID)\.)?(ID)\s*(?:\(|\musing\M)',
            'ID', '(?:[a-z_]\w*|"[^"]+")'), 'i') AS names
        JOIN pg_class AS t ON t.relname = (parse_ident(names[3]))[1] JOIN pg_namespace AS n ON n.oid = t.relnamespace
    WHERE names[2] IS NULL OR nspname = (parse_ident(names[2]))[1]
$$;

CREATE FUNCTION holdfast_upgrade.guard_write() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF (SELECT fenced FROM holdfast_upgrade.fence) THEN
        IF NOT holdfast_upgrade.is_restored_dump() THEN
            RAISE 'this cluster is read-only because of a major upgrade' USING ERRCODE = 'read_only_sql_transaction',
                HINT = 'Connect again through the read-write listener that applications use.';
        END IF;
    END IF;
    RETURN NULL;
END $$;

CREATE FUNCTION holdfast_upgrade.guard_ddl() RETURNS event_trigger LANGUAGE plpgsql
SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET quote_all_identifiers = on AS $$
DECLARE
    rejected boolean;
BEGIN
    IF holdfast_upgrade.is_restored_dump() THEN
        RETURN;
    ELSIF tg_event = 'ddl_command_start' THEN
        -- These commit before they end, so a later error would not undo them.
        rejected := current_query() ~* '(\mindex|\mdetach\s.*)\s+concurrently\M'
            AND NOT holdfast_upgrade.creates_existing_index(current_query());
    ELSIF tg_event = 'table_rewrite' THEN
        -- A rewrite can change the rows without changing a definition, and is not replicated.
        rejected := (SELECT relpersistence <> 't' FROM pg_class WHERE oid = pg_event_trigger_table_rewrite_oid());
    ELSIF tg_event = 'sql_drop' THEN
        rejected := EXISTS (SELECT FROM pg_event_trigger_dropped_objects() WHERE original AND NOT is_temporary);
    ELSIF tg_tag = 'REFRESH MATERIALIZED VIEW' THEN
        rejected := (SELECT fenced FROM holdfast_upgrade.fence);
        INSERT INTO holdfast_upgrade.refresh
        SELECT DISTINCT ON (objid) objid::regclass::text, gen_random_uuid(), relispopulated, current_setting('TimeZone')
        FROM pg_event_trigger_ddl_commands() JOIN pg_class ON pg_class.oid = objid WHERE relkind = 'm'
        ON CONFLICT (name) DO UPDATE
        SET token = excluded.token, populated = excluded.populated, time_zone = excluded.time_zone;
    ELSIF tg_tag <> 'REINDEX' THEN
        -- The agent creates its own schema at the first failover.
        rejected := EXISTS (
            SELECT FROM pg_event_trigger_ddl_commands()
            WHERE coalesce(schema_name, btrim(object_identity, '"'), '') NOT IN ('pg_temp', 'holdfast_agent'));
        -- Many applications repeat their DDL at each start.
        IF rejected AND tg_tag ~ ('^(GRANT|REVOKE|COMMENT|CREATE (FUNCTION|PROCEDURE|VIEW|TRIGGER|RULE|INDEX)'
                || '|ALTER (TABLE|VIEW|INDEX|SEQUENCE|TYPE|FUNCTION|PROCEDURE|POLICY|SCHEMA|DEFAULT PRIVILEGES))$') THEN
            rejected := (SELECT fenced FROM holdfast_upgrade.fence) OR NOT holdfast_upgrade.has_same_definitions();
        END IF;
    END IF;
    IF rejected THEN
        RAISE '% is not allowed during a major upgrade', tg_tag USING ERRCODE = 'object_not_in_prerequisite_state',
            DETAIL = 'Logical replication would not carry the change to the other cluster.',
            HINT = 'Finish or cancel the upgrade first.';
    END IF;
END $$;

CREATE EVENT TRIGGER holdfast_upgrade_start ON ddl_command_start
    WHEN TAG IN ('CREATE INDEX', 'DROP INDEX', 'ALTER TABLE') EXECUTE FUNCTION holdfast_upgrade.guard_ddl();
CREATE EVENT TRIGGER holdfast_upgrade_rewrite ON table_rewrite EXECUTE FUNCTION holdfast_upgrade.guard_ddl();
CREATE EVENT TRIGGER holdfast_upgrade_drop ON sql_drop EXECUTE FUNCTION holdfast_upgrade.guard_ddl();
CREATE EVENT TRIGGER holdfast_upgrade_end ON ddl_command_end EXECUTE FUNCTION holdfast_upgrade.guard_ddl();

CREATE PUBLICATION holdfast_upgrade FOR TABLE holdfast_upgrade.marker, holdfast_upgrade.refresh;

INSERT INTO holdfast_upgrade.marker VALUES (true, gen_random_uuid());

-- An earlier refresh is assumed to have run in the default time zone of the view's owner.
INSERT INTO holdfast_upgrade.refresh
SELECT c.oid::regclass::text, gen_random_uuid(), true, coalesce(
    (SELECT substr(entry, strpos(entry, '=') + 1) FROM pg_db_role_setting CROSS JOIN unnest(setconfig) AS entry
     WHERE starts_with(lower(entry), 'timezone=') AND setrole IN (0, relowner)
        AND setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = current_database()))
     ORDER BY setrole DESC, setdatabase DESC LIMIT 1),
    (SELECT setting FROM pg_file_settings WHERE lower(name) = 'timezone' ORDER BY seqno DESC LIMIT 1),
    'GMT')
FROM pg_class AS c WHERE relkind = 'm' AND relispopulated;

-- Until this row exists, the guards take the database for a restored dump.
INSERT INTO holdfast_upgrade.local_state VALUES ('location', holdfast_upgrade.location());
