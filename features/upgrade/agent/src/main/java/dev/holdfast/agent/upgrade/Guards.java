package dev.holdfast.agent.upgrade;

import static dev.holdfast.agent.postgres.UpgradeNames.NAME;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.AdminSession;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The triggers that reject DDL in one database, and writes while it is fenced. They are in the catalog, so they survive
 * restarts and failovers, and apply to every session. See {@code guards.sql}.
 */
record Guards(TaskContext task, AdminSession session) {

    /** The SQLSTATEs of a lock timeout and of a deadlock. */
    private static final Set<String> LOCK_FAILURES = Set.of("55P03", "40P01");

    /** Applications queue behind a lock request, so it waits briefly. The deadlock check also cancels autovacuum. */
    static final String BRIEF_LOCK_WAIT = "SET lock_timeout = '200ms'; SET deadlock_timeout = '20ms'";

    static final Duration LOCK_RETRY_INTERVAL = Duration.ofMillis(500);

    /** Selects each table that lacks its trigger or its place in the publication, and the statements that add them. */
    private static final String UNGUARDED = """
            SELECT name, statements FROM (
                SELECT oid::regclass::text AS name, concat_ws('; ',
                    CASE WHEN oid NOT IN (SELECT tgrelid FROM pg_trigger WHERE tgname = 'holdfast_upgrade' AND tgenabled = 'O')
                        THEN format('CREATE TRIGGER holdfast_upgrade BEFORE INSERT OR UPDATE OR DELETE OR TRUNCATE ON %%s'
                            ' FOR EACH STATEMENT EXECUTE FUNCTION holdfast_upgrade.guard_write()', oid::regclass) END,
                    CASE WHEN relkind = 'r' AND oid NOT IN (SELECT prrelid FROM pg_publication_rel
                            WHERE prpubid = (SELECT oid FROM pg_publication WHERE pubname = 'holdfast_upgrade'))
                        THEN format('ALTER PUBLICATION holdfast_upgrade ADD TABLE ONLY %%s', oid::regclass) END) AS statements
                FROM %s AS c WHERE relkind IN ('r', 'p')) AS tables
            WHERE statements <> '' ORDER BY name""".formatted(Catalog.USER_RELATIONS);

    /**
     * Sums up the definitions, to find DDL by a superuser who has bypassed the event triggers. It omits whatever
     * {@code VACUUM}, {@code TRUNCATE}, {@code REINDEX}, temporary objects and the names of roles change.
     */
    private static final String FINGERPRINT = """
            WITH c AS %s, n AS (SELECT * FROM pg_namespace WHERE nspname !~ '^(pg_|holdfast_(agent|upgrade)$)')
            SELECT sum(hashtextextended(definition COLLATE "C", 0)) FROM (
                SELECT ROW(oid, nspname, nspowner, ARRAY(SELECT aclexplode(nspacl)))::text FROM n
                UNION ALL SELECT ROW(oid, relname, relnamespace, relowner, relpersistence, relreplident, relrowsecurity, ARRAY(SELECT aclexplode(relacl)))::text
                    FROM c WHERE relkind NOT IN ('i', 'I')
                UNION ALL SELECT ROW(attrelid, attname, atttypid, atttypmod, attnotnull, ARRAY(SELECT aclexplode(attacl)))::text
                    FROM pg_attribute JOIN c ON c.oid = attrelid WHERE attnum > 0 AND relkind NOT IN ('i', 'I')
                UNION ALL SELECT d.oid::text FROM pg_attrdef AS d JOIN c ON c.oid = adrelid
                UNION ALL SELECT k.oid::text FROM pg_constraint AS k JOIN c ON c.oid = conrelid
                UNION ALL SELECT ROW(t.oid, tgenabled)::text FROM pg_trigger AS t JOIN c ON c.oid = tgrelid
                    WHERE tgname <> 'holdfast_upgrade'
                UNION ALL SELECT ROW(r.oid, ev_action)::text FROM pg_rewrite AS r JOIN c ON c.oid = ev_class
                UNION ALL SELECT ROW(p.oid, polroles, polqual, polwithcheck)::text FROM pg_policy AS p JOIN c ON c.oid = polrelid
                UNION ALL SELECT s::text FROM pg_sequence AS s JOIN c ON c.oid = seqrelid
                UNION ALL SELECT ROW(p.oid, proname, prosrc, ARRAY(SELECT aclexplode(proacl)))::text FROM pg_proc AS p JOIN n ON n.oid = pronamespace
                    WHERE p.oid >= 16384
                UNION ALL SELECT ROW(e.oid, enumlabel)::text FROM pg_enum AS e JOIN pg_type AS t ON t.oid = enumtypid
                    JOIN n ON n.oid = typnamespace
            ) AS definitions (definition)""".formatted(Catalog.USER_RELATIONS);

