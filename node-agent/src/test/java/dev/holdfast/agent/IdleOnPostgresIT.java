package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.AgentStreamApi;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.api.agent.ReportUpdate;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.replication.SyncQuorum;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Tests that an agent that skips work while nothing happens still notices each change. */
@Tag("system")
@Timeout(300)
class IdleOnPostgresIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(40);
    private static final JsonMapper JSON = HoldfastJson.jsonMapper();

    @TempDir
    private Path directory;

    @Test
    void streamConfirmsUnchangedReportAndDeliversChanges() throws Exception {
        try (AgentUnderTest agent = newAgent("db-1")) {
            agent.execute(1, 1, new CommandAction.Create());
            agent.awaitProbe("/primary", 200);
            try (Updates updates = new Updates(agent)) {
                updates.awaitConfirmation();

                agent.sql("SELECT pg_create_physical_replication_slot('holdfast_other')");
                updates.awaitReport(report -> report.slots().contains("holdfast_other"));
                updates.awaitConfirmation();

                // Existing sessions, including the supervisor's, still respond.
                agent.signal("STOP");
                updates.awaitReport(report -> report.position().isEmpty());
                assertThat(updates.next().report())
                        .hasValueSatisfying(
                                report -> assertThat(report.position()).isEmpty());
                agent.signal("CONT");
                updates.awaitReport(report -> report.position().isPresent());

                agent.signal("KILL");
                updates.awaitReport(report -> report.state() == PostgresState.CRASHED);
            }
        }
    }

    @Test
    void streamOfPrimaryEndsWhenItsStandbyStopsReplying() throws Exception {
        try (AgentUnderTest primary = newAgent("db-1");
                AgentUnderTest standby = newAgent("db-2")) {
            primary.execute(1, 1, new CommandAction.Create());
            standby.execute(1, 1, primary.followAction());
            primary.execute(1, 2, new CommandAction.Synchronize(new SyncQuorum(1, Set.of(standby.node))));
            try (Updates ofPrimary = new Updates(primary);
                    Updates ofStandby = new Updates(standby)) {
                ofPrimary.awaitConfirmation();
                ofStandby.awaitConfirmation();

                standby.execute(2, 1, new CommandAction.Detach(SyncQuorum.NONE));

                ofStandby.awaitReport(report -> report.upstream().isEmpty());
            }
            await().atMost(TIMEOUT).until(() -> {
                try (BufferedReader lines = open(primary)) {
                    return lines.lines().limit(2).count() == 1;
                }
            });
        }
    }

    @Test
    void quietServerIsAuditedAgainWhenItsConfigurationOrCatalogChanges() throws Exception {
        try (AgentUnderTest agent = newAgent("db-1")) {
            agent.execute(1, 1, new CommandAction.Create(Map.of("work_mem", "8MB")));
            awaitQuiet(agent);
            assertThat(agent.report().parameters().orElseThrow().overridden()).isEmpty();

            agent.sql("ALTER ROLE ALL SET work_mem = '9MB'");

            await().atMost(TIMEOUT)
                    .until(() -> !agent.report()
                            .parameters()
                            .orElseThrow()
                            .overridden()
                            .isEmpty());
            awaitQuiet(agent);

            Files.writeString(agent.data().resolve("postgresql.auto.conf"), "hot_standby = off\n");

            await().atMost(TIMEOUT)
                    .until(() -> !agent.report().exposure().drift().isEmpty());
        }
    }

    private static void awaitQuiet(AgentUnderTest agent) {
        await().atMost(TIMEOUT)
                .until(() -> agent.bean(PostgresEngine.class)
                        .localServer()
                        .activity()
                        .quietPeriod()
                        .isPresent());
    }

    private AgentUnderTest newAgent(String node) throws IOException {
        return new AgentUnderTest(node, directory, TestPostgresBinaries.binDir()).start();
    }

    private static BufferedReader open(AgentUnderTest agent) {
        return new BufferedReader(new InputStreamReader(
                agent.client(AgentStreamApi.class).updates(Optional.of(1L), 250), StandardCharsets.UTF_8));
    }

    /** Reads an agent's updates, and opens another stream whenever one ends. */
    private static final class Updates implements AutoCloseable {

        private static final int MAX_UPDATES = 100;

        private final AgentUnderTest agent;
        private BufferedReader lines;
        private long sequence;

        Updates(AgentUnderTest agent) {
            this.agent = agent;
            this.lines = open(agent);
        }

        ReportUpdate next() throws IOException {
            String line = lines.readLine();
            if (line == null) {
                lines.close();
                lines = open(agent);
                line = lines.readLine();
            }
            ReportUpdate update = JSON.readValue(line, ReportUpdate.class);
            assertThat(update.sequence()).isGreaterThan(sequence);
            sequence = update.sequence();
            return update;
        }

        void awaitConfirmation() throws IOException {
            awaitUpdate(update -> update.report().isEmpty());
        }

        void awaitReport(Predicate<AgentReport> condition) throws IOException {
            awaitUpdate(update -> update.report().filter(condition).isPresent());
        }

        private void awaitUpdate(Predicate<ReportUpdate> condition) throws IOException {
            for (int count = 1; !condition.test(next()); count++) {
                assertThat(count).as("updates without the expected one").isLessThan(MAX_UPDATES);
            }
        }

        @Override
        public void close() throws IOException {
            lines.close();
        }
    }
}
