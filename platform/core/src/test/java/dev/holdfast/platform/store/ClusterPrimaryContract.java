package dev.holdfast.platform.store;

import static dev.holdfast.model.StoreFixtures.SOME_TIME;
import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.healthy;
import static dev.holdfast.model.StoreFixtures.node;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.ServerParameters;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.ListenerRedirect;
import dev.holdfast.model.replication.MaintenanceTasks;
import dev.holdfast.model.replication.PendingDataLossCheck;
import dev.holdfast.model.replication.PendingSpareWork;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ScheduledSwitchover;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.platform.operation.Holds;
import dev.holdfast.platform.store.operation.OperationId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The store contract for cluster primaries. */
abstract class ClusterPrimaryContract extends ImportContract {

    private static final NodeId NODE_2 = new NodeId("node-2");

    private static final ScheduledSwitchover SCHEDULED =
            new ScheduledSwitchover(SOME_TIME, NODE_1, Optional.of(NODE_2), "me", "new kernel", Optional.empty());

    private static final MaintenanceTasks MAINTENANCE_TASKS = MaintenanceTasks.NONE
            .withClone(NODE_2, new MaintenanceTasks.Clone(new FencingToken(3, 14), "me", "a new disk"))
            .withRestart(NODE_1, MaintenanceTasks.Restart.requested("one", "me", SOME_TIME))
            .withRestart(
                    NODE_2,
                    MaintenanceTasks.Restart.requested("two", "me", SOME_TIME)
                            .withFinalState(MaintenanceTasks.Restart.State.ABORTED, "timed out"))
            .with(new MaintenanceTasks.Rollout(
                    ServerParameters.digest(Map.of("work_mem", "8MB")),
                    Set.of("work_mem"),
                    MaintenanceTasks.Rollout.Stage.STOPPED,
                    "node-2 rejected the parameters"));

    private static final HookRuns HOOKS = HookRuns.NONE
            .withActiveFailover("shop-7")
            .with(List.of(new HookRun(
                    "shop-7",
                    "ask",
                    FailoverHook.When.BEFORE,
                    HookRun.Outcome.STARTED,
                    ActiveFailover.Kind.SWITCHOVER,
                    7,
                    FailoverPhase.FENCING,
                    Optional.of(NODE_1),
                    Optional.of(NODE_2),
                    "requested",
                    Optional.of("409 not now"))));

    private static ClusterPrimary primary() {
        PrimaryRecord record = PrimaryRecord.initial(NODE_1, 3, new SyncQuorum(1, Set.of(NODE_2)), SOME_TIME);
        return new ClusterPrimary(SHOP, record, Optional.empty(), Revision.NONE);
    }

    private static PrimaryRecord blockedRecord(PrimaryRecord record) {
        ActiveFailover activeFailover = new ActiveFailover(
                ActiveFailover.Kind.SWITCHOVER,
                NODE_1,
                SOME_TIME,
                "requested",
                Optional.of(NODE_2),
                Optional.of("no other way"),
                Optional.empty(),
                Optional.of(new ActiveFailover.CatchingUp(NODE_2, Optional.of(NODE_1), new Lsn(42))),
                Optional.of(true));
        return record.with(record.primaryState()
                        .withLease(Optional.of(
                                new PrimaryState.Lease(Duration.ofSeconds(10), true, Optional.of(SOME_TIME)))))
                .with(Optional.of(activeFailover))
                .withPendingDataLossChecks(List.of(new PendingDataLossCheck(NODE_2, 3, false)))
                .withPendingReinit(Set.of(NODE_1, NODE_2))
                .withFailovers(List.of(SOME_TIME, SOME_TIME.plusSeconds(1)))
                .with(MAINTENANCE_TASKS)
                .transitionTo(
                        FailoverPhase.BLOCKED,
                        SOME_TIME,
                        Optional.of(new Rejection(Rejection.Code.NO_CANDIDATE, "no candidate")));
    }

