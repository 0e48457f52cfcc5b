package dev.holdfast.agent.postgres.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.holdfast.api.agent.LogResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerLogReaderTest {

    @TempDir
    private Path directory;

    private long clockMillis;

    /** Each file is newer than the previous one. */
    private Path write(String name, String... lines) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(Objects.requireNonNull(file.getParent()));
        Files.writeString(file, String.join("\n", lines) + "\n");
        clockMillis += 1000;
        return Files.setLastModifiedTime(file, FileTime.fromMillis(clockMillis));
    }

    private LogResponse read(int lines) throws IOException {
        return read(lines, Map.of());
    }

    private LogResponse read(int lines, Map<String, String> parameters) throws IOException {
        return new ServerLogReader(directory.resolve("postgres.log"), directory.resolve("data"), parameters)
                .read(lines);
    }

    @Test
    void returnsNothingBeforeTheFirstStart() throws Exception {
        assertThat(read(10).lines()).isEmpty();
    }

    @Test
    void readsTheOutputAcrossItsRotation() throws Exception {
        write("postgres.log.1", "one", "two");
        write("postgres.log", "three");

        assertThat(read(2).lines()).containsExactly("two", "three");
        assertThat(read(2).warning()).isEmpty();
    }

    @Test
    void includesTheCrashFromThePreviousFileOfTheCollector() throws Exception {
        write("data/log/postgresql-Sun.log", "ready", "PANIC");
        write("postgres.log", "redirecting");
        write("data/log/postgresql-Mon.log", "recovering");
        write("data/current_logfiles", "stderr log/postgresql-Mon.log");

        assertThat(read(2).lines()).containsExactly("PANIC", "recovering");
        assertThat(read(2).warning()).isEmpty();
    }

    @Test
    void endsWithAFailureBeforeTheCollectorStarted() throws Exception {
        write("data/log/a.log", "shut down");
        write("postgres.log", "FATAL: configuration file contains errors");

        assertThat(read(10).lines()).containsExactly("shut down", "FATAL: configuration file contains errors");
    }

    @Test
    void readsOneFormatOfTheCollector() throws Exception {
        write("data/log/a.log", "text");
        write("data/log/a.csv", "c,s,v");

        assertThat(read(10).lines()).containsExactly("c,s,v");
    }

    @Test
    void readsTheDirectoryInTheAgentsConfiguration() throws Exception {
        Path file = write("logs/a.log", "ready");
        write("data/current_logfiles", "stderr " + file);

        LogResponse log = read(10, Map.of("log_directory", directory + "/logs/"));

        assertThat(log.lines()).containsExactly("ready");
        assertThat(log.warning()).isEmpty();
    }

    @Test
    void limitsTheBytesOfAllFilesTogether() throws Exception {
        write("data/log/a.log", "too old");
        write("data/log/b.log", "x".repeat(LogResponse.MAX_BYTES - 1));
        write("data/log/c.log", "last");

        assertThat(read(10).lines()).containsExactly("x".repeat(LogResponse.MAX_BYTES - "\nlast\n".length()), "last");
    }

    @ParameterizedTest
    @ValueSource(strings = {"../other/secret.log", "log/../../other/secret.log", "holdfast.conf", "log/server.key"})
    void warnsInsteadOfReadingAnotherFileThatTheServerNames(String name) throws Exception {
        write("postgres.log", "redirecting");
        Files.createDirectories(directory.resolve("data/log"));
        write(Path.of("data", name).normalize().toString(), "secret");
        write("data/current_logfiles", "stderr " + name);

        assertThat(read(10).lines()).containsExactly("redirecting");
        assertThat(read(10).warning().orElseThrow()).contains("log_directory");
    }

    @Test
    void followsNoSymbolicLink() throws Exception {
        Path secret = write("other/a.log", "secret");
        write("data/current_logfiles", "stderr log/a.log");
        Path logs = directory.resolve("data/log");

        Files.createSymbolicLink(logs, directory.resolve("other"));
        assertThat(read(10).lines()).isEmpty();
        assertThat(read(10).warning()).isPresent();

        Files.delete(logs);
        Files.createSymbolicLink(Files.createDirectory(logs).resolve("a.log"), secret);
        assertThat(read(10).lines()).isEmpty();
        assertThat(read(10).warning()).isPresent();

        Files.createSymbolicLink(directory.resolve("postgres.log"), secret);
        assertThatIOException().isThrownBy(() -> read(10));
    }
}
