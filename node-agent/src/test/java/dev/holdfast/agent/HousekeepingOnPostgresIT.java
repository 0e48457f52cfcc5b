package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.CommandAction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that files that could fill a node's disks are cleaned up while its server runs. */
@Tag("system")
class HousekeepingOnPostgresIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final int TOO_LARGE = 17 << 20;

    @TempDir
    private Path directory;

    @Test
    void rotatesServerLogAndDeletesReplacedDataOnceStreaming() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir)
                        .with("holdfast.agent.replaced-data-retention", "0s")
                        .start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            Path replaced =
                    Path.of(b.execute(2, 2, new CommandAction.Reinitialize(a.node, a.address(), Optional.empty()))
                            .retainedDirectory()
                            .orElseThrow());

            Path log = a.directory.resolve("agent/postgres.log");
            Files.write(log, new byte[TOO_LARGE], StandardOpenOption.APPEND);
            Awaitility.await().atMost(TIMEOUT).until(() -> Files.size(log) < TOO_LARGE);
            a.sql("DO $$ BEGIN RAISE LOG 'it is still written'; END $$");

            assertThat(log).content().contains("it is still written").doesNotContain("\0");
            assertThat(a.api().log(100).lines()).anyMatch(line -> line.endsWith("it is still written"));
            Awaitility.await().atMost(TIMEOUT).until(() -> Files.notExists(replaced));
            assertThat(b.report().retainedDirectories()).isEmpty();
            b.awaitProbe("/replica", 200);
        }
    }

    @Test
    void servesTheFilesOfTheLoggingCollectorAfterACrash() throws Exception {
        try (AgentUnderTest agent = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir())
                .with("holdfast.agent.postgres.parameters.logging_collector", "on")
                .start()) {
            agent.execute(1, 1, new CommandAction.Create());
            agent.sql("DO $$ BEGIN RAISE LOG 'before the crash'; END $$");
            agent.signal("KILL");

            Awaitility.await()
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(agent.api().log(1000).lines())
                            .anyMatch(line -> line.endsWith("before the crash")));
            assertThat(agent.api().log(1).warning()).isEmpty();
            assertThat(agent.directory.resolve("agent/postgres.log")).content().doesNotContain("before the crash");
        }
    }
}
