package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.process.AdminSession;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Finds what does not prevent an upgrade, but behaves differently during or after it. */
final class Warnings {

    /**
     * @param query selects the names of the affected objects
     * @param message has a placeholder for these names
     */
    private record Rule(String query, String message) {}

    private static final String FUNCTIONS = """
            SELECT oid::regprocedure::text FROM pg_proc AS p WHERE oid >= 16384
                AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = p.tableoid AND objid = p.oid AND deptype = 'e')""";

    private static final List<Rule> DATABASE_RULES = List.of(
            new Rule(
                    """
                    SELECT DISTINCT p.oid::regprocedure::text FROM pg_depend JOIN pg_proc AS p ON p.oid = refobjid
                    WHERE refclassid = 'pg_proc'::regclass AND proowner NOT IN (SELECT oid FROM pg_roles WHERE rolsuper)
                        AND classid IN ('pg_attrdef'::regclass, 'pg_constraint'::regclass, 'pg_class'::regclass, 'pg_operator'::regclass)""",
                    "the upgrade can run these functions as a superuser. Continue only if you trust their owners: %s"),
            new Rule(
                    "SELECT partrelid::regclass::text FROM pg_partitioned_table JOIN " + Catalog.USER_RELATIONS
                            + " AS c ON c.oid = partrelid WHERE partstrat <> 'h' AND NOT relispartition",
                    "the tables %s cannot get or lose partitions until the upgrade ends, also not from pg_partman or"
                            + " pg-boss. Create the partitions for that time in advance"),
            new Rule(
                    "SELECT extname FROM pg_extension WHERE extname = 'pg_cron'",
                    "%s runs its jobs only on the serving cluster. On the other one, its scheduler logs an error every"
                            + " second. Jobs that run DDL fail until the upgrade ends, and @reboot jobs run after each cutover"),
            new Rule(
                    FUNCTIONS + " AND prosrc ~* '" + Obstacles.SERVER_FUNCTIONS + "|pg_xact_commit_timestamp'",
                    "the functions %s read transaction IDs, commit times or WAL positions, which differ between the"
                            + " clusters. If stored values are compared with later ones, upgrade offline with pg_upgrade"),
            new Rule(
                    """
                    SELECT DISTINCT v.oid::regclass::text FROM pg_class AS v JOIN pg_rewrite AS r ON ev_class = v.oid
                        JOIN pg_depend ON (classid, objid, refclassid) = (r.tableoid, r.oid, v.tableoid)
                        JOIN pg_class AS t ON t.oid = refobjid
                    WHERE v.relkind = 'm' AND t.relrowsecurity AND (t.relforcerowsecurity OR t.relowner <> v.relowner)
                        AND v.relowner NOT IN (SELECT oid FROM pg_roles WHERE rolsuper OR rolbypassrls)""",
                    "the materialized views %s read tables with row-level security, and are refreshed without the"
                            + " settings of the application's sessions. Check their rows on the preview port"),
            new Rule(
                    """
                    SELECT DISTINCT conname || ' on ' || conrelid::regclass FROM pg_constraint AS k
                        JOIN pg_depend ON (classid, objid) = (k.tableoid, k.oid) JOIN pg_proc AS p ON (refclassid, refobjid) = (p.tableoid, p.oid)
                    WHERE contype = 'c' AND convalidated AND conrelid <> 0
                        AND (provolatile <> 'i' OR prosrc ~* '\\mselect\\M.*\\mfrom\\M')""",
                    "the constraints %s call functions that may read other tables. The copy fails if they reject an"
                            + " old row, or a row that arrives before those tables. To avoid that, add them again as"
                            + " NOT VALID, which still checks every new row"),
            // The publisher does not check a value that an update leaves unchanged, but the subscriber does.
            new Rule(
                    "SELECT conname || ' on ' || contypid::regtype FROM pg_constraint WHERE NOT convalidated AND contypid <> 0",
                    "updating a row that violates one of the NOT VALID domain constraints %s stops the replication."
                            + " Correct such rows, and run ALTER DOMAIN ... VALIDATE CONSTRAINT"),
            new Rule(
                    FUNCTIONS + " AND probin IS NOT NULL",
                    "the C functions %s belong to no extension. Install their libraries on all nodes of the target"),
            new Rule(
                    "SELECT format('%s.%I', c.oid::regclass, attname) FROM " + Catalog.USER_RELATIONS
                            + " AS c JOIN pg_attribute ON attrelid = c.oid"
                            + " WHERE relkind = 'r' AND attnum > 0 AND atttypid = 'oid'::regtype",
                    "the columns %s can refer to large objects. If the application creates one during the upgrade, the"
                            + " listeners cannot move while it exists"),
            new Rule(
                    "SELECT srvname FROM pg_foreign_server",
                    "the foreign servers %s keep their addresses. One that leads back to this cluster must use its"
                            + " listener, or it stays on the old cluster"));

    private static final List<Rule> SERVER_RULES = List.of(new Rule(
            """
            SELECT rolname FROM pg_roles WHERE rolcreaterole AND NOT rolsuper AND rolname !~ '^holdfast_'
                AND current_setting('server_version_num')::int < 160000""",
            "the roles %s have CREATEROLE, which from PostgreSQL 16 on no longer lets them manage existing roles. After"
                    + " the upgrade has finished, run GRANT ... TO ... WITH ADMIN TRUE, INHERIT FALSE, SET FALSE for"
                    + " each role that they should manage"));

    private Warnings() {}

    static List<String> ofServer(AdminSession session) throws SQLException {
        return apply(SERVER_RULES, session, "On the source, ");
    }

    static List<String> ofDatabase(AdminSession session, String database) throws SQLException {
        return apply(DATABASE_RULES, session, "In database " + database + ", ");
    }

    private static List<String> apply(List<Rule> rules, AdminSession session, String prefix) throws SQLException {
        List<String> found = new ArrayList<>();
        for (Rule rule : rules) {
            List<String> names = session.values(rule.query() + " ORDER BY 1");
            if (!names.isEmpty()) {
                found.add(prefix + rule.message().formatted(Catalog.summarize(names)) + ".");
            }
        }
        return found;
    }
}
