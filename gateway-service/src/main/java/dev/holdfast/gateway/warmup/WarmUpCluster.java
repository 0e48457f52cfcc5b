package dev.holdfast.gateway.warmup;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.Retries;
import dev.holdfast.model.traffic.Route;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/**
 * A local cluster for the warm-up: one healthy node, one that refuses connections, and one that cycles through the
 * other failure modes.
 */
final class WarmUpCluster implements AutoCloseable {

    private static final ClusterId CLUSTER = new ClusterId("warm-up");

    private static final String LOOPBACK = "127.0.0.1";

    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    /** Retries every failure and never ejects, so that the failing nodes keep receiving requests. */
    private static final ClusterSettings SETTINGS = ClusterSettings.DEFAULT.toBuilder()
            .routes(List.of(new Route(Route.ANY_HOST, "/")))
            .retries(new Retries(3, Optional.empty(), true, TIMEOUT, 100, 10_000))
            .ejection(new Ejection(0, TIMEOUT, TIMEOUT, 0))
            .build();

    /** Binds a port without listening on it, so that no other process can use the port. */
    private final SocketChannel unreachable;

    private final DisposableServer healthy;
    private final DisposableServer failing;
    private final AtomicInteger requests = new AtomicInteger();

    WarmUpCluster() throws IOException {
        unreachable = SocketChannel.open().bind(new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), 0));
        healthy = startServer((request, response) -> response.sendString(Mono.just("healthy")));
        failing = startServer(this::sendFailure);
    }

    private DisposableServer startServer(BiFunction<HttpServerRequest, HttpServerResponse, Publisher<Void>> handler) {
        return HttpServer.create().host(LOOPBACK).port(0).handle(handler).bindNow(TIMEOUT);
    }

    private Publisher<Void> sendFailure(HttpServerRequest request, HttpServerResponse response) {
        int number = requests.getAndIncrement();
        return switch (number % 3) {
            case 0 -> response.status(503).send();
            case 1 -> response.status(500).send();
            default ->
                Mono.fromRunnable(() -> request.withConnection(connection -> {
                    var _ = connection.channel().close();
                }));
        };
    }

    /** Returns the cluster, with a catch-all route. */
    ClusterState clusterState() throws IOException {
        List<Node> nodes = List.of(
                newNode("healthy", healthy.port()),
                newNode("unreachable", ((InetSocketAddress) unreachable.getLocalAddress()).getPort()),
                newNode("failing", failing.port()));
        ClusterSnapshot snapshot = ClusterSnapshot.of(
                new Cluster(CLUSTER, SETTINGS, Revision.NONE),
                nodes,
                nodes.stream().map(node -> healthyVerdict(node.id())).toList(),
                Optional.empty());
        return new ClusterState(new Revision(1), List.of(), Map.of(CLUSTER, snapshot));
    }

    private Node newNode(String name, int port) {
        return new Node(
                new NodeId(name),
                CLUSTER,
                new RegionId("here"),
                new ZoneId("here"),
                new Endpoint(LOOPBACK, port),
                Node.DEFAULT_WEIGHT,
                FailoverTraits.DEFAULT,
                Map.of(),
                AdminState.ENABLED,
                Optional.of(0L),
                Revision.NONE);
    }

    private static NodeHealth healthyVerdict(NodeId node) {
        return new NodeHealth(
                node,
                HealthStatus.HEALTHY,
                Optional.of(HealthStatus.HEALTHY),
                0,
                Instant.EPOCH,
                "warm-up",
                Revision.NONE);
    }

    @Override
    public void close() throws IOException {
        unreachable.close();
        healthy.disposeNow(TIMEOUT);
        failing.disposeNow(TIMEOUT);
    }
}
