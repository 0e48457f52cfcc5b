package dev.holdfast.gateway.forwarding;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Ejection;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.Retries;
import dev.holdfast.model.topology.Route;
import dev.holdfast.model.topology.ZoneId;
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
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/** A cluster on this machine alone: one node that is well, one that isn't there, and one that fails in every other way in turn. */
final class FailingNodes implements AutoCloseable {

    private static final ClusterId CLUSTER = new ClusterId("rehearsal");

    private static final String HERE = "127.0.0.1";

    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /** No failure keeps a request from being tried again, and no node from failing the next one. */
    private static final ClusterSettings SETTINGS = ClusterSettings.DEFAULT
            .change()
            .routes(List.of(new Route(Route.ANY_HOST, "/")))
            .retries(new Retries(3, Optional.empty(), true, PATIENCE, 100, 10_000))
            .ejection(new Ejection(0, PATIENCE, PATIENCE, 0))
            .build();

    /** Has a port and doesn't listen on it, so that nobody else can. */
    private final SocketChannel absent;

    private final DisposableServer well;
    private final DisposableServer failing;
    private final AtomicInteger requests = new AtomicInteger();

    FailingNodes() throws IOException {
        absent = SocketChannel.open().bind(new InetSocketAddress(InetAddress.ofLiteral(HERE), 0));
        well = serve((request, response) -> response.sendString(Mono.just("well")));
        failing = serve(this::fail);
    }

    private DisposableServer serve(Behaviour behaviour) {
        return HttpServer.create().host(HERE).port(0).handle(behaviour::answer).bindNow(PATIENCE);
    }

    @FunctionalInterface
    private interface Behaviour {

        Publisher<Void> answer(HttpServerRequest request, HttpServerResponse response);
    }

    private Publisher<Void> fail(HttpServerRequest request, HttpServerResponse response) {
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

    /** The cluster, with a route for every request. */
    ClusterState state() throws IOException {
        List<Node> nodes = List.of(
                node("well", well.port()),
                node("absent", ((InetSocketAddress) absent.getLocalAddress()).getPort()),
                node("failing", failing.port()));
        ClusterState.Members members = ClusterState.Members.of(
                new Cluster(CLUSTER, SETTINGS, Revision.NONE),
                nodes,
                nodes.stream().map(node -> healthy(node.id())).toList(),
                Optional.empty());
        return new ClusterState(new Revision(1), List.of(), Map.of(CLUSTER, members));
    }

    private Node node(String name, int port) {
        return new Node(
                new NodeId(name),
                CLUSTER,
                new RegionId("here"),
                new ZoneId("here"),
                new Endpoint(HERE, port),
                Node.DEFAULT_WEIGHT,
                FailoverTraits.DEFAULT,
                Map.of(),
                AdminState.ENABLED,
                Optional.of(0L),
                Revision.NONE);
    }

    private static NodeHealth healthy(NodeId node) {
        return new NodeHealth(
                node,
                HealthStatus.HEALTHY,
                Optional.of(HealthStatus.HEALTHY),
                0,
                Instant.EPOCH,
                "rehearsal",
                Revision.NONE);
    }

    @Override
    public void close() throws IOException {
        absent.close();
        well.disposeNow(PATIENCE);
        failing.disposeNow(PATIENCE);
    }
}
