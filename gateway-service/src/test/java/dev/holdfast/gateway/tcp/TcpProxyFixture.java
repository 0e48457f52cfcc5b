package dev.holdfast.gateway.tcp;

import dev.holdfast.gateway.tcp.route.PostgresClusterBuilder;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.client.Credentials;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** Runs only the TCP listeners, on loopback and without a store. Tests apply cluster states directly. */
final class TcpProxyFixture implements AutoCloseable {

    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    final List<NodeId> connectFailures = new CopyOnWriteArrayList<>();
    final TcpProxy proxy;
    private final AtomicLong clockOffset = new AtomicLong();

    TcpProxyFixture() {
        this(Set.of(), UnaryOperator.identity());
    }

    TcpProxyFixture(Set<Integer> reservedPorts, UnaryOperator<NodeConnector> connectorDecorator) {
        this(reservedPorts, connectorDecorator, List.of());
    }

    /**
     * Creates the fixture.
     *
     * @param trusted sources that must send a PROXY header within two seconds
     */
    TcpProxyFixture(Set<Integer> reservedPorts, UnaryOperator<NodeConnector> connectorDecorator, List<String> trusted) {
        proxy = new TcpProxy(
                new TcpSettings("127.0.0.1", new TcpSettings.ProxyProtocol(trusted, Duration.ofSeconds(2))),
                Credentials.NONE,
                reservedPorts,
                meters,
                connectFailures::add,
                () -> System.nanoTime() + clockOffset.get(),
                connectorDecorator);
    }

    /** Returns a cluster with a read-write listener and these nodes, but no primary yet. */
    static PostgresClusterBuilder cluster(int port, FakeTcpNode... nodes) {
        PostgresClusterBuilder cluster = new PostgresClusterBuilder("orders").readWrite(port);
        for (FakeTcpNode node : nodes) {
            cluster.node(node.name(), node.address(), Optional.empty());
        }
        return cluster;
    }

    void applyState(PostgresClusterBuilder... clusters) {
        proxy.accept(PostgresClusterBuilder.state(clusters));
    }

    /** Advances the clock of the gateway. */
    void advanceClock(Duration time) {
        clockOffset.addAndGet(time.toNanos());
    }

    /** Returns the sum of the meters with this name and these tag pairs. */
    double meter(String name, String... tags) {
        return meters.find("holdfast.gateway.tcp." + name).tags(tags).meters().stream()
                .mapToDouble(meter -> meter.measure().iterator().next().getValue())
                .sum();
    }

    double open() {
        return meter("open");
    }

    double held() {
        return meter("held");
    }

    static void closeAll(Collection<? extends AutoCloseable> all) {
        for (AutoCloseable one : all) {
            try {
                one.close();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Override
    public void close() {
        proxy.close();
    }
}
