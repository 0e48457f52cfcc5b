package dev.holdfast.gateway.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.testing.FreePort;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RelayTest {

    private static final int MEBIBYTE = 1 << 20;
    private static final int LARGE = 32 * MEBIBYTE;

    /** More than the kernel buffers of two connections can hold. */
    private static final long MAX_IN_FLIGHT = 64L * MEBIBYTE;

    private static final long FLOOD = 256L * MEBIBYTE;

    private final FakeTcpNode node = new FakeTcpNode("n1");
    private final int port = FreePort.find();
    private final TcpProxyFixture gateway = new TcpProxyFixture();

    @BeforeEach
    void open() {
        gateway.applyState(TcpProxyFixture.cluster(port, node).primary(1, "n1"));
    }

    @AfterEach
    void stop() {
        gateway.close();
        node.close();
    }

    private TcpClient connect() {
        TcpClient client = new TcpClient(port);
        assertThat(client.readLine()).isEqualTo("n1");
        return client;
    }

    private static byte[] data(int seed) {
        byte[] data = new byte[LARGE];
        new Random(seed).nextBytes(data);
        return data;
    }

    @Test
    void relaysAllDataInBothDirectionsBeforeClosing() {
        byte[] data = data(1);
        try (TcpClient client = connect()) {
            CompletableFuture<Void> sending =
                    CompletableFuture.runAsync(() -> client.send(data).shutdownOutput());
            assertThat(Arrays.equals(client.read(LARGE), data)).isTrue();
            assertThat(client.drain()).isZero();
            sending.join();
        }
        await().until(() -> gateway.meter("closed", "cause", "ended") == 1);
    }

    @Test
    void relaysResponseAfterClientHalfClose() {
        CompletableFuture<Void> proceed = new CompletableFuture<>();
        node.setHandler(connection -> {
            node.consume(connection);
            proceed.join();
            node.send(connection, LARGE);
        });
        try (TcpClient client = connect().send(data(2)).shutdownOutput()) {
            await().until(() -> node.received() == LARGE);
            proceed.complete(null);
            assertThat(client.drain()).isEqualTo(LARGE);
        }
        await().until(() -> gateway.open() == 0);
    }

    @Test
    void relaysClientDataAfterNodeHalfClose() {
        node.setHandler(connection -> {
            node.send(connection, LARGE);
            connection.shutdownOutput();
            node.consume(connection);
        });
        try (TcpClient client = connect()) {
            assertThat(client.drain()).isEqualTo(LARGE);
            client.send(data(3)).shutdownOutput();
            await().until(() -> node.received() == LARGE);
        }
        await().until(() -> gateway.open() == 0);
        await().until(() -> node.open() == 0);
    }

    @Test
    void relaysDataOfClientThatHalfClosedBeforeConnect() {
        for (int i = 0; i < 50; i++) {
            try (TcpClient client = new TcpClient(port).send("all at once\n").shutdownOutput()) {
                assertThat(client.readLine()).isEqualTo("n1");
                assertThat(client.readLine()).isEqualTo("all at once");
                assertThat(client.drain()).isZero();
            }
        }
    }

    @Test
    void appliesBackpressureToFastNode() {
        node.setHandler(connection -> node.send(connection, FLOOD));
        try (TcpClient client = connect()) {
            awaitStall(node::sent);
            assertThat(node.sent()).isLessThan(MAX_IN_FLIGHT);
            assertThat(client.drain()).isEqualTo(FLOOD);
        }
    }

    @Test
    void appliesBackpressureToFastClient() {
        CompletableFuture<Void> proceed = new CompletableFuture<>();
        node.setHandler(connection -> {
            proceed.join();
            node.consume(connection);
        });
        AtomicLong sent = new AtomicLong();
        try (TcpClient client = connect()) {
            CompletableFuture<Void> sending = CompletableFuture.runAsync(() -> {
                byte[] chunk = new byte[MEBIBYTE];
                for (long i = 0; i < FLOOD / MEBIBYTE; i++) {
                    client.send(chunk);
                    sent.addAndGet(MEBIBYTE);
                }
                client.shutdownOutput();
            });
            awaitStall(sent::get);
            assertThat(sent.get()).isLessThan(MAX_IN_FLIGHT);
            proceed.complete(null);
            assertThat(client.drain()).isZero();
            sending.join();
        }
        assertThat(node.received()).isEqualTo(FLOOD);
    }

    private static void awaitStall(LongSupplier count) {
        AtomicLong last = new AtomicLong(-1);
        await().pollInterval(Duration.ofMillis(300))
                .until(() -> last.getAndSet(count.getAsLong()) == count.getAsLong());
    }

    @Test
    void closesNodeConnectionWhenClientResets() {
        connect().reset();
        await().until(() -> node.open() == 0);
        await().until(() -> gateway.meter("closed", "cause", "broken") == 1);
    }

    @Test
    void closesClientConnectionWhenNodeResets() {
        try (TcpClient client = connect()) {
            node.kill();
            client.expectClosed();
        }
        await().until(() -> gateway.open() == 0);
    }

    @Test
    void keepsCountsAccurateOverManyShortConnections() {
        for (int i = 0; i < 300; i++) {
            try (TcpClient client = connect()) {
                client.send("x\n").readLine();
            }
        }
        await().until(() -> gateway.open() + gateway.held() == 0);
        await().until(() -> node.open() == 0);
    }
}
