package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.primary.FaultInjectingReplica.Fault;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Crashes the controller or restarts the store at each step boundary in turn, and checks that the failover completes
 * exactly once. The recovery time is only printed; FailoverSimulationTest checks it against the documented limit.
 */
@Tag("system")
class StepBoundariesIT {

    private static final ClusterId DB = new ClusterId("db");
    private static final NodeId A = FakeClusters.node(DB, "a");

    /** The lease is shorter than the default. */
    private static final PrimaryTimings TIMINGS =
            new PrimaryTimings(Duration.ofMillis(20), Duration.ofMillis(500), Duration.ofMillis(20));

    private static final int PARALLEL_RUNS = 8;

    enum Trigger {
        PRIMARY_FAILURE {
            @Override
            void applyTo(FakeClusters clusters) {
                clusters.agent(A).crash();
                clusters.setVerdict(DB, A, HealthStatus.UNHEALTHY);
            }
        },
        SWITCHOVER {
            @Override
            void applyTo(FakeClusters clusters) {
                FailoverCommands.Outcome outcome = clusters.request(
                        DB, epoch -> new OperatorRequest.Switchover(epoch, "me", Optional.empty(), ""));
                assertThat(outcome.rejection()).isEmpty();
            }
        };

        abstract void applyTo(FakeClusters clusters);
    }

    @ParameterizedTest
    @EnumSource
    void anotherReplicaCompletesFailoverAfterCrash(Trigger trigger) throws Exception {
        runAtEachBoundary(trigger, Fault.CRASH);
    }

    @ParameterizedTest
    @EnumSource
    void completesFailoverAfterStoreRestart(Trigger trigger) throws Exception {
        runAtEachBoundary(trigger, Fault.STORE_RESTART);
    }

    /**
     * The result of one run.
     *
     * @param boundaries number of boundaries that the first controller passed
     * @param recoveryTime time from the fault until writes were verified; empty if they were verified before the fault
     */
    private record RunResult(int boundaries, Optional<Duration> recoveryTime) {}

    private static void runAtEachBoundary(Trigger trigger, Fault fault) throws Exception {
        int boundaries = run(trigger, Integer.MAX_VALUE, fault).boundaries();
        List<Future<RunResult>> runs = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(PARALLEL_RUNS)) {
            for (int boundary = 1; boundary <= boundaries; boundary++) {
                int faultBoundary = boundary;
                runs.add(threads.submit(() -> run(trigger, faultBoundary, fault)));
            }
        }
        int reached = 0;
        List<Duration> recoveryTimes = new ArrayList<>();
        for (int boundary = 1; boundary <= boundaries; boundary++) {
            RunResult result = runs.get(boundary - 1).get();
            reached += result.boundaries() >= boundary ? 1 : 0;
            result.recoveryTime().ifPresent(recoveryTimes::add);
        }
        assertThat(reached).as("boundaries at which a fault was injected").isGreaterThan(10);
        assertThat(recoveryTimes)
                .as("faults injected before writes were verified")
                .hasSizeGreaterThan(5);
        System.out.printf(
                "%s, %s at %d boundaries: writes verified after %d to %d ms%n",
                trigger,
                fault,
                recoveryTimes.size(),
                Collections.min(recoveryTimes).toMillis(),
                Collections.max(recoveryTimes).toMillis());
    }

    private static RunResult run(Trigger trigger, int faultBoundary, Fault fault) {
        SimulatedStoreRestart restart = new SimulatedStoreRestart();
        FakeClusters clusters = new FakeClusters();
        clusters.declare(DB.value());
        // Longer than the test waits, so that no timeout can restart a failover or hide one that is stuck.
        clusters.setPhaseTimeouts(DB, Duration.ofMinutes(1));
        try (FaultInjectingReplica first = new FaultInjectingReplica(clusters, "first", TIMINGS, restart)) {
            clusters.await(DB, () -> clusters.isFullyRecovered(DB));
            first.injectFaultAt(faultBoundary, fault);
            try (FaultInjectingReplica _ = new FaultInjectingReplica(clusters, "second", TIMINGS, restart)) {
                long before = clusters.epoch(DB);
                trigger.applyTo(clusters);
                clusters.await(
                        DB,
                        () -> clusters.epoch(DB) > before
                                && clusters.eventTypes(DB).contains(EventType.FAILOVER_COMPLETED)
                                && !clusters.primary(DB)
                                        .record()
                                        .primaryState()
                                        .primary()
                                        .equals(A));
                List<NodeId> primaries = FakeClusters.nodes(DB).stream()
                        .filter(node -> clusters.agent(node).isPrimary())
                        .toList();
                assertThat(primaries)
                        .as("primaries after %s at boundary %d", fault, faultBoundary)
                        .containsExactly(
                                clusters.primary(DB).record().primaryState().primary());
                // The failover completed exactly once and was not restarted.
                assertThat(clusters.eventTypes(DB).stream().filter(EventType.FAILOVER_STARTED::equals))
                        .as("failover starts after %s at boundary %d", fault, faultBoundary)
                        .hasSize(1);
                assertThat(clusters.eventTypes(DB).stream().filter(EventType.FAILOVER_COMPLETED::equals))
                        .hasSize(1);
                return new RunResult(
                        first.boundaries(), first.faultInjectedAt().flatMap(at -> timeToVerifiedWrite(clusters, at)));
            }
        }
    }

    private static Optional<Duration> timeToVerifiedWrite(FakeClusters clusters, Instant fault) {
        return clusters.events(DB).stream()
                .filter(event -> event.entry().type() == EventType.FAILOVER_RECOVERING)
                .map(event -> Duration.between(fault, event.at()))
                .filter(Duration::isPositive)
                .findFirst();
    }
}
