package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.UpgradeNames;
import dev.holdfast.agent.postgres.process.AdminSession;
import dev.holdfast.api.upgrade.UpgradeObstacle;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyOut;

/**
 * Finds what logical replication would lose or fail on (PostgreSQL manual, "Logical Replication: Restrictions"). A remedy
 * must not give anyone more access, and names its cost.
 */
final class Obstacles {

    /**
     * @param query selects the names of the affected objects
     * @param message has a placeholder for these names
     */
    private record Rule(String type, String query, String message) {}

    private static final String OFFLINE = "or upgrade offline with pg_upgrade";

    private static final String TABLES = "SELECT oid::regclass FROM " + Catalog.USER_RELATIONS + " AS c WHERE ";

    private static final String HAS_PRIMARY_KEY =
            "EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisprimary AND indimmediate AND indisvalid)";

    /** Matches the functions whose results are positions in the history of one server. */
    static final String SERVER_FUNCTIONS = "txid_current|pg_current_(xact_id|snapshot|wal_)";

    /** Defines {@code types} as those that the placeholder selects, and the domains, arrays and rows that contain them. */
    private static final String WITH_TYPES = """
            WITH RECURSIVE parts (whole, part) AS MATERIALIZED (
                SELECT oid, typbasetype FROM pg_type WHERE typbasetype <> 0
                UNION ALL SELECT typarray, oid FROM pg_type WHERE typarray <> 0
                UNION ALL SELECT unnest(ARRAY[rngtypid, rngmultitypid]), rngsubtype FROM pg_range
                UNION ALL SELECT reltype, atttypid FROM pg_attribute JOIN pg_class AS c ON c.oid = attrelid WHERE attnum > 0 AND reltype <> 0),
            types (type) AS (%s UNION SELECT whole FROM types JOIN parts ON part = type)
            """;

    /** Selects the columns that contain one of the types in the placeholder, also in domains, arrays and rows. */
    private static final String COLUMNS_OF_TYPES =
            WITH_TYPES.formatted("SELECT unnest('{%s}'::regtype[])::oid") + """
            SELECT format('%%%%s.%%%%I', c.oid::regclass, attname), attrelid, attname FROM %s AS c JOIN pg_attribute ON attrelid = c.oid
                LEFT JOIN pg_attrdef ON (adrelid, adnum) = (attrelid, attnum)
            WHERE relkind = 'r' AND attnum > 0 AND (atttypid IN (SELECT type FROM types) OR %%s)""".formatted(Catalog.USER_RELATIONS);

    /** The hash of an enum value is that of its OID. Of an expression, the catalog has only the operator class. */
    private static final String HASHED_ENUMS =
            WITH_TYPES.formatted("SELECT oid FROM pg_type WHERE typtype = 'e'") + """
            SELECT partrelid::regclass FROM pg_partitioned_table JOIN %s AS c ON c.oid = partrelid
            WHERE partstrat = 'h' AND (
                EXISTS (SELECT FROM pg_attribute WHERE attrelid = partrelid AND attnum = ANY (partattrs) AND atttypid IN (SELECT type FROM types))
                OR EXISTS (SELECT FROM pg_opclass WHERE oid = ANY (partclass) AND opcintype = 'anyenum'::regtype))""".formatted(Catalog.USER_RELATIONS);

    /**
     * Selects the constraints that are restored after their table, and have the name that PostgreSQL 18 has by then given
     * to a NOT NULL constraint. It shortens the longer of the two parts until the name has 63 bytes.
     */
    private static final String NOT_NULL_NAMES = """
            SELECT format('%%I on %%s', conname, conrelid::regclass)
            FROM pg_constraint JOIN %s AS c ON c.oid = conrelid JOIN pg_attribute ON attrelid = conrelid
            WHERE attnotnull AND attnum > 0 AND NOT (contype = 'c' AND convalidated) AND current_setting('server_version_num')::int < 180000
                AND conname = format('%%s_%%s_not_null',
                    left(relname, greatest(27, 53 - length(attname))), left(attname, greatest(26, 53 - length(relname))))""".formatted(Catalog.USER_RELATIONS);

