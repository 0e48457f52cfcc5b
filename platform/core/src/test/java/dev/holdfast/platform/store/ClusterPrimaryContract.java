package dev.holdfast.platform.store;

import static dev.holdfast.model.StoreFixtures.SOME_TIME;
import static dev.holdfast.model.StoreFixtures.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.replication.FailoverHook;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Handover;
import dev.holdfast.model.replication.HookRun;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.Lsn;
import dev.holdfast.model.replication.OpenLoss;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.PauseEverywhere;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Refusal;
import dev.holdfast.model.replication.Reign;
import dev.holdfast.model.replication.ScheduledSwitchover;
import dev.holdfast.model.replication.ServerParameters;
import dev.holdfast.model.replication.Servicing;
import dev.holdfast.model.replication.SpareWork;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.model.traffic.ClusterTraffic;
import dev.holdfast.model.traffic.Fault;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What every store promises about the primaries of clusters. */
abstract class ClusterPrimaryContract extends WorkloadContract {

    private static final NodeId NODE_2 = new NodeId("node-2");

    private static final ScheduledSwitchover SCHEDULED =
            new ScheduledSwitchover(SOME_TIME, NODE_1, Optional.of(NODE_2), "me", "new kernel");

    private static final Servicing SERVICING = Servicing.NONE
            .withClone(NODE_2, new Servicing.Clone(new OrderNumber(3, 14), "me", "a new disk"))
            .withRestart(NODE_1, Servicing.Restart.ordered("one", "me", SOME_TIME))
            .withRestart(
                    NODE_2,
                    Servicing.Restart.ordered("two", "me", SOME_TIME)
                            .ended(Servicing.Restart.State.GIVEN_UP, "it took too long"))
            .with(new Servicing.Rollout(
                    ServerParameters.digest(Map.of("work_mem", "8MB")),
                    Set.of("work_mem"),
                    Servicing.Rollout.Stage.STOPPED,
                    "node-2 can't be run with them"));

    private static final HookRuns HOOKS = HookRuns.NONE
            .running("shop-7")
            .with(List.of(new HookRun(
                    "shop-7",
                    "ask",
                    FailoverHook.When.BEFORE,
                    HookRun.Outcome.BEGUN,
                    Handover.Kind.SWITCHOVER,
                    7,
                    FailoverPhase.FENCING,
                    Optional.of(NODE_1),
                    Optional.of(NODE_2),
                    "asked for",
                    Optional.of("409 not now"))));

    private static ClusterPrimary primary() {
        PrimaryRecord record = PrimaryRecord.initial(NODE_1, 3, new Synchronous(1, Set.of(NODE_2)), SOME_TIME);
        return new ClusterPrimary(SHOP, record, Optional.empty(), Revision.NONE);
    }

    private static PrimaryRecord inTrouble(PrimaryRecord record) {
        Handover handover = new Handover(
                Handover.Kind.SWITCHOVER,
                NODE_1,
                SOME_TIME,
                "asked for",
                Optional.of(NODE_2),
                Optional.of("no other way"),
                Optional.empty(),
                Optional.of(new Handover.CatchingUp(NODE_2, Optional.of(NODE_1), new Lsn(42))));
        return record.with(record.reign()
                        .withLease(Optional.of(new Reign.Lease(Duration.ofSeconds(10), true, Optional.of(SOME_TIME)))))
                .with(Optional.of(handover))
                .withOpenLosses(List.of(new OpenLoss(NODE_2, 3)))
                .withDoubtful(Set.of(NODE_1, NODE_2))
                .withFailovers(List.of(SOME_TIME, SOME_TIME.plusSeconds(1)))
                .with(SERVICING)
                .in(
                        FailoverPhase.BLOCKED,
                        SOME_TIME,
                        Optional.of(new Refusal(Refusal.Code.NO_CANDIDATE, "there is none")));
    }

    @Test
    void aPrimaryIsReadAsItWasPutAndChangesByCompareAndSet() {
        putTopology();
        ClusterPrimary stored = store.change(change -> {
            change.record(entry(EventType.PRIMARY_APPOINTED));
            return change.put(primary());
        });
        assertThat(stored.version()).isEqualTo(revision());
        assertThat(stored.record()).isEqualTo(primary().record());
        assertThat(list(view -> view.primaries())).containsExactly(stored);

        ClusterPrimary next = store.change(change -> {
            change.record(entry(EventType.FAILOVER_BLOCKED));
            return change.put(stored.with(inTrouble(stored.record()))
                    .withPaused(Optional.of(new ClusterPrimary.Pause("me", "upgrade", SOME_TIME)))
                    .withScheduled(Optional.of(SCHEDULED))
                    .withHooks(HOOKS));
        });

        assertThat(store.<Optional<ClusterPrimary>>read(view -> view.primary(SHOP)))
                .contains(next);
        assertThat(next.record()).isEqualTo(inTrouble(stored.record()));
        assertThat(next.scheduled()).contains(SCHEDULED);
        assertThat(next.hooks()).isEqualTo(HOOKS);
        assertThatThrownBy(() -> change(change -> {
                    change.record(entry(EventType.FAILOVER_BLOCKED));
                    change.put(stored);
                }))
                .isInstanceOf(StaleVersionException.class);
    }

