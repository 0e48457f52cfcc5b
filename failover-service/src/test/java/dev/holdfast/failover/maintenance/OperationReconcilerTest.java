package dev.holdfast.failover.maintenance;

import static dev.holdfast.failover.maintenance.SimulatedCluster.node;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.maintenance.decision.OperationSpec;
import dev.holdfast.failover.maintenance.decision.OperationType;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.http.HttpStatus;

class OperationReconcilerTest {

    private static final Duration TIMEOUT = Duration.ofMinutes(10);

    @Test
    void completesDrainWhenInFlightRequestsFinish() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        simulation.process(1).outstanding = 2;
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = simulation.start(OperationSpecs.onNode(OperationType.DRAIN, node(1)));
        reconciler.runOnce();
        simulation.tick();
        reconciler.runOnce();
        assertThat(simulation.operation(id).state()).isEqualTo(OperationState.RUNNING);
        assertThat(simulation.adminState(1)).isEqualTo(AdminState.DRAINING);
        simulation.process(1).outstanding = 0;
        Operation ended = simulation.runUntilFinished(reconciler, id, Duration.ofSeconds(5));
        assertThat(ended.state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(ended.outcome()).hasValue("All 1 gateways report no in-flight requests to node-1.");
        assertThat(simulation.journal().stream().map(event -> event.entry().type()))
                .containsSubsequence(
                        EventType.OPERATION_STARTED,
                        EventType.NODE_ADMIN_STATE_CHANGED,
                        EventType.OPERATION_STEP_COMPLETED,
                        EventType.OPERATION_SUCCEEDED);
    }

    @Test
    void waitsForOpenConnectionsAndReportsRemainingCount() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        simulation.process(1).connections = 3;
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = simulation.start(OperationSpecs.onNode(OperationType.DRAIN, node(1)));
        reconciler.runOnce();
        simulation.tick();
        reconciler.runOnce();
        assertThat(simulation.operation(id).state()).isEqualTo(OperationState.RUNNING);

        Operation ended = simulation.runUntilFinished(reconciler, id, TIMEOUT);