    /**
     * Selects the populated materialized views that read a custom parameter which no default of the server or a database
     * sets: in their own query, in that of a view, in a policy that applies to them, or in a function that these call.
     */
    private static final String VIEWS_WITH_SESSION_SETTINGS = """
            WITH RECURSIVE inputs (view, class, object) AS (
                SELECT oid, tableoid, oid FROM pg_class WHERE relkind = 'm' AND relispopulated
                UNION
                SELECT view, next.* FROM inputs, LATERAL (
                    SELECT tableoid, oid FROM pg_rewrite WHERE class = 'pg_class'::regclass AND ev_class = object AND rulename = '_RETURN'
                    UNION ALL
                    SELECT p.tableoid, p.oid FROM pg_policy AS p JOIN pg_class AS t ON t.oid = polrelid
                        JOIN pg_class AS v ON v.oid = view JOIN pg_roles AS owner ON owner.oid = v.relowner
                    WHERE class = 'pg_class'::regclass AND polrelid = object AND polcmd IN ('r', '*') AND t.relrowsecurity
                        AND (t.relforcerowsecurity OR t.relowner <> v.relowner) AND NOT rolsuper AND NOT rolbypassrls
                        AND EXISTS (SELECT FROM unnest(polroles) AS id WHERE CASE id WHEN 0 THEN true ELSE pg_has_role(owner.oid, id, 'USAGE') END)
                    UNION ALL
                    SELECT refclassid, refobjid FROM pg_depend WHERE (classid, objid) = (class, object) AND class <> 'pg_class'::regclass) AS next)
            SELECT DISTINCT view::regclass::text FROM inputs, regexp_matches(CASE class
                    WHEN 'pg_rewrite'::regclass THEN pg_get_ruledef(object)
                    WHEN 'pg_policy'::regclass THEN (SELECT pg_get_expr(polqual, polrelid) FROM pg_policy WHERE oid = object)
                    WHEN 'pg_proc'::regclass THEN (SELECT prosrc FROM pg_proc WHERE oid = object) END,
                'current_setting"?\\s*\\(\\s*''(\\w+\\.[\\w.]+)', 'gi') AS setting
            WHERE current_setting(setting[1], true) IS NULL""";

    private static final Rule LARGE_OBJECTS = new Rule(
            "large-objects",
            "SELECT count(*) FROM pg_largeobject_metadata HAVING count(*) > 0",
            "large objects (%s) are not replicated. Change the application to keep them in bytea columns, " + OFFLINE);

    private static final Rule LOGICAL_SLOTS = new Rule(
            "logical-slots",
            "SELECT slot_name FROM pg_replication_slots WHERE slot_type = 'logical' AND NOT temporary AND NOT starts_with(slot_name, '"
                    + UpgradeNames.SLOT_PREFIX + "')",
            "the logical replication slots %s cannot be moved. Drop them only if their consumers can start again from a"
                    + " new snapshot after the upgrade, because the changes in between are not delivered; " + OFFLINE);

    private static final Rule SUBSCRIPTIONS = new Rule(
            "subscriptions",
            "SELECT subname FROM pg_subscription WHERE subname <> '" + UpgradeNames.NAME + "'",
            "the subscriptions %s cannot be moved or fenced. Drop them only if their tables can be copied again after"
                    + " the upgrade, because the changes in between are not delivered; "
                    + OFFLINE);

    private static final String REPLICA_ROLE_MESSAGE =
            "the roles %s have or may set session_replication_role, and so could bypass the fence. Take that away until the upgrade has ended,"
                    + " if their writes may fire triggers and check foreign keys; " + OFFLINE;

    /** Needs PostgreSQL 15. */
    private static final Rule REPLICA_ROLE_GRANTS = new Rule(
            "replica-role",
            "SELECT rolname FROM pg_roles WHERE NOT rolsuper AND has_parameter_privilege(oid, 'session_replication_role', 'SET')",
            REPLICA_ROLE_MESSAGE);

