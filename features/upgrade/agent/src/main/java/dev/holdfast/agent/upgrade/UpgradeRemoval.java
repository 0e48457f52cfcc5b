package dev.holdfast.agent.upgrade;

import static dev.holdfast.agent.postgres.UpgradeNames.NAME;
import static dev.holdfast.agent.postgres.UpgradeNames.SLOT_PREFIX;

import dev.holdfast.agent.backup.CopyCleanup;
import dev.holdfast.agent.backup.IsolatedServer;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.AdminSession;
import dev.holdfast.api.upgrade.UpgradeTask;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** Removes the objects of an upgrade from a server, or from a restored copy of one. */
record UpgradeRemoval(TaskContext task) {

    /**
     * Drops the subscription without contacting the publisher, which may be down. From a restored copy, that contact would
     * drop the slots of the real subscriber.
     */
    static final String DROP_SUBSCRIPTION = """
            DO $$ BEGIN
                IF EXISTS (SELECT FROM pg_subscription JOIN pg_database AS d ON d.oid = subdbid
                           WHERE subname = 'holdfast_upgrade' AND datname = current_database()) THEN
                    ALTER SUBSCRIPTION holdfast_upgrade DISABLE;
                    ALTER SUBSCRIPTION holdfast_upgrade SET (slot_name = NONE);
                    ALTER SUBSCRIPTION holdfast_upgrade CONNECTION 'host=/nonexistent';
                    DROP SUBSCRIPTION holdfast_upgrade;
                END IF;
            END $$""";

    private static final String DROP_PUBLICATION = "DROP PUBLICATION IF EXISTS " + NAME;

    /** Locks one table at a time, skips those that are busy, and drops the schema once no trigger is left. */
    private static final String DROP_GUARDS = """
            DO $$ DECLARE guarded regclass; BEGIN
                IF NOT EXISTS (SELECT FROM pg_namespace JOIN pg_roles AS r ON r.oid = nspowner
                               WHERE nspname = 'holdfast_upgrade' AND rolsuper) THEN
                    RETURN;
                END IF;
                DROP FUNCTION IF EXISTS holdfast_upgrade.guard_ddl() CASCADE;
                CREATE OR REPLACE FUNCTION holdfast_upgrade.guard_write() RETURNS trigger LANGUAGE plpgsql
                    AS 'BEGIN RETURN NULL; END';
                COMMIT;
                FOR guarded IN SELECT tgrelid FROM pg_trigger WHERE tgname = 'holdfast_upgrade' LOOP
                    BEGIN
                        EXECUTE format('DROP TRIGGER holdfast_upgrade ON %s', guarded);
                    EXCEPTION WHEN lock_not_available OR deadlock_detected OR undefined_table THEN NULL;
                    END;
                    COMMIT;
                END LOOP;
                IF NOT EXISTS (SELECT FROM pg_trigger WHERE tgname = 'holdfast_upgrade') THEN
                    DROP SCHEMA holdfast_upgrade CASCADE;
                END IF;
            END $$""";

    private static final String HAS_USER_TABLES = """
            SELECT 1 FROM %s AS c WHERE relkind = 'r' AND NOT EXISTS (
                SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')""".formatted(Catalog.USER_RELATIONS);

    /** The role is created first and dropped last, so a server without it has nothing to remove. */
    private static final String HAS_ROLE = "EXISTS (SELECT FROM pg_roles WHERE rolname = '" + NAME + "' AND rolsuper)";

    /** The key under which version 0.1.0 keeps the system identifier that ends the names of its table copy slots. */
    private static final String SUBSCRIBER = "subscriber";

    /** Removes the objects of an upgrade from a restored copy, which would otherwise reject DDL and perhaps writes. */
    @Component
    static final class FromCopy implements CopyCleanup {

        @Override
        public void clean(IsolatedServer copy) throws IOException, PostgresException, InterruptedException {
            String purpose = "remove the objects of a major upgrade";
            List<String> databases = copy.querySingleUser(
                    purpose,
                    "SELECT encode(namesend(datname), 'hex') FROM pg_database WHERE datallowconn AND datconnlimit <> -2 AND "
                            + HAS_ROLE);
            for (String hex : databases) {
                String database = new String(HexFormat.of().parseHex(hex), StandardCharsets.UTF_8);
                copy.runSingleUser(purpose, database, lines(DROP_SUBSCRIPTION, DROP_PUBLICATION, DROP_GUARDS));
            }
            if (!databases.isEmpty()) {
                copy.runSingleUser(purpose, lines(ReadOnlyDefault.RESET, "DROP ROLE " + NAME));
            }
        }
    }

