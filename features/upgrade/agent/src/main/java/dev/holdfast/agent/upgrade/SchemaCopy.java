package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.AdminSession;
import dev.holdfast.agent.postgres.process.PostgresClient;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;

/** Creates the source's databases and their schemas on the target, in the two parts of a {@link TableOfContents}. */
record SchemaCopy(TaskContext task, PostgresBinaries binaries) {

    static final List<String> PROGRAMS = List.of("pg_dump", "pg_restore");

    private static final String HAS_PUBLIC_SCHEMA = "SELECT to_regnamespace('public')";

    /** {@code pg_restore} outlives an agent that is killed. The agent's own sessions do not report their statements. */
    private static final String TERMINATE_EARLIER_RESTORE = """
            SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity
            WHERE datname = current_database() AND application_name = ? AND state = 'active' AND query ~ '^(CREATE|ALTER) '""";

    /** Leaves every database fenced, and ready for its rows. */
    void run() throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException, IOException {
        AdminSession main = task.local(TaskContext.MAIN_DATABASE);
        GlobalObjects globals = new GlobalObjects(task);
        globals.createRoles();
        for (List<String> source : task.peer(TaskContext.MAIN_DATABASE).rows(Catalog.DATABASES)) {
            String database = source.getFirst();
            if (!task.databases().contains(database)) {
                main.execute(
                        "CREATE DATABASE " + AdminSession.quote(database) + " TEMPLATE template0 " + source.get(1));
            }
            Guards guards = new Guards(task, task.local(database));
            if (!guards.areInstalled() || !guards.isFenced()) {
                task.report("Copying the schema of database " + database + ".");
                copy(database, guards);
            }
        }
        globals.copy();
    }

    private void copy(String database, Guards guards)
            throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException, IOException {
        AdminSession local = task.local(database);
        if (!Catalog.isEmpty(local)) {
            throw new UpgradeInvalidatedException(
                    "Database " + database + " on the target is not empty, perhaps because"
                            + " an earlier copy of its schema was interrupted");
        }
        // The new tables have no triggers at first. Health checks need the main database.
        if (!database.equals(TaskContext.MAIN_DATABASE)) {
            local.execute("ALTER DATABASE " + AdminSession.quote(database) + " CONNECTION LIMIT 0");
        }
        guards.terminateClients();
        matchPublicSchema(local, task.peer(database));
        try (SchemaArchive archive = new SchemaArchive(task, binaries, database)) {
            List<TableOfContents.Entry> entries = archive.dumpSource().beforeRows();
            try {
                archive.restore(entries, 1);
            } catch (PostgresException e) {
                throw new UpgradeInvalidatedException(String.valueOf(e.getMessage()));
            }
        }
        new ExtensionOwners(local, task.peer(database)).copy();
        PredefinedPrivileges.copy(local, task.peer(database));
        ExtensionTables.copyRowSecurity(local, task.peer(database));
        ExtensionTables.copyDefaults(local, task.peer(database));
        // pg_dump omits the triggers on the tables of extensions, and their rows come from the source too.
        guards.guardTables();
        guards.recordBaseline();
        guards.fence();
    }

    /** {@code pg_dump} neither creates nor drops this schema. When it quotes all names, it does not remove its comment. */
    private static void matchPublicSchema(AdminSession local, AdminSession peer) throws SQLException {
        if (peer.value(HAS_PUBLIC_SCHEMA).isEmpty()) {
            local.execute("DROP SCHEMA IF EXISTS public");
            return;
        }
        if (local.value(HAS_PUBLIC_SCHEMA).isEmpty()) {
            local.execute(
                    "CREATE SCHEMA public AUTHORIZATION pg_database_owner; GRANT USAGE ON SCHEMA public TO PUBLIC");
        }
        String comment = peer.value("SELECT obj_description('public'::regnamespace, 'pg_namespace')")
                .orElse("");
        local.execute("COMMENT ON SCHEMA public IS " + local.literal(comment));
    }

    /** Creates the indexes, constraints and comments that the database lacks. Continues after an interruption. */
    void complete(String database, int jobs) throws SQLException, PostgresException, InterruptedException, IOException {
        task.local(database).rows(TERMINATE_EARLIER_RESTORE, PostgresClient.APPLICATION_NAME);
        try (SchemaArchive archive = new SchemaArchive(task, binaries, database)) {
            List<TableOfContents.Entry> entries = archive.dumpSource().afterRows(archive.dumpTarget());
            if (!entries.isEmpty()) {
                archive.restore(entries, jobs);
            }
        }
        ExtensionTables.copyAdditions(task.local(database), task.peer(database));
    }
}
