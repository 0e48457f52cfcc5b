package dev.holdfast.gateway.control.status;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.replication.PendingDataLossCheck;
import dev.holdfast.model.replication.PendingSpareWork;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ScheduledSwitchover;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.model.topology.Region;
import dev.holdfast.model.topology.SpareSettings;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.platform.store.ClusterStateStore;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Test data: region eu with zones a and b, and cluster shop with three healthy nodes. */
final class StatusFixtures {

    static final Instant HEALTHY_SINCE = Instant.parse("2026-01-01T10:00:00Z");

    private static final RegionId EU = new RegionId("eu");
    private static final ClusterId SHOP = new ClusterId("shop");
    private static final ClusterId ORDERS = new ClusterId("orders");

    private StatusFixtures() {}

    static void declare(ClusterStateStore store) {
        HttpClusterSpec settings = HttpClusterSpec.DEFAULT;
        store.change(change -> {
            change.record(JournalEntry.of(EventType.REGION_DECLARED, "test", "declared")
                    .about(EU));
            change.put(new Region(EU, "Europe", List.of(new ZoneId("a"), new ZoneId("b")), Map.of(), Revision.NONE));
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "declared")
                    .about(SHOP));
            change.put(new Cluster(SHOP, settings, Revision.NONE));
            for (int i = 1; i <= 3; i++) {
                change.put(node(i));
                change.put(new NodeHealth(
                        new NodeId("node-" + i),
                        HealthStatus.HEALTHY,
                        Optional.of(HealthStatus.HEALTHY),
                        0,
                        HEALTHY_SINCE,
                        "2 of 3 observers report it up",
                        Revision.NONE,
                        false));
            }
            return true;
        });
    }

    static void deleteAll(ClusterStateStore store) {
        store.change(change -> {
            change.record(
                    JournalEntry.of(EventType.REGION_DELETED, "test", "deleted").about(EU));
            for (Cluster cluster : change.clusters()) {
                change.record(JournalEntry.of(EventType.CLUSTER_DELETED, "test", "deleted")
                        .about(cluster.id()));
                change.delete(cluster.id());
            }
            change.delete(EU);
            change.deleteGlobalPause();
            return true;
        });
    }

    /** Declares the cluster orders with primary pg-1 and standby pg-2, in the same region. */
    static void declareOrders(ClusterStateStore store) {
        NodeId primary = new NodeId("pg-1");
        NodeId standby = new NodeId("pg-2");
        store.change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "declared")
                    .about(ORDERS));
            change.put(new Cluster(ORDERS, PostgresClusterSpec.DEFAULT, Revision.NONE));
            change.put(node(ORDERS, primary, new Endpoint("10.0.1.1", 5432)));
            change.put(node(ORDERS, standby, new Endpoint("10.0.1.2", 5432)));
            change.put(new ClusterPrimary(
                    ORDERS,
                    PrimaryRecord.initial(primary, 1, new SyncQuorum(1, Set.of(standby)), HEALTHY_SINCE),
                    Optional.empty(),
                    Revision.NONE));
            return true;
        });
    }

    /**
     * Blocks failover of orders because of flapping, schedules a switchover, and sets the cluster and global pauses.
     */
    static void blockAndPause(ClusterStateStore store) {
        ClusterPrimary.Pause pause = new ClusterPrimary.Pause("ann", "new switch", HEALTHY_SINCE);
        store.change(change -> {
            change.record(JournalEntry.of(EventType.FAILOVER_BLOCKED, "test", "blocked")
                    .about(ORDERS));
            ClusterPrimary stored = change.primary(ORDERS).orElseThrow();
            Rejection flapping = new Rejection(Rejection.Code.FLAPPING, "3 failovers in an hour");
            change.put(new GlobalPause(pause, Revision.NONE));
            PendingDataLossCheck none = new PendingDataLossCheck(new NodeId("pg-2"), 1, true);
            PendingDataLossCheck possible = new PendingDataLossCheck(new NodeId("pg-3"), 1, false);
            return change.put(stored.with(stored.record()
                            .transitionTo(FailoverPhase.BLOCKED, HEALTHY_SINCE, Optional.of(flapping))
                            .withPendingDataLossChecks(List.of(none, possible)))
                    .withPaused(Optional.of(pause))
                    .withScheduled(Optional.of(new ScheduledSwitchover(
                            Instant.parse("2026-03-01T03:00:00Z"),
                            new NodeId("pg-1"),
                            Optional.empty(),
                            "bob",
                            "",
                            Optional.empty()))));
        });
    }

    /** Replaces node-1 with the spare node-2, and blocks the activation of node-3. */
    static void activateSpares(ClusterStateStore store) {
        Optional<NodeId> replacedNode = Optional.of(new NodeId("node-1"));
        store.change(change -> {
            change.record(JournalEntry.of(EventType.FAILOVER_BLOCKED, "test", "blocked")
                    .about(SHOP));
            Cluster shop = change.cluster(SHOP).orElseThrow();
            HttpClusterSpec settings = StoreFixtures.httpSpec(shop)
                    .with()
                    .spares(Optional.of(SpareSettings.DEFAULT))
                    .build();
            change.put(new Cluster(SHOP, settings, shop.version()));
            PendingSpareWork.Takeover takeover = new PendingSpareWork.Takeover(
                    2,
                    new NodeId("node-3"),
                    Optional.empty(),
                    "needed",
                    PendingSpareWork.Step.PROMOTING,
                    HEALTHY_SINCE,
                    Optional.of("503"));
            return change.put(new ClusterSpares(
                    SHOP,
                    2,
                    List.of(new ClusterSpares.Activation(new NodeId("node-2"), HEALTHY_SINCE, replacedNode)),
                    1,
                    List.of(),
                    Optional.empty(),
                    new PendingSpareWork(List.of(takeover), List.of(), List.of()),
                    Revision.NONE));
        });
    }

    /** Makes shop depend on orders, and starts a failover of orders. */
    static void failOverShopDependency(ClusterStateStore store) {
        store.change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "declared")
                    .about(SHOP));
            Cluster shop = change.cluster(SHOP).orElseThrow();
            HealthCheck check = HoldfastJson.jsonMapper().readValue("{\"dependsOn\": [\"orders\"]}", HealthCheck.class);
            change.put(new Cluster(
                    SHOP, StoreFixtures.httpSpec(shop).with().check(check).build(), shop.version()));
            change.record(JournalEntry.of(EventType.FAILOVER_STARTED, "test", "started")
                    .about(ORDERS));
            ClusterPrimary stored = change.primary(ORDERS).orElseThrow();
            return change.put(
                    stored.with(stored.record().transitionTo(FailoverPhase.FENCING, HEALTHY_SINCE, Optional.empty())));
        });
    }

    /** Adds a route to shop, and declares the healthy regional gateway gateway-1 in the same region. */
    static void declareGateways(ClusterStateStore store) {
        ClusterId gateways = new ClusterId("gateways");
        NodeId gateway = new NodeId("gateway-1");
        store.change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "declared")
                    .about(SHOP));
            Cluster shop = change.cluster(SHOP).orElseThrow();
            HttpClusterSpec routed = StoreFixtures.httpSpec(shop)
                    .with()
                    .routes(List.of(new Route("*", "/")))
                    .build();
            change.put(new Cluster(SHOP, routed, shop.version()));
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "declared")
                    .about(gateways));
            change.put(new Cluster(gateways, HttpClusterSpec.DEFAULT, Revision.NONE));
            change.put(node(gateways, gateway, new Endpoint("10.0.2.1", 8080)));
            return change.put(StoreFixtures.healthy(gateway.value()));
        });
    }

    /** Marks two of the three shop nodes as unhealthy. */
    static void failMostShopNodes(ClusterStateStore store) {
        store.change(change -> {
            change.record(JournalEntry.of(EventType.NODE_BECAME_UNHEALTHY, "test", "down")
                    .about(SHOP));
            for (String node : List.of("node-1", "node-2")) {
                NodeHealth health = change.health(new NodeId(node)).orElseThrow();
                change.put(new NodeHealth(
                        health.node(),
                        HealthStatus.UNHEALTHY,
                        Optional.of(HealthStatus.UNHEALTHY),
                        0,
                        HEALTHY_SINCE,
                        "2 of 3 observers report it down",
                        health.version(),
                        false));
            }
            return true;
        });
    }

    /** Turns off the only region, which region-service would reject. */
    static void turnRegionOff(ClusterStateStore store) {
        store.change(change -> {
            change.record(JournalEntry.of(EventType.ROUTING_CONTROL_CHANGED, "test", "off")
                    .about(EU));
            return change.put(StoreFixtures.disabledControl(EU.value()));
        });
    }

    static void setAdminState(ClusterStateStore store, String node, AdminState state) {
        NodeId id = new NodeId(node);
        store.change(change -> {
            change.record(JournalEntry.of(EventType.NODE_ADMIN_STATE_CHANGED, "test", "changed")
                    .about(SHOP, id));
            return change.put(change.node(id).orElseThrow().withAdminState(state));
        });
    }

    private static Node node(int number) {
        return node(SHOP, new NodeId("node-" + number), new Endpoint("10.0.0." + number, 8080));
    }

    /** The first node of a cluster is in zone a, and the others are in zone b. */
    private static Node node(ClusterId cluster, NodeId id, Endpoint address) {
        return new Node(
                id,
                cluster,
                EU,
                new ZoneId(id.value().endsWith("-1") ? "a" : "b"),
                address,
                1,
                FailoverTraits.DEFAULT,
                Map.of(),
                AdminState.ENABLED,
                Optional.of(0L),
                Revision.NONE);
    }
}
