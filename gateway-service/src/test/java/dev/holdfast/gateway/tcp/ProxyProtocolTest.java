package dev.holdfast.gateway.tcp;

import static dev.holdfast.gateway.tcp.TcpProxyFixture.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.gateway.tcp.route.PostgresClusterBuilder;
import dev.holdfast.model.policy.Listeners;
import dev.holdfast.model.policy.Listeners.ProxyProtocol;
import dev.holdfast.testing.FreePort;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests inbound PROXY headers from load balancers and outbound PROXY headers to nodes. */
class ProxyProtocolTest {

    private static final String V1 = "PROXY TCP4 192.0.2.7 198.51.100.1 4711 5432\r\n";

    private static final byte[] SIGNATURE = HexFormat.of().parseHex("0d0a0d0a000d0a515549540a");

    /** The same connection as in {@link #V1}. */
    private static final byte[] V2 = HexFormat.of()
            .parseHex("0d0a0d0a000d0a515549540a" + "2111000c" + "c0000207" + "c6336401" + "1267" + "1538");

    private final FakeTcpNode one = new FakeTcpNode("n1");
    private final int port = FreePort.find();
    private final PostgresClusterBuilder cluster = cluster(port, one);
    private final List<AutoCloseable> open = new ArrayList<>();

    @AfterEach
    void stop() {
        TcpProxyFixture.closeAll(open.reversed());
        one.close();
    }

    @Test
    void stripsInboundHeader() {
        gatewayTrusting("127.0.0.0/8");

        expectEcho(connect().send(V1 + "hello\n"), "hello");
        expectEcho(connect().send(V1).send("later\n"), "later");
        expectEcho(connect().send(V2).send("binary\n"), "binary");
    }

    @Test
    void acceptsFragmentedHeader() {
        gatewayTrusting("127.0.0.1");
        TcpClient client = connect();

        for (byte piece : V2) {
            client.send(new byte[] {piece});
        }

        expectEcho(client.send("hello\n"), "hello");
    }

    @Test
    void refusesTrustedSourceWithoutHeader() {
        TcpProxyFixture gateway = gatewayTrusting("127.0.0.1");

        connect()
                .send("hello, I am no header at all, and longer than one may be".repeat(3) + "\n")
                .expectClosed();
        // Shorter than any header, so only the timeout closes the connection.
        connect().send(new byte[] {0, 0, 0, 8, 4, (byte) 210, 22, 47}).expectClosed();

        await().until(() -> gateway.meter("refused", "cause", "no-proxy-header") == 2);
        assertThat(one.accepted()).isZero();
        assertThat(gateway.held()).isZero();
    }

    @Test
    void relaysHeaderFromUntrustedSourceAsData() {
        gatewayTrusting("10.0.0.0/8");

        expectEcho(connect().send(V1), V1.strip() + "\r");
    }

    @Test
    void holdsClientAfterHeaderWithoutLosingData() {
        TcpProxyFixture gateway = gatewayTrusting("127.0.0.1");
        gateway.applyState(cluster.withoutPrimary());
        TcpClient client = connect().send(V1 + "hel");
        await().until(() -> gateway.held() == 1);

        gateway.applyState(cluster.primary(2, "n1"));

        expectEcho(client.send("lo\n"), "hello");
    }

    @Test
    void doesNotUseSessionAwaitingHeaderForSharedRetry() {
        TcpProxyFixture gateway = gatewayTrusting("127.0.0.1");
        one.kill();
        TcpClient silent = connect();
        TcpClient speaking = connect().send(V1);
        await().until(() -> gateway.held() == 2 && !gateway.connectFailures.isEmpty());

        one.restart();

        assertThat(speaking.readLine()).isEqualTo("n1");
        silent.expectClosed();
    }

    @Test
    void sendsV1HeaderToNode() {
        enableOutboundHeader(ProxyProtocol.V1);
        gatewayTrusting();
        TcpClient client = connect();

        assertThat(client.readLine()).isEqualTo("n1");
        assertThat(client.readLine())
                .isEqualTo("PROXY TCP4 127.0.0.1 127.0.0.1 " + client.localPort() + " " + port + "\r");
        assertThat(client.send("hello\n").readLine()).isEqualTo("hello");
    }

    @Test
    void forwardsOriginalClientAddressToNode() {
        enableOutboundHeader(ProxyProtocol.V2);
        gatewayTrusting("127.0.0.1");
        TcpClient client = connect().send(V1 + "hello\n");

        assertThat(client.readLine()).isEqualTo("n1");
        assertThat(client.read(V2.length)).isEqualTo(V2);
        assertThat(client.readLine()).isEqualTo("hello");
    }

    @Test
    void usesLoadBalancerAddressForLocalCommand() {
        enableOutboundHeader(ProxyProtocol.V2);
        gatewayTrusting("127.0.0.1");
        // LOCAL, without addresses.
        TcpClient client = connect().send(HexFormat.of().parseHex("0d0a0d0a000d0a515549540a20000000"));

        assertThat(client.readLine()).isEqualTo("n1");
        byte[] header = client.read(V2.length);
        assertThat(Arrays.copyOf(header, SIGNATURE.length)).isEqualTo(SIGNATURE);
        assertThat(Arrays.copyOfRange(header, 16, 24)).isEqualTo(new byte[] {127, 0, 0, 1, 127, 0, 0, 1});
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.0/33", "balancer", "10.0.0.0/x", "fd00::/129", ""})
    void rejectsInvalidTrustedRange(String range) {
        assertThatThrownBy(() -> new TcpSettings.ProxyProtocol(List.of(range), Duration.ofSeconds(5)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("holdfast.gateway.tcp.proxy-protocol.trusted");
    }

    private static void expectEcho(TcpClient client, String line) {
        assertThat(client.readLine()).isEqualTo("n1");
        assertThat(client.readLine().getBytes(StandardCharsets.US_ASCII))
                .isEqualTo(line.getBytes(StandardCharsets.US_ASCII));
    }

    private void enableOutboundHeader(ProxyProtocol version) {
        Listeners plain = cluster.listeners();
        cluster.withListeners(new Listeners(
                plain.readWrite(),
                plain.readOnly(),
                plain.holdTimeout(),
                plain.connectTimeout(),
                plain.idleTimeout(),
                plain.maxConnections(),
                plain.maximumLag(),
                Optional.of(version)));
    }

    private TcpProxyFixture gatewayTrusting(String... trusted) {
        TcpProxyFixture gateway = new TcpProxyFixture(Set.of(), UnaryOperator.identity(), List.of(trusted));
        open.add(gateway);
        gateway.applyState(cluster.primary(1, "n1"));
        return gateway;
    }

    private TcpClient connect() {
        TcpClient client = new TcpClient(port);
        open.add(client);
        return client;
    }
}