    private static final List<Rule> DATABASE_RULES = List.of(
            new Rule(
                    "replica-identity",
                    TABLES
                            + "relkind = 'r' AND relpersistence = 'p' AND CASE relreplident WHEN 'f' THEN false WHEN 'd' THEN NOT "
                            + HAS_PRIMARY_KEY
                            + " ELSE NOT EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND indisreplident AND indisvalid) END",
                    "%s: no replica identity, so UPDATE and DELETE would fail once published. Add a primary key that is"
                            + " not deferrable, or run ALTER TABLE ... REPLICA IDENTITY FULL, which writes whole old rows to the WAL"),
            new Rule(
                    "generated-columns",
                    TABLES + """
                            relkind = 'r' AND EXISTS (SELECT FROM pg_attribute WHERE attrelid = c.oid AND attgenerated <> '' AND NOT attisdropped
                                AND (relreplident = 'f' OR EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND attnum = ANY (indkey)
                                    AND CASE relreplident WHEN 'd' THEN indisprimary ELSE indisreplident END)))""",
                    "%s: the replica identity has a generated column, so UPDATE would fail on PostgreSQL 18. Use a key"
                            + " without generated columns"),
            new Rule(
                    "unlogged-tables",
                    TABLES + "relpersistence = 'u' AND relkind IN ('r', 'S')",
                    "%s: unlogged, and therefore not replicated. Run ALTER TABLE or ALTER SEQUENCE ... SET LOGGED, which locks and rewrites it, "
                            + OFFLINE),
            LARGE_OBJECTS,
            new Rule(
                    "hash-partitions",
                    HASHED_ENUMS,
                    "%s: partitioned by the hash of an enum, which differs between clusters, so rows would belong in"
                            + " other partitions. Move the rows to a table that is partitioned by list or by another key, "
                            + OFFLINE),
            new Rule(
                    "constraint-names",
                    NOT_NULL_NAMES,
                    "the constraints %s have the names that PostgreSQL 18 gives to NOT NULL constraints. Run ALTER TABLE"
                            + " ... RENAME CONSTRAINT, which locks the table briefly"),
            new Rule(
                    "transaction-ids",
                    COLUMNS_OF_TYPES.formatted(
                            "xid, xid8, pg_snapshot, txid_snapshot",
                            "pg_get_expr(adbin, adrelid) ~ '" + SERVER_FUNCTIONS + "'"),
                    "the columns %s store positions in this server's history, such as transaction IDs. The other cluster"
                            + " has its own counters, so readers of an outbox or event store would skip rows. Upgrade offline"
                            + " with pg_upgrade, which keeps the counters"),
            new Rule(
                    "materialized-views",
                    VIEWS_WITH_SESSION_SETTINGS,
                    "the rows of the materialized views %s depend on a setting of the session that refreshed them, so the"
                            + " upgrade cannot compute them. Empty them with REFRESH MATERIALIZED VIEW ... WITH NO DATA"
                            + " until the upgrade has ended, " + OFFLINE),
            new Rule(
                    "replica-triggers",
                    """
                    SELECT tgname || ' on ' || tgrelid::regclass FROM pg_trigger WHERE tgenabled = 'A'
                    UNION ALL SELECT evtname FROM pg_event_trigger WHERE evtenabled = 'A'""",
                    "the ALWAYS triggers %s would fire again on the subscriber. Make them ordinary triggers with ENABLE"
                            + " until the upgrade has ended. They then still fire for everyone except a superuser who sets"
                            + " session_replication_role; " + OFFLINE),
            new Rule(
                    "replica-triggers",
                    """
                    SELECT tgname || ' on ' || tgrelid::regclass FROM pg_trigger WHERE tgenabled = 'R'
                    UNION ALL SELECT evtname FROM pg_event_trigger WHERE evtenabled = 'R'""",
                    "the REPLICA triggers %s would fire only on the subscriber. Applications do not fire them, so disable"
                            + " them until the upgrade has ended"),
            new Rule(
                    "replica-role",
                    "SELECT oid::regprocedure::text FROM pg_proc WHERE proconfig::text ~* 'session_replication_role=replica'",
                    "the functions %s set session_replication_role, and so would bypass the fence. Reset that if their"
                            + " writes may fire triggers and check foreign keys; " + OFFLINE),
            new Rule(
                    "extensions",
                    "SELECT extname FROM pg_extension WHERE extname IN ('timescaledb', 'citus', 'pglogical')",
                    "the extensions %s keep data that logical replication cannot carry. Upgrade offline with pg_upgrade"));

