package dev.holdfast.gateway.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.gateway.tcp.route.PostgresClusterBuilder;
import dev.holdfast.testing.FreePort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ServerSocketManagerTest {

    private final FakeTcpNode one = new FakeTcpNode("n1");
    private final FakeTcpNode two = new FakeTcpNode("n2");
    private final int port = FreePort.find();
    private final PostgresClusterBuilder orders =
            TcpProxyFixture.cluster(port, one).primary(1, "n1");
    private final List<AutoCloseable> started = new ArrayList<>(List.of(one, two));
    private final TcpProxyFixture gateway = new TcpProxyFixture();

    @AfterEach
    void stop() {
        gateway.close();
        TcpProxyFixture.closeAll(started.reversed());
    }

    private TcpClient connectedTo(FakeTcpNode node, int through) {
        TcpClient client = new TcpClient(through);
        started.add(client);
        assertThat(client.readLine()).isEqualTo(node.name());
        return client;
    }

    private static void awaitClosed(int port) {
        await().untilAsserted(() -> assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
                .isInstanceOf(IOException.class));
    }

    @Test
    void opensMovesAndClosesPortsOnStateChanges() {
        gateway.applyState(new PostgresClusterBuilder("orders"));
        gateway.applyState(orders);
        TcpClient established = connectedTo(one, port);
        int moved = FreePort.find();
        gateway.applyState(orders.readWrite(moved));
        TcpClient later = connectedTo(one, moved);
        awaitClosed(port);
        assertThat(established.send("still here\n").readLine()).isEqualTo("still here");
        gateway.applyState(orders.withListeners(PostgresClusterBuilder.listeners(Optional.empty(), Optional.empty())));
        awaitClosed(moved);
        established.expectClosed();
        later.expectClosed();
        assertThat(gateway.meters.find("holdfast.gateway.tcp.open").meters()).isEmpty();
    }

    @Test
    void closesPortsAndConnectionsOfDeletedCluster() {
        gateway.applyState(orders);
        TcpClient established = connectedTo(one, port);
        gateway.applyState();
        established.expectClosed();
        awaitClosed(port);
        gateway.applyState(orders.primary(1, "n1"));
        connectedTo(one, port);
    }

    @Test
    void reassignsPortToAnotherCluster() {
        gateway.applyState(orders);
        connectedTo(one, port);
        PostgresClusterBuilder stock = new PostgresClusterBuilder("stock")
                .readWrite(port)
                .node("n2", two.address(), Optional.empty())
                .primary(1, "n2");
        gateway.applyState(orders.readWrite(FreePort.find()), stock);
        connectedTo(two, port);
    }

    @Test
    void reportsPortInUseAndBindsItOnceFree() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            gateway.applyState(orders.readWrite(other.getLocalPort()));
            await().until(() -> !gateway.proxy.unservedListeners().isEmpty());
            assertThat(gateway.proxy.unservedListeners()).singleElement().satisfies(unserved -> {
                assertThat(unserved.port()).isEqualTo(other.getLocalPort());
                assertThat(unserved.listener()).hasToString("read-write listener of cluster orders");
            });
            assertThat(gateway.meter("unserved")).isEqualTo(1);
        }
        connectedTo(one, orders.listeners().readWrite().orElseThrow());
        assertThat(gateway.proxy.unservedListeners()).isEmpty();
    }

    @Test
    void stopsRetryingPortThatIsNoLongerDeclared() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            gateway.applyState(orders.readWrite(other.getLocalPort()));
            await().until(() -> !gateway.proxy.unservedListeners().isEmpty());
            gateway.applyState(orders.readWrite(port));
            connectedTo(one, port);
            assertThat(gateway.proxy.unservedListeners()).isEmpty();
        }
    }

    @Test
    void neverBindsReservedPorts() {
        int own = FreePort.find();
        try (TcpProxyFixture other = new TcpProxyFixture(Set.of(own), UnaryOperator.identity())) {
            other.applyState(orders.readWrite(own));
            assertThat(other.proxy.unservedListeners())
                    .singleElement()
                    .satisfies(unserved -> assertThat(unserved.reason()).contains("reserved by the gateway"));
            awaitClosed(own);
        }
    }
}