    /** Ends the sessions of applications and jobs, and selects them. A running backup and Holdfast's roles are spared. */
    private static final String TERMINATE_CLIENTS = """
            SELECT pid, pg_terminate_backend(pid) FROM pg_stat_activity
            WHERE datname = current_database() AND backend_type IN ('client backend', 'pg_cron') AND usename !~ '^holdfast_'
                AND application_name !~ '^(holdfast-agent|pgBackRest)'""";

    /**
     * The scheduler of pg_cron writes to its table of runs whenever it starts, so it cannot start in a fenced database.
     * Unlike a parameter, that holds on every node that may become the primary. It may be waiting for the lock on the
     * fence, so nothing must wait for its end.
     */
    private static final String STOP_SCHEDULER = """
            SELECT pg_terminate_backend(pid) FROM pg_stat_activity
            WHERE datname = current_database() AND backend_type = 'pg_cron launcher'""";

    private static final String SCHEMA = "schema";
    private static final String DEFINITIONS = "definitions";
    private static final String GENERATION = "generation";

    /** A schema that an ordinary role has created under the same name does not count. */
    boolean areInstalled() throws SQLException {
        return session.value(
                        "SELECT 1 FROM pg_namespace JOIN pg_roles AS r ON r.oid = nspowner WHERE nspname = ? AND rolsuper",
                        NAME)
                .isPresent();
    }

    /** Freezes the schema of a source. Its tables are not published yet. */
    void install() throws SQLException {
        if (!areInstalled()) {
            session.execute(Catalog.script("guards.sql"));
        }
        recordBaseline();
    }

    /** Records the current definitions as the expected ones, unless that was done before. */
    void recordBaseline() throws SQLException {
        session.execute(
                "INSERT INTO holdfast_upgrade.local_state VALUES ('%s', '0'), ('%s', (%s)) ON CONFLICT DO NOTHING"
                        .formatted(GENERATION, SCHEMA, FINGERPRINT));
        if (hasFunction("record_baseline")) {
            session.execute("SELECT holdfast_upgrade.record_baseline()");
        }
    }

    /** The guards of an upgrade that version 0.1 has started lack some functions. */
    private boolean hasFunction(String name) throws SQLException {
        return session.value("SELECT to_regproc(?)", NAME + "." + name).isPresent();
    }

    /**
     * A statement that repeats a definition can change the fingerprint. If the slower, complete check passes, the new
     * fingerprint is recorded, because a later repair of an index or a comment fails that check.
     */
    private boolean hasSameDefinitions() throws SQLException {
        Optional<String> fingerprint = session.value(FINGERPRINT);
        if (fingerprint.equals(state(SCHEMA))) {
            return true;
        }
        if (!hasFunction("has_same_definitions")
                || session.value("SELECT 1 WHERE holdfast_upgrade.has_same_definitions()")
                        .isEmpty()) {
            return false;
        }
        putState(SCHEMA, fingerprint.orElseThrow());
        return true;
    }

    /**
     * Makes repaired indexes and comments the expected ones, so that applications can repeat their DDL again. Call it
     * when both clusters have equal definitions. Never accepts a change that the fingerprint covers.
     */
    void acceptRepairs() throws SQLException {
        if (hasFunction(DEFINITIONS)) {
            // The fingerprint is read last, so it includes every change that these definitions do.
            Optional<String> definitions = session.value("SELECT holdfast_upgrade.definitions()");
            if (!definitions.equals(state(DEFINITIONS))
                    && session.value(FINGERPRINT).equals(state(SCHEMA))) {
                putState(DEFINITIONS, definitions.orElseThrow());
            }
        }
    }

    /** Records the current definitions as the expected ones, once the target has all its constraints. */
    void replaceBaseline() throws SQLException {
        session.execute("BEGIN; DELETE FROM holdfast_upgrade.local_state WHERE name IN ('schema', 'definitions')");
        recordBaseline();
        session.execute("COMMIT");
    }

    /** Adds the trigger to every table and publishes it, without ever waiting long for a lock. */
    void guardTables() throws SQLException, InterruptedException {
        session.execute(BRIEF_LOCK_WAIT);
        List<String> busy = new ArrayList<>();
        do {
            busy.clear();
            for (List<String> table : session.rows(UNGUARDED)) {
                if (!tryLocking(session, table.get(1))) {
                    busy.add(table.getFirst());
                }
            }
            if (!busy.isEmpty()) {
                task.report("Waiting for the transactions that use " + Catalog.summarize(busy) + ".");
                task.sleep(LOCK_RETRY_INTERVAL);
            }
        } while (!busy.isEmpty());
        session.execute("SET lock_timeout = 0");
    }