    private static String lines(String... statements) {
        return Stream.of(statements)
                .map(statement -> statement.replace('\n', ' '))
                .collect(Collectors.joining(
                        "\n", "SET exit_on_error = on\nSET search_path = pg_catalog, pg_temp\n", "\n"));
    }

    /** Ends the replication in both directions. A server that is retired keeps its guards, and so rejects writes. */
    void run() throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException {
        boolean keepGuards = task.request().task() == UpgradeTask.RETIRE;
        AdminSession main = task.local(TaskContext.MAIN_DATABASE);
        if (main.value("SELECT 1 WHERE " + HAS_ROLE).isEmpty()) {
            return;
        }
        main.execute("ALTER ROLE " + NAME + " NOLOGIN PASSWORD NULL");
        main.rows("SELECT pg_terminate_backend(pid, 5000) FROM pg_stat_activity WHERE usename = ?", NAME);
        task.forEachDatabase(database -> {
            AdminSession session = task.local(database);
            session.execute(DROP_SUBSCRIPTION);
            dropSlots(session);
            session.execute(DROP_PUBLICATION);
            if (task.request().task() == UpgradeTask.DISCARD) {
                discard(database, session);
            } else if (!keepGuards) {
                dropGuards(session);
            }
        });
        // A failover must not bring the objects back.
        main.execute("SET synchronous_commit = on; "
                + (keepGuards ? "ALTER ROLE " + NAME + " NOLOGIN" : ReadOnlyDefault.RESET + "; DROP ROLE " + NAME));
    }

    /** Keeps applications and jobs from writing to the outdated copy of a database, and lets the operator drop it. */
    private void discard(String database, AdminSession session) throws SQLException, InterruptedException {
        Guards guards = new Guards(task, session);
        if (guards.areInstalled()
                && session.value("SELECT 1 FROM pg_extension WHERE extname = 'pg_cron'")
                        .isPresent()) {
            session.execute("UPDATE cron.job SET active = false");
        }
        if (!database.equals(TaskContext.MAIN_DATABASE)) {
            session.execute("ALTER DATABASE " + AdminSession.quote(database) + " CONNECTION LIMIT 0");
            guards.terminateClients();
            dropGuards(session);
        } else if (guards.areInstalled() && session.value(HAS_USER_TABLES).isPresent()) {
            // Health checks need this database, so it keeps its fence instead.
            session.execute("DROP FUNCTION IF EXISTS holdfast_upgrade.guard_ddl() CASCADE");
        } else {
            dropGuards(session);
        }
    }

    /** Drops the upgrade's slots in the session's database, and disconnects their subscriber. */
    void dropSlots(AdminSession session) throws SQLException, InterruptedException {
        Guards guards = new Guards(task, session);
        Optional<String> subscriber = guards.areInstalled() ? guards.state(SUBSCRIBER) : Optional.empty();
        String pattern = "^" + SLOT_PREFIX
                + subscriber.map(id -> "|^pg_\\d+_sync_\\d+_" + id + "$").orElse("");
        while (!session.rows("""
                SELECT CASE WHEN active THEN pg_terminate_backend(active_pid)::text ELSE pg_drop_replication_slot(slot_name)::text END
                FROM pg_replication_slots WHERE database = current_database() AND slot_name ~ ?""", pattern).isEmpty()) {
            task.sleep(Duration.ofMillis(10));
        }
    }

    private void dropGuards(AdminSession session) throws SQLException, InterruptedException {
        session.execute(Guards.BRIEF_LOCK_WAIT);
        while (!Guards.tryLocking(session, DROP_GUARDS) || new Guards(task, session).areInstalled()) {
            task.report("Waiting for long transactions, in order to drop the last triggers.");
            task.sleep(Guards.LOCK_RETRY_INTERVAL);
        }
        session.execute("SET lock_timeout = 0");
    }
}
