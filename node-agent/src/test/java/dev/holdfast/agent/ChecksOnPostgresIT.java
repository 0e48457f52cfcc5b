package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.api.agent.CheckRequest;
import dev.holdfast.api.agent.CheckResponse;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.policy.ConsistencyCheck;
import dev.holdfast.model.postgres.Lsn;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.web.client.HttpClientErrorException;

/** Tests consistency checks on a real primary and its standby. */
@Tag("system")
class ChecksOnPostgresIT {

    @TempDir
    private Path directory;

    private static CheckRequest request(AgentUnderTest agent, String sql, Optional<Lsn> after) {
        return new CheckRequest(
                new ClusterId("orders"),
                agent.node,
                new ConsistencyCheck("a-check", "shop", sql),
                Duration.ofSeconds(1),
                after);
    }

    private static String failure(AgentUnderTest agent, String sql) {
        CheckResponse response = agent.api().check(request(agent, sql, Optional.empty()));
        assertThat(response.result()).isEmpty();
        return response.failure().orElseThrow();
    }

    @Test
    void onlyChecksUseTheSearchPathOfTheDatabase() throws Exception {
        try (AgentUnderTest agent = new AgentUnderTest("db-1", directory, TestPostgresBinaries.binDir()).start()) {
            agent.execute(1, 1, new CommandAction.Create());
            agent.sql("CREATE DATABASE shop");
            agent.sql("ALTER DATABASE shop SET search_path = sales");

            assertThat(agent.bean(PostgresEngine.class).localServer().queryValue("SHOW search_path"))
                    .contains("pg_catalog, pg_temp");
            assertThat(agent.api()
                            .check(request(agent, "SELECT current_setting('search_path')", Optional.empty()))
                            .result())
                    .contains("sales");
        }
    }

    @Test
    void returnsSameResultOnBothNodesAndIsReadOnly() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", directory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", directory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            a.sql("CREATE DATABASE shop");
            String total = "SELECT count(*), max(datname) FROM pg_database WHERE datname LIKE 'sho%'";

            CheckResponse onPrimary = a.api().check(request(a, total, Optional.empty()));
            CheckResponse onStandby = b.api().check(request(b, total, onPrimary.position()));

            assertThat(onPrimary.result()).contains("1, shop");
            assertThat(onPrimary.position()).isPresent();
            assertThat(onStandby.result()).isEqualTo(onPrimary.result());
            assertThat(b.api()
                            .check(request(b, total, Optional.of(Lsn.parse("FF/0"))))
                            .failure())
                    .hasValueSatisfying(reason -> assertThat(reason).contains("has not replayed WAL up to FF/0"));

            assertThat(failure(a, "SELECT 1 AS one INTO copied")).contains("read-only transaction");
            assertThat(failure(a, "SELECT pg_read_file('postgresql.conf')")).contains("permission denied");
            assertThat(failure(a, "SELECT pg_sleep(30)")).contains("statement timeout");
            assertThat(failure(a, "SELECT generate_series(1, 2)")).contains("several rows");
            assertThat(failure(a, "SELECT 1 WHERE false")).contains("no row");
            assertThat(failure(a, "SELECT repeat('x', 1001)")).contains("md5()");
            assertThatThrownBy(() -> a.api().check(request(a, "SELECT 1; COMMIT", Optional.empty())))
                    .isInstanceOf(HttpClientErrorException.class)
                    .hasMessageContaining("semicolon");
            assertThatThrownBy(() -> a.api().check(request(b, total, Optional.empty())))
                    .hasMessageContaining("This is the agent of node db-1");
        }
    }
}
