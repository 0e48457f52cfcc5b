package dev.holdfast.gateway.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.gateway.tcp.route.PostgresClusterBuilder;
import dev.holdfast.testing.FreePort;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelPromise;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests state changes between the start of a connection attempt and the first relayed byte. */
class EpochDuringConnectTest {

    private final FakeTcpNode one = new FakeTcpNode("n1");
    private final FakeTcpNode two = new FakeTcpNode("n2");
    private final int port = FreePort.find();
    private final PostgresClusterBuilder cluster = TcpProxyFixture.cluster(port, one, two);
    private final List<AutoCloseable> started = new ArrayList<>(List.of(one, two));

    @AfterEach
    void stop() {
        TcpProxyFixture.closeAll(started.reversed());
    }

    private TcpProxyFixture start(TcpProxyFixture gateway) {
        started.add(gateway);
        gateway.applyState(cluster.primary(1, "n1"));
        return gateway;
    }

    private TcpClient connect() {
        TcpClient client = new TcpClient(port);
        started.add(client);
        return client;
    }

    /** Delays the result of a connection attempt until {@code then} completes. */
    private static ChannelFuture after(ChannelFuture real, CompletableFuture<Void> then) {
        ChannelPromise late = real.channel().newPromise();
        var _ = real.addListener((ChannelFutureListener) result -> {
            var _ = then.thenRunAsync(
                    () -> {
                        if (result.isSuccess()) {
                            late.trySuccess();
                        } else {
                            late.tryFailure(result.cause());
                        }
                    },
                    result.channel().eventLoop());
        });
        return late;
    }

    @Test
    void sendsNothingToFormerPrimaryAfterDelayedConnect() {
        CompletableFuture<Void> release = new CompletableFuture<>();
        TcpProxyFixture gateway = start(new TcpProxyFixture(Set.of(), tcp -> (loop, address, timeout, handler) -> {
            ChannelFuture real = tcp.connect(loop, address, timeout, handler);
            return address.equals(one.address()) ? after(real, release) : real;
        }));
        TcpClient client = connect().send("write\n");
        await().until(() -> one.accepted() == 1);
        gateway.applyState(cluster.primary(2, "n2"));
        assertThat(client.readLine()).isEqualTo("n2");
        assertThat(client.readLine()).isEqualTo("write");
        release.complete(null);
        await().until(() -> one.open() == 0);
        assertThat(one.received()).isZero();
        assertThat(gateway.open()).isEqualTo(1);
    }

    @Test
    void rechecksEpochBeforeRelayingFirstByte() {
        // The state changes and the connection completes before the session is notified of the change.
        CompletableFuture<TcpProxyFixture> started = new CompletableFuture<>();
        TcpProxyFixture gateway = start(new TcpProxyFixture(Set.of(), tcp -> (loop, address, timeout, handler) -> {
            ChannelFuture real = tcp.connect(loop, address, timeout, handler);
            ChannelPromise late = real.channel().newPromise();
            var _ = real.addListener(result -> {
                if (address.equals(one.address())) {
                    started.join().applyState(cluster.primary(2, "n2"));
                }
                late.trySuccess();
            });
            return late;
        }));
        started.complete(gateway);
        TcpClient client = connect().send("write\n");
        assertThat(client.readLine()).isEqualTo("n2");
        assertThat(client.readLine()).isEqualTo("write");
        await().until(() -> one.open() == 0);
        assertThat(one.accepted()).isEqualTo(1);
        assertThat(one.received()).isZero();
    }

    @Test
    void retriesWithOneSessionWhilePrimaryRefusesConnections() {
        AtomicInteger attempts = new AtomicInteger();
        TcpProxyFixture gateway = start(new TcpProxyFixture(Set.of(), tcp -> (loop, address, timeout, handler) -> {
            attempts.incrementAndGet();
            return tcp.connect(loop, address, timeout, handler);
        }));
        one.kill();
        int waiting = 50;
        long startedAt = System.nanoTime();
        List<TcpClient> clients =
                IntStream.range(0, waiting).mapToObj(i -> connect()).toList();
        await().until(() -> gateway.held() == waiting);
        int before = attempts.get();
        await().until(() -> attempts.get() >= before + 5);
        long tenths = (System.nanoTime() - startedAt) / TcpListener.RETRY_INTERVAL.toNanos();
        assertThat(attempts.get()).isLessThanOrEqualTo(waiting + (int) tenths + 1);
        one.restart();
        clients.forEach(client -> assertThat(client.readLine()).isEqualTo("n1"));
    }
}