    private static final List<Rule> SERVER_RULES = List.of(
            LOGICAL_SLOTS,
            SUBSCRIPTIONS,
            new Rule(
                    "prepared-transactions",
                    "SELECT quote_literal(gid) FROM pg_prepared_xacts WHERE prepared < now() - interval '1 second'",
                    "the prepared transactions %s would block the upgrade. Let their transaction manager"
                            + " resolve them. Ending one by hand can contradict the other participants"),
            new Rule("replica-role", """
   SELECT DISTINCT coalesce(pg_get_userbyid(nullif(setrole, 0)), 'PUBLIC') FROM pg_db_role_setting
   WHERE setconfig::text ~* 'session_replication_role=replica'""", REPLICA_ROLE_MESSAGE),
            new Rule(
                    "tablespaces",
                    "SELECT spcname FROM pg_tablespace WHERE spcname !~ '^pg_'",
                    "the tablespaces %s are not copied. If the data volume is large enough and as well protected, move their"
                            + " objects to pg_default, which locks them, and drop the tablespaces; " + OFFLINE),
            new Rule(
                    "databases",
                    "SELECT datname FROM pg_database WHERE datname !~ '^template[01]$' AND NOT datallowconn AND datconnlimit <> -2",
                    "the databases %s do not accept connections. Run ALTER DATABASE ... ALLOW_CONNECTIONS true CONNECTION"
                            + " LIMIT 0, which admits only superusers"),
            new Rule(
                    "databases",
                    "SELECT datname FROM pg_database WHERE datconnlimit = -2",
                    "the databases %s are invalid, because DROP DATABASE was interrupted. Run it again"));

    /** The subscriber finds the rows of such a table by comparing all columns. */
    private static final String TYPES_IN_FULL_IDENTITIES = """
            SELECT format_type(atttypid, NULL), string_agg(DISTINCT c.oid::regclass::text, ', ')
            FROM %s AS c JOIN pg_attribute ON attrelid = c.oid
            WHERE relkind = 'r' AND relreplident = 'f' AND NOT %s AND attnum > 0 AND NOT attisdropped
            GROUP BY 1""".formatted(Catalog.USER_RELATIONS, HAS_PRIMARY_KEY);

    /**
     * Selects each such column, the statement that reads it, and whether it has values. The last is null if the table is
     * small enough to be read, and comes from the statistics otherwise.
     */
    private static final String SERVER_VALUES =
            """
            SELECT name, format('COPY %%s (%%I) TO STDOUT', c.oid::regclass, col), CASE WHEN pg_relation_size(c.oid) > 64 << 20
                THEN NOT EXISTS (SELECT FROM pg_statistic JOIN pg_attribute ON (attrelid, attnum) = (starelid, staattnum)
                    WHERE starelid = c.oid AND attname = col AND stanullfrac = 1) END
            FROM (%s) AS columns (name, relation, col) JOIN pg_class AS c ON c.oid = relation ORDER BY 1""".formatted(COLUMNS_OF_TYPES.formatted("oid, tid, cid, pg_lsn, regproc, regoper", "false"));

    private static final String UNDEFINED_FUNCTION = "42883";

    private Obstacles() {}

    static List<UpgradeObstacle> ofServer(AdminSession session) throws SQLException {
        List<Rule> rules = new ArrayList<>(SERVER_RULES);
        if (session.value("SELECT to_regclass('pg_parameter_acl')").isPresent()) {
            rules.add(REPLICA_ROLE_GRANTS);
        }
        return apply(rules, session, "On the source, ");
    }

