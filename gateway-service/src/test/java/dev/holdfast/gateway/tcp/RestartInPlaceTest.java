package dev.holdfast.gateway.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.gateway.tcp.route.PostgresClusterBuilder;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.testing.FreePort;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A restarting primary accepts TCP connections before it accepts clients, and would return errors to them. */
class RestartInPlaceTest {

    private static final int NOT_READY = 503;

    private static final int READY = 200;

    private static final int UNKNOWN = 500;

    private final FakeTcpNode node = new FakeTcpNode("n1");
    private final FakeAgent agent = new FakeAgent();
    private final int port = FreePort.find();
    private final List<TcpClient> clients = new ArrayList<>();
    private final TcpProxyFixture gateway = new TcpProxyFixture();
    private final PostgresClusterBuilder cluster = new PostgresClusterBuilder("orders")
            .readWrite(port)
            .node("n1", node.address(), Optional.of(agent.address()));

    @BeforeEach
    void open() {
        gateway.applyState(cluster.primary(1, "n1"));
    }

    @AfterEach
    void stop() {
        clients.forEach(TcpClient::close);
        gateway.close();
        agent.close();
        node.close();
    }

    private TcpClient connect() {
        TcpClient client = new TcpClient(port);
        clients.add(client);
        return client;
    }

    /** Stops the server, which resets its idle connections, and immediately accepts new connections again. */
    private void restart() {
        gateway.advanceClock(Duration.ofSeconds(1));
        agent.respondWith(NOT_READY);
        node.kill();
        // The port is free once the accepting thread has noticed the close.
        await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(5))
                .ignoreExceptionsInstanceOf(UncheckedIOException.class)
                .until(() -> {
                    node.restart();
                    return true;
                });
    }

    @Test
    void holdsNewClientsUntilAgentReportsReady() {
        List<TcpClient> established = List.of(connect(), connect());
        established.forEach(client -> assertThat(client.readLine()).isEqualTo("n1"));
        restart();
        established.forEach(TcpClient::expectClosed);

        TcpClient waiting = connect();
        int probeCount = agent.requests().size();
        await().until(() -> agent.requests().size() > probeCount + 3);
        assertThat(gateway.held()).isEqualTo(1);
        assertThat(node.accepted()).isEqualTo(2);

        agent.respondWith(READY);
        assertThat(waiting.readLine()).isEqualTo("n1");
        assertThat(agent.requests()).containsOnly("GET /primary");
    }

    @Test
    void detectsRestartWithoutOpenConnections() {
        restart();
        int probeCount = agent.requests().size();
        await().until(() -> agent.requests().size() > probeCount);

        TcpClient waiting = connect();
        await().until(() -> gateway.held() == 1);
        await().until(() -> agent.requests().size() > probeCount + 3);
        assertThat(node.accepted()).isZero();
        agent.respondWith(READY);
        assertThat(waiting.readLine()).isEqualTo("n1");
    }

    @Test
    void closesHeldClientsAfterHoldTimeout() {
        gateway.applyState(cluster.withHoldTimeout(Duration.ofMillis(300)));
        assertThat(connect().readLine()).isEqualTo("n1");
        restart();
        clients.getFirst().expectClosed();
        connect().expectClosed();
        await().until(() -> gateway.meter("refused", "cause", "hold-timeout") == 1);
        assertThat(node.accepted()).isEqualTo(1);
    }

    @Test
    void routesToPromotingNodeOnceAgentReportsReady() {
        agent.respondWith(NOT_READY);
        PostgresClusterBuilder promoting = cluster.primary(
                PostgresClusterBuilder.record(new FencingToken(2, 20), "n1", FailoverPhase.PROMOTING, false, Set.of()));
        gateway.applyState(promoting);
        TcpClient waiting = connect();
        int probeCount = agent.requests().size();
        await().until(() -> agent.requests().size() > probeCount + 3);
        assertThat(node.accepted()).isZero();

        agent.respondWith(READY);
        assertThat(waiting.readLine()).isEqualTo("n1");

        // The store is read again, and does not show the completed promotion yet.
        agent.respondWith(UNKNOWN);
        gateway.applyState(promoting.withHealth("n1", false));
        assertThat(connect().readLine()).isEqualTo("n1");
    }

    @Test
    void doesNotWaitForUnreachableAgent() {
        assertThat(connect().readLine()).isEqualTo("n1");
        agent.close();
        restart();
        clients.getFirst().expectClosed();
        assertThat(connect().readLine()).isEqualTo("n1");
    }
}
