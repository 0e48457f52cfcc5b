package dev.holdfast.failover.drplan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.json.StoredFormat;
import dev.holdfast.failover.drill.decision.DrillReport;
import dev.holdfast.failover.drplan.decision.DrPlanValidator;
import dev.holdfast.failover.drplan.decision.PlanRun;
import dev.holdfast.failover.drplan.decision.RoutingControlState;
import dev.holdfast.failover.drplan.model.DrEvent;
import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.drplan.model.DrPlanReadiness;
import dev.holdfast.failover.drplan.model.DrPlanSpec;
import dev.holdfast.failover.drplan.model.RecordedReadiness;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.traffic.Limits;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrPlanExecutionTest extends DrPlanTestBase {

    private static final String PLAN_STEPS = """
            - {id: promote, switchover: {cluster: db}}
            - {id: approve, approval: {message: Is the database fine?}}
            - {id: notify, http: {url: "HOOK", authorization: Bearer s3cret}}
            - {id: route, routingControl: {control: eu/shop, state: "OFF"}}
            """;

    /** The switchover names no target, so a second one would move the primary again. */
    @ParameterizedTest
    @CsvSource({
        "promote, false", "promote, true",
        "approve, false", "approve, true",
        "notify, false", "notify, true",
        "route, false", "route, true"
    })
    void resumesAfterControllerIsKilledWithoutRepeatingEffects(String killedAt, boolean afterEffect) {
        Deque<Runnable> calls = new ArrayDeque<>();
        executor = calls::add;
        OperationId id = execute(declareSteps(PLAN_STEPS));
        Runnable applyEffects = () -> {
            while (!calls.isEmpty()) {
                calls.remove().run();
            }
            if (operation(id).state() == OperationState.WAITING_FOR_OPERATOR) {
                confirm(id);
            }
        };
        runUntil(() -> {
            boolean reached = step(id, killedAt).state() == StepState.RUNNING;
            if (!reached) {
                applyEffects.run();
            }
            return reached;
        });
        assertThat(calls).hasSize(killedAt.equals("approve") ? 0 : 1);

        if (afterEffect) {
            applyEffects.run();
        }
        calls.clear();
        replaceEngine();
        runUntil(() -> {
            applyEffects.run();
            return operation(id).state().isFinal();
        });

        assertThat(operation(id).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(operation(id).steps()).allMatch(step -> step.attempts() == 1);
        assertThat(messages(EventType.FAILOVER_STARTED)).hasSize(1);
        assertThat(clusters.epoch(db)).isEqualTo(2);
        assertThat(messages(EventType.OPERATION_WAITING_FOR_OPERATOR)).hasSize(1);
        assertThat(region.changes).containsExactly("eu/shop OFF");
        // Only the receiver can know whether the first request arrived, so it gets the same key again.
        assertThat(region.hookCalls)
                .hasSize(killedAt.equals("notify") && afterEffect ? 2 : 1)
                .containsOnly(id + "/notify Bearer s3cret");
    }

    @Test
    void delayedRequestsOfKilledControllerHaveNoEffect() {
        List<Runnable> delayed = new ArrayList<>();
        OperationId id = execute(declareSteps("""
                - {id: promote, switchover: {cluster: db}}
                - {id: route, routingControl: {control: eu, state: "OFF"}}
                """));
        executor = call -> {
            delayed.add(call);
            call.run();
        };
        finish(id);
        runUntil(() -> clusters.isFullyRecovered(db));
        region.setControl("eu", RoutingControlState.ON, "operator");

        delayed.forEach(Runnable::run);

        assertThat(delayed).hasSize(2);
        assertThat(clusters.epoch(db)).isEqualTo(2);
        assertThat(region.control("eu").state()).isEqualTo(ControlState.ON);
    }

    @Test
    void doesNotSetControlAgainThatOperatorRevertedDuringTakeover() {
        OperationId id = execute(declareSteps("- {id: route, routingControl: {control: eu, state: \"OFF\"}}"));
        runUntil(() -> !region.changes.isEmpty());
        replaceEngine();
        region.setControl("eu", RoutingControlState.ON, "operator");

        assertThat(finish(id).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(region.control("eu").state()).isEqualTo(ControlState.ON);
    }

    @Test
    void retriesHttpCallWithSameKeyAndRecordsNoSecret() {
        region.hookStatus = 500;
        OperationId id = execute(declareSteps("""
                - {id: notify, retries: 1, http: {url: "HOOK", authorization: Bearer s3cret}}
                - {id: route, routingControl: {control: eu, state: "OFF"}}
                """));

        Operation ended = finish(id);

        assertThat(ended.outcome().orElseThrow()).contains("Step notify failed", "returned 500");
        assertThat(region.hookCalls).hasSize(2).containsOnly(id + "/notify Bearer s3cret");
        assertThat(region.changes).isEmpty();
        assertThat(ended + " " + journal()).doesNotContain("s3cret");
    }

    @Test
    void failsOverToTargetAndDoesNothingIfItIsAlreadyPrimary() {
        DrPlan plan = declareSteps("- {id: promote, failover: {cluster: db, target: db-c}}");

        assertThat(finish(execute(plan)).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(finish(execute(plan)).steps().getFirst().detail()).isEqualTo("db-c is already the primary of db.");
        assertThat(messages(EventType.FAILOVER_STARTED)).hasSize(1);
    }

    @Test
    void switchoverWaitsForFailoverSlotsUntilOperatorForcesIt() {
        rejection = Optional.of(new Rejection(Rejection.Code.SLOTS_NOT_SYNCHRONIZED, "db-b lacks slot cdc"));
        OperationId id = execute(declareSteps("- {id: promote, switchover: {cluster: db, target: db-b}}"));

        runUntil(() -> step(id, "promote").detail().contains("db-b lacks slot cdc"));
        assertThat(step(id, "promote").state()).isEqualTo(StepState.RUNNING);
        assertThat(step(id, "promote").detail()).contains("holdfast switchover db --to db-b --force");

        Optional<NodeId> target = Optional.of(new NodeId("db-b"));
        clusters.request(db, epoch -> new OperatorRequest.Switchover(epoch, "bob", target, "forced"));

        assertThat(finish(id).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(messages(EventType.FAILOVER_STARTED)).hasSize(1);
    }

    @Test
    void failsWithoutPromotionIfRegionHasNoStandby() {
        Operation ended = finish(execute(declareSteps("- {id: promote, switchover: {cluster: db, region: us}}")));

        assertThat(ended.outcome().orElseThrow()).contains("no healthy, eligible standby in region us");
        assertThat(clusters.epoch(db)).isEqualTo(1);
    }

    @Test
    void scalesWaitsEvacuatesAndRestoresInOrder() {
        OperationId id = execute(declareSteps("""
                - {id: grow, scale: {application: shop, region: us, nodes: 2}}
                - {id: settle, wait: 10s}
                - {id: leave, evacuation: {region: eu}}
                - {id: restore, restore: {cluster: db, confirm: db}}
                """));
        runUntil(() -> region.nodes == 2);
        replaceEngine();
        IntStream.range(0, 3).forEach(_ -> tick());
        assertThat(step(id, "grow").state()).isEqualTo(StepState.RUNNING);

        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.NODE_DECLARED));
            return change.put(StoreFixtures.node("shop-new", "shop", "us", "a").withSynchronizedIn(Optional.of(0L)));
        });
        setHealth("shop-new", HealthStatus.HEALTHY);
        awaitStep(id, "settle", StepState.RUNNING);
        clusters.advanceClock(Duration.ofSeconds(10));
        runUntil(() -> region.phase.equals("DRAINING"));
        replaceEngine();
        tick();
        region.remainingPrimaries = List.of("db");
        region.phase = "EVACUATED";
        int reads = region.evacuationReads.get();
        runUntil(() -> region.evacuationReads.get() > reads + 2);
        assertThat(step(id, "leave").state()).isEqualTo(StepState.RUNNING);
        assertThat(step(id, "leave").detail()).contains("Evacuation eu-1 is EVACUATED");
        region.remainingPrimaries = List.of();
        completeChild();

        assertThat(finish(id).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(region.changes).containsExactly("scale 2", "evacuations");
        assertThat(restoreTypes).containsExactly("RESTORE");
    }

    @Test
    void rejectsRestoreInPlaceWithoutConfirmation() {
        declareBackups();
        DrPlanSpec plan =
                declareSteps("- {id: restore, restore: {cluster: db}}").declaration();

        assertThatThrownBy(() -> store.read(view -> DrPlanValidator.validate(view, plan, Optional.empty())))
                .hasMessageContaining("steps[0].restore.confirm: must be \"db\"");
    }

    @Test
    void journalsAndExportsOnlyChangesOfReadiness() {
        declareBackups();
        declareSteps("""
                - {id: promote, switchover: {cluster: db, target: db-b}}
                - {id: route, routingControl: {control: eu, state: "OFF"}}
                - {id: restore, restore: {cluster: db, confirm: db}}
                """);
        Controller<ReadinessReconciler.Key> readiness = runtime()
                .newController(
                        new ControllerOptions("dr-plans", 1, Duration.ofDays(1), Duration.ofMillis(10)),
                        new ReadinessReconciler(store, plans, assessor, meters));

        readiness.runOnce();
        readiness.runOnce();
        backups = backupsOfAge(Duration.ofDays(3));
        readiness.runOnce();
        setHealth("shop-us", HealthStatus.UNHEALTHY);
        setHealth("db-b", HealthStatus.UNHEALTHY);
        readiness.runOnce();

        assertThat(messages(DrEvent.DR_PLAN_READINESS_CHANGED))
                .satisfiesExactly(
                        first -> assertThat(first).isEqualTo("DR plan lose-eu is READY."),
                        second -> assertThat(second).contains("is AT_RISK", "newest backup is 72h old"),
                        third -> assertThat(third)
                                .contains("lose-eu is NOT_READY", "would serve [shop]", "Cannot promote db-b"));
        assertThat(meters.get("holdfast.dr.plan.readiness")
                        .tags("plan", "lose-eu", "status", "not_ready")
                        .gauge()
                        .value())
                .isEqualTo(1);
    }

    @Test
    void readinessIsUnknownIfNothingCanBeChecked() {
        DrPlan plan = declareSteps("- {id: ask, approval: {message: Proceed}}");

        assertThat(assessor.assess(plan.declaration()).status()).isEqualTo(DrPlanReadiness.Status.UNKNOWN);
    }

    @Test
    void capacityIsUnknownWithoutTrafficReports() {
        DrPlan plan = declareSteps("- {id: leave, evacuation: {region: eu}}");
        assertThat(assessor.assess(plan.declaration()).status()).isEqualTo(DrPlanReadiness.Status.READY);

        store.change(change -> {
            Cluster shop = change.cluster(new ClusterId("shop")).orElseThrow();
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "declared a capacity"));
            Limits limits = HoldfastJson.jsonMapper().readValue("{\"nodeRate\": 100}", Limits.class);
            return change.put(
                    new Cluster(shop.id(), StoreFixtures.httpSpec(shop).withLimits(limits), shop.version()));
        });

        assertThat(assessor.assess(plan.declaration()).status()).isEqualTo(DrPlanReadiness.Status.UNKNOWN);
    }

    @Test
    void readinessIsUnknownWithoutRegionService() {
        DrPlan plan = declareSteps("- {id: leave, evacuation: {region: eu}}");
        region.close();

        assertThat(assessor.assess(plan.declaration()).status()).isEqualTo(DrPlanReadiness.Status.UNKNOWN);
    }

    @Test
    void pinsStoredFormats() {
        StoredFormat.verify(DrPlan.TYPE.kind(), DrPlan.class);
        StoredFormat.verify(RecordedReadiness.TYPE.kind(), RecordedReadiness.class);
        StoredFormat.verify(DrillReport.TYPE.kind(), DrillReport.class);
        StoredFormat.verify("dr-plan-run", PlanRun.class);
    }
}
