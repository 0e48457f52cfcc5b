package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.AdminSession;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.model.network.Endpoint;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Creates the source's databases and their schemas on the target, with the target's {@code pg_dump}. */
final class SchemaCopy {

    static final List<String> PROGRAMS = List.of("pg_dump", "pg_restore");

    private static final Duration TIMEOUT = Duration.ofDays(1);

    private final TaskContext task;
    private final PostgresBinaries binaries;

    SchemaCopy(TaskContext task, PostgresBinaries binaries) {
        this.task = task;
        this.binaries = binaries;
    }

    /** Leaves every database fenced, and with empty tables. */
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
        dumpAndRestore(database);
        // pg_dump omits the triggers on the tables of extensions, and their rows come from the source too.
        guards.guardTables();
        for (String table : local.values("SELECT oid::regclass FROM " + Catalog.USER_RELATIONS
                + " AS c WHERE relkind = 'r' AND pg_relation_size(oid) > 0")) {
            local.execute("DELETE FROM ONLY " + table);
        }
        guards.recordBaseline();
        guards.fence();
    }

    /** One transaction for the whole schema would exhaust the lock table, also on the standbys. */
    private void dumpAndRestore(String database)
            throws SQLException, PostgresException, UpgradeInvalidatedException, InterruptedException, IOException {
        EngineSettings settings = task.server().settings();
        Path directory = settings.data().resolveSibling(settings.data().getFileName() + ".upgrade");
        String dump = directory.resolve("schema").toString();
        FileTree.delete(directory);
        binaries.createDirectory(directory);
        try {
            binaries.run(
                    "pg_dump",
                    List.of(
                            "--schema-only",
                            "--format=custom",
                            "--no-subscriptions",
                            "--exclude-schema=holdfast_agent",
                            "--no-sync",
                            "--file=" + dump,
                            "--dbname=" + task.peerConninfo(database)),
                    environment(task.password(), task.peer(database)),
                    TIMEOUT);
            String local = TaskContext.conninfo(
                    new Endpoint("127.0.0.1", settings.network().port()),
                    settings.credentials().username(),
                    database);
            try {
                binaries.run(
                        "pg_restore",
                        List.of("--exit-on-error", "--dbname=" + local, dump),
                        environment(settings.credentials().password(), task.local(database)),
                        TIMEOUT);
            } catch (PostgresException e) {
                throw new UpgradeInvalidatedException("Cannot create the schema of database " + database + ": "
                        + String.valueOf(e.getMessage()).replaceFirst("(?s)^\\[.*?] failed: ", ""));
            }
        } finally {
            FileTree.delete(directory);
        }
    }

    private static Map<String, String> environment(String password, AdminSession server) throws SQLException {
        return Map.of(
                "PGPASSWORD",
                password,
                "PGAPPNAME",
                PostgresClient.APPLICATION_NAME,
                "PGOPTIONS",
                PostgresClient.sessionOptions(Catalog.majorVersion(server))
                        + " -c role=none -c session_replication_role=replica -c synchronous_commit=off");
    }
}