    /** Runs the statements, and returns false if a lock was not granted. */
    static boolean tryLocking(AdminSession session, String statements) throws SQLException {
        try {
            session.execute(statements);
            return true;
        } catch (SQLException e) {
            if (!LOCK_FAILURES.contains(String.valueOf(e.getSQLState()))) {
                throw e;
            }
            return false;
        }
    }

    /** Returns whether the schema is the one that was copied, and every table is guarded and published. */
    boolean areIntact() throws SQLException {
        return hasSameDefinitions() && session.rows(UNGUARDED).isEmpty();
    }

    boolean isFenced() throws SQLException {
        return session.value("SELECT 1 FROM holdfast_upgrade.fence WHERE fenced")
                .isPresent();
    }

    /** Returns whether the database was fenced by the attempt that this task belongs to, and still is. */
    boolean isFencedByThisAttempt() throws SQLException {
        return isFenced() && state(GENERATION).equals(Optional.of(Long.toString(task.generation())));
    }

    /** Checks that no later task has run, and that the database rejects writes. */
    void requireSubscriber(String database) throws SQLException, PostgresException, UpgradeInvalidatedException {
        if (!areInstalled()) {
            throw new UpgradeInvalidatedException("Database " + database + " on the subscriber has no schema " + NAME);
        }
        boolean fenced = isFenced();
        if (Long.parseLong(state(GENERATION).orElse("0")) > task.generation()) {
            throw superseded();
        }
        if (!fenced) {
            throw new UpgradeInvalidatedException("Database " + database + " accepts writes on the subscriber");
        }
    }

    /** Begins a transaction that excludes all other tasks, and from whose commit on earlier tasks are rejected. */
    void begin() throws SQLException, PostgresException {
        session.execute("BEGIN; SET LOCAL idle_in_transaction_session_timeout = '5s'");
        if (session.value(
                        "UPDATE holdfast_upgrade.local_state SET value = ?::text WHERE name = ? AND value::numeric <= ? RETURNING 1",
                        task.generation(),
                        GENERATION,
                        task.generation())
                .isEmpty()) {
            throw superseded();
        }
    }

    /** Commits, and waits until the synchronous standbys have this and every earlier transaction of the server. */
    void commitDurably() throws SQLException {
        session.execute("SET LOCAL synchronous_commit = on; COMMIT");
    }

    /** Rejects writes. Transactions that have written get a second to commit, and then all client sessions are ended. */
    void fence() throws SQLException, PostgresException, InterruptedException {
        begin();
        session.execute("SET LOCAL lock_timeout = '1s'; SET LOCAL deadlock_timeout = '20ms'; SAVEPOINT attempt");
        while (!tryLocking(session, "LOCK holdfast_upgrade.fence")) {
            session.execute("ROLLBACK TO attempt; SET LOCAL lock_timeout = '200ms'");
            task.report("Waiting for write transactions, such as prepared ones.");
            terminateClients();
        }
        // The clients that wait for the lock reconnect and are held, instead of getting an error from the trigger.
        terminateClients();
        session.execute(STOP_SCHEDULER);
        session.execute("CREATE OR REPLACE VIEW holdfast_upgrade.fence AS SELECT true AS fenced");
        commitDurably();
    }

    void unfence() throws SQLException, PostgresException {
        begin();
        if (isFenced()) {
            session.execute("CREATE OR REPLACE VIEW holdfast_upgrade.fence AS SELECT false AS fenced");
        }
        commitDurably();
    }

    /** Ends the sessions of applications, and waits for them, because sequences and large objects have no triggers. */
    void terminateClients() throws SQLException, InterruptedException {
        // A transaction would keep seeing the same sessions.
        session.execute("SELECT pg_stat_clear_snapshot()");
        List<String> pids = session.values(TERMINATE_CLIENTS);
        while (!pids.isEmpty()) {
            task.sleep(Duration.ofMillis(2));
            session.execute("SELECT pg_stat_clear_snapshot()");
            pids = session.values("SELECT pid FROM pg_stat_activity WHERE pid IN (" + String.join(", ", pids) + ")");
        }
    }

    Optional<String> state(String name) throws SQLException {
        return session.value("SELECT value FROM holdfast_upgrade.local_state WHERE name = ?", name);
    }

    void putState(String name, String value) throws SQLException {
        session.value("""
                INSERT INTO holdfast_upgrade.local_state VALUES (?, ?)
                ON CONFLICT (name) DO UPDATE SET value = excluded.value RETURNING 1""", name, value);
    }

    private static PostgresException superseded() {
        return new PostgresException("A later task of the upgrade has superseded this one");
    }
}
