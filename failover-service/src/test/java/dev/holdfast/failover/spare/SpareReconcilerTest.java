package dev.holdfast.failover.spare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.hook.SynchronizationHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the reconciliation of spares by several replicas on the in-memory store. */
class SpareReconcilerTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final NodeId A = new NodeId("shop-a");
    private static final NodeId SPARE = new NodeId("shop-s");

    private volatile Instant now = Instant.parse("2026-01-02T03:04:05Z");
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> now);
    private final ClusterStateReplica replica = new ClusterStateReplica(
            store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final Controller<ClusterId> reconciler = controller("test", registry);

    SpareReconcilerTest() {
        SpareFixtures.declareShop(store, settings -> settings);
        for (String node : List.of("shop-a", "shop-b", "shop-s")) {
            setHealth(new NodeId(node), HealthStatus.HEALTHY);
        }
        replica.start();
    }

    @AfterEach
    void stop() {
        replica.close();
    }

    private void setHealth(NodeId node, HealthStatus status) {
        now = now.plusSeconds(1);
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.NODE_BECAME_HEALTHY).about(SHOP, node));
            Optional<NodeHealth> before = change.health(node);
            return change.put(new NodeHealth(
                    node,
                    status,
                    status == HealthStatus.UNKNOWN ? before.flatMap(NodeHealth::decided) : Optional.of(status),
                    before.map(NodeHealth::incarnation).orElse(0L) + (status == HealthStatus.UNHEALTHY ? 1 : 0),
                    now,
                    "test",
                    before.map(NodeHealth::version).orElse(Revision.NONE),
                    false));
        });
    }

    /** Waits for the state replica to catch up, then reconciles once. */
    private void reconcile() {
        SpareFixtures.awaitReplica(replica, store);
        reconciler.runOnce();
        SpareFixtures.awaitReplica(replica, store);
    }

    private ClusterState.ClusterSnapshot members() {
        return store.<Optional<ClusterState.ClusterSnapshot>>read(view -> view.clusterSnapshot(SHOP))
                .orElseThrow();
    }

    private List<EventType> types() {
        return store.<List<EventType>>read(view -> view.journal(JournalFilter.ALL, Optional.empty(), 1_000).stream()
                .map(event -> event.entry().type())
                .filter(type -> type.name().startsWith("SPARE"))
                .toList());
    }

    private boolean takesTraffic(NodeId node) {
        ClusterState.ClusterSnapshot clusterSnapshot = members();
        return clusterSnapshot.nodes().stream()
                .filter(member -> member.id().equals(node))
                .allMatch(clusterSnapshot::takesTraffic);
    }

    @Test
    void activatesSpareForFailedNodeAndReleasesItAfterRecovery() {
        reconcile();
        assertThat(takesTraffic(SPARE)).isFalse();
        assertThat(members().roleOf(SPARE)).isEqualTo(NodeRole.SPARE);

        setHealth(A, HealthStatus.UNHEALTHY);
        reconcile();
        assertThat(takesTraffic(SPARE)).isTrue();
        assertThat(members().roleOf(SPARE)).isEqualTo(NodeRole.ACTIVE);
        // The change feed delivers the same state to every gateway.
        assertThat(replica.state().clusters().get(SHOP)).isEqualTo(members());

        setHealth(A, HealthStatus.HEALTHY);
        reconcile();
        assertThat(takesTraffic(SPARE)).isTrue();
        now = now.plusSeconds(30);
        reconcile();
        assertThat(takesTraffic(SPARE)).isFalse();
        assertThat(types()).containsExactly(EventType.SPARE_RELEASED, EventType.SPARE_ACTIVATED);
        assertThat(registry.get("holdfast.spares.decisions")
                        .tags("cluster", "shop", "event", "spare_activated")
                        .counter()
                        .count())
                .isOne();
    }

    @Test
    void replacesFailedSpareWhileRecoveredNodeIsUnsynchronized() {
        NodeId another = new NodeId("shop-t");
        declareSynchronization();
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.NODE_DECLARED).about(SHOP, another));
            return change.put(SpareFixtures.node(another, true));
        });
        setHealth(another, HealthStatus.HEALTHY);
        setHealth(A, HealthStatus.UNHEALTHY);
        reconcile();
        assertThat(takesTraffic(SPARE)).isTrue();

        setHealth(A, HealthStatus.HEALTHY);
        setHealth(SPARE, HealthStatus.UNHEALTHY);
        reconcile();
        assertThat(takesTraffic(A)).isFalse();
        assertThat(takesTraffic(another)).isTrue();
    }

    private void declareSynchronization() {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(SHOP));
            Cluster declared = change.cluster(SHOP).orElseThrow();
            SynchronizationHook hook = new SynchronizationHook("/ready", Duration.ofSeconds(1), Duration.ofSeconds(2));
            return change.put(new Cluster(
                    SHOP,
                    StoreFixtures.httpSpec(declared)
                            .with()
                            .synchronization(Optional.of(hook))
                            .build(),
                    declared.version()));
        });
    }

    private SpareSnapshot.Member nodeA(ClusterState.ClusterSnapshot clusterSnapshot) {
        return SpareSnapshot.of(now, clusterSnapshot, false).member(A).orElseThrow();
    }

    @Test
    void recoveredNodeCountsAsUnhealthyUntilSynchronized() {
        declareSynchronization();
        setHealth(A, HealthStatus.UNHEALTHY);
        setHealth(A, HealthStatus.HEALTHY);
        assertThat(nodeA(members()).unhealthy()).isTrue();

        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.NODE_DECLARED).about(SHOP, A));
            return change.put(change.node(A).orElseThrow().withSynchronizedIn(Optional.of(1L)));
        });
        assertThat(nodeA(members()).unhealthy()).isFalse();
    }

    @Test
    void nodeCountsAsInServiceWhenItsRegionIsOff() {
        SpareSnapshot.Member cutOff = nodeA(members().withDisabledRegions(Set.of(new RegionId("eu"))));
        assertThat(cutOff.state()).isEqualTo(SpareSnapshot.State.UNAVAILABLE);
        assertThat(cutOff.inService()).isTrue();
    }

    @Test
    void doesNotReuseEpochAfterClusterIsRedeclared() {
        setHealth(A, HealthStatus.UNHEALTHY);
        reconcile();
        long before = members().spares().orElseThrow().epoch();
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DELETED).about(SHOP));
            change.delete(SHOP);
            change.delete(new RegionId("eu"));
            return change.revision();
        });

        SpareFixtures.declareShop(store, settings -> settings);
        setHealth(SPARE, HealthStatus.HEALTHY);
        setHealth(A, HealthStatus.UNHEALTHY);
        reconcile();
        assertThat(members().spares().orElseThrow().epoch()).isGreaterThan(before);
    }

    @Test
    void unknownVerdictChangesNothing() {
        reconcile();
        setHealth(A, HealthStatus.UNKNOWN);
        reconcile();
        assertThat(types()).isEmpty();

        setHealth(A, HealthStatus.UNHEALTHY);
        reconcile();
        setHealth(A, HealthStatus.UNKNOWN);
        now = now.plus(Duration.ofHours(1));
        reconcile();
        assertThat(takesTraffic(SPARE)).isTrue();
    }

    @Test
    void timeWithoutAVerdictDoesNotCountTowardStabilization() {
        setHealth(A, HealthStatus.UNHEALTHY);
        reconcile();
        setHealth(A, HealthStatus.HEALTHY);
        setHealth(A, HealthStatus.UNKNOWN);

        now = now.plus(Duration.ofHours(1));
        reconcile();

        assertThat(takesTraffic(SPARE)).isTrue();
    }

    @Test
    void replacesDrainedNode() {
        store.change(change -> {
            change.record(
                    StoreFixtures.entry(EventType.NODE_ADMIN_STATE_CHANGED).about(SHOP, A));
            return change.put(change.node(A).orElseThrow().withAdminState(AdminState.DRAINING));
        });
        reconcile();
        assertThat(takesTraffic(SPARE)).isTrue();
    }

    @Test
    void doesNothingDuringGlobalPause() {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.FAILOVER_PAUSED));
            return change.put(new GlobalPause(new ClusterPrimary.Pause("me", "network work", now), Revision.NONE));
        });
        setHealth(A, HealthStatus.UNHEALTHY);
        reconcile();
        assertThat(takesTraffic(SPARE)).isFalse();
    }

    @Test
    void clusterPauseBlocksActivationAndRelease() {
        reconcile();
        pause(Optional.of(new ClusterPrimary.Pause("me", "network work", now)));
        setHealth(A, HealthStatus.UNHEALTHY);
        reconcile();
        assertThat(takesTraffic(SPARE)).isFalse();

        pause(Optional.empty());
        reconcile();
        assertThat(takesTraffic(SPARE)).isTrue();

        pause(Optional.of(new ClusterPrimary.Pause("me", "network work", now)));
        setHealth(A, HealthStatus.HEALTHY);
        now = now.plus(Duration.ofHours(1));
        reconcile();
        assertThat(takesTraffic(SPARE)).isTrue();
    }

    private void pause(Optional<ClusterPrimary.Pause> pause) {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.FAILOVER_PAUSED).about(SHOP));
            return change.put(
                    change.spares(SHOP).orElse(ClusterSpares.none(SHOP)).withPaused(pause));
        });
    }

    @Test
    void concurrentReplicasActivateSpareOnce() throws Exception {
        setHealth(A, HealthStatus.UNHEALTHY);
        SpareFixtures.awaitReplica(replica, store);
        List<Future<?>> futures = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 8; i++) {
                Controller<ClusterId> one = controller("replica-" + i, new SimpleMeterRegistry());
                futures.add(threads.submit(one::runOnce));
            }
            for (Future<?> future : futures) {
                future.get();
            }
        }
        assertThat(types()).containsExactly(EventType.SPARE_ACTIVATED);
        assertThat(members().spares().orElseThrow().epoch())
                .isEqualTo(members().cluster().version().next().value());
    }

    @Test
    void reportsShortfallOnceAndExposesIt() {
        setHealth(A, HealthStatus.UNHEALTHY);
        setHealth(new NodeId("shop-b"), HealthStatus.UNHEALTHY);
        reconcile();
        reconcile();
        assertThat(types()).containsExactly(EventType.SPARES_EXHAUSTED, EventType.SPARE_ACTIVATED);
        assertThat(registry.get("holdfast.spares.shortfall")
                        .tags("cluster", "shop")
                        .gauge()
                        .value())
                .isOne();
        SparesView view = SparesView.of(
                SpareReconciler.toSpareSnapshot(members(), now, false).orElseThrow(), Optional.empty());
        assertThat(view.serving()).isOne();
        assertThat(view.required()).isEqualTo(2);
        assertThat(view.shortfall()).isOne();

        setHealth(A, HealthStatus.HEALTHY);
        reconcile();
        assertThat(types()).startsWith(EventType.SPARES_SUFFICIENT);
    }

    private Controller<ClusterId> controller(String holder, SimpleMeterRegistry meters) {
        return SpareFixtures.controller(
                new ReconcilerRuntime(
                        store,
                        store,
                        holder,
                        () -> Duration.between(Instant.EPOCH, now).toNanos(),
                        meters),
                replica,
                SpareFixtures.HOOK_CLIENTS);
    }
}
