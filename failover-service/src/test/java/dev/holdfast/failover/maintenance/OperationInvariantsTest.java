package dev.holdfast.failover.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.topology.AdminState;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.time.Duration;
import java.util.Optional;

/**
 * Runs rolling restarts while nodes, services, the gateway and reconcilers fail and recover at random.
 * {@link SimulatedCluster} checks that at most the allowed number of nodes, all in one zone, are out of service, that
 * no process exits while its node may have requests, and that enough other nodes remain in service.
 */
class OperationInvariantsTest {

    private static final Duration FAULT_PERIOD = Duration.ofMinutes(3);

    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    @SeededTest(seeds = 60)
    void maintainsInvariantsUnderRandomFaults(Generator random) {
        int nodes = random.between(2, 6);
        int maxUnavailable = random.between(1, 2);
        SimulatedCluster simulation = new SimulatedCluster(nodes, 2, random.nextInt(4) > 0);
        simulation.hookDelay = Duration.ofSeconds(random.nextInt(10));
        OperationId id = simulation.start(OperationSpecs.rollingRestart(Math.min(maxUnavailable, nodes - 1)));
        Controller<OperationId> reconciler = simulation.newReconciler("replica-0");
        int replicas = 1;
        for (Duration elapsed = Duration.ZERO;
                elapsed.compareTo(FAULT_PERIOD) < 0
                        && !simulation.operation(id).state().isFinal();
                elapsed = elapsed.plus(SimulatedCluster.TIMINGS.tickInterval())) {
            switch (random.nextInt(60)) {
                case 0 -> reconciler = simulation.newReconciler("replica-" + replicas++);
                case 1 -> simulation.regionServiceDown = random.nextBoolean();
                case 2 -> simulation.healthServiceDown = random.nextBoolean();
                case 3 -> simulation.gatewayDown = random.nextBoolean();
                case 4 -> simulation.process(1 + random.nextInt(nodes)).down = random.nextInt(3) == 0;
                case 5 -> simulation.process(1 + random.nextInt(nodes)).failsToBoot = random.nextInt(3) == 0;
                case 6, 7 -> simulation.confirm(id, "bob", Optional.empty());
                case 8 -> {
                    if (random.nextInt(5) == 0) {
                        simulation.cancel(id, "bob");
                    }
                }
                default -> {}
            }
            reconciler.runOnce();
            simulation.tick();
        }
        Operation ended = simulation.runUntilFinished(reconciler, id, TIMEOUT);
        assertOutcomeListsDisabledNodes(simulation, ended, nodes);
        reconciler.runOnce();
        simulation.tick();
        reconciler.runOnce();
        assertThat(simulation.operation(id)).isEqualTo(ended);
    }

    /** Asserts that the outcome names every node left out of service, and that only a failed operation leaves any. */
    private static void assertOutcomeListsDisabledNodes(SimulatedCluster simulation, Operation ended, int nodes) {
        for (int number = 1; number <= nodes; number++) {
            AdminState state = simulation.adminState(number);
            if (state != AdminState.ENABLED) {
                assertThat(ended.state()).isEqualTo(OperationState.FAILED);
                assertThat(ended.outcome().orElseThrow())
                        .contains(SimulatedCluster.node(number) + " is " + state)
                        .contains("`holdfast enable node-" + number + "`");
            }
        }
    }
}
