package dev.holdfast.gateway.forwarding.warmup;

import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.FeedNode;
import dev.holdfast.api.feed.HttpRouting;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.NodePhase;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.Ejection;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.model.traffic.NodeProtocol;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.model.traffic.Retries;
import dev.holdfast.model.traffic.Route;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
    private static final HttpRouting ROUTING = new HttpRouting(
            List.of(new Route(Route.ANY_HOST, "/")),
            NodeProtocol.HTTP1,
            NodeTls.DEFAULT,
            Balancing.DEFAULT,
            new Retries(3, Optional.empty(), true, TIMEOUT, 100, 10_000),
            new Ejection(0, 50, Optional.empty(), TIMEOUT, TIMEOUT, 0),
            Limits.NONE,
            new HttpRouting.Check("/", TIMEOUT, TIMEOUT),
            Optional.empty(),
            Revision.NONE,
            Optional.empty());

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
    RoutingState routingState() throws IOException {
        List<FeedNode> nodes = List.of(
                newNode("healthy", healthy.port()),
                newNode("unreachable", ((InetSocketAddress) unreachable.getLocalAddress()).getPort()),
                newNode("failing", failing.port()));
        FeedCluster.Status status =
                new FeedCluster.Status(false, false, List.of(), Optional.empty(), Optional.empty(), Map.of());
        return RoutingState.EMPTY
                .withRevision(new Revision(1))
                .withClusters(
                        Map.of(CLUSTER, new FeedCluster(CLUSTER, ROUTING, nodes, Set.of(), Optional.empty(), status)));
    }

    private static FeedNode newNode(String name, int port) {
        return new FeedNode(
                new NodeId(name),
                CLUSTER,
                new RegionId("here"),
                new ZoneId("here"),
                new Endpoint(LOOPBACK, port),
                Optional.empty(),
                Map.of(),
                0,
                true,
                new FeedNode.Traffic(true, true, true, 100, 100),
                Optional.empty(),
                new FeedNode.Status(1, NodeRole.ACTIVE, AdminState.ENABLED, NodePhase.SERVING, Optional.empty()));
    }

    @Override
    public void close() throws IOException {
        unreachable.close();
        healthy.disposeNow(TIMEOUT);
        failing.disposeNow(TIMEOUT);
    }
}
