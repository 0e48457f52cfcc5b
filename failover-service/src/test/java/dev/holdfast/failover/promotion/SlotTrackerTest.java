package dev.holdfast.failover.promotion;

import static dev.holdfast.failover.promotion.FailoverScenario.A;
import static dev.holdfast.failover.promotion.FailoverScenario.ANY_1;
import static dev.holdfast.failover.promotion.FailoverScenario.B;
import static dev.holdfast.failover.promotion.FailoverScenario.C;
import static dev.holdfast.failover.promotion.FailoverScenario.FENCE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.availability.AvailabilityRecorder;
import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.FailoverReadiness.Condition;
import dev.holdfast.failover.promotion.model.FailoverReadiness.ConditionType;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.failover.report.FailoverSignals;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.postgres.NodeConditions;
import dev.holdfast.model.postgres.ReplicationSlot;
import dev.holdfast.model.postgres.ReplicationSlot.Kind;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FailoverSlots;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.memory.InMemoryAvailabilityHistory;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The primary {@code a} has the failover slot {@code cdc}. Standby {@code c} has a copy, and {@code b} has none. */
class SlotTrackerTest {

    private static final NodeConditions NO_SLOTS = NodeConditions.NONE.withReplicationSlots(Optional.of(List.of()));

    private static final NodeConditions CDC = failoverSlot("cdc");

    private FailoverScenario scenario = new FailoverScenario();

    SlotTrackerTest() {
        report(CDC, () -> scenario.reportPrimary(A, 1, 100, ANY_1));
        report(NO_SLOTS, () -> scenario.reportFollowing(B, A, 1, 100));
        report(CDC, () -> scenario.reportFollowing(C, A, 1, 100));
        scenario.decide();
    }

    private static NodeConditions failoverSlot(String name) {
        return slot(name, Kind.LOGICAL, true).withLogicalSlots(List.of(name));
    }

    private static NodeConditions slot(String name, Kind kind, boolean failover) {
        return NodeConditions.NONE.withReplicationSlots(Optional.of(
                List.of(new ReplicationSlot(name, kind, failover, false, false, false, 3 << 20, Optional.of(7L)))));
    }

    private void report(NodeConditions conditions, Runnable reporting) {
        scenario.withNodeConditions(conditions, reporting);
    }

    private void detach(long withoutSlot, long withSlot) {
        report(NO_SLOTS, () -> scenario.reportDetached(B, 1, withoutSlot));
        report(CDC, () -> scenario.reportDetached(C, 1, withSlot));
    }

    /** The controller has no report of the failed primary, as after its own restart. */
    private void failAndDetach(long withoutSlot, long withSlot) {
        scenario.failPrimary().reports.remove(A);
        scenario.decide();
        detach(withoutSlot, withSlot);
    }

    private NodeId decidePrimary() {
        return scenario.decide().record().primaryState().primary();
    }

    private void assertCatchesUpAndIsPromoted() {
        assertThat(scenario.decide().commands())
                .containsExactly(new NodeCommand.Follow(C, scenario.record.fencingToken(), B));
        report(CDC, () -> scenario.reportFollowing(C, B, 1, 95));
        assertThat(scenario.decide().record().phase()).isEqualTo(FailoverPhase.FENCING);
        report(CDC, () -> scenario.reportFollowing(C, B, 1, 100));
        assertThat(scenario.decide().commands()).singleElement().isInstanceOf(NodeCommand.Detach.class);
        report(CDC, () -> scenario.reportDetached(C, 1, 100));
        assertThat(decidePrimary()).isEqualTo(C);
    }

    @Test
    void prefersStandbyWithSlotOverPriority() {
        scenario.setTraits(B, 10, false);
        assertThat(scenario.readiness().candidate()).contains(C);

        failAndDetach(100, 100);

        assertThat(decidePrimary()).isEqualTo(C);
    }

