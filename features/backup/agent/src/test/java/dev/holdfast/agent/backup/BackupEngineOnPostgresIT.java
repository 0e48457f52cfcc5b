package dev.holdfast.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.TestPostgresBinaries;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.backup.BackupAgentApi;
import dev.holdfast.model.backup.BackupEngine;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that an agent uses only the declared backup engine. */
class BackupEngineOnPostgresIT {

    @TempDir
    Path directory;

    @Test
    void neverFallsBackToOtherEngine() throws Exception {
        Path program = directory.resolve("pgbackrest");
        try (BackupNode node = new BackupNode("db-1", directory, TestPostgresBinaries.binDir(), program.toString())) {
            node.agent.start().execute(1, 1, new CommandAction.Create(BackupSettings.PARAMETERS));
            BackupAgentApi api = node.agent.client(BackupAgentApi.class);
            BackupLocation byDefault = location("new", BackupEngine.PGBACKREST);

            assertThat(api.configureArchive(byDefault).error().orElseThrow())
                    .contains("require pgBackRest", "no program");
            Files.writeString(program, "#!/bin/sh\necho pgBackRest 2.40\n");
            Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
            assertThat(api.configureArchive(byDefault).error().orElseThrow()).contains("has pgBackRest 2.40");
            assertThat(directory.resolve("new")).isEmptyDirectory();

            assertThat(api.configureArchive(location("new", BackupEngine.BUILT_IN))
                            .error())
                    .isEmpty();
            assertThatThrownBy(() -> api.catalog(byDefault)).hasMessageContaining("written by the engine BUILT_IN");
            assertThat(api.configureArchive(byDefault).error().orElseThrow()).contains("written by the engine");

            Files.createDirectories(directory.resolve("existing/backup/orders"));
            assertThatThrownBy(() -> api.catalog(location("existing", BackupEngine.BUILT_IN)))
                    .hasMessageContaining("written by the engine PGBACKREST");
        }
    }

    private BackupLocation location(String name, BackupEngine engine) throws IOException {
        BackupLocation location = BackupNode.location(Map.of(
                "directory", Files.createDirectories(directory.resolve(name)).toString()));
        return new BackupLocation(location.cluster(), location.settings().withEngine(engine));
    }
}
