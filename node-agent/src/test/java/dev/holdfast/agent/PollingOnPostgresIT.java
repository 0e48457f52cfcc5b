package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.agent.postgres.process.PostgresClientAccess;
import dev.holdfast.api.agent.CommandAction;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PollingOnPostgresIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @Test
    void reusesThePlansOfItsStatusQueries(@TempDir Path directory) throws Exception {
        try (AgentUnderTest agent = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start();
                PostgresClient client = PostgresClientAccess.pooledClient(agent.address(), AgentUnderTest.PASSWORD)) {
            agent.execute(1, 1, new CommandAction.Create());

            for (int poll = 0; poll < 5; poll++) {
                client.observe(TIMEOUT);
            }

            String reused = "SELECT count(*) FROM pg_prepared_statements WHERE generic_plans >= 5 AND statement ~ ?";
            assertThat(client.queryValue(TIMEOUT, reused, "pg_stat_")).contains("2");
        }
    }
}
