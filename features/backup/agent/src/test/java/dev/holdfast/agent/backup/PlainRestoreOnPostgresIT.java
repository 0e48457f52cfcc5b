package dev.holdfast.agent.backup;

import static dev.holdfast.model.recovery.RecoveryTarget.LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agent.AgentUnderTest;
import dev.holdfast.agent.TestPostgresBinaries;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.testing.FreePort;
import dev.holdfast.testing.GuidePage;
import dev.holdfast.testing.OptionalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands of "Without Holdfast" in the backup guide on an archive that spans a restore by Holdfast. */
@Tag("system")
class PlainRestoreOnPostgresIT {

    private static final String PARAMETER = "holdfast.agent.postgres.parameters.";

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"pgbackrest restore", "cp -a"})
    void replaysAcrossRestore(String command) throws Exception {
        String pgbackrest =
                command.startsWith("pgbackrest") ? OptionalTools.pgbackrest().toString() : "";
        BackupLocation location = location();
        try (BackupNode node = new BackupNode("db-1", directory, TestPostgresBinaries.binDir(), pgbackrest)) {
            node.agent.with(PARAMETER + "max_connections", "40").with(PARAMETER + "max_locks_per_transaction", "32");
            Backup backup = node.create(location).backUp(location, BackupType.FULL);
            node.insert(1, 1);
            node.succeed(location, new JobAction.ArchiveWal());
            node.restore(2, location, LATEST);
            Instant target = node.insert(2, 2);
            node.insert(3, 3);
            node.succeed(location, new JobAction.ArchiveWal());

            String recipe = GuidePage.read("guides/backups").commands("Restore").stream()
                    .filter(block -> block.contains(command))
                    .findFirst()
                    .orElseThrow()
                    .replace("/mnt/backups", directory.resolve("repository").toString())
                    .replaceAll("\\bdb\\b", "orders")
                    .replace("LABEL", backup.label())
                    .replace(
                            "2026-12-24 09:30:00+00",
                            target.toString().replace('T', ' ').replace("Z", "+00"));

            assertThat(countRowsAfter(recipe, "documented")).isEqualTo(2);
            // Only a hot standby compares its limits with those in the WAL.
            assertThat(countRowsAfter(recipe.replace("hot_standby=off", "hot_standby=on"), "hot-standby"))
                    .isEqualTo(2);
        }
    }

    @Test
    void restoresPreparedTransactionsThatWereEnabledAfterBackup() throws Exception {
        BackupLocation location = location();
        try (BackupNode node = new BackupNode("db-1", directory, TestPostgresBinaries.binDir(), "").create(location)) {
            node.backUp(location, BackupType.FULL);
            for (int limit = 1; limit <= 2; limit++) {
                node.agent.sql("ALTER SYSTEM SET max_prepared_transactions = " + limit);
                node.agent.execute(1, 1 + limit, new CommandAction.Restart("limit-" + limit));
                node.agent.sql("BEGIN; INSERT INTO ledger VALUES (%1$d); PREPARE TRANSACTION '%1$d'".formatted(limit));
            }
            node.agent.sql("COMMIT PREPARED '1'");
            node.agent.sql("COMMIT PREPARED '2'");
            node.succeed(location, new JobAction.ArchiveWal());

            node.restore(2, location, LATEST);

            assertThat(node.ledger()).isEqualTo("2/2");
        }
    }

    private BackupLocation location() throws IOException {
        return BackupNode.location(Map.of(
                "directory",
                Files.createDirectory(directory.resolve("repository")).toString()));
    }

    /** Runs the commands, and counts the rows once the copy has been promoted. */
    private int countRowsAfter(String recipe, String name) throws Exception {
        Path data = directory.resolve(name);
        int port = FreePort.find();
        try {
            run(recipe.replace("/srv/restored", data.toString()).replace("-o \"", "-o \"-p " + port + " "));
            return await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptionsInstanceOf(SQLException.class)
                    .until(() -> countRowsOfPrimary(port), rows -> rows > 0);
        } finally {
            run("[ ! -e '%1$s/postmaster.pid' ] || pg_ctl stop -m immediate -D '%1$s'".formatted(data));
        }
    }

    private static int countRowsOfPrimary(int port) throws SQLException {
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:postgresql://127.0.0.1:" + port + "/postgres",
                        AgentUnderTest.USER,
                        AgentUnderTest.PASSWORD);
                Statement statement = connection.createStatement();
                ResultSet result =
                        statement.executeQuery("SELECT count(*) FROM ledger WHERE NOT pg_is_in_recovery()")) {
            result.next();
            return result.getInt(1);
        }
    }

    private void run(String script) throws Exception {
        List<String> command = new ArrayList<>(TestPostgresBinaries.unprivilegedPrefix());
        command.addAll(List.of("sh", "-ec", script));
        Path output = directory.resolve("output");
        ProcessBuilder shell =
                new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile());
        shell.environment().put("PATH", TestPostgresBinaries.binDir() + ":" + System.getenv("PATH"));
        shell.environment().put("PGBACKREST_LOCK_PATH", directory.toString());
        shell.environment().put("PGBACKREST_LOG_LEVEL_FILE", "off");
        int exitCode = shell.start().waitFor();
        assertThat(exitCode).as(Files.readString(output)).isZero();
    }
}