    @Test
    void whatIsOrderedForTrafficIsReadAsItWasPutAndGoesWithItsCluster() {
        putTopology();
        Fault fault = new Fault(
                Optional.of(Duration.ofMillis(200)),
                Optional.of(503),
                10,
                SOME_TIME,
                SOME_TIME.plus(Duration.ofHours(1)),
                "me");
        ClusterTraffic stored = store.change(change -> {
            Revision purge = change.record(entry(EventType.FAULT_INJECTED));
            return change.put(
                    ClusterTraffic.none(SHOP).withFault(Optional.of(fault)).withCachePurged(purge));
        });
        assertThat(stored.version()).isEqualTo(revision());
        assertThat(list(view -> view.traffic())).containsExactly(stored);
        assertThat(store.<Optional<ClusterTraffic>>read(view -> view.traffic(SHOP)))
                .contains(stored);
        assertThat(stored.fault()).contains(fault);
        assertThatThrownBy(() -> change(change -> {
                    change.record(entry(EventType.FAULT_ENDED));
                    change.put(ClusterTraffic.none(SHOP));
                }))
                .isInstanceOf(StaleVersionException.class);
        change(change -> {
            change.record(entry(EventType.CLUSTER_DELETED));
            change.delete(SHOP);
        });
        assertThat(list(view -> view.traffic())).isEmpty();
    }

    @Test
    void sparesAreReadAsTheyWerePutAndChangeByCompareAndSetAndGoWithTheirCluster() {
        putTopology();
        ClusterSpares stored = store.change(change -> {
            change.record(entry(EventType.SPARE_ACTIVATED));
            return change.put(new ClusterSpares(
                    SHOP,
                    1,
                    List.of(new ClusterSpares.Activation(NODE_2, SOME_TIME, Optional.of(NODE_1))),
                    2,
                    Optional.of(new ClusterPrimary.Pause("me", "network work", SOME_TIME)),
                    new SpareWork(
                            List.of(new SpareWork.Takeover(
                                    1,
                                    NODE_2,
                                    Optional.of(NODE_1),
                                    "it is lost",
                                    SpareWork.Step.FENCING,
                                    SOME_TIME,
                                    Optional.of("503"))),
                            List.of(new SpareWork.Rejoin(NODE_1, 1, SOME_TIME)),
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
    void aPrimaryNeedsAnEventAndItsClusterAndGoesWithIt() {
        putTopology();
        assertThatThrownBy(() -> change(change -> change.put(primary()))).isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> change(change -> {
                    change.record(entry(EventType.PRIMARY_APPOINTED));
                    change.put(new ClusterPrimary(
                            new ClusterId("nowhere"), primary().record(), Optional.empty(), Revision.NONE));
                }))
                .isInstanceOf(IllegalStateException.class);
        change(change -> {
            change.record(entry(EventType.PRIMARY_APPOINTED));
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
    void thePauseEverywhereIsOneAndStaysUntilItIsResumed() {
        ClusterPrimary.Pause upgrade = new ClusterPrimary.Pause("me", "upgrade", SOME_TIME);
        assertThat(pauseEverywhere()).isEmpty();
        assertThatThrownBy(() -> change(change -> change.put(new PauseEverywhere(upgrade, Revision.NONE))))
                .isInstanceOf(IllegalStateException.class);

        PauseEverywhere stored = store.change(change -> {
            change.record(entry(EventType.FAILOVER_PAUSED));
            return change.put(new PauseEverywhere(upgrade, Revision.NONE));
        });

        assertThat(stored).isEqualTo(new PauseEverywhere(upgrade, revision()));
        assertThat(pauseEverywhere()).contains(stored);
        assertThatThrownBy(() -> change(change -> {
                    change.record(entry(EventType.FAILOVER_PAUSED));
                    change.put(new PauseEverywhere(upgrade, Revision.NONE));
                }))
                .isInstanceOf(StaleVersionException.class);
        PauseEverywhere replaced = store.change(change -> {
            change.record(entry(EventType.FAILOVER_PAUSED));
            return change.put(
                    new PauseEverywhere(new ClusterPrimary.Pause("you", "storm", SOME_TIME), stored.version()));
        });
        assertThat(pauseEverywhere()).contains(replaced);

        assertThatThrownBy(() -> change(change -> change.resumeEverywhere())).isInstanceOf(IllegalStateException.class);
        change(change -> {
            change.record(entry(EventType.FAILOVER_RESUMED));
            change.resumeEverywhere();
            assertThat(change.pauseEverywhere()).isEmpty();
        });
        assertThat(pauseEverywhere()).isEmpty();
    }

    private Optional<PauseEverywhere> pauseEverywhere() {
        return store.read(view -> view.pauseEverywhere());
    }

    @Test
    void theWholeStateHasThePrimaryWithItsCluster() {
        putTopology();
        ClusterPrimary stored = store.change(change -> {
            change.record(entry(EventType.PRIMARY_APPOINTED));
            return change.put(primary());
        });

        ClusterState state = store.read(ClusterStateReplica::readAll);

        assertThat(state.clusters().values())
                .extracting(ClusterState.Members::primary)
                .containsExactly(Optional.of(stored));
        assertThat(stored.roleOf(NODE_1)).isEqualTo(NodeRole.PRIMARY);
        assertThat(stored.roleOf(NODE_2)).isEqualTo(NodeRole.STANDBY);
    }
}