    @Test
    void standbyWithSlotCatchesUpBeforePromotion() {
        failAndDetach(100, 90);

        assertCatchesUpAndIsPromoted();
    }

    @Test
    void standbyWithSlotCatchesUpInAsyncDurability() {
        scenario = AsyncDecisionsTest.leased();
        NodeObservation leased = Objects.requireNonNull(scenario.reports.get(A));
        report(CDC, () -> scenario.reportPrimary(A, 1, 100, SyncQuorum.NONE));
        scenario.decide();
        scenario.reports.put(A, leased);
        scenario.failPrimary().decide();
        scenario.decide();
        scenario.advanceClock(Duration.ofSeconds(11));
        detach(100, 90);

        assertCatchesUpAndIsPromoted();
    }

    @Test
    void promotesStandbyWithoutSlotIfCatchUpTakesTooLong() {
        failAndDetach(100, 90);
        scenario.decide();
        report(CDC, () -> scenario.reportFollowing(C, B, 1, 95));
        scenario.advanceClock(FENCE.dividedBy(2));

        assertThat(decidePrimary()).isEqualTo(B);
    }

    @Test
    void neverPromotesStandbyWithSlotThatLacksAcknowledgedWrites() {
        failAndDetach(100, 90);
        scenario.decide();
        scenario.markUnreachable(B);
        assertThat(scenario.decide().commands()).hasAtLeastOneElementOfType(NodeCommand.Detach.class);
        report(CDC, () -> scenario.reportDetached(C, 1, 95));
        scenario.advanceClock(FENCE.dividedBy(2));

        assertThat(decidePrimary()).isEqualTo(A);
    }

    private Optional<Rejection> switchOver(Optional<NodeId> target, boolean force) {
        scenario.request = Optional.of(new OperatorRequest.Switchover(1, "alice", target, "", Optional.empty(), force));
        return scenario.decide().rejection();
    }

    @Test
    void rejectsSwitchoverThatLosesSlotUnlessForced() {
        assertThat(switchOver(Optional.of(B), false)).get().satisfies(rejection -> {
            assertThat(rejection.code()).isEqualTo(Rejection.Code.SLOTS_NOT_SYNCHRONIZED);
            assertThat(rejection.reason()).contains("b lacks", "cdc", "force=true");
        });
        assertThat(switchOver(Optional.of(B), true)).isEmpty();
    }

    @Test
    void switchoverWithoutTargetPreparesStandbyWithSlot() {
        assertThat(switchOver(Optional.empty(), false)).isEmpty();

        assertThat(scenario.decide().commands())
                .filteredOn(NodeCommand.Prepare.class::isInstance)
                .extracting(NodeCommand::node)
                .containsExactly(C);
    }

    @Test
    void unreadableSlotsAreNeitherPresentNorAbsent() {
        scenario.reportPrimary(A, 1, 100, ANY_1);
        scenario.reportFollowing(C, A, 1, 100);

        assertThat(scenario.decide().record().failoverSlots().names()).containsExactly("cdc");
        assertThat(scenario.readiness().candidate()).contains(C);
        assertThat(switchOver(Optional.empty(), false).map(Rejection::reason))
                .get()
                .asString()
                .contains("c has not reported its slots");
    }

    private List<EventType> promoteStandbyWithoutSlot() {
        scenario.setTraits(C, 0, true);
        failAndDetach(100, 100);
        scenario.decide();
        scenario.verdict = HealthStatus.HEALTHY;
        reportNewPrimary(NO_SLOTS);
        return scenario.decide().events().stream().map(FailoverEvent::type).toList();
    }

    private void reportNewPrimary(NodeConditions conditions) {
        report(
                conditions,
                () -> scenario.reportPrimary(
                        B, 2, 110, scenario.record.primaryState().desired()));
    }

