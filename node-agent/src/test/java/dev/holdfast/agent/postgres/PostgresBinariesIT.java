package dev.holdfast.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.process.UnprivilegedUser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PostgresBinariesIT {

    @TempDir
    private Path directory;

    @Test
    void rejectsUnsupportedVersions() throws Exception {
        assertThat(version("14.20")).isEqualTo(14);
        assertThat(version("18.1 (Debian 18.1-1)")).isEqualTo(18);
        assertThatThrownBy(() -> version("13.4"))
                .isInstanceOf(PostgresException.class)
                .hasMessageContaining("14 to 18")
                .hasMessageEndingWith("has version 13");
        assertThatThrownBy(() -> version("19devel"))
                .isInstanceOf(PostgresException.class)
                .hasMessageEndingWith("has version 19");
    }

    @Test
    void acceptsOutputThatIsNotUtf8() throws Exception {
        PostgresBinaries binaries = new PostgresBinaries(directory, new UnprivilegedUser(directory, Optional.empty()));
        String print = "printf 'gr\\366sser'";
        Duration timeout = Duration.ofSeconds(60);

        assertThat(binaries.runSystemCommand(List.of("sh", "-c", print), timeout))
                .isEqualTo("gr\uFFFDsser");
        assertThatThrownBy(() -> binaries.runSystemCommand(List.of("sh", "-c", print + "; exit 1"), timeout))
                .hasMessageEndingWith("failed: gr\uFFFDsser");
    }

    private int version(String reported) throws Exception {
        Path program = directory.resolve("postgres");
        Files.writeString(program, "#!/bin/sh\necho 'postgres (PostgreSQL) " + reported + "'\n");
        Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
        return new PostgresBinaries(directory, new UnprivilegedUser(directory, Optional.empty())).majorVersion();
    }
}