    @Test
    void primaryRoundTripsAndUpdatesByCompareAndSet() {
        putTopology();
        ClusterPrimary stored = store.change(change -> {
            change.record(entry(EventType.CLUSTER_BOOTSTRAPPED));
            return change.put(primary());
        });
        assertThat(stored.version()).isEqualTo(revision());
        assertThat(stored.record()).isEqualTo(primary().record());
        assertThat(list(view -> view.primaries())).containsExactly(stored);

        ClusterPrimary next = store.change(change -> {
            change.record(entry(EventType.FAILOVER_BLOCKED));
            return change.put(stored.with(blockedRecord(stored.record()))
                    .withPaused(Optional.of(new ClusterPrimary.Pause("me", "upgrade", SOME_TIME)))
                    .withScheduled(Optional.of(SCHEDULED))
                    .withRedirect(
                            Optional.of(new ListenerRedirect(new ClusterId("next"), Optional.of(SOME_TIME), false)))
                    .withHooks(HOOKS));
        });

        assertThat(store.<Optional<ClusterPrimary>>read(view -> view.primary(SHOP)))
                .contains(next);
        assertThat(next.record()).isEqualTo(blockedRecord(stored.record()));
        assertThat(next.scheduled()).contains(SCHEDULED);
        assertThat(next.hooks()).isEqualTo(HOOKS);
        assertThatThrownBy(() -> change(change -> {
                    change.record(entry(EventType.FAILOVER_BLOCKED));
                    change.put(stored);
                }))
                .isInstanceOf(StaleVersionException.class);
    }

    @Test
    void changeSeesItsOwnBatchesAndCascades() {
        putTopology();
        change(change -> {
            change.record(entry(EventType.NODE_DECLARED));
            change.put(healthy("node-1"));
            Node before = change.node(NODE_1).orElseThrow();
            List<Node> written = change.putNodes(List.of(before));
            assertThat(change.node(NODE_1)).contains(written.getFirst()).isNotEqualTo(Optional.of(before));

            assertThat(change.health(NODE_1)).isPresent();
            change.delete(SHOP);
            assertThat(change.health(NODE_1)).isEmpty();
            change.put(cluster("shop"));
            change.put(node("node-1", "shop", "north", "a"));
            change.put(healthy("node-1"));
        });
        assertThat(find(view -> view.health(NODE_1))).isPresent();
    }

    @Test
    void cachePurgeIsReplacedAndIsDeletedWithCluster() {
        putTopology();
        for (int i = 0; i < 2; i++) {
            change(change -> {
                change.record(entry(EventType.CACHE_PURGED));
                change.purgeCache(SHOP);
            });
            assertThat(store.<Optional<Revision>>read(view -> view.cachePurge(SHOP)))
                    .contains(revision());
            assertThat(store.read(StateView::cachePurges)).isEqualTo(Map.of(SHOP, revision()));
        }
        change(change -> {
            change.record(entry(EventType.CLUSTER_DELETED));
            change.delete(SHOP);
        });
        assertThat(store.read(StateView::cachePurges)).isEmpty();
    }

    @Test
    void sparesRoundTripAreVersionedAndAreDeletedWithCluster() {
        putTopology();
        ClusterSpares stored = store.change(change -> {
            change.record(entry(EventType.SPARE_ACTIVATED));
            return change.put(new ClusterSpares(
                    SHOP,
                    1,
                    List.of(new ClusterSpares.Activation(NODE_2, SOME_TIME, Optional.of(NODE_1))),
                    2,
                    List.of(new ClusterSpares.FailingNode(NODE_1, SOME_TIME)),
                    Optional.of(new ClusterPrimary.Pause("me", "network work", SOME_TIME)),
                    new PendingSpareWork(
                            List.of(new PendingSpareWork.Takeover(
                                    1,
                                    NODE_2,
                                    Optional.of(NODE_1),
                                    "node failed",
                                    PendingSpareWork.Step.FENCING,
                                    SOME_TIME,
                                    Optional.of("503"))),
                            List.of(new PendingSpareWork.Rejoin(NODE_1, 1, SOME_TIME)),
                            HOOKS.runs()),
                    Revision.NONE));
        });
        assertThat(stored.version()).isEqualTo(revision());
        assertThat(list(view -> view.spares())).containsExactly(stored);
        assertThat(store.<Optional<ClusterSpares>>read(view -> view.spares(SHOP)))
                .contains(stored);

        ClusterSpares next = store.change(change -> {
            change.record(entry(EventType.SPARE_RELEASED));
            return change.put(ClusterSpares.none(SHOP).withVersion(stored.version()));
        });
        assertThat(list(view -> view.spares())).containsExactly(next);
        assertThatThrownBy(() -> change(change -> {
                    change.record(entry(EventType.SPARE_RELEASED));
                    change.put(stored);
                }))
                .isInstanceOf(StaleVersionException.class);

        change(change -> {
            change.record(entry(EventType.CLUSTER_DELETED));
            change.delete(SHOP);
        });
        assertThat(list(view -> view.spares())).isEmpty();
    }

