package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.process.AdminSession;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The tables that belong to an extension, whose rows are replicated like all others. {@code pg_dump} omits their
 * definitions, including what a user has changed.
 */
final class ExtensionTables {

    /** Omits the schema, which the user can choose. */
    private static final String COLUMNS = """
            SELECT format('%I.%I %s', relname, attname, typname)
                || CASE WHEN atttypmod >= 0 THEN substring(format_type(atttypid, atttypmod) FROM '\\(.*\\)') ELSE '' END
                || CASE WHEN attnotnull THEN ' NOT NULL' ELSE '' END
            FROM pg_extension AS e JOIN pg_depend ON (refclassid, refobjid, deptype) = (e.tableoid, e.oid, 'e')
                JOIN pg_class AS c ON (classid, objid) = (c.tableoid, c.oid)
                JOIN pg_attribute ON attrelid = c.oid JOIN pg_type AS t ON t.oid = atttypid
            WHERE extname = ? AND relkind = 'r' AND attnum > 0 ORDER BY relname, attname""";

    private static final String WITH_TABLES = """
            WITH members AS (SELECT classid, objid FROM pg_depend WHERE deptype = 'e'),
            tables AS (SELECT oid::regclass AS name, * FROM pg_class WHERE relkind IN ('r', 'p') AND (tableoid, oid) IN (SELECT * FROM members))
            """;

    /** Selects the table, and the statements that establish and undo each part of its row-level security. */
    private static final String ROW_SECURITY = WITH_TABLES + """
            SELECT name, format('ALTER TABLE %s %s ROW LEVEL SECURITY, %s ROW LEVEL SECURITY', name,
                CASE WHEN relrowsecurity THEN 'ENABLE' ELSE 'DISABLE' END, CASE WHEN relforcerowsecurity THEN 'FORCE' ELSE 'NO FORCE' END), NULL
            FROM tables
            UNION ALL
            SELECT name, concat(format('CREATE POLICY %I ON %s AS %s FOR %s TO ', polname, name,
                        CASE WHEN polpermissive THEN 'PERMISSIVE' ELSE 'RESTRICTIVE' END,
                        CASE polcmd WHEN 'r' THEN 'SELECT' WHEN 'a' THEN 'INSERT' WHEN 'w' THEN 'UPDATE' WHEN 'd' THEN 'DELETE' ELSE 'ALL' END),
                    (SELECT string_agg(CASE WHEN id = 0 THEN 'PUBLIC' ELSE id::regrole::text END, ', ') FROM unnest(polroles) AS id),
                    ' USING (' || pg_get_expr(polqual, polrelid) || ')', ' WITH CHECK (' || pg_get_expr(polwithcheck, polrelid) || ')',
                    format('; COMMENT ON POLICY %I ON %s IS %L', polname, name, obj_description(p.oid, 'pg_policy'))),
                format('DROP POLICY %I ON %s', polname, name)
            FROM tables JOIN pg_policy AS p ON polrelid = tables.oid""";

    /**
     * Selects the table, a name and the definition of each constraint, index, trigger and replica identity, in the
     * order of creation. The triggers that call an extension's function are left to its script.
     */
    private static final String ADDITIONS = WITH_TABLES + """
            SELECT name, concat(name, ' ', object), statement FROM (
                SELECT CASE contype WHEN 'f' THEN 3 ELSE 1 END, name,
                    CASE WHEN contype = 'p' THEN 'primary key' WHEN contype IN ('u', 'x') THEN 'index ' || conindid::regclass ELSE 'constraint ' || conname END,
                    format('ALTER TABLE %s ADD CONSTRAINT %I %s', name, conname, pg_get_constraintdef(k.oid))
                FROM tables JOIN pg_constraint AS k ON conrelid = tables.oid WHERE contype IN ('p', 'u', 'x', 'c', 'f') AND conparentid = 0 AND conislocal
                UNION ALL
                SELECT 2, name, 'index ' || indexrelid::regclass, pg_get_indexdef(indexrelid)
                FROM tables JOIN pg_index ON indrelid = tables.oid JOIN pg_class AS i ON i.oid = indexrelid
                WHERE indisvalid AND i.relkind = 'i' AND NOT i.relispartition
                    AND indexrelid NOT IN (SELECT conindid FROM pg_constraint WHERE contype <> 'f')
                UNION ALL
                SELECT 3, name, 'trigger ' || tgname, pg_get_triggerdef(t.oid) FROM tables JOIN pg_trigger AS t ON tgrelid = tables.oid
                WHERE ('pg_proc'::regclass, tgfoid) NOT IN (SELECT * FROM members) AND NOT tgisinternal AND tgparentid = 0 AND tgenabled = 'O'
                UNION ALL
                SELECT 4, name, identity, format('ALTER TABLE %s REPLICA IDENTITY %s', name, identity)
                FROM tables, coalesce(
                    (SELECT 'USING INDEX ' || quote_ident(i.relname) FROM pg_index JOIN pg_class AS i ON i.oid = indexrelid
                     WHERE indrelid = tables.oid AND indisreplident),
                    CASE relreplident WHEN 'd' THEN 'DEFAULT' WHEN 'f' THEN 'FULL' ELSE 'NOTHING' END) AS identity
            ) AS additions (rank, name, object, statement) ORDER BY rank""";

