package dev.holdfast.failover.spare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.PauseEverywhere;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.SynchronisationHook;
import dev.holdfast.model.StoreFixtures;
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

/** Spares over the store's twin, as several replicas mind them. */
class SpareRunnerTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final NodeId A = new NodeId("shop-a");
    private static final NodeId SPARE = new NodeId("shop-s");

    private volatile Instant now = Instant.parse("2026-01-02T03:04:05Z");
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> now);
    private final ClusterStateReplica replica = new ClusterStateReplica(
            store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final SpareRunner runner = SpareRunners.of(store, replica, registry);

    SpareRunnerTest() {
        SpareRunners.declareShop(store, settings -> settings);
        for (String node : List.of("shop-a", "shop-b", "shop-s")) {
            verdict(new NodeId(node), HealthStatus.HEALTHY);
        }
        replica.start();
    }

    @AfterEach
    void stop() {
        replica.close();
    }

    private void verdict(NodeId node, HealthStatus status) {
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
                    before.map(NodeHealth::version).orElse(Revision.NONE)));
        });
    }

    /** Lets the replica catch up, and looks once. */
    private void sweep() {
        SpareRunners.await(replica, store);
        runner.sweep(() -> {});
        SpareRunners.await(replica, store);
    }

    private ClusterState.Members members() {
        return store.<Optional<ClusterState.Members>>read(view -> view.clusterSnapshot(SHOP))
                .orElseThrow();
    }

    private List<EventType> types() {
        return store.<List<EventType>>read(view -> view.journal(JournalFilter.ALL, Optional.empty(), 1_000).stream()
                .map(event -> event.entry().type())
                .filter(type -> type.name().startsWith("SPARE"))
                .toList());
    }

    private boolean takesTraffic(NodeId node) {
        ClusterState.Members members = members();
        return members.nodes().stream()
                .filter(member -> member.id().equals(node))
                .allMatch(members::takesTraffic);
    }

    @Test
    void aSpareStandsInForALostNodeAndRestsOnceThatIsBackAndStable() {
        sweep();
        assertThat(takesTraffic(SPARE)).isFalse();
        assertThat(members().roleOf(SPARE)).isEqualTo(NodeRole.SPARE);

        verdict(A, HealthStatus.UNHEALTHY);
        sweep();
        assertThat(takesTraffic(SPARE)).isTrue();
        assertThat(members().roleOf(SPARE)).isEqualTo(NodeRole.ACTIVE);
        // What the change feed brings to every gateway says so too.
        assertThat(replica.state().clusters().get(SHOP)).isEqualTo(members());

        verdict(A, HealthStatus.HEALTHY);
        sweep();
        assertThat(takesTraffic(SPARE)).isTrue();
        now = now.plusSeconds(30);
        sweep();
        assertThat(takesTraffic(SPARE)).isFalse();
        assertThat(types()).containsExactly(EventType.SPARE_RELEASED, EventType.SPARE_ACTIVATED);
        assertThat(registry.get("holdfast.spares.decisions")
                        .tags("cluster", "shop", "event", "spare_activated")
                        .counter()
                        .count())
                .isOne();
    }

    @Test
    void aNodeThatIsHealthyAgainAndNeverSynchronisedStillNeedsASpareWhenTheFirstOneFails() {
        NodeId another = new NodeId("shop-t");
        declareSynchronisation();
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.NODE_DECLARED).about(SHOP, another));
            return change.put(SpareRunners.node(another, true));
        });
        verdict(another, HealthStatus.HEALTHY);
        verdict(A, HealthStatus.UNHEALTHY);
        sweep();
        assertThat(takesTraffic(SPARE)).isTrue();

        verdict(A, HealthStatus.HEALTHY);
        verdict(SPARE, HealthStatus.UNHEALTHY);
        sweep();
        assertThat(takesTraffic(A)).isFalse();
        assertThat(takesTraffic(another)).isTrue();
    }

    private void declareSynchronisation() {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(SHOP));
            Cluster declared = change.cluster(SHOP).orElseThrow();
            SynchronisationHook hook = new SynchronisationHook("/ready", Duration.ofSeconds(1), Duration.ofSeconds(2));
            return change.put(new Cluster(
                    SHOP,
                    declared.settings()
                            .change()
                            .synchronisation(Optional.of(hook))
                            .build(),
                    declared.version()));
        });
    }

    private SpareSnapshot.Member seen(ClusterState.Members members) {
        return SpareSnapshot.of(now, members, false).member(A).orElseThrow();
    }

    @Test
    void aLostNodeThatAnswersAgainCountsAsUnhealthyUntilItIsSynchronised() {
        declareSynchronisation();
        verdict(A, HealthStatus.UNHEALTHY);
        verdict(A, HealthStatus.HEALTHY);
        assertThat(seen(members()).unhealthy()).isTrue();

        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.NODE_DECLARED).about(SHOP, A));
            return change.put(change.node(A).orElseThrow().withSynchronisedIn(Optional.of(1L)));
        });
        assertThat(seen(members()).unhealthy()).isFalse();
    }

    @Test
    void aNodeIsInServiceAlsoWhereItsRegionIsOff() {
        SpareSnapshot.Member cutOff = seen(members().withOff(Set.of(new RegionId("eu"))));
        assertThat(cutOff.state()).isEqualTo(SpareSnapshot.State.AWAY);
        assertThat(cutOff.inService()).isTrue();
    }

    @Test
    void noEpochComesAgainWhenTheClusterIsDeletedAndDeclaredAnew() {
        verdict(A, HealthStatus.UNHEALTHY);
        sweep();
        long before = members().spares().orElseThrow().epoch();
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DELETED).about(SHOP));
            change.delete(SHOP);
            change.delete(new RegionId("eu"));
            return change.revision();
        });

        SpareRunners.declareShop(store, settings -> settings);
        verdict(SPARE, HealthStatus.HEALTHY);
        verdict(A, HealthStatus.UNHEALTHY);
        sweep();
        assertThat(members().spares().orElseThrow().epoch()).isGreaterThan(before);
    }

    @Test
    void aVerdictThatBecomesUnknownMovesNothing() {
        sweep();
        verdict(A, HealthStatus.UNKNOWN);
        sweep();
        assertThat(types()).isEmpty();

        verdict(A, HealthStatus.UNHEALTHY);
        sweep();
        verdict(A, HealthStatus.UNKNOWN);
        now = now.plus(Duration.ofHours(1));
        sweep();
        assertThat(takesTraffic(SPARE)).isTrue();
    }

    @Test
    void aDrainedNodeIsReplacedToo() {
        store.change(change -> {
            change.record(
                    StoreFixtures.entry(EventType.NODE_ADMIN_STATE_CHANGED).about(SHOP, A));
            return change.put(change.node(A).orElseThrow().withAdminState(AdminState.DRAINING));
        });
        sweep();
        assertThat(takesTraffic(SPARE)).isTrue();
    }

    @Test
    void nothingIsDoneWhileEverythingIsPaused() {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.FAILOVER_PAUSED));
            return change.put(new PauseEverywhere(new ClusterPrimary.Pause("me", "network work", now), Revision.NONE));
        });
        verdict(A, HealthStatus.UNHEALTHY);
        sweep();
        assertThat(takesTraffic(SPARE)).isFalse();
    }

    @Test
    void aPauseOfTheClusterLetsSparesNeitherBeginNorRestAndOutlastsWhatIsDecided() {
        sweep();
        pause(Optional.of(new ClusterPrimary.Pause("me", "network work", now)));
        verdict(A, HealthStatus.UNHEALTHY);
        sweep();
        assertThat(takesTraffic(SPARE)).isFalse();

        pause(Optional.empty());
        sweep();
        assertThat(takesTraffic(SPARE)).isTrue();

        pause(Optional.of(new ClusterPrimary.Pause("me", "network work", now)));
        verdict(A, HealthStatus.HEALTHY);
        now = now.plus(Duration.ofHours(1));
        sweep();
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
    void manyReplicasDecideOnce() throws Exception {
        verdict(A, HealthStatus.UNHEALTHY);
        SpareRunners.await(replica, store);
        List<Future<?>> sweeps = new ArrayList<>();
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 8; i++) {
                SpareRunner one = SpareRunners.of(store, replica, new SimpleMeterRegistry());
                sweeps.add(threads.submit(() -> one.sweep(() -> {})));
            }
            for (Future<?> sweep : sweeps) {
                sweep.get();
            }
        }
        assertThat(types()).containsExactly(EventType.SPARE_ACTIVATED);
        assertThat(members().spares().orElseThrow().epoch())
                .isEqualTo(members().cluster().version().next().value());
    }

    @Test
    void whatIsLackingBeyondTheSparesIsToldOnceAndShown() {
        verdict(A, HealthStatus.UNHEALTHY);
        verdict(new NodeId("shop-b"), HealthStatus.UNHEALTHY);
        sweep();
        sweep();
        assertThat(types()).containsExactly(EventType.SPARES_EXHAUSTED, EventType.SPARE_ACTIVATED);
        assertThat(registry.get("holdfast.spares.lacking")
                        .tags("cluster", "shop")
                        .gauge()
                        .value())
                .isOne();
        SparesView view =
                SparesView.of(SpareRunner.snapshot(members(), now, false).orElseThrow(), Optional.empty());
        assertThat(view.serving()).isOne();
        assertThat(view.required()).isEqualTo(2);
        assertThat(view.lacking()).isOne();

        verdict(A, HealthStatus.HEALTHY);
        sweep();
        assertThat(types()).startsWith(EventType.SPARES_SUFFICIENT);
    }
}
