package dev.holdfast.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.gateway.balancing.activity.NodeActivity;
import dev.holdfast.gateway.tcp.FakeTcpNode;
import dev.holdfast.gateway.tcp.TcpClient;
import dev.holdfast.gateway.tcp.route.PostgresClusterBuilder;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.health.contributor.Status;

/** Tests the TCP listeners in a complete gateway that replicates a store. */
class TcpListenersIT {

    @TempDir
    private Path directory;

    private final FakeTcpNode one = new FakeTcpNode("n1");
    private final FakeTcpNode two = new FakeTcpNode("n2");
    private final InMemoryClusterStateStore store = TestGateway.newStore();
    private final PostgresClusterBuilder cluster = new PostgresClusterBuilder("orders");

    @AfterEach
    void stop() {
        one.close();
        two.close();
    }

    private TestGateway start() {
        return TestGateway.start(store, directory, "--holdfast.gateway.tcp.address=127.0.0.1");
    }

    /** Declares the cluster in its current state, with both nodes. */
    private void declare() {
        store.change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "declared")
                    .about(cluster.id()));
            change.put(new Cluster(cluster.id(), cluster.settings(), Revision.NONE));
            cluster.nodes().forEach(change::put);
            cluster.health().forEach(change::put);
            return true;
        });
    }

    private void makePrimary(long epoch, FakeTcpNode node) {
        cluster.primary(epoch, node.name());
        store.change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "promoted")
                    .about(cluster.id()));
            Revision version =
                    change.primary(cluster.id()).map(ClusterPrimary::version).orElse(Revision.NONE);
            return change.put(cluster.primary().orElseThrow().withVersion(version));
        });
    }

    private static TcpClient connectedTo(FakeTcpNode node, int port) {
        TcpClient client = new TcpClient(port);
        assertThat(client.readLine()).isEqualTo(node.name());
        return client;
    }

    /** Returns the connection count that the gateway reports to callers that wait for a node to drain. */
    private static int connectionsTo(FakeTcpNode node, TestGateway gateway) {
        return gateway.process()
                .shared()
                .getBean(NodeActivity.class)
                .nodeView(new NodeId(node.name()))
                .connections();
    }

    private static Health health(TestGateway gateway) {
        return Optional.ofNullable(gateway.process()
                        .shared()
                        .getBean("tcpListeners", HealthIndicator.class)
                        .health())
                .orElseThrow();
    }

    @Test
    void followsFailoverAndKeepsServingWithoutStore() throws IOException {
        int port = FreePort.find();
        for (FakeTcpNode node : List.of(one, two)) {
            cluster.node(node.name(), node.address(), Optional.empty());
        }
        cluster.readWrite(port);
        declare();
        makePrimary(1, one);
        try (TestGateway gateway = start();
                TcpClient before = connectedTo(one, port)) {
            assertThat(gateway.get("/").statusCode()).isEqualTo(404);
            makePrimary(2, two);
            before.expectClosed();
            try (TcpClient after = connectedTo(two, port)) {
                assertThat(connectionsTo(two, gateway)).isEqualTo(1);
                assertThat(connectionsTo(one, gateway)).isZero();
                store.startOutage();
                await().until(() -> !gateway.isStoreReachable());
                assertThat(after.send("still here\n").readLine()).isEqualTo("still here");
                connectedTo(two, port).close();
            }
            assertThat(health(gateway).getStatus()).isEqualTo(Status.UP);
        }
        // Restart from the snapshot alone.
        assertThat(Files.exists(directory.resolve("snapshot.json"))).isTrue();
        try (TestGateway again = start()) {
            connectedTo(two, port).close();
            assertThat(again.isStoreReachable()).isFalse();
        }
    }

    @Test
    void reportsPortInUseAndServesOtherListeners() throws IOException {
        cluster.node(one.name(), one.address(), Optional.empty());
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int free = FreePort.find();
            cluster.withListeners(
                    PostgresClusterBuilder.listeners(Optional.of(free), Optional.of(other.getLocalPort())));
            declare();
            makePrimary(1, one);
            try (TestGateway gateway = start()) {
                await().until(() -> health(gateway).getStatus().equals(Status.OUT_OF_SERVICE));
                assertThat(health(gateway).getDetails().toString())
                        .contains("read-only listener of cluster orders, port " + other.getLocalPort());
                connectedTo(one, free).close();
                assertThat(gateway.get("/").statusCode()).isEqualTo(404);
            }
        }
    }
}
