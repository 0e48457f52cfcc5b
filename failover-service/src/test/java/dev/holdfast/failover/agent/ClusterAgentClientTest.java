package dev.holdfast.failover.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.ResourceAccessException;

class ClusterAgentClientTest {

    private static final NodeId HEALTHY = AgentStatusPollerTest.NODE;
    private static final NodeId HANGING = new NodeId("orders-2");
    private static final NodeId UNREACHABLE = new NodeId("orders-3");

    /** A manual failover needs the other reports, which must not become stale while one agent hangs. */
    @Test
    void timesOutHangingAgentAndReturnsOtherResponses() {
        CountDownLatch ended = new CountDownLatch(1);
        ClusterAgentClient client =
                new ClusterAgentClient(address -> agent(address.endpoint().port(), ended), System::nanoTime);
        NodeAddresses addresses = NodeAddresses.of(
                new ClusterId("db"),
                Map.of(HEALTHY, endpoint(1), HANGING, endpoint(2), UNREACHABLE, endpoint(3)),
                Map.of());
        try {
            ClusterAgentClient.StatusResponses responses = client.queryStatus(addresses, Duration.ofMillis(1500));

            assertThat(responses.reports()).containsOnlyKeys(HEALTHY);
            assertThat(responses.errors()).containsOnlyKeys(HANGING, UNREACHABLE);
            assertThat(responses.errors().get(HANGING)).isEqualTo("no response within 1500 ms");
            assertThat(responses.errors().get(UNREACHABLE)).contains("refused");
        } finally {
            ended.countDown();
        }
    }

    private static Endpoint endpoint(int port) {
        return new Endpoint("127.0.0.1", port);
    }

    private static AgentApi agent(int number, CountDownLatch ended) {
        return new AgentStatusPollerTest.UnreachableAgent() {
            @Override
            public AgentReport state(
                    Optional<Long> epoch, Optional<PostgresState> known, Optional<Integer> holdMillis) {
                if (number == 2) {
                    AgentStatusPollerTest.await(ended);
                }
                if (number != 1) {
                    throw new ResourceAccessException("refused");
                }
                return AgentStatusPollerTest.report("one", 1, Duration.ofSeconds(1), PostgresState.RUNNING);
            }
        };
    }
}
