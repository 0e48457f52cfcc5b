package dev.holdfast.failover.drplan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.drill.DrillMetrics;
import dev.holdfast.failover.drill.DrillReports;
import dev.holdfast.failover.drill.DrillSchedules;
import dev.holdfast.failover.drill.decision.DrillReport;
import dev.holdfast.failover.drill.decision.DrillReport.State;
import dev.holdfast.failover.drill.decision.DrillReport.Verdict;
import dev.holdfast.failover.drplan.decision.RoutingControlState;
import dev.holdfast.failover.drplan.model.DrEvent;
import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.drplan.model.DrPlanId;
import dev.holdfast.failover.drplan.model.DrillMode;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.recovery.VerificationReport;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.platform.operation.OperationScheduler;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrillTest extends DrPlanTestBase {

    private static final RoutingControlState HALF = new RoutingControlState(ControlState.ON, 50);

    private static final String ROUTE_AND_APPROVE = """
            - {id: route, routingControl: {control: eu, state: "OFF"}}
            - {id: approve, approval: {message: Continue?}}
            """;

    private static final String PROMOTE_AND_APPROVE = """
            - {id: promote, switchover: {cluster: db}}
            - {id: approve, approval: {message: Continue?}}
            """;

    private DrillReport report(OperationId id) {
        finish(id);
        return store.read(view -> DrillReports.require(view, id));
    }

    private OperationId drillUntilApproval(String steps) {
        OperationId id = drill(declareSteps(steps), DrillMode.LIVE);
        awaitStep(id, "approve", StepState.RUNNING);
        return id;
    }

    private void verified(Duration restoreDuration, Duration archiveAge) {
        Instant now = clusters.now();
        verification = Optional.of(new VerificationReport(
                now,
                Optional.of("F1"),
                Optional.of(restoreDuration),
                restoreDuration,
                Optional.empty(),
                Optional.of(now.minus(archiveAge)),
                List.of(),
                List.of(),
                List.of()));
    }

    @Test
    void liveDrillMeasuresObjectivesAndRestoresPreviousState() {
        region.setControl("eu", HALF, "operator");
        region.nodes = 0;
        OperationId id = drill(declareSteps("""
                - {id: grow, scale: {application: shop, region: us, nodes: 1}}
                - {id: promote, switchover: {cluster: db}}
                - {id: reduce, routingControl: {control: eu, state: "ON", share: 10}}
                - {id: route, routingControl: {control: eu, state: "OFF"}}
                """), DrillMode.LIVE);

        DrillReport report = report(id);

        assertThat(report.state()).isEqualTo(State.SUCCEEDED);
        assertThat(region.changes)
                .containsExactly("scale 1", "eu ON at 10%", "eu OFF", "eu ON at 10%", "eu ON at 50%", "scale 0");
        assertThat(report.rto().verdict()).isEqualTo(Verdict.MET);
        assertThat(report.rpo().verdict()).isEqualTo(Verdict.MET);
        assertThat(report.rpo().measured()).hasValue(Duration.ZERO);
        assertThat(report.notes())
                .containsExactly("Step promote moved the primary of cluster db. The drill does not move it back.");
    }

    @Test
    void undoesRoutingWhenControllerIsReplacedAfterEveryDecision() {
        OperationId id = drillUntilApproval(ROUTE_AND_APPROVE);
        cancel(id);

        runUntil(() -> {
            replaceEngine();
            return operation(id).state().isFinal();
        });

        assertThat(report(id).state()).isEqualTo(State.CANCELLED);
        assertThat(report(id).rto().verdict()).isEqualTo(Verdict.INCONCLUSIVE);
        assertThat(region.changes).containsExactly("eu OFF", "eu ON");
    }

    @Test
    void undoesRoutingAfterFailedStep() {
        region.hookStatus = 400;
        OperationId id = drill(declareSteps("""
                - {id: route, routingControl: {control: eu, state: "OFF"}}
                - {id: notify, http: {url: "HOOK"}}
                - {id: never, scale: {application: shop, region: us, nodes: 3}}
                """), DrillMode.LIVE);

        assertThat(report(id).state()).isEqualTo(State.FAILED);
        assertThat(region.changes).containsExactly("eu OFF", "eu ON");
    }

    @Test
    void keepsLaterChangeOfOperator() {
        OperationId id = drillUntilApproval(ROUTE_AND_APPROVE);
        region.setControl("eu", HALF, "operator");
        region.setControl("eu", OFF, "a real fire");
        confirm(id);

        finish(id);

        assertThat(region.changes).containsExactly("eu OFF");
        assertThat(step(id, "undo:route").detail()).contains("left as it is");
    }

    @Test
    void reportsRollbackThatFailed() {
        OperationId id = drillUntilApproval(ROUTE_AND_APPROVE);
        region.rejectsControls = true;
        confirm(id);

        runUntil(() -> {
            clusters.advanceClock(Duration.ofSeconds(5));
            return operation(id).state().isFinal();
        });

        assertThat(report(id).state()).isEqualTo(State.FAILED);
        assertThat(report(id).notes()).containsExactly("Step route was not undone; undo it by hand.");
    }

    @Test
    void abortsWhenErrorsExceedLimit() {
        traffic = traffic(1_000, 900);
        OperationId id = drillUntilApproval(ROUTE_AND_APPROVE);
        traffic = traffic(1_100, 905);
        IntStream.range(0, 3).forEach(_ -> tick());
        assertThat(step(id, "drill:guard").state()).isEqualTo(StepState.RUNNING);

        traffic = traffic(1_101, 906);
        DrillReport report = report(id);

        assertThat(report.state()).isEqualTo(State.ABORTED);
        assertThat(report.outcome().orElseThrow()).contains("6 of the last 101 responses of cluster shop");
        assertThat(region.changes).containsExactly("eu OFF", "eu ON");
    }

    @Test
    void abortsWhenGatewayStopsReporting() {
        OperationId id = drillUntilApproval(ROUTE_AND_APPROVE);
        traffic = null;
        clusters.advanceClock(Duration.ofSeconds(31));

        assertThat(report(id).outcome().orElseThrow()).contains("The error rate is unknown");
        assertThat(region.control("eu").state()).isEqualTo(ControlState.ON);
    }

    @Test
    void abortsWhenClusterLosesLastServingNode() {
        OperationId id = drillUntilApproval(ROUTE_AND_APPROVE);
        setHealth("shop-us", HealthStatus.UNHEALTHY);

        assertThat(report(id).outcome().orElseThrow()).contains("Cluster shop has no serving node left");
        assertThat(region.control("eu").state()).isEqualTo(ControlState.ON);
    }

    @ParameterizedTest
    @CsvSource({"succeeded, failback", "canceled, eu ON", "draining, abort"})
    void undoesEvacuation(String ending, String undo) {
        OperationId id = drill(declareSteps("""
                - {id: leave, evacuation: {region: eu}}
                - {id: approve, approval: {message: Continue?}}
                """), DrillMode.LIVE);
        runUntil(() -> region.phase.equals("DRAINING"));
        if (!ending.equals("draining")) {
            region.setControl("eu", OFF, "evacuation");
            region.phase = "EVACUATED";
            awaitStep(id, "approve", StepState.RUNNING);
        }
        if (ending.equals("succeeded")) {
            confirm(id);
            runUntil(() -> region.phase.equals("FAILING_BACK"));
            region.setControl("eu", RoutingControlState.ON, "failback");
            region.phase = "ENDED";
        } else {
            cancel(id);
        }

        finish(id);

        assertThat(region.changes).containsExactly("evacuations", undo);
        assertThat(step(id, "undo:leave").detail()).contains("eu is ON, as before");
    }

    @Test
    void doesNotStartDuringIncident() {
        DrPlan plan = declareSteps(ROUTE_AND_APPROVE);
        setHealth("shop-eu", HealthStatus.UNHEALTHY);
        assertThatThrownBy(() -> drill(plan, DrillMode.LIVE)).hasMessageContaining("node shop-eu is UNHEALTHY");

        setHealth("shop-eu", HealthStatus.HEALTHY);
        region.regionFailed = true;
        DrillReport report = report(drill(plan, DrillMode.LIVE));

        assertThat(report.state()).isEqualTo(State.ABORTED);
        assertThat(report.outcome().orElseThrow()).contains("region eu has failed");
        assertThat(report.rto().measured()).isEmpty();
        assertThat(region.changes).isEmpty();
    }

    @Test
    void doesNotStartWhileAnApplicationOutsideThePlanIsDown() {
        DrPlan plan = declareSteps(PROMOTE_AND_APPROVE);
        setShopHealth(HealthStatus.UNHEALTHY);

        assertThatThrownBy(() -> drill(plan, DrillMode.LIVE)).hasMessageContaining("cluster shop is down");
    }

    @ParameterizedTest
    @CsvSource({"HEALTHY, SUCCEEDED, MET", "UNHEALTHY, FAILED, INCONCLUSIVE"})
    void passesOnlyIfApplicationsRecoverByTheEndOfTheHold(HealthStatus atEnd, State state, Verdict rto) {
        OperationId id = drillUntilApproval(PROMOTE_AND_APPROVE);
        setShopHealth(HealthStatus.UNHEALTHY);
        IntStream.range(0, 3).forEach(_ -> tick());
        setShopHealth(atEnd);
        confirm(id);

        DrillReport report = report(id);

        assertThat(report.state()).isEqualTo(state);
        assertThat(report.rto().verdict()).isEqualTo(rto);
    }

    @Test
    void ignoresAnApplicationThatIsOutOfService() {
        setShopHealth(HealthStatus.UNHEALTHY);
        store.change(change -> {
            ClusterId shop = new ClusterId("shop");
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(shop));
            change.nodesOf(shop).forEach(node -> change.put(node.transitionTo(AdminState.MAINTENANCE)));
            return shop;
        });
        OperationId id = drillUntilApproval(PROMOTE_AND_APPROVE);
        traffic = traffic(1_000, 1_000);
        confirm(id);

        assertThat(report(id).state()).isEqualTo(State.SUCCEEDED);
    }

    private void setShopHealth(HealthStatus status) {
        setHealth("shop-eu", status);
        setHealth("shop-us", status);
    }

    @Test
    void liveDrillsAndExecutionsExcludeEachOther() {
        DrPlan plan = declareSteps(ROUTE_AND_APPROVE);
        OperationId drill = drill(plan, DrillMode.LIVE);
        DrPlan other = new DrPlan(new DrPlanId("other"), plan.declaration(), plan.version());
        assertThatThrownBy(() -> execute(other)).hasMessageContaining(drill.toString());

        cancel(drill);
        finish(drill);
        execute(other);

        assertThatThrownBy(() -> drill(plan, DrillMode.LIVE)).hasMessageContaining("DR plan other is being executed");
    }

    @Test
    void rejectsLiveFailoverThatCouldLoseWrites() {
        clusters.declareAsync(db);
        DrPlan plan = declareSteps("- {id: promote, failover: {cluster: db}}");

        assertThatThrownBy(() -> drill(plan, DrillMode.LIVE)).hasMessageContaining("async durability");
    }

    @Test
    void promotionWithoutEffectProvesNoObjective() {
        DrillReport report =
                report(drill(declareSteps("- {id: promote, switchover: {cluster: db, region: eu}}"), DrillMode.LIVE));

        assertThat(report.state()).isEqualTo(State.SUCCEEDED);
        assertThat(List.of(report.rto().verdict(), report.rpo().verdict())).containsOnly(Verdict.INCONCLUSIVE);
        assertThat(report.notes()).isEmpty();
    }

    @Test
    void failedPromotionIsNotReportedAsMovedPrimary() {
        OperationId id = drillUntilApproval("""
                - {id: approve, approval: {message: Continue?}}
                - {id: promote, switchover: {cluster: db}}
                """);
        clusters.agent(db, "b").crash();
        clusters.agent(db, "c").crash();
        confirm(id);
        runUntil(() -> {
            clusters.advanceClock(Duration.ofSeconds(5));
            return operation(id).state().isFinal();
        });

        assertThat(report(id).notes())
                .containsExactly("Step promote did not complete. Check which node is the primary of cluster db.");
    }

    @Test
    void dryRunChecksEveryStepAndChangesNothing() {
        declareBackups();
        setHealth("shop-us", HealthStatus.UNHEALTHY);
        DrillReport report = report(drill(declareSteps("""
                - {id: route, routingControl: {control: eu, state: "OFF"}}
                - {id: promote, switchover: {cluster: db}}
                - {id: notify, http: {url: "HOOK"}}
                - {id: restore, restore: {cluster: db, confirm: db}}
                """), DrillMode.DRY_RUN));

        assertThat(report.steps())
                .extracting(DrillReport.Step::state)
                .containsExactly(StepState.FAILED, StepState.SUCCEEDED, StepState.SUCCEEDED, StepState.SUCCEEDED);
        assertThat(List.of(report.rto().verdict(), report.rpo().verdict())).containsOnly(Verdict.INCONCLUSIVE);
        assertThat(List.of(region.changes, region.hookCalls, restoreTypes)).allMatch(Collection::isEmpty);
        assertThat(clusters.epoch(db)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"SCRATCH, 60, 30, INCONCLUSIVE, MET", "SCRATCH, 601, 61, MISSED, MISSED", "LIVE, 1, 30, MET, MET"})
    void restoresOnlyIntoScratch(DrillMode mode, int restoreSeconds, int archiveAge, Verdict rto, Verdict rpo) {
        declareBackups();
        verified(Duration.ofSeconds(restoreSeconds), Duration.ofSeconds(archiveAge));
        OperationId id = drill(declareSteps("""
                - {id: restore, restore: {cluster: db, confirm: db}}
                - {id: route, routingControl: {control: eu, state: "OFF"}}
                """), mode);

        completeChild();
        DrillReport report = report(id);

        assertThat(restoreTypes).containsExactly("VERIFICATION");
        assertThat(region.changes).hasSize(mode == DrillMode.LIVE ? 2 : 0);
        assertThat(List.of(report.rto().verdict(), report.rpo().verdict())).containsExactly(rto, rpo);
        assertThat(report.rpo().measured()).hasValue(Duration.ofSeconds(archiveAge));
    }

    @ParameterizedTest
    @CsvSource({"DRY_RUN, 1", "SCRATCH, 0"})
    void reportOutlivesOperationAndIsExported(DrillMode mode, int passed) {
        DrillReport report = report(drill(declareSteps("- {id: pause, wait: 1h}"), mode));
        clusters.advanceClock(Duration.ofDays(2));
        store.prune(Duration.ofDays(1), Duration.ofDays(1), Duration.ofDays(1));
        runtime()
                .newController(
                        new ControllerOptions("drill-metrics", 1, Duration.ofDays(1), Duration.ofSeconds(1)),
                        new DrillMetrics(store, plans, meters))
                .runOnce();

        assertThatThrownBy(() -> operation(report.id())).isInstanceOf(ProblemException.class);
        assertThat(store.<DrillReport>read(view -> DrillReports.require(view, report.id())))
                .isEqualTo(report);
        assertThat(meters.get("holdfast.drill.last.passed").gauge().value()).isEqualTo(passed);
        assertThat(meters.get("holdfast.drill.last.rto").gauge().value()).isNaN();
    }

    @Test
    void scheduleStartsDrillsAndSkipsThoseDuringIncidentsOrTooLate() {
        declare("""
                objectives: {rto: 10m, rpo: 1m}
                drills: {hold: 0s, schedules: [{mode: LIVE, cron: "* * * * *"}]}
                steps: [{id: route, routingControl: {control: eu, state: "OFF"}}]
                """);
        Controller<String> scheduler = runtime()
                .newController(
                        new ControllerOptions("drill-schedules", 1, Duration.ofDays(1), Duration.ofSeconds(1)),
                        new OperationScheduler(
                                new ControllerOptions("schedules", 1), store, new DrillSchedules(plans)));
        scheduler.runOnce();

        clusters.advanceClock(Duration.ofHours(1));
        scheduler.runOnce();
        setHealth("shop-eu", HealthStatus.UNHEALTHY);
        clusters.advanceClock(Duration.ofMinutes(1));
        scheduler.runOnce();
        setHealth("shop-eu", HealthStatus.HEALTHY);
        clusters.advanceClock(Duration.ofMinutes(1));
        scheduler.runOnce();

        assertThat(messages(DrEvent.DRILL_SKIPPED))
                .satisfiesExactly(
                        late -> assertThat(late).contains("could not start within 10m"),
                        incident -> assertThat(incident).contains("node shop-eu is UNHEALTHY"));
        List<DrillReport> drills = store.read(view -> DrillReports.list(view, Optional.of(PLAN)));
        assertThat(drills).hasSize(1);
        assertThat(report(drills.getFirst().id()).state()).isEqualTo(State.SUCCEEDED);
    }
}
