package dev.holdfast.gateway.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.gateway.tcp.route.PostgresClusterBuilder;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.testing.FreePort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ReadOnlyListenerTest {

    private final List<FakeTcpNode> nodes =
            List.of(new FakeTcpNode("n1"), new FakeTcpNode("n2"), new FakeTcpNode("n3"));
    private final List<FakeAgent> agents = List.of(new FakeAgent(), new FakeAgent(), new FakeAgent());
    private final List<TcpClient> clients = new ArrayList<>();
    private final int port = FreePort.find();
    private final TcpProxyFixture gateway = new TcpProxyFixture();
    private final PostgresClusterBuilder cluster = new PostgresClusterBuilder("orders").readOnly(port);

    @BeforeEach
    void open() {
        for (int i = 0; i < nodes.size(); i++) {
            FakeTcpNode node = nodes.get(i);
            cluster.node(node.name(), node.address(), Optional.of(agents.get(i).address()));
        }
        gateway.applyState(cluster.primary(1, "n1"));
    }

    @AfterEach
    void stop() {
        clients.forEach(TcpClient::close);
        gateway.close();
        agents.forEach(FakeAgent::close);
        nodes.forEach(FakeTcpNode::close);
    }

    @Test
    void drainingStandbyKeepsExistingConnectionsAndGetsNoNewOnes() {
        awaitBothStandbys();
        TcpClient first = connect();
        String served = respondingNode(first);
        NodeId node = new NodeId(served);
        assertThat(gateway.proxy.connectionsTo(node)).isEqualTo(1);

        gateway.applyState(cluster.withAdminState(served, AdminState.DRAINING));
        String other = served.equals("n2") ? "n3" : "n2";
        for (int i = 0; i < 5; i++) {
            assertThat(respondingNode(connect())).isEqualTo(other);
        }
        assertThat(gateway.proxy.connectionsTo(node)).isEqualTo(1);
        assertThat(gateway.proxy.connectionsTo(new NodeId(other))).isEqualTo(5);
        assertThat(first.send("still here\n").readLine()).isEqualTo("still here");

        first.close();
        await().until(() -> gateway.proxy.connectionsTo(node) == 0);
    }

    private TcpClient connect() {
        TcpClient client = new TcpClient(port);
        clients.add(client);
        return client;
    }

    private String respondingNode(TcpClient client) {
        String name = client.readLine();
        assertThat(client.send("hello\n").readLine()).isEqualTo("hello");
        return name;
    }

    /** Waits until the lag probes of both standbys have succeeded. */
    private void awaitBothStandbys() {
        await().until(() -> {
            TcpClient client = connect();
            return client.readLine().equals("n2");
        });
        await().until(() -> {
            TcpClient client = connect();
            return client.readLine().equals("n3");
        });
        clients.forEach(TcpClient::close);
        clients.clear();
        await().until(() -> gateway.open() == 0);
    }

    @Test
    void spreadsConnectionsOverTheStandbysThatDoNotLag() {
        awaitBothStandbys();
        List<String> served = new ArrayList<>();
        for (int i = 0; i < 6; i++) {
            served.add(respondingNode(connect()));
        }
        assertThat(served).containsOnly("n2", "n3");
        assertThat(served.stream().filter("n2"::equals)).hasSize(3);
        assertThat(agents.get(1).requests()).contains("GET /replica?lag=16777216");
        assertThat(agents.get(0).requests()).isEmpty();
        assertThat(nodes.get(0).accepted()).isZero();
    }

    @Test
    @Tag("system")
    void holdsConnectionUntilTimeoutWhileAllStandbysLag() {
        agents.forEach(agent -> agent.respondWith(503));
        gateway.applyState(cluster.withHoldTimeout(Duration.ofMinutes(1)));
        await().until(() ->
                agents.get(1).requests().size() > 1 && agents.get(2).requests().size() > 1);
        TcpClient first = connect();
        await().until(() -> gateway.held() == 1);
        agents.get(2).respondWith(200);
        assertThat(respondingNode(first)).isEqualTo("n3");
        agents.get(2).respondWith(503);
        int probeCount = agents.get(2).requests().size();
        // Wait for two more responses, because the first probe may already have been in flight.
        await().until(() -> agents.get(2).requests().size() >= probeCount + 3);
        gateway.applyState(cluster.withHoldTimeout(Duration.ofMillis(100)));
        connect().expectClosed();
        assertThat(first.send("stays\n").readLine()).isEqualTo("stays");
    }

    @Test
    void skipsStandbyWithUnreachableAgent() {
        agents.get(1).close();
        gateway.applyState(cluster.primary(2, "n1"));
        // The last result applies until a probe has failed.
        await().untilAsserted(() -> {
            for (int i = 0; i < 4; i++) {
                assertThat(respondingNode(connect())).isEqualTo("n3");
            }
        });
    }

    @Test
    void closesConnectionsToIneligibleStandby() {
        awaitBothStandbys();
        TcpClient first = connect();
        TcpClient second = connect();
        List<String> names = List.of(respondingNode(first), respondingNode(second));
        TcpClient toTwo = names.getFirst().equals("n2") ? first : second;
        TcpClient toThree = toTwo == first ? second : first;
        gateway.applyState(cluster.primary(PostgresClusterBuilder.record(
                new FencingToken(2, 20), "n2", FailoverPhase.PROMOTING, false, Set.of("n1"))));
        toTwo.expectClosed();
        assertThat(toThree.send("stays\n").readLine()).isEqualTo("stays");
        gateway.applyState(cluster.withHealth("n3", false));
        toThree.expectClosed();
        await().until(() -> gateway.meter("closed", "cause", "ineligible") == 2);
    }

    @Test
    void probesRecoveredStandbyBeforeRoutingToIt() {
        awaitBothStandbys();
        gateway.applyState(cluster.withHealth("n3", false));
        agents.get(2).respondWith(503);
        int probeCount = agents.get(1).requests().size();
        // By then, any in-flight probe has completed.
        await().until(() -> agents.get(1).requests().size() >= probeCount + 2);
        gateway.applyState(cluster.withHealth("n3", true));
        for (int i = 0; i < 4; i++) {
            assertThat(respondingNode(connect())).isEqualTo("n2");
        }
    }

    @Test
    void retriesOnAnotherStandbyAfterConnectionRefused() {
        awaitBothStandbys();
        nodes.get(1).kill();
        for (int i = 0; i < 4; i++) {
            assertThat(respondingNode(connect())).isEqualTo("n3");
        }
    }

    @Test
    void doesNotProbeStandbysWithoutReadOnlyListener() {
        awaitBothStandbys();
        gateway.applyState(cluster.readWrite(FreePort.find()));
        int probeCount = standbyProbeCount();
        TcpClient writer = new TcpClient(cluster.listeners().readWrite().orElseThrow());
        clients.add(writer);
        assertThat(respondingNode(writer)).isEqualTo("n1");
        // Longer than the probe interval.
        await().during(Duration.ofMillis(2500))
                .atMost(Duration.ofSeconds(5))
                .until(() -> standbyProbeCount() <= probeCount + 2);
    }

    private int standbyProbeCount() {
        return agents.get(1).requests().size() + agents.get(2).requests().size();
    }
}
