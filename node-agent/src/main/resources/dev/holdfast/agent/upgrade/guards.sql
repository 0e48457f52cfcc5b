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

CREATE FUNCTION holdfast_upgrade.guard_write() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
    IF (SELECT fenced FROM holdfast_upgrade.fence) THEN
        RAISE 'this cluster is read-only because of a major upgrade' USING ERRCODE = 'read_only_sql_transaction',
            HINT = 'Connect again through the read-write listener that applications use.';
    END IF;
    RETURN NULL;
END $$;

CREATE FUNCTION holdfast_upgrade.guard_ddl() RETURNS event_trigger LANGUAGE plpgsql
SECURITY DEFINER SET search_path = pg_catalog, pg_temp SET quote_all_identifiers = on AS $$
DECLARE
    rejected boolean;
BEGIN
    IF tg_event = 'ddl_command_start' THEN
        -- These commit before they end, so a later error would not undo them.
        rejected := current_query() ~* '(\mindex|\mdetach\s.*)\s+concurrently\M';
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
    END IF;
    IF rejected THEN
        RAISE '% is not allowed during a major upgrade', tg_tag USING ERRCODE = 'object_not_in_prerequisite_state',
            DETAIL = 'Logical replication would not carry the change to the other cluster.',
            HINT = 'Finish or cancel the upgrade first.';
    END IF;
END $$;

CREATE EVENT TRIGGER holdfast_upgrade_start ON ddl_command_start
    WHEN TAG IN ('CREATE INDEX', 'DROP INDEX', 'ALTER TABLE') EXECUTE FUNCTION holdfast_upgrade.guard_ddl();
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
