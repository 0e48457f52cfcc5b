package dev.holdfast.benchmarks.routes;

import dev.holdfast.benchmarks.alone.StandaloneGateway;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.Node;
import dev.holdfast.quickstart.node.SampleNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A node whose address alternates between two servers. Each server returns its name, so a response shows whether the
 * gateway has applied the change.
 */
final class MovingNode implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final List<String> SERVERS = List.of("here", "there");

    private final StandaloneGateway gateway;
    private final NodeId node;
    private final String path;
    private final List<SampleNode> servers = new ArrayList<>();
    private final List<Duration> moveLatencies = new ArrayList<>();
    private int serverIndex;

    /**
     * Starts both servers.
     *
     * @param path a path that is routed only to this node
     */
    MovingNode(StandaloneGateway gateway, NodeId node, String path) throws IOException {
        this.gateway = gateway;
        this.node = node;
        this.path = path;
        for (String name : SERVERS) {
            SampleNode server = new SampleNode(name, "a", 0);
            server.start();
            servers.add(server);
        }
    }

    /** Moves the node and records the time from the commit until a request reaches the new server. */
    void move() throws IOException, InterruptedException {
        serverIndex = (serverIndex + 1) % SERVERS.size();
        Endpoint address = new Endpoint("127.0.0.1", servers.get(serverIndex).port());
        gateway.stateWriter().updateNode(node, before -> withAddress(address, before));
        long committed = System.nanoTime();
        Optional<String> expectedServer = Optional.of(SERVERS.get(serverIndex));
        while (!gateway.get(path).headers().firstValue("x-served-by").equals(expectedServer)) {
            if (System.nanoTime() - committed > TIMEOUT.toNanos()) {
                throw new IOException("the gateway did not apply the change within " + TIMEOUT);
            }
        }
        moveLatencies.add(Duration.ofNanos(System.nanoTime() - committed));
    }

    private static Node withAddress(Endpoint address, Node node) {
        return new Node(
                node.id(),
                node.cluster(),
                node.region(),
                node.zone(),
                address,
                node.weight(),
                node.failover(),
                node.labels(),
                node.adminState(),
                node.synchronizedIn(),
                node.version());
    }

    /** Returns how long the gateway took to apply each move. */
    List<Duration> moveLatencies() {
        return List.copyOf(moveLatencies);
    }

    /** Discards the measurements taken during the warm-up. */
    void clearMoveLatencies() {
        moveLatencies.clear();
    }

    @Override
    public void close() {
        servers.forEach(SampleNode::stop);
    }
}
