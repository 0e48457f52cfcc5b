package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.command.AgentRecord;
import dev.holdfast.agent.disk.StateDirectory;
import dev.holdfast.api.host.InstanceSpec;
import dev.holdfast.api.json.StoredFormat;
import dev.holdfast.model.postgres.DivergedWal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;

class StateDirectoryTest {

    @TempDir
    Path directory;

    @Test
    void formatsAreUnchanged() throws ClassNotFoundException {
        StoredFormat.verify(
                "state-directory",
                Map.of(
                        "agent-record.json", AgentRecord.class,
                        "diverged-tail.json", DivergedWal[].class,
                        "parameters.json",
                                Class.forName("dev.holdfast.agent.postgres.config.DeclaredParameters$StoredParameters"),
                        "spec.json", InstanceSpec.class,
                        "start.json", Class.forName("dev.holdfast.agent.instance.InstanceDirectory$StartRecord")));
    }

    @Test
    void acceptsNewDirectoryAndItsOwnState() throws IOException {
        Path state = directory.resolve("data/agent");

        StateDirectory.initialize(state);
        Files.writeString(state.resolve("agent-record.json"), "{}");
        StateDirectory.initialize(state);

        assertThat(state.resolve("format")).hasContent("1");
    }

    @Test
    void acceptsDirectoryWithUnrelatedFiles() throws IOException {
        Files.createDirectory(directory.resolve("lost+found"));

        StateDirectory.initialize(directory);

        assertThat(directory.resolve("format")).hasContent("1");
    }

    @Test
    void rejectsAnotherFormat() throws IOException {
        Files.writeString(directory.resolve("format"), "2");

        assertThatThrownBy(() -> StateDirectory.initialize(directory))
                .hasMessageContainingAll("found 2", "move the directory aside");

        assertThat(contents()).containsExactly(directory.resolve("format"));
        assertThat(directory.resolve("format")).hasContent("2");
    }

    @Test
    void hostAgentDoesNotStartOrDeleteInstancesOfAnotherFormat() throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("instances/shop-1")).resolve("order.json"), "{}");
        Files.writeString(directory.resolve("format"), "2");
        List<Path> before = contents();

        assertThatThrownBy(() -> startAgent("host=box")).rootCause().hasMessageContaining("incompatible version");

        assertThat(contents()).isEqualTo(before);
    }

    @Test
    void postgresAgentDoesNotStartWithRecordOfAnotherFormat() throws IOException {
        Files.writeString(directory.resolve("agent-record.json"), "{}");
        Files.writeString(directory.resolve("format"), "2");
        List<Path> before = contents();

        assertThatThrownBy(() -> startAgent(
                        "cluster=db",
                        "node=db-1",
                        "postgres.data-directory=" + directory.resolve("pgdata"),
                        "postgres.bin-dir=" + directory.resolve("bin"),
                        "postgres.password=secret-password"))
                .rootCause()
                .hasMessageContaining("incompatible version");

        assertThat(contents()).isEqualTo(before);
    }

    private void startAgent(String... settings) {
        String[] arguments = Stream.concat(
                        Stream.of(
                                "--server.port=0",
                                "--server.address=127.0.0.1",
                                "--holdfast.agent.state-directory=" + directory),
                        Stream.of(settings).map("--holdfast.agent."::concat))
                .toArray(String[]::new);
        SpringApplication.run(NodeAgentApplication.class, arguments).close();
    }

    private List<Path> contents() throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.filter(path -> !path.equals(directory)).sorted().toList();
        }
    }
}
