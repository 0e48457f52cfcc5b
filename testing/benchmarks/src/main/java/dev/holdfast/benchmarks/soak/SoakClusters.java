package dev.holdfast.benchmarks.soak;

import dev.holdfast.benchmarks.alone.ClusterStateWriter;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.policy.Listeners;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.HttpClusterSpecBuilder;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.BalancingPolicy;
import dev.holdfast.model.traffic.CacheSettings;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.model.traffic.MirrorSettings;
import dev.holdfast.model.traffic.NodeProtocol;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.model.traffic.StickyCookie;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The clusters of the soak test, which together use all gateway features. Their nodes share the same servers. */
record SoakClusters(ClusterStateWriter stateWriter, List<Endpoint> servers) {

    /** Uses response caching and request mirroring. */
    static final String PAGES = "pages";

    /** Uses sticky sessions and concurrency limits. */
    static final String SHOP = "shop";

    /** Uses HTTP/2 to the nodes. */
    static final String STREAMS = "streams";

    private static final String SHADOW = "shadow";

    private static final String LEDGER = "ledger";

    private static final List<String> WEB = List.of(PAGES, SHOP, STREAMS, SHADOW);

    void declare(Endpoint database, int listener) {
        declare(SHADOW, HttpClusterSpec.DEFAULT);
        declare(
                PAGES,
                routed(PAGES)
                        .cache(Optional.of(CacheSettings.DEFAULT))
                        .mirror(Optional.of(new MirrorSettings(new ClusterId(SHADOW), 20)))
                        .build());
        declare(
                SHOP,
                routed(SHOP)
                        .balancing(new Balancing(
                                BalancingPolicy.LEAST_REQUEST,
                                Optional.empty(),
                                Optional.empty(),
                                50,
                                false,
                                Duration.ofSeconds(5),
                                Optional.of(new StickyCookie("place", Optional.empty(), StickyCookie.Scope.NODE)),
                                Optional.empty()))
                        .limits(new Limits(Optional.of(1000), Optional.of(10_000)))
                        .build());
        declare(
                STREAMS,
                routed(STREAMS)
                        .balancing(new Balancing(BalancingPolicy.CONSISTENT_HASH, Optional.empty(), 50))
                        .protocol(NodeProtocol.H2C)
                        .build());
        declareLedger(database, listener);
    }

    private static HttpClusterSpecBuilder routed(String cluster) {
        return HttpClusterSpec.DEFAULT.with().routes(List.of(new Route(Route.ANY_HOST, "/" + cluster)));
    }

    private void declare(String cluster, ClusterSpec settings) {
        List<Node> nodes = IntStream.range(0, servers.size())
                .mapToObj(server -> node(cluster, server, servers.get(server)))
                .toList();
        stateWriter.declare(new ClusterState.ClusterSnapshot(
                new Cluster(new ClusterId(cluster), settings, Revision.NONE), nodes, healthy(nodes), Optional.empty()));
    }

    /** Declares a cluster that looks like PostgreSQL to the gateway, which relays bytes without parsing them. */
    private void declareLedger(Endpoint database, int port) {
        Listeners listeners = new Listeners(
                Optional.of(port),
                Optional.empty(),
                Duration.ofSeconds(30),
                Duration.ofSeconds(1),
                Duration.ZERO,
                1000,
                0L,
                Optional.empty());
        ClusterSpec settings = PostgresClusterSpec.DEFAULT.withListeners(listeners);
        ClusterId id = new ClusterId(LEDGER);
        Node primary = node(LEDGER, 0, database);
        PrimaryRecord record = PrimaryRecord.initial(primary.id(), 1, SyncQuorum.NONE, Instant.now());
        stateWriter.declare(new ClusterState.ClusterSnapshot(
                new Cluster(id, settings, Revision.NONE),
                List.of(primary),
                healthy(List.of(primary)),
                Optional.of(new ClusterPrimary(id, record, Optional.empty(), Revision.NONE))));
    }

    private static Map<NodeId, NodeHealth> healthy(List<Node> nodes) {
        return nodes.stream().map(Node::id).collect(Collectors.toMap(Function.identity(), ClusterStateWriter::healthy));
    }

    private static Node node(String cluster, int server, Endpoint address) {
        return new Node(
                id(cluster, server),
                new ClusterId(cluster),
                ClusterStateWriter.REGION,
                ClusterStateWriter.ZONE,
                address,
                Node.DEFAULT_WEIGHT,
                FailoverTraits.DEFAULT,
                Map.of(),
                AdminState.ENABLED,
                Optional.of(0L),
                Revision.NONE);
    }

    private static NodeId id(String cluster, int server) {
        return new NodeId(cluster + "-" + (server + 1));
    }

    /** Sets the health of the server's nodes in all clusters, as the observers would. */
    void setHealth(int server, boolean healthy) {
        WEB.forEach(cluster -> stateWriter.setHealth(new ClusterId(cluster), id(cluster, server), healthy));
    }
}
