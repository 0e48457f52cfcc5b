package dev.holdfast.failover.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.ResourceAccessException;

class AgentSurveyTest {

    private static final NodeId WELL = AgentWatchTest.NODE;
    private static final NodeId HANGS = new NodeId("orders-2");
    private static final NodeId GONE = new NodeId("orders-3");

    /** A manual failover rests on the answers of the others, which must not grow old while one hangs. */
    @Test
    void anAgentThatHangsIsSilentAndTheOthersAreHeardInTime() {
        CountDownLatch ended = new CountDownLatch(1);
        AgentSurvey survey = new AgentSurvey(address -> agent(address.port(), ended), System::nanoTime);
        Addresses addresses = new Addresses(Map.of(WELL, at(1), HANGS, at(2), GONE, at(3)), Map.of());
        try {
            AgentSurvey.Answers answers = survey.ask(addresses, Duration.ofMillis(1500));

            assertThat(answers.reports()).containsOnlyKeys(WELL);
            assertThat(answers.silent()).containsOnlyKeys(HANGS, GONE);
            assertThat(answers.silent().get(HANGS)).isEqualTo("it has not answered within 1500 ms");
            assertThat(answers.silent().get(GONE)).contains("refused");
        } finally {
            ended.countDown();
        }
    }

    private static Endpoint at(int port) {
        return new Endpoint("127.0.0.1", port);
    }

    private static AgentApi agent(int number, CountDownLatch ended) {
        return new AgentWatchTest.Silent() {
            @Override
            public AgentReport state(
                    Optional<Long> epoch, Optional<PostgresState> known, Optional<Integer> holdMillis) {
                if (number == 2) {
                    AgentWatchTest.await(ended);
                }
                if (number != 1) {
                    throw new ResourceAccessException("refused");
                }
                return AgentWatchTest.report("one", 1, Duration.ofSeconds(1), PostgresState.RUNNING);
            }
        };
    }
}
