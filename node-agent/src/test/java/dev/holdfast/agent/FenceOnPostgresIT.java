package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.PostgresState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a fence stops a primary whose files cannot be written, and is confirmed only when it is durable. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class FenceOnPostgresIT {

    private static final CommandAction FENCE = new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE);

    private AgentUnderTest agent;
    private long step;

    @BeforeAll
    void createPrimary(@TempDir Path directory) throws Exception {
        agent = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start();
        agent.execute(1, ++step, new CommandAction.Create());
    }

    @BeforeEach
    void resumePrimary() {
        agent.execute(1, ++step, new CommandAction.Resume());
    }

    @AfterAll
    void stop() throws IOException {
        agent.close();
    }

    @Test
    void stopsPrimaryWhoseStandbySignalCannotBeWritten() throws Exception {
        try (AutoCloseable _ = preventWriting(agent.data().resolve("standby.signal"))) {
            assertThat(fence().outcome()).isEqualTo(CommandOutcome.FAILED);
            assertStopsWithoutConfirmingFence();
        }

        await(() -> agent.report().state() == PostgresState.FENCED);
        assertThat(agent.data().resolve("standby.signal")).exists();
    }

    @Test
    void stopsPrimaryWhoseAgentRecordCannotBeWritten() throws Exception {
        try (AutoCloseable _ = preventWriting(agent.directory.resolve("agent/agent-record.json"))) {
            assertThatThrownBy(this::fence).hasMessageContaining("command-not-persisted");
            assertStopsWithoutConfirmingFence();
        }

        await(() -> agent.report().state() == PostgresState.FENCED);
    }

    @Test
    void stopsPrimaryWhoseParametersCannotBeRead() throws Exception {
        Path file = agent.directory.resolve("agent/parameters.json");
        String parameters = Files.readString(file);
        Files.writeString(file, "{");
        try {
            assertThat(fence().outcome()).isEqualTo(CommandOutcome.FAILED);

            assertThat(agent.bean(PostgresEngine.class).localServer().hasProcesses())
                    .isFalse();
            assertThat(agent.data().resolve("standby.signal")).exists();
        } finally {
            Files.writeString(file, parameters);
        }
    }

    private CommandResponse fence() {
        return agent.api().execute(agent.command(1, ++step, FENCE));
    }

    private void assertStopsWithoutConfirmingFence() {
        await(() -> !agent.bean(PostgresEngine.class).localServer().hasProcesses()
                && agent.bean(CommandExecutor.class).isIdle());
        await(() -> agent.report().state() == PostgresState.STOPPED);
    }

    /** Occupies the name of the temporary file, because permissions do not stop root. */
    private static AutoCloseable preventWriting(Path file) throws IOException {
        Path obstacle = file.resolveSibling(file.getFileName() + ".new");
        Files.createDirectories(obstacle.resolve("in-the-way"));
        return () -> FileTree.delete(obstacle);
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(Duration.ofSeconds(30)).until(condition);
    }
}
