package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.OrderAction;
import dev.holdfast.api.agent.OrderAnswer;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.model.replication.Synchronous;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers that their users made: with the configuration among the data, and outside of them as Debian has it. */
class AdoptionOnPostgresIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final String CLIENTS = "host app app 10.1.2.0/24 scram-sha-256\n";

    @TempDir
    private Path folder;

    @Test
    void aServerWithItsConfigurationAmongItsDataKeepsIt() throws Exception {
        Path programs = PostgresForAgents.installed().orElse(PostgresForAgents.programs());
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs);
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs)) {
            PostgresForAgents.initdb(programs, a.data(), AgentUnderTest.USER, AgentUnderTest.PASSWORD);
            configure(a.data(), "work_mem = '5MB' # mine\n");

            keepsItsConfigurationThroughAFailover(a, b.start(), a.data());
        }
    }

    @Test
    @Tag("system")
    void aServerWithItsConfigurationElsewhereKeepsItToo() throws Exception {
        Path programs = PostgresForAgents.installed().orElse(PostgresForAgents.programs());
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs);
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs)) {
            PostgresForAgents.initdb(programs, a.data(), AgentUnderTest.USER, AgentUnderTest.PASSWORD);
            for (AgentUnderTest each : new AgentUnderTest[] {a, b}) {
                Path elsewhere = Files.createDirectory(each.folder.resolve("etc"));
                configure(elsewhere, """
                        data_directory = '%s'
                        hba_file = '%s/pg_hba.conf'
                        ident_file = '%2$s/pg_ident.conf'
                        work_mem = '5MB' # mine
                        """.formatted(each.data(), elsewhere));
                each.with("holdfast.agent.postgres.configuration-directory", elsewhere.toString());
            }
            for (String file : new String[] {"postgresql.conf", "pg_hba.conf", "pg_ident.conf"}) {
                Files.delete(a.data().resolve(file));
            }

            keepsItsConfigurationThroughAFailover(a, b.start(), a.folder.resolve("etc"));
        }
    }

    private static void configure(Path directory, String settings) throws IOException {
        Files.writeString(directory.resolve("postgresql.conf"), settings);
        Files.writeString(directory.resolve("pg_hba.conf"), CLIENTS);
        Files.writeString(directory.resolve("pg_ident.conf"), "");
    }

    private static void keepsItsConfigurationThroughAFailover(AgentUnderTest a, AgentUnderTest b, Path configuration)
            throws Exception {
        String settings = Files.readString(configuration.resolve("postgresql.conf"));
        a.start();
        a.obey(1, 1, new OrderAction.Resume());
        assertThat(a.sql("SHOW work_mem")).isEqualTo("5MB");
        a.sql("CREATE TABLE orders (id int PRIMARY KEY)");
        b.obey(1, 1, a.followed());
        b.obey(2, 2, new OrderAction.Detach());
        b.obey(2, 3, new OrderAction.Promote(Synchronous.NONE));
        a.sql("INSERT INTO orders VALUES (1)"); // Of a history that ends here.
        a.signal("KILL");
        Awaitility.await().atMost(PATIENCE).until(() -> a.report().state() == PostgresState.CRASHED);

        OrderAnswer followed = a.obey(2, 3, b.followed());

        boolean rewinds = PostgresForAgents.installed().isPresent();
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