    /** Selects a name and the statement of each default. The name includes the version of the extension. */
    private static final String DEFAULTS = """
            SELECT concat_ws(' ', attrelid::regclass, attname, extversion),
                format('ALTER TABLE ONLY %s ALTER %I %s', attrelid::regclass, attname,
                    coalesce('SET DEFAULT ' || pg_get_expr(adbin, adrelid), 'DROP DEFAULT'))
            FROM pg_extension AS e JOIN pg_depend ON (refclassid, refobjid, deptype) = (e.tableoid, e.oid, 'e')
                JOIN pg_class AS c ON (classid, objid) = (c.tableoid, c.oid) JOIN pg_attribute ON attrelid = c.oid
                LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
            WHERE relkind IN ('r', 'p') AND attnum > 0 AND NOT attisdropped AND attgenerated = '' AND attidentity = ''""";

    private static final String NAMES = WITH_TABLES + "SELECT name FROM tables";

    private ExtensionTables() {}

    /** Gives the local tables the peer's policies and settings of row-level security. Call it before they get rows. */
    static void copyRowSecurity(AdminSession local, AdminSession peer) throws SQLException {
        List<List<String>> wanted = ofCommonTables(peer.rows(ROW_SECURITY), local);
        List<List<String>> existing = ofCommonTables(local.rows(ROW_SECURITY), peer);
        for (List<String> part : existing) {
            if (!wanted.contains(part) && !part.getLast().isEmpty()) {
                local.execute(part.getLast());
            }
        }
        for (List<String> part : wanted) {
            if (!existing.contains(part)) {
                local.execute(part.get(1));
            }
        }
    }

    /** Adds the peer's constraints, indexes, triggers and replica identities that the local tables lack. Can be repeated. */
    static void copyAdditions(AdminSession local, AdminSession peer) throws SQLException {
        List<String> existing =
                local.rows(ADDITIONS).stream().map(row -> row.get(1)).toList();
        for (List<String> addition : ofCommonTables(peer.rows(ADDITIONS), local)) {
            if (!existing.contains(addition.get(1))) {
                local.execute(addition.getLast());
            }
        }
    }

    /** Gives the local tables the peer's defaults, unless their extension has another version, which can have its own. */
    static void copyDefaults(AdminSession local, AdminSession peer) throws SQLException {
        Map<String, String> existing =
                local.rows(DEFAULTS).stream().collect(Collectors.toMap(List::getFirst, List::getLast));
        for (List<String> column : peer.rows(DEFAULTS)) {
            String own = existing.get(column.getFirst());
            if (own != null && !own.equals(column.getLast())) {
                local.execute(column.getLast());
            }
        }
    }

    private static List<List<String>> ofCommonTables(List<List<String>> rows, AdminSession other) throws SQLException {
        Set<String> tables = Set.copyOf(other.values(NAMES));
        return rows.stream().filter(row -> tables.contains(row.getFirst())).toList();
    }

    /** Returns the columns of an installed extension, such as {@code job.jobid int8 NOT NULL}. */
    static List<String> columns(AdminSession session, String extension) throws SQLException {
        return session.rows(COLUMNS, extension).stream().map(List::getFirst).toList();
    }

    /** Returns the columns that the extension has once it is created. Creates it in a transaction that is rolled back. */
    static List<String> probe(AdminSession session, String extension) throws SQLException {
        try {
            session.execute("BEGIN; SET LOCAL search_path = public; CREATE EXTENSION IF NOT EXISTS "
                    + AdminSession.quote(extension) + " CASCADE; SET LOCAL search_path = pg_catalog, pg_temp");
            return columns(session, extension);
        } finally {
            session.execute("ROLLBACK");
        }
    }
}
