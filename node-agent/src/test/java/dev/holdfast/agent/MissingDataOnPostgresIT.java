package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.model.postgres.NodeProblem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a data directory that cannot be found or read is not taken for a node without a database. */
@Tag("system")
class MissingDataOnPostgresIT {

    @TempDir
    private Path directory;

    @Test
    void createsNoDatabaseInPlaceOfUnmountedOne() throws Exception {
        try (AgentUnderTest agent = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            agent.execute(1, 1, new CommandAction.Create());
            agent.execute(1, 1, new CommandAction.Fence(CommandAction.FenceMode.FAST));
            Path unmounted = Files.move(agent.data(), directory.resolve("unmounted"));

            assertCreateFails(agent, "had a database");
            assertThat(agent.data()).doesNotExist();

            Files.move(unmounted, agent.data());
            agent.execute(1, 1, new CommandAction.Resume());
            awaitDataMissing(agent, false);
        }
    }

    @Test
    void newAgentReportsNoDatabaseOnlyIfNoneCanExist() throws Exception {
        try (AgentUnderTest agent = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir())) {
            Files.createSymbolicLink(agent.data(), directory.resolve("unmounted/pgdata"));
            agent.start();
            assertCreateFails(agent, "cannot be read");
            assertThat(agent.report().state()).isNotEqualTo(PostgresState.ABSENT);

            // An interrupted swap leaves only the replaced directory.
            Path replaced =
                    Files.createDirectories(directory.resolve("unmounted/pgdata.replaced-20260101T120000.000Z"));
            Files.writeString(replaced.resolve("PG_VERSION"), "18");
            assertCreateFails(agent, replaced.toString());

            Files.move(replaced, directory.resolve("elsewhere"));
            awaitDataMissing(agent, false);
            Awaitility.await().until(() -> agent.report().state() == PostgresState.ABSENT);
        }
    }

    private static void assertCreateFails(AgentUnderTest agent, String reason) {
        assertThatThrownBy(() -> agent.execute(1, 1, new CommandAction.Create()))
                .hasMessageContaining(reason);
        awaitDataMissing(agent, true);
    }

    private static void awaitDataMissing(AgentUnderTest agent, boolean expected) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(60))
                .until(() -> agent.report().exposure().conditions().has(NodeProblem.Type.DATA_MISSING) == expected);
    }
}
