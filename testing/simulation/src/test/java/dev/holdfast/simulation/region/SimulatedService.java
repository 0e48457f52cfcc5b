package dev.holdfast.simulation.region;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.region.load.ResponseRate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** A second cluster with fixed nodes, which fails in single regions. It has most requests, and at first most nodes. */
final class SimulatedService {

    static final ClusterId ID = new ClusterId("search");

    private static final int NODES_PER_REGION = 4;
    private static final double REQUESTS_PER_REGION = 10_000;

    /** How the nodes in a region behave. */
    enum Condition {
        WORKING,
        RETURNS_ERRORS,
        FAILS_CHECKS
    }

    private final Cluster cluster = new Cluster(
            ID,
            HttpClusterSpec.DEFAULT
                    .with()
                    .routes(List.of(new Route("search.example", "/")))
                    .build(),
            Revision.NONE);
    private final List<Node> nodes = new ArrayList<>();

    final Map<RegionId, Condition> conditions = new TreeMap<>();

    SimulatedService(List<RegionId> regions) {
        for (RegionId region : regions) {
            conditions.put(region, Condition.WORKING);
            for (int i = 0; i < NODES_PER_REGION; i++) {
                nodes.add(new Node(
                        new NodeId("search-" + region + "-" + i),
                        ID,
                        region,
                        new ZoneId("a"),
                        new Endpoint("10.0.0.2", 8080),
                        1,
                        FailoverTraits.DEFAULT,
                        Map.of(),
                        AdminState.ENABLED,
                        Optional.of(0L),
                        Revision.NONE));
            }
        }
    }

    void recover() {
        conditions.replaceAll((_, _) -> Condition.WORKING);
    }

    /** @param isLost whether a region has failed entirely */
    ClusterSnapshot snapshot(Predicate<RegionId> isLost) {
        List<NodeHealth> health = nodes.stream()
                .map(node -> {
                    boolean isDown =
                            isLost.test(node.region()) || conditions.get(node.region()) == Condition.FAILS_CHECKS;
                    HealthStatus status = isDown ? HealthStatus.UNHEALTHY : HealthStatus.HEALTHY;
                    return new NodeHealth(
                            node.id(),
                            status,
                            Optional.of(status),
                            0,
                            Instant.EPOCH,
                            "simulated",
                            Revision.NONE,
                            false);
                })
                .toList();
        return ClusterSnapshot.of(cluster, nodes, health, Optional.empty());
    }

    /** Returns the rates of the regions to which gateways route. */
    Map<RegionId, ResponseRate> rates(ClusterSnapshot snapshot) {
        return nodes.stream()
                .filter(snapshot::takesTraffic)
                .map(Node::region)
                .distinct()
                .collect(Collectors.toMap(
                        region -> region,
                        region -> new ResponseRate(
                                REQUESTS_PER_REGION,
                                conditions.get(region) == Condition.RETURNS_ERRORS ? REQUESTS_PER_REGION : 0,
                                Duration.ZERO)));
    }
}
