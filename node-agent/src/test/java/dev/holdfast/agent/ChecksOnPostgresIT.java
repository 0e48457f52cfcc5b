package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.agent.CheckAnswer;
import dev.holdfast.api.agent.CheckRequest;
import dev.holdfast.api.agent.OrderAction;
import dev.holdfast.model.replication.ConsistencyCheck;
import dev.holdfast.model.replication.Lsn;
import dev.holdfast.model.topology.ClusterId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.web.client.HttpClientErrorException;

/** Checks of consistency on a real primary and its standby. */
@Tag("system")
class ChecksOnPostgresIT {

    @TempDir
    private Path folder;

    private static CheckRequest request(AgentUnderTest agent, String sql, Optional<Lsn> after) {
        return new CheckRequest(
                new ClusterId("orders"),
                agent.node,
                new ConsistencyCheck("a-check", "shop", sql),
                Duration.ofSeconds(1),
                after);
    }

    private static String failure(AgentUnderTest agent, String sql) {
        CheckAnswer answer = agent.api().check(request(agent, sql, Optional.empty()));
        assertThat(answer.result()).isEmpty();
        return answer.failure().orElseThrow();
    }

    @Test
    void bothSidesReturnTheSameAndNothingButReadingIsPossible() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs).start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, a.followed());
            a.sql("CREATE DATABASE shop");
            String total = "SELECT count(*), max(datname) FROM pg_database WHERE datname LIKE 'sho%'";

            CheckAnswer here = a.api().check(request(a, total, Optional.empty()));
            CheckAnswer there = b.api().check(request(b, total, here.position()));

            assertThat(here.result()).contains("1, shop");
            assertThat(here.position()).isPresent();
            assertThat(there.result()).isEqualTo(here.result());
            assertThat(b.api()
                            .check(request(b, total, Optional.of(Lsn.parse("FF/0"))))
                            .failure())
                    .hasValueSatisfying(why -> assertThat(why).contains("has not applied the log up to FF/0"));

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