    @Test
    void alertsOnLostSlotUntilItExistsAgain() {
        assertThat(promoteStandbyWithoutSlot()).contains(EventType.REPLICATION_SLOT_LOST);
        scenario.decide();
        assertThat(scenario.readiness().conditions())
                .extracting(Condition::type)
                .contains(ConditionType.FAILOVER_SLOTS_MISSING);
        assertThat(alerts(AlertType.REPLICATION_SLOT_LOST))
                .singleElement()
                .asString()
                .endsWith("cdc.");

        reportNewPrimary(CDC);
        scenario.decide();

        assertThat(alerts(AlertType.REPLICATION_SLOT_LOST)).isEmpty();
    }

    @Test
    void operatorAcknowledgesLostSlot() {
        promoteStandbyWithoutSlot();
        scenario.request = Optional.of(new OperatorRequest.AcknowledgeFlapping(2, "alice", Optional.empty()));

        assertThat(scenario.decide().record().failoverSlots().lost()).isEmpty();
    }

    @Test
    void droppedSlotAndTableSynchronizationSlotAreNotTracked() {
        report(failoverSlot("pg_16390_sync_16384_7431"), () -> scenario.reportPrimary(A, 1, 100, ANY_1));

        assertThat(scenario.decide().record().failoverSlots()).isEqualTo(FailoverSlots.NONE);
    }

    @Test
    void warnsOfPhysicalSlotsOfOtherClients() {
        report(slot("barman", Kind.PHYSICAL, false), () -> scenario.reportPrimary(A, 1, 100, ANY_1));
        scenario.request = Optional.of(new OperatorRequest.Switchover(1, "alice", Optional.empty(), ""));

        assertThat(new FailoverDecider().warnings(scenario.snapshot()))
                .singleElement()
                .asString()
                .endsWith(": barman");
        assertThat(alerts(AlertType.REPLICATION_SLOT_LAG))
                .contains("The inactive replication slot barman on node a retains 3 MiB of WAL.");
    }

    @Test
    void exportsSlotsOnlyWhileTheyAreKnown() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        FailoverMetrics metrics = new FailoverMetrics(
                registry,
                new InMemoryClusterStateStore(() -> scenario.now),
                new AvailabilityRecorder(new InMemoryAvailabilityHistory()));
        metrics.updateSignals(observation());
        assertThat(registry.get("holdfast.replication.slot.retained")
                        .tags("node", "c", "slot", "cdc")
                        .gauge()
                        .value())
                .isEqualTo(3 << 20);

        scenario.markUnreachable(C);
        metrics.updateSignals(observation());
        assertThat(registry.find("holdfast.replication.slot.xmin.age").gauges())
                .extracting(gauge -> gauge.getId().getTag("node"))
                .containsExactly("a");

        metrics.remove(observation().snapshot().cluster().id());
        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void dropsNoStandbySlotIfNodesAreNotListed() {
        scenario.reportMaintenance(
                A,
                new NodeObservation.MaintenanceState(
                        Optional.empty(), Optional.empty(), Optional.empty(), Set.of("holdfast_d")));
        assertThat(scenario.decide().commands()).hasAtLeastOneElementOfType(NodeCommand.DropSlots.class);

        scenario.members.clear();

        assertThat(scenario.decide().commands()).noneMatch(NodeCommand.DropSlots.class::isInstance);
    }

    private FailoverSignals observation() {
        ClusterState.ClusterSnapshot cluster = ClusterState.ClusterSnapshot.of(
                StoreFixtures.cluster("db"),
                scenario.members.stream()
                        .map(member -> StoreFixtures.node(member.id().value(), "db", "eu", "a"))
                        .toList(),
                List.of(),
                Optional.empty());
        return new FailoverSignals(cluster, scenario.readiness(), scenario.reports, Map.of());
    }

    private List<String> alerts(AlertType rule) {
        return observation().toSignals().stream()
                .filter(signal -> signal.rule() == rule && signal.value() > 0)
                .map(Signal::summary)
                .toList();
    }
}