    @Test
    void primaryRequiresEventAndClusterAndIsDeletedWithCluster() {
        putTopology();
        assertThatThrownBy(() -> change(change -> change.put(primary()))).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> change(change -> {
                    change.record(entry(EventType.CLUSTER_BOOTSTRAPPED));
                    change.put(new ClusterPrimary(
                            new ClusterId("nowhere"), primary().record(), Optional.empty(), Revision.NONE));
                }))
                .isInstanceOf(IllegalStateException.class);
        change(change -> {
            change.record(entry(EventType.CLUSTER_BOOTSTRAPPED));
            change.put(primary());
        });

        change(change -> {
            change.record(entry(EventType.CLUSTER_DELETED));
            change.delete(SHOP);
            assertThat(change.primary(SHOP)).isEmpty();
        });

        assertThat(list(view -> view.primaries())).isEmpty();
    }

    @Test
    void storesHoldsAndReleasesThoseOfOperationsThatHaveEnded() {
        putTopology();
        OperationId operation = new OperationId(new UUID(0, 1));
        List<Hold> holds = List.of(new Hold(Hold.Type.KEEP_PRIMARY, operation.toString(), "it has the slots"));
        change(change -> {
            change.record(entry(EventType.CLUSTER_BOOTSTRAPPED));
            change.put(primary());
            Holds.publish(change, SHOP, operation, holds, "tester");
        });
        assertThat(list(view -> view.primary(SHOP).orElseThrow().holds())).isEqualTo(holds);

        change(change ->
                assertThat(Holds.releaseOrphans(change, SHOP, "tester")).isTrue());

        assertThat(list(view -> view.primary(SHOP).orElseThrow().holds())).isEmpty();
    }

    @Test
    void globalPauseIsSingletonAndPersistsUntilDeleted() {
        ClusterPrimary.Pause upgrade = new ClusterPrimary.Pause("me", "upgrade", SOME_TIME);
        assertThat(globalPause()).isEmpty();
        assertThatThrownBy(() -> change(change -> change.put(new GlobalPause(upgrade, Revision.NONE))))
                .isInstanceOf(IllegalStateException.class);

        GlobalPause stored = store.change(change -> {
            change.record(entry(EventType.FAILOVER_PAUSED));
            return change.put(new GlobalPause(upgrade, Revision.NONE));
        });

        assertThat(stored).isEqualTo(new GlobalPause(upgrade, revision()));
        assertThat(globalPause()).contains(stored);
        assertThatThrownBy(() -> change(change -> {
                    change.record(entry(EventType.FAILOVER_PAUSED));
                    change.put(new GlobalPause(upgrade, Revision.NONE));
                }))
                .isInstanceOf(StaleVersionException.class);
        GlobalPause replaced = store.change(change -> {
            change.record(entry(EventType.FAILOVER_PAUSED));
            return change.put(new GlobalPause(new ClusterPrimary.Pause("you", "storm", SOME_TIME), stored.version()));
        });
        assertThat(globalPause()).contains(replaced);

        assertThatThrownBy(() -> change(change -> change.deleteGlobalPause()))
                .isInstanceOf(IllegalStateException.class);
        change(change -> {
            change.record(entry(EventType.FAILOVER_RESUMED));
            change.deleteGlobalPause();
            assertThat(change.globalPause()).isEmpty();
        });
        assertThat(globalPause()).isEmpty();
    }

    private Optional<GlobalPause> globalPause() {
        return store.read(view -> view.globalPause());
    }

    @Test
    void fullStateIncludesPrimaryInClusterSnapshot() {
        putTopology();
        ClusterPrimary stored = store.change(change -> {
            change.record(entry(EventType.CLUSTER_BOOTSTRAPPED));
            return change.put(primary());
        });

        ClusterState state = store.read(ClusterStateReplica::readAll);

        assertThat(state.clusters().values())
                .extracting(ClusterState.ClusterSnapshot::primary)
                .containsExactly(Optional.of(stored));
        assertThat(stored.roleOf(NODE_1)).isEqualTo(NodeRole.PRIMARY);
        assertThat(stored.roleOf(NODE_2)).isEqualTo(NodeRole.STANDBY);
    }
}