        assertThat(ended.outcome().orElseThrow())
                .isEqualTo("After 10s, 3 connections are still open: " + SimulatedCluster.GATEWAY + " has 3.");
    }

    @Test
    void continuesAfterDrainTimeoutAndReportsRemainingRequests() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        simulation.process(1).outstanding = 2;
        OperationId id = simulation.start(OperationSpecs.onNode(OperationType.DRAIN, node(1)));
        Instant start = simulation.time.instant();
        Operation ended = simulation.runUntilFinished(simulation.newReconciler("a"), id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(ended.outcome().orElseThrow())
                .isEqualTo("After 10s, 2 requests are still in flight and may be interrupted: "
                        + SimulatedCluster.GATEWAY + " has 2.");
        assertThat(Duration.between(start, simulation.time.instant()))
                .isBetween(Duration.ofSeconds(10), Duration.ofSeconds(12));
    }

    @Test
    void maintenanceFailsIfAGatewayDoesNotConfirmTheDrain() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        simulation.gatewayDown = true;
        OperationId id = simulation.start(OperationSpecs.onNode(OperationType.MAINTENANCE, node(1)));
        Operation ended = simulation.runUntilFinished(simulation.newReconciler("a"), id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(step(ended, "await-idle", 1).detail())
                .contains("Cannot verify that node-1 is drained", SimulatedCluster.GATEWAY + " did not respond");
        assertThat(simulation.adminState(1)).isEqualTo(AdminState.DRAINING);
    }

    @Test
    void enablesNodeAndWaitsForTraffic() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        simulation.setAdminState(node(2), AdminState.MAINTENANCE);
        OperationId id = simulation.start(OperationSpecs.onNode(OperationType.ENABLE, node(2)));
        Operation ended = simulation.runUntilFinished(simulation.newReconciler("a"), id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(simulation.adminState(2)).isEqualTo(AdminState.ENABLED);
        assertThat(simulation.storedNode(2).synchronizedIn()).isPresent();
    }

    @Test
    void restartsEveryNodeOnceZoneByZone() {
        SimulatedCluster simulation = new SimulatedCluster(4, 2, true);
        OperationId id = simulation.start(OperationSpecs.rollingRestart(1));
        Operation ended = simulation.runUntilFinished(simulation.newReconciler("a"), id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(simulation.restarted).containsExactly(node(1), node(2), node(3), node(4));
        assertThat(ended.outcome()).hasValue("4 nodes were restarted one zone at a time and are serving traffic.");
    }

    @Test
    void restartsSeveralNodesOfAZoneTogether() {
        SimulatedCluster simulation = new SimulatedCluster(6, 2, true);
        OperationId id = simulation.start(OperationSpecs.rollingRestart(3));
        Instant start = simulation.time.instant();
        Operation ended = simulation.runUntilFinished(simulation.newReconciler("a"), id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(simulation.restarted).containsExactly(node(1), node(2), node(3), node(4), node(5), node(6));
        assertThat(Duration.between(start, simulation.time.instant())).isLessThan(Duration.ofSeconds(20));
    }

    @Test
    void stopsAtFirstUnrecoveredNodeAndLeavesItInMaintenance() {
        SimulatedCluster simulation = new SimulatedCluster(4, 2, true);
        simulation.process(2).failsToBoot = true;
        OperationId id = simulation.start(OperationSpecs.rollingRestart(1));
        Operation ended = simulation.runUntilFinished(simulation.newReconciler("a"), id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(simulation.restarted).containsExactly(node(1), node(2));
        assertThat(simulation.adminState(2)).isEqualTo(AdminState.MAINTENANCE);
        assertThat(simulation.adminState(3)).isEqualTo(AdminState.ENABLED);
        assertThat(ended.outcome().orElseThrow())
                .contains("await-healthy of node-2 failed")
                .contains("REFUSED connection refused")
                .contains("`holdfast enable node-2`")
                .contains("Unchanged: node-3, node-4.");
        assertThat(step(ended, "await-peers", 3).state()).isEqualTo(StepState.SKIPPED);
    }

    @Test
    void enablesOtherNodesWhenOneOfSeveralFails() {
        SimulatedCluster simulation = new SimulatedCluster(4, 2, true);
        simulation.process(1).failsToBoot = true;
        OperationId id = simulation.start(OperationSpecs.rollingRestart(2));
        Operation ended = simulation.runUntilFinished(simulation.newReconciler("a"), id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(simulation.adminState(1)).isEqualTo(AdminState.MAINTENANCE);
        assertThat(simulation.adminState(2)).isEqualTo(AdminState.ENABLED);
        assertThat(simulation.restarted).containsExactly(node(1), node(2));
    }

    @Test
    void withdrawsNodeThatPassesChecksButReceivesNoTraffic() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        simulation.healthFrozen = true;
        OperationId id = simulation.start(OperationSpecs.rollingRestart(1));
        Operation ended = simulation.runUntilFinished(simulation.newReconciler("a"), id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(simulation.adminState(1)).isEqualTo(AdminState.MAINTENANCE);
        assertThat(step(ended, "await-traffic", 1).detail()).contains("SYNCHRONIZING");
        assertThat(step(ended, "withdraw", 1).state()).isEqualTo(StepState.SUCCEEDED);
    }

    @Test
    void restartsNodesThatAreDownBeforeTheOthers() {
        SimulatedCluster simulation = new SimulatedCluster(4, 2, true);
        simulation.process(4).down = true;
        simulation.updateVerdicts();
        OperationId id = simulation.start(OperationSpecs.rollingRestart(1));
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        reconciler.runOnce();
        simulation.process(4).down = false;
        Operation ended = simulation.runUntilFinished(reconciler, id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(simulation.restarted).containsExactly(node(4), node(1), node(2), node(3));
    }

    @Test
    void failsWithoutChangingNodeWhenPeersStayDown() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        OperationId id = simulation.start(OperationSpecs.rollingRestart(1));
        simulation.process(3).down = true;
        simulation.updateVerdicts();
        Operation ended = simulation.runUntilFinished(simulation.newReconciler("a"), id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(simulation.restarted).isEmpty();
        assertThat(ended.outcome().orElseThrow())
                .contains("Only 1 other nodes were serving traffic after 30s (2 required); node-1 was left unchanged.");
    }

    @Test
    void retriesRestartHookWithSameKeyUntilTimeout() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        simulation.hookFailureStatus = Optional.of(HttpStatus.SERVICE_UNAVAILABLE);
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = simulation.start(OperationSpecs.rollingRestart(1));
        Operation ended = simulation.runUntilFinished(reconciler, id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(step(ended, "restart", 1).detail())
                .contains("did not report within 40s that the old process exited: 503");
        assertThat(simulation.adminState(1)).isEqualTo(AdminState.MAINTENANCE);
    }

    @Test
    void ignoresHealthChecksPassedByOldProcess() {
        // The simulated cluster checks that each process exits while its node is out of service.
        SimulatedCluster simulation = new SimulatedCluster(4, 2, true);
        simulation.hookDelay = Duration.ofSeconds(15);
        Operation ended = simulation.runUntilFinished(
                simulation.newReconciler("a"), simulation.start(OperationSpecs.rollingRestart(1)), TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(simulation.restarted).containsExactly(node(1), node(2), node(3), node(4));
    }

    @Test
    void unfinishedRestartTimesOut() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        simulation.hookDelay = Duration.ofHours(1);
        Operation ended = simulation.runUntilFinished(
                simulation.newReconciler("a"), simulation.start(OperationSpecs.rollingRestart(1)), TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(step(ended, "restart", 1).detail()).contains("within 40s").contains("the restart is in progress");
        assertThat(simulation.adminState(1)).isEqualTo(AdminState.MAINTENANCE);
    }

    @Test
    void doesNotRetryAfterHookRejection() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        simulation.hookFailureStatus = Optional.of(HttpStatus.FORBIDDEN);
        Instant start = simulation.time.instant();
        Operation ended = simulation.runUntilFinished(
                simulation.newReconciler("a"), simulation.start(OperationSpecs.rollingRestart(1)), TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(Duration.between(start, simulation.time.instant())).isLessThan(Duration.ofSeconds(5));
    }

    @Test
    void waitsForOperatorWithoutRestartHook() {
        SimulatedCluster simulation = new SimulatedCluster(2, 1, false);
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = simulation.start(OperationSpecs.rollingRestart(1));
        for (int number = 1; number <= 2; number++) {
            reconcileUntil(simulation, reconciler, id, OperationState.WAITING_FOR_OPERATOR);
            assertThat(step(simulation.operation(id), "restart", number).detail())
                    .contains("`holdfast approve " + id + "`");
            simulation.confirm(id, "bob", Optional.of(node(number)));
        }
        assertThat(simulation.runUntilFinished(reconciler, id, TIMEOUT).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(simulation.journal())
                .anySatisfy(
                        event -> assertThat(event.entry().type()).isEqualTo(EventType.OPERATION_WAITING_FOR_OPERATOR))
                .anySatisfy(event -> assertThat(event.entry().actor()).isEqualTo("bob"));
    }

    @Test
    void ignoresConfirmationForAnotherNode() {
        SimulatedCluster simulation = new SimulatedCluster(2, 1, false);
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = simulation.start(OperationSpecs.rollingRestart(1));
        reconcileUntil(simulation, reconciler, id, OperationState.WAITING_FOR_OPERATOR);
        Operation before = simulation.operation(id);
        simulation.confirm(id, "bob", Optional.of(node(2)));
        assertThat(simulation.operation(id)).isEqualTo(before);
    }

    @Test
    void unconfirmedRestartTimesOut() {
        SimulatedCluster simulation = new SimulatedCluster(2, 1, false);
        Operation ended = simulation.runUntilFinished(
                simulation.newReconciler("a"), simulation.start(OperationSpecs.rollingRestart(1)), TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(ended.outcome().orElseThrow()).contains("No confirmation was received within 300s");
    }

    @ParameterizedTest
    @EnumSource(
            value = OperationType.class,
            names = {"DRAIN", "MAINTENANCE"})
    void canceledDrainEnablesNodeAgain(OperationType type) {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        simulation.process(1).outstanding = 1;
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = simulation.start(OperationSpecs.onNode(type, node(1)));
        reconciler.runOnce();
        simulation.tick();
        reconciler.runOnce();
        simulation.cancel(id, "bob");
        Operation ended = simulation.runUntilFinished(reconciler, id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.CANCELLED);
        assertThat(simulation.adminState(1)).isEqualTo(AdminState.ENABLED);
        assertThat(ended.outcome()).hasValue("Canceled on request. node-1 is ENABLED.");
    }

    @Test
    void canceledRollingRestartRestoresCurrentNode() {
        SimulatedCluster simulation = new SimulatedCluster(4, 2, true);
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = simulation.start(OperationSpecs.rollingRestart(1));
        while (simulation.restarted.isEmpty()) {
            reconciler.runOnce();
            simulation.tick();
        }
        simulation.cancel(id, "bob");
        Operation ended = simulation.runUntilFinished(reconciler, id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.CANCELLED);
        assertThat(simulation.restarted).containsExactly(node(1));
        assertThat(step(ended, "await-healthy", 1).state()).isEqualTo(StepState.SUCCEEDED);
        assertThat(simulation.adminState(1)).isEqualTo(AdminState.ENABLED);
        assertThat(ended.outcome().orElseThrow()).contains("Unchanged: node-2, node-3, node-4.");
    }

    @Test
    void cancelDuringManualRestartReliesOnHealthChecks() {
        SimulatedCluster simulation = new SimulatedCluster(2, 1, false);
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = simulation.start(OperationSpecs.rollingRestart(1));
        reconcileUntil(simulation, reconciler, id, OperationState.WAITING_FOR_OPERATOR);
        simulation.cancel(id, "bob");
        Operation ended = simulation.runUntilFinished(reconciler, id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.CANCELLED);
        assertThat(step(ended, "restart", 1).state()).isEqualTo(StepState.SKIPPED);
        assertThat(step(ended, "await-healthy", 1).state()).isEqualTo(StepState.SUCCEEDED);
        assertThat(simulation.adminState(1)).isEqualTo(AdminState.ENABLED);
    }

    @Test
    void failsWhenAdminStateIsChangedExternally() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        simulation.process(1).outstanding = 1;
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = simulation.start(OperationSpecs.onNode(OperationType.DRAIN, node(1)));
        reconciler.runOnce();
        simulation.tick();
        reconciler.runOnce();
        simulation.setAdminState(node(1), AdminState.ENABLED);
        Operation ended = simulation.runUntilFinished(reconciler, id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(ended.outcome().orElseThrow()).contains("Another user set node-1 to ENABLED");
        assertThat(simulation.adminState(1)).isEqualTo(AdminState.ENABLED);
    }

    @Test
    void doesNotRestartNodePutInMaintenanceExternally() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        OperationId id = simulation.start(OperationSpecs.rollingRestart(1, node(1)));
        simulation.setAdminState(node(1), AdminState.MAINTENANCE);
        Operation ended = simulation.runUntilFinished(simulation.newReconciler("a"), id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(ended.outcome().orElseThrow()).contains("Another user set node-1 to MAINTENANCE");
        assertThat(simulation.restarted).isEmpty();
        assertThat(simulation.adminState(1)).isEqualTo(AdminState.MAINTENANCE);
    }

    @Test
    void waitsForRegionServiceUntilTimeout() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        simulation.regionServiceDown = true;
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = simulation.start(OperationSpecs.onNode(OperationType.DRAIN, node(1)));
        for (int i = 0; i < 20; i++) {
            reconciler.runOnce();
            simulation.tick();
        }
        simulation.regionServiceDown = false;
        assertThat(simulation.runUntilFinished(reconciler, id, TIMEOUT).state()).isEqualTo(OperationState.SUCCEEDED);

        simulation.regionServiceDown = true;
        Operation ended = simulation.runUntilFinished(
                reconciler, simulation.start(OperationSpecs.onNode(OperationType.ENABLE, node(1))), TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(ended.outcome().orElseThrow())
                .contains("not stored within 20s")
                .contains("connection refused")
                .contains("node-1 is DRAINING");
    }

    @Test
    void waitsAgainForPeersThatFailBeforeDrainIsStored() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = startAndFailPeers(simulation, reconciler, OperationSpecs.onNode(OperationType.DRAIN, node(1)));
        for (int i = 0; i < 20; i++) {
            reconciler.runOnce();
            simulation.tick();
        }
        assertThat(simulation.adminState(1)).isEqualTo(AdminState.ENABLED);
        simulation.process(2).down = false;
        Operation ended = simulation.runUntilFinished(reconciler, id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(simulation.adminState(1)).isEqualTo(AdminState.DRAINING);
    }

    @Test
    void keepsLastServingNodeWhenPeersStayDown() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = startAndFailPeers(simulation, reconciler, OperationSpecs.rollingRestart(1));
        Operation ended = simulation.runUntilFinished(reconciler, id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(step(ended, "drain", 1).detail())
                .isEqualTo(
                        "Only 0 other nodes were serving traffic after 20s (2 required); node-1 was left unchanged.");
        assertThat(simulation.adminState(1)).isEqualTo(AdminState.ENABLED);
    }

    @Test
    void forcedOperationDrainsLastServingNode() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id =
                startAndFailPeers(simulation, reconciler, OperationSpecs.forcedOnNode(OperationType.DRAIN, node(1)));
        assertThat(simulation.runUntilFinished(reconciler, id, TIMEOUT).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(simulation.adminState(1)).isEqualTo(AdminState.DRAINING);
    }

    /** Starts the operation on node-1. All other nodes fail while a region-service outage delays the drain. */
    private static OperationId startAndFailPeers(
            SimulatedCluster simulation, Controller<OperationId> reconciler, OperationSpec spec) {
        OperationId id = simulation.start(spec);
        simulation.regionServiceDown = true;
        reconciler.runOnce();
        simulation.tick();
        assertThat(step(simulation.operation(id), "drain", 1).state()).isEqualTo(StepState.RUNNING);
        simulation.process(2).down = true;
        simulation.process(3).down = true;
        simulation.tick();
        simulation.regionServiceDown = false;
        return id;
    }

    @Test
    void doesNotWithdrawNodeThatRecoversLate() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        simulation.healthFrozen = true;
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = simulation.start(OperationSpecs.rollingRestart(1));
        while (simulation.operation(id).steps().stream()
                .noneMatch(step -> step.kind().equals("withdraw"))) {
            simulation.regionServiceDown =
                    step(simulation.operation(id), "await-traffic", 1).state() == StepState.RUNNING;
            reconciler.runOnce();
            simulation.tick();
        }
        simulation.healthFrozen = false;
        simulation.updateVerdicts();
        simulation.regionServiceDown = false;
        Operation ended = simulation.runUntilFinished(reconciler, id, TIMEOUT);
        assertThat(step(ended, "withdraw", 1).state()).isEqualTo(StepState.SKIPPED);
        assertThat(simulation.adminState(1)).isEqualTo(AdminState.ENABLED);
        assertThat(ended.outcome().orElseThrow()).contains("node-1 is ENABLED.");
    }

    @Test
    void resumesAfterHealthServiceOutage() {
        SimulatedCluster simulation = new SimulatedCluster(2, 1, true);
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = simulation.start(OperationSpecs.rollingRestart(1));
        simulation.healthServiceDown = true;
        for (int i = 0; i < 100; i++) {
            reconciler.runOnce();
            simulation.tick();
        }
        assertThat(step(simulation.operation(id), "await-healthy", 1).state()).isEqualTo(StepState.RUNNING);
        simulation.healthServiceDown = false;
        assertThat(simulation.runUntilFinished(reconciler, id, TIMEOUT).state()).isEqualTo(OperationState.SUCCEEDED);
    }

    @Test
    void longStoreOutageDoesNotTimeOutSteps() {
        SimulatedCluster simulation = new SimulatedCluster(2, 1, true);
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = simulation.start(OperationSpecs.rollingRestart(1));
        while (simulation.restarted.isEmpty()) {
            reconciler.runOnce();
            simulation.tick();
        }
        simulation.store.startOutage();
        for (int i = 0; i < 3; i++) {
            reconciler.runOnce();
            simulation.time.advance(Duration.ofMinutes(10));
        }
        simulation.store.endOutage();
        assertThat(simulation.runUntilFinished(reconciler, id, TIMEOUT).state()).isEqualTo(OperationState.SUCCEEDED);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void anotherReplicaResumesAfterCrashAtAnyStep(int maxUnavailable) {
        // Each reconciler crashes after its first stored change, and the next one waits for the lease to expire.
        SimulatedCluster simulation = new SimulatedCluster(4, 2, true);
        OperationId id = simulation.start(OperationSpecs.rollingRestart(maxUnavailable));
        int crashes = 0;
        while (!simulation.operation(id).state().isFinal()) {
            Controller<OperationId> reconciler = simulation.newReconciler("replica-" + crashes);
            var version = simulation.operation(id).version();
            int iterations = 0;
            while (simulation.operation(id).version().equals(version)) {
                reconciler.runOnce();
                simulation.tick();
                assertThat(++iterations).isLessThan(1_000);
            }
            crashes++;
        }
        assertThat(simulation.operation(id).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(crashes).isGreaterThan(10);
        assertThat(simulation.restarted).contains(node(1), node(2), node(3), node(4));
    }

    @Test
    void anotherReplicaTakesOverWithinOneLease() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        simulation.process(1).outstanding = 1;
        OperationId id = simulation.start(OperationSpecs.onNode(OperationType.DRAIN, node(1)));
        simulation.newReconciler("dies").runOnce();
        simulation.process(1).outstanding = 0;
        Instant crashedAt = simulation.time.instant();
        simulation.runUntilFinished(simulation.newReconciler("survivor"), id, TIMEOUT);
        assertThat(Duration.between(crashedAt, simulation.time.instant()))
                .isLessThanOrEqualTo(SimulatedCluster.LEASE_TIME_TO_LIVE.plusSeconds(2));
    }

    @Test
    void stoppingReplicaReleasesOperationsImmediately() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        Controller<OperationId> first = simulation.newReconciler("first");
        OperationId id = simulation.start(OperationSpecs.onNode(OperationType.DRAIN, node(1)));
        first.runOnce();
        first.stop();
        Instant stop = simulation.time.instant();
        simulation.runUntilFinished(simulation.newReconciler("second"), id, TIMEOUT);
        assertThat(Duration.between(stop, simulation.time.instant())).isLessThan(Duration.ofSeconds(1));
    }

    @Test
    void onlyLeaseHolderRunsOperation() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        Controller<OperationId> first = simulation.newReconciler("first");
        Controller<OperationId> second = simulation.newReconciler("second");
        OperationId id = simulation.start(OperationSpecs.rollingRestart(1));
        for (int i = 0; i < 500 && !simulation.operation(id).state().isFinal(); i++) {
            first.runOnce();
            second.runOnce();
            simulation.tick();
        }
        assertThat(simulation.operation(id).state()).isEqualTo(OperationState.SUCCEEDED);
        assertThat(simulation.restarted).containsExactly(node(1), node(2), node(3));
    }

    @Test
    void retriesUndecidableOperationWithBackoffThenAborts() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        OperationId id = simulation.start(OperationSpecs.onNode(OperationType.DRAIN, node(1)));
        simulation.setAdminState(node(1), AdminState.DRAINING);
        simulation.replaceSteps(id, List.of(unsupportedStep().running(simulation.time.instant(), false, "")));
        Instant start = simulation.time.instant();
        Operation ended = simulation.runUntilFinished(simulation.newReconciler("a"), id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.FAILED);
        assertThat(ended.outcome().orElseThrow())
                .contains("step kind levitate is not supported by this version")
                .contains("`holdfast enable node-1`");
        assertThat(Duration.between(start, simulation.time.instant()))
                .isBetween(Duration.ofMinutes(1), Duration.ofMinutes(4));
        assertThat(simulation
                        .runUntilFinished(
                                simulation.newReconciler("a"),
                                simulation.start(OperationSpecs.onNode(OperationType.ENABLE, node(1))),
                                TIMEOUT)
                        .state())
                .isEqualTo(OperationState.SUCCEEDED);
    }

    @Test
    void leavesUnsupportedOperationToAnotherReplica() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        OperationId id = simulation.start(OperationSpecs.onNode(OperationType.DRAIN, node(1)));
        List<OperationStep> steps = simulation.operation(id).steps();
        simulation.replaceSteps(id, List.of(unsupportedStep()));
        Controller<OperationId> old = simulation.newReconciler("old");
        old.runOnce();
        old.runOnce(); // Releases the lease.
        simulation.replaceSteps(id, steps);
        simulation.newReconciler("new").runOnce();
        assertThat(step(simulation.operation(id), "drain", 1).state()).isEqualTo(StepState.RUNNING);
    }

    @Test
    void countsOperationsStepsAndFailedHooks() {
        SimulatedCluster simulation = new SimulatedCluster(3, 1, true);
        simulation.hookFailureStatus = Optional.of(HttpStatus.FORBIDDEN);
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = simulation.start(OperationSpecs.rollingRestart(1));
        reconciler.runOnce();
        assertThat(simulation.meters.get("holdfast.operations.running").gauge().value())
                .isEqualTo(1);
        simulation.runUntilFinished(reconciler, id, TIMEOUT);
        reconciler.runOnce();
        assertThat(simulation.meters.get("holdfast.operations.running").gauge().value())
                .isZero();
        assertThat(simulation
                        .meters
                        .get("holdfast.operations")
                        .tags("type", "rolling_restart", "state", "failed")
                        .counter()
                        .count())
                .isEqualTo(1);
        assertThat(simulation
                        .meters
                        .get("holdfast.operations.restart.hook.failures")
                        .tag("outcome", "rejected")
                        .counter()
                        .count())
                .isEqualTo(1);
        assertThat(simulation
                        .meters
                        .get("holdfast.operations.step.duration")
                        .tags("step", "drain", "state", "succeeded")
                        .timer()
                        .count())
                .isEqualTo(1);
    }

    @Test
    @Tag("system")
    void rollingRestartScalesLinearlyWithNodeCount() {
        // With 40,000 steps, a quadratic algorithm would not finish.
        SimulatedCluster simulation = new SimulatedCluster(5_000, 5, true);
        Controller<OperationId> reconciler = simulation.newReconciler("a");
        OperationId id = simulation.start(OperationSpecs.rollingRestart(100));
        for (int i = 0; i < 50; i++) {
            reconciler.runOnce();
            simulation.tick();
        }
        assertThat(simulation.restarted).hasSizeGreaterThanOrEqualTo(100);
        simulation.cancel(id, "bob");
        Operation ended = simulation.runUntilFinished(reconciler, id, TIMEOUT);
        assertThat(ended.state()).isEqualTo(OperationState.CANCELLED);
        assertThat(ended.steps().stream().map(OperationStep::state))
                .hasSize(40_000)
                .containsOnly(StepState.SUCCEEDED, StepState.SKIPPED);
    }

    private static void reconcileUntil(
            SimulatedCluster simulation, Controller<OperationId> reconciler, OperationId id, OperationState state) {
        for (int i = 0; i < 1_000 && simulation.operation(id).state() != state; i++) {
            reconciler.runOnce();
            simulation.tick();
        }
        assertThat(simulation.operation(id).state()).isEqualTo(state);
    }

    private static OperationStep step(Operation operation, String kind, int number) {
        return operation.steps().stream()
                .filter(step -> step.kind().equals(kind) && step.node().equals(Optional.of(node(number))))
                .findFirst()
                .orElseThrow();
    }

    private static OperationStep unsupportedStep() {
        return OperationStep.pending("levitate/node-1", "levitate", Optional.of(node(1)), Map.of(), List.of());
    }
}
