package dev.holdfast.gateway.tcp;

import static dev.holdfast.gateway.tcp.TcpProxyFixture.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.gateway.tcp.route.PostgresClusterBuilder;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.ListenerRedirect;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReadWriteListenerTest {

    private final FakeTcpNode one = new FakeTcpNode("n1");
    private final FakeTcpNode two = new FakeTcpNode("n2");
    private final int port = FreePort.find();
    private final List<TcpClient> clients = new ArrayList<>();
    private final TcpProxyFixture gateway = new TcpProxyFixture();
    private final PostgresClusterBuilder cluster = cluster(port, one, two);

    @BeforeEach
    void open() {
        gateway.applyState(cluster.primary(1, "n1"));
    }

    @AfterEach
    void stop() {
        clients.forEach(TcpClient::close);
        gateway.close();
        one.close();
        two.close();
    }

    private TcpClient connect() {
        TcpClient client = new TcpClient(port);
        clients.add(client);
        return client;
    }

    /** Returns a client that has exchanged data with the node. */
    private TcpClient connectedTo(FakeTcpNode node) {
        return expectConnectedTo(connect(), node);
    }

    private static TcpClient expectConnectedTo(TcpClient client, FakeTcpNode node) {
        assertThat(client.readLine()).isEqualTo(node.name());
        assertThat(client.send("hello\n").readLine()).isEqualTo("hello");
        return client;
    }

    /** Returns a client that is waiting for a node. */
    private TcpClient heldClient() {
        double before = gateway.held();
        TcpClient client = connect();
        await().until(() -> gateway.held() == before + 1);
        return client;
    }

    private void inPhase(FencingToken token, FailoverPhase phase, String primary, boolean confirmed) {
        gateway.applyState(cluster.primary(PostgresClusterBuilder.record(token, primary, phase, confirmed, Set.of())));
    }

    @Test
    void routesToPrimary() {
        connectedTo(one);
        connectedTo(one);
        assertThat(gateway.open()).isEqualTo(2);
        assertThat(gateway.held()).isZero();
        assertThat(gateway.meter("wait", "listener", "read-write", "cluster", "orders"))
                .isEqualTo(2);
        assertThat(two.accepted()).isZero();
    }

    @Test
    void holdsAConnectionUntilThereIsAPrimary() {
        gateway.applyState(cluster.withoutPrimary());
        TcpClient waiting = heldClient().send("hel");
        gateway.applyState(cluster.primary(2, "n2"));
        assertThat(waiting.readLine()).isEqualTo("n2");
        assertThat(waiting.send("lo\n").readLine()).isEqualTo("hello");
        assertThat(gateway.held()).isZero();
    }

    @Test
    void holdsConnectionsDuringFailoverAndRoutesToNewPrimary() {
        TcpClient established = connectedTo(one);
        inPhase(new FencingToken(2, 20), FailoverPhase.FENCING, "n1", true);
        TcpClient first = heldClient();
        assertThat(established.send("still here\n").readLine()).isEqualTo("still here");
        inPhase(new FencingToken(2, 21), FailoverPhase.PROMOTING, "n2", false);
        established.expectClosed();
        TcpClient second = heldClient();
        assertThat(two.accepted()).isZero();
        inPhase(new FencingToken(2, 22), FailoverPhase.REPOINTING, "n2", true);
        expectConnectedTo(first, two);
        expectConnectedTo(second, two);
        assertThat(one.accepted()).isEqualTo(1);
    }

    @Test
    void followsAnUpgradeToAnotherClusterAndBack() {
        try (FakeTcpNode three = new FakeTcpNode("n3")) {
            PostgresClusterBuilder next = new PostgresClusterBuilder("next")
                    .node("n3", three.address(), Optional.empty())
                    .primary(1, "n3");
            TcpClient established = connectedTo(one);
            cluster.primary(7, "n1")
                    .redirect(Optional.of(new ListenerRedirect(cluster.id(), Optional.of(Instant.EPOCH), false)));
            gateway.applyState(cluster, next);
            TcpClient waiting = heldClient();
            assertThat(established.send("still here\n").readLine()).isEqualTo("still here");

            gateway.applyState(
                    cluster.redirect(Optional.of(new ListenerRedirect(next.id(), Optional.empty(), false))), next);
            established.expectClosed();
            expectConnectedTo(waiting, three);

            gateway.applyState(cluster.redirect(Optional.empty()), next);
            waiting.expectClosed();
            connectedTo(one);
        }
    }

    @Test
    void endsTheHoldOfACutoverThatNobodyEnds() {
        gateway.applyState(cluster.withHoldTimeout(Duration.ofMinutes(5))
                .redirect(Optional.of(new ListenerRedirect(cluster.id(), Optional.of(Instant.EPOCH), false))));
        gateway.advanceClock(Duration.ofMinutes(4));
        TcpClient waiting = heldClient();

        gateway.advanceClock(Duration.ofMinutes(1));

        expectConnectedTo(waiting, one);
    }

    @Test
    void letsTheTargetOfAnUpgradeTakeOverThePort() {
        PostgresClusterBuilder next = new PostgresClusterBuilder("target")
                .node("n2", two.address(), Optional.empty())
                .primary(1, "n2");
        gateway.applyState(
                cluster.remove("n2").redirect(Optional.of(new ListenerRedirect(next.id(), Optional.empty(), true))),
                next);
        TcpClient earlier = connectedTo(two);

        gateway.applyState(cluster, next.readWrite(port));
        assertThat(earlier.send("still here\n").readLine()).isEqualTo("still here");
        TcpClient later = connectedTo(two);
        gateway.applyState(next);

        earlier.expectClosed();
        assertThat(later.send("still here\n").readLine()).isEqualTo("still here");
    }

    @Test
    void holdsConnectionAndSendsHintWhilePrimaryRefuses() {
        one.kill();
        TcpClient waiting = heldClient();
        one.restart();
        expectConnectedTo(waiting, one);
        assertThat(gateway.connectFailures).contains(new NodeId("n1")).doesNotContain(new NodeId("n2"));
    }

    @Test
    void closesConnectionAfterHoldTimeout() {
        gateway.applyState(cluster.withoutPrimary().withHoldTimeout(Duration.ofMillis(200)));
        connect().expectClosed();
        gateway.applyState(cluster.primary(2, "n1"));
        one.kill();
        connect().expectClosed();
        await().until(() -> gateway.meter("refused", "cause", "hold-timeout") == 2);
        assertThat(gateway.held()).isZero();
    }

    @Test
    void triesOnceWithoutHoldingWhenTheHoldTimeoutIsZero() {
        gateway.applyState(cluster.withHoldTimeout(Duration.ZERO));
        connectedTo(one);
        one.kill();
        clients.getFirst().expectClosed();
        connect().expectClosed();
        one.restart();
        connectedTo(one);
    }

    @Test
    void refusesConnectionsOverLimit() {
        gateway.applyState(cluster.withMaxConnections(2));
        TcpClient first = connectedTo(one);
        gateway.applyState(cluster.withoutPrimary());
        heldClient();
        connect().expectClosed();
        assertThat(gateway.meter("refused", "cause", "limit")).isEqualTo(1);
        first.close();
        await().until(() -> gateway.open() == 0);
        heldClient();
    }

    @Test
    void releasesSlotWhenHeldClientDisconnects() {
        gateway.applyState(cluster.withoutPrimary().withMaxConnections(1));
        TcpClient silent = heldClient();
        silent.close();
        await().until(() -> gateway.held() == 0);
        // This client sends data before it disconnects, as PostgreSQL clients do.
        heldClient().send("startup packet").shutdownOutput();
        await().until(() -> gateway.held() == 0);
        heldClient().reset();
        await().until(() -> gateway.held() == 0);
        assertThat(gateway.meter("refused", "cause", "client-closed")).isEqualTo(3);
    }

    @Test
    void closesAllConnectionsToFormerPrimary() {
        List<TcpClient> established = List.of(connectedTo(one), connectedTo(one), connectedTo(one));
        gateway.applyState(cluster.primary(2, "n2"));
        established.forEach(TcpClient::expectClosed);
        await().until(() -> one.open() == 0);
        assertThat(gateway.meter("closed", "cause", "epoch")).isEqualTo(3);
        assertThat(gateway.open()).isZero();
        connectedTo(two);
    }

    @Test
    void discardsUnsentDataForFrozenFormerPrimary() {
        CompletableFuture<Void> thaw = new CompletableFuture<>();
        CompletableFuture<String> end = new CompletableFuture<>();
        one.setHandler(connection -> {
            thaw.join();
            try {
                one.consume(connection);
                end.complete("closed normally");
            } catch (IOException e) {
                end.complete("reset");
            }
        });
        TcpClient writer = connect();
        assertThat(writer.readLine()).isEqualTo("n1");
        CompletableFuture<Void> writing = CompletableFuture.runAsync(() -> writer.send(new byte[64 << 20]));
        gateway.applyState(cluster.primary(2, "n2"));
        assertThat(writing).failsWithin(Duration.ofSeconds(10));
        await().until(() -> gateway.meter("closed", "cause", "epoch") == 1);
        thaw.complete(null);
        assertThat(end.orTimeout(10, TimeUnit.SECONDS).join()).isEqualTo("reset");
        assertThat(one.received()).isLessThan(64 << 20);
    }

    @Test
    void keepsConnectionsWhenPrimaryIsUnchangedInNewEpoch() {
        TcpClient established = connectedTo(one);
        gateway.applyState(cluster.primary(2, "n1"));
        assertThat(established.send("again\n").readLine()).isEqualTo("again");
        assertThat(one.accepted()).isEqualTo(1);
    }

    @Test
    void keepsConnectionsWhenPrimaryBecomesUnknown() {
        TcpClient established = connectedTo(one);
        gateway.applyState(cluster.withoutPrimary());
        assertThat(established.send("again\n").readLine()).isEqualTo("again");
    }

    @Test
    void ignoresOlderEpoch() {
        gateway.applyState(cluster.primary(5, "n2"));
        gateway.applyState(cluster.primary(4, "n1"));
        connectedTo(two);
        assertThat(one.accepted()).isZero();
    }

    @Test
    void closesOnlyIdleConnectionsAfterIdleTimeout() {
        gateway.applyState(cluster.withIdleTimeout(Duration.ofSeconds(1)));
        TcpClient silent = connectedTo(one);
        TcpClient busy = connectedTo(one);
        await().pollInterval(Duration.ofMillis(50)).until(() -> {
            busy.send("tick\n").readLine();
            return gateway.meter("closed", "cause", "idle") == 1;
        });
        silent.expectClosed();
        assertThat(busy.send("still here\n").readLine()).isEqualTo("still here");
    }

    @Test
    void appliesNewIdleTimeoutToExistingConnections() {
        TcpClient silent = connectedTo(one);
        gateway.applyState(cluster.withIdleTimeout(Duration.ofMillis(100)));
        silent.expectClosed();
    }

    @Test
    void abortsAttemptAfterConnectTimeout() {
        // A reserved address: packets to it are dropped or rejected immediately.
        gateway.applyState(cluster.node("n1", new Endpoint("192.0.2.1", 5432), Optional.empty()));
        TcpClient waiting = heldClient();
        await().until(() -> !gateway.connectFailures.isEmpty());
        gateway.applyState(cluster.node("n1", one.address(), Optional.empty()));
        expectConnectedTo(waiting, one);
    }

    @Test
    void resolvesNames() {
        gateway.applyState(
                cluster.node("n1", new Endpoint("localhost", one.address().port()), Optional.empty()));
        connectedTo(one);
    }

    @Test
    void closesAndStopsListeningWhenTheGatewayStops() {
        TcpClient established = connectedTo(one);
        gateway.applyState(cluster.primary(
                PostgresClusterBuilder.record(new FencingToken(2, 20), "n1", FailoverPhase.FENCING, true, Set.of())));
        TcpClient waiting = heldClient();
        gateway.proxy.stopAccepting();
        assertThat(established.send("still here\n").readLine()).isEqualTo("still here");
        gateway.close();
        established.expectClosed();
        waiting.expectClosed();
        await().until(() -> one.open() == 0);
    }
}
