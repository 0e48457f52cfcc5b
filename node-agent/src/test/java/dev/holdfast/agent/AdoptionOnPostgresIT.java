package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.model.replication.SyncQuorum;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the adoption of existing servers, with the configuration inside the data directory, and outside it as on
 * Debian.
 */
class AdoptionOnPostgresIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final String CLIENTS = "host app app 10.1.2.0/24 scram-sha-256\n";

    @TempDir
    private Path tempDirectory;

    @Test
    void preservesConfigurationInsideDataDirectory() throws Exception {
        Path binDir = TestPostgresBinaries.installed().orElse(TestPostgresBinaries.binDir());
        try (AgentUnderTest a = new AgentUnderTest("db-1", tempDirectory, binDir);
                AgentUnderTest b = new AgentUnderTest("db-2", tempDirectory, binDir)) {
            TestPostgresBinaries.initdb(binDir, a.data(), AgentUnderTest.USER, AgentUnderTest.PASSWORD);
            configure(a.data(), "work_mem = '5MB' # mine\n");

            assertConfigurationSurvivesFailover(a, b.start(), a.data());
        }
    }

    @Test
    @Tag("system")
    void preservesConfigurationOutsideDataDirectory() throws Exception {
        Path binDir = TestPostgresBinaries.installed().orElse(TestPostgresBinaries.binDir());
        try (AgentUnderTest a = new AgentUnderTest("db-1", tempDirectory, binDir);
                AgentUnderTest b = new AgentUnderTest("db-2", tempDirectory, binDir)) {
            TestPostgresBinaries.initdb(binDir, a.data(), AgentUnderTest.USER, AgentUnderTest.PASSWORD);
            for (AgentUnderTest each : new AgentUnderTest[] {a, b}) {
                Path configurationDirectory = Files.createDirectory(each.directory.resolve("etc"));
                configure(configurationDirectory, """
                        data_directory = '%s'
                        hba_file = '%s/pg_hba.conf'
                        ident_file = '%2$s/pg_ident.conf'
                        work_mem = '5MB' # mine
                        """.formatted(each.data(), configurationDirectory));
                each.with("holdfast.agent.postgres.configuration-directory", configurationDirectory.toString());
            }
            for (String file : new String[] {"postgresql.conf", "pg_hba.conf", "pg_ident.conf"}) {
                Files.delete(a.data().resolve(file));
            }

            assertConfigurationSurvivesFailover(a, b.start(), a.directory.resolve("etc"));
        }
    }

    private static void configure(Path directory, String settings) throws IOException {
        Files.writeString(directory.resolve("postgresql.conf"), settings);
        Files.writeString(directory.resolve("pg_hba.conf"), CLIENTS);
        Files.writeString(directory.resolve("pg_ident.conf"), "");
    }

    private static void assertConfigurationSurvivesFailover(AgentUnderTest a, AgentUnderTest b, Path configuration)
            throws Exception {
        String settings = Files.readString(configuration.resolve("postgresql.conf"));
        a.start();
        a.execute(1, 1, new CommandAction.Resume());
        assertThat(a.sql("SHOW work_mem")).isEqualTo("5MB");
        a.sql("CREATE TABLE orders (id int PRIMARY KEY)");
        b.execute(1, 1, a.followAction());
        b.execute(2, 2, new CommandAction.Detach());
        b.execute(2, 3, new CommandAction.Promote(SyncQuorum.NONE));
        a.sql("INSERT INTO orders VALUES (1)"); // Exists only on the old timeline.
        a.signal("KILL");
        Awaitility.await().atMost(TIMEOUT).until(() -> a.report().state() == PostgresState.CRASHED);

        CommandResponse followed = a.execute(2, 3, b.followAction());

        boolean rewinds = TestPostgresBinaries.installed().isPresent();
        assertThat(followed.detail()).startsWith(rewinds ? "rewound" : "cloned");
        assertThat(a.sql("SELECT count(*) FROM orders")).isEqualTo("0");
        assertThat(a.sql("SHOW work_mem")).isEqualTo("5MB");
        assertThat(configuration.resolve("postgresql.conf"))
                .content()
                .startsWith(settings)
                .containsOnlyOnce("holdfast.conf");
        assertThat(configuration.resolve("pg_hba.conf")).content().endsWith("# END holdfast\n" + CLIENTS);
    }
}