    static List<UpgradeObstacle> ofDatabase(AdminSession session, String database) throws SQLException {
        String prefix = "In database " + database + ", ";
        List<UpgradeObstacle> found = apply(DATABASE_RULES, session, prefix);
        for (List<String> type : session.rows(TYPES_IN_FULL_IDENTITIES)) {
            if (!hasEquality(session, type.getFirst())) {
                found.add(new UpgradeObstacle(
                        "replica-identity",
                        prefix + type.get(1) + ": REPLICA IDENTITY FULL cannot" + " compare a column of type "
                                + type.getFirst() + ". Add a primary key"));
            }
        }
        List<String> columns = columnsWithServerValues(session);
        if (!columns.isEmpty()) {
            found.add(new UpgradeObstacle(
                    "server-values",
                    prefix + "the columns " + Catalog.summarize(columns)
                            + " store OIDs, row locations, WAL positions or ambiguous names, which mean something else on"
                            + " another cluster. Refer to objects with regclass, regtype, regprocedure or regoperator, and"
                            + " store the values of other servers as text; " + OFFLINE + "."));
        }
        List<String> functions = SearchPathCheck.run(session);
        if (!functions.isEmpty()) {
            found.add(new UpgradeObstacle(
                    "search-path",
                    prefix + "constraints, indexes, generated columns or materialized views call functions that would"
                            + " fail with the empty search path of replication: " + Catalog.summarize(functions)
                            + ". Qualify the names, or run ALTER FUNCTION ... SET search_path with schemas in which only"
                            + " trusted roles can create objects, followed by pg_temp."));
        }
        return found;
    }

    /** Many schemas, such as Keycloak's, have a column for large objects that is never used. */
    private static List<String> columnsWithServerValues(AdminSession session) throws SQLException {
        List<String> columns = new ArrayList<>();
        for (List<String> column : session.rows(SERVER_VALUES)) {
            if (column.get(2).isEmpty()
                    ? hasValue(session, column.get(1))
                    : column.get(2).equals("t")) {
                columns.add(column.getFirst());
            }
        }
        return columns;
    }

    /** Unlike the planning of a query, {@code COPY} evaluates no expression that the table's owner has defined. */
    private static boolean hasValue(AdminSession session, String copy) throws SQLException {
        CopyOut out =
                session.connection().unwrap(PGConnection.class).getCopyAPI().copyOut(copy);
        boolean found = false;
        for (byte[] row = out.readFromCopy(); row != null; row = out.readFromCopy()) {
            found |= !new String(row, StandardCharsets.UTF_8).equals("\\N\n");
        }
        return found;
    }

    /** Returns the obstacles that clients can cause although the database is fenced. */
    static List<UpgradeObstacle> ofSubscriber(AdminSession session, String database) throws SQLException {
        Rule stray = new Rule(
                LARGE_OBJECTS.type(),
                LARGE_OBJECTS.query(),
                "a client has created large objects (%s) that the serving cluster lacks. Save and unlink them");
        return apply(List.of(stray), session, "In database " + database + " on the subscriber, ");
    }

    /** Returns the obstacles that can arise although the schema is frozen. */
    static List<UpgradeObstacle> ofPublisher(AdminSession session, String database) throws SQLException {
        return database.equals(TaskContext.MAIN_DATABASE)
                ? apply(List.of(LARGE_OBJECTS, LOGICAL_SLOTS, SUBSCRIPTIONS), session, "On the serving cluster, ")
                : apply(List.of(LARGE_OBJECTS), session, "In database " + database + ", ");
    }

    static String describe(List<UpgradeObstacle> obstacles) {
        return obstacles.stream().map(UpgradeObstacle::message).collect(Collectors.joining(" "));
    }

    private static List<UpgradeObstacle> apply(List<Rule> rules, AdminSession session, String prefix)
            throws SQLException {
        List<UpgradeObstacle> found = new ArrayList<>();
        for (Rule rule : rules) {
            List<String> names = session.values(rule.query() + " ORDER BY 1");
            if (!names.isEmpty()) {
                found.add(new UpgradeObstacle(
                        rule.type(), prefix + rule.message().formatted(Catalog.summarize(names)) + "."));
            }
        }
        return found;
    }

    /** Only parses the query, which evaluates none of the type's functions. */
    private static boolean hasEquality(AdminSession session, String type) throws SQLException {
        try {
            session.execute("PREPARE equality (" + type + ") AS SELECT DISTINCT $1; DEALLOCATE equality");
            return true;
        } catch (SQLException e) {
            if (!UNDEFINED_FUNCTION.equals(e.getSQLState())) {
                throw e;
            }
            return false;
        }
    }
}
