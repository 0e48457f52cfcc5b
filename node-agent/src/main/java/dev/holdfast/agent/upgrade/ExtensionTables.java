package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.process.AdminSession;
import java.sql.SQLException;
import java.util.List;

/** Describes the tables that belong to an extension, whose rows are replicated like all others. */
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

    private ExtensionTables() {}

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
