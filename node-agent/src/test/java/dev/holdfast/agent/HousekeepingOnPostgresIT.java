package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.OrderAction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node's disks would fill up with is cut back while its server runs. */
@Tag("system")
class HousekeepingOnPostgresIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final int TOO_LARGE = 17 << 20;

    @TempDir
    private Path folder;

    @Test
    void theServersLogStaysSmallAndReplacedDataGoOnceTheCopyStreams() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs).start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs)
                        .with("holdfast.agent.keep-replaced", "0s")
                        .start()) {
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, a.followed());
            Path replaced = Path.of(b.obey(2, 2, new OrderAction.Reinitialise(a.node, a.address(), Optional.empty()))
                    .keptDirectory()
                    .orElseThrow());

            Path log = a.folder.resolve("agent/postgres.log");
            Files.write(log, new byte[TOO_LARGE], StandardOpenOption.APPEND);
            Awaitility.await().atMost(PATIENCE).until(() -> Files.size(log) < TOO_LARGE);
            a.sql("DO $$ BEGIN RAISE LOG 'it is still written'; END $$");

            assertThat(log).content().contains("it is still written").doesNotContain("\0");
            Awaitility.await().atMost(PATIENCE).until(() -> Files.notExists(replaced));
            assertThat(b.report().keptDirectories()).isEmpty();
            b.awaitProbe("/replica", 200);
        }
    }
}
