package dev.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.safety.FailoverSafetyRules;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.policy.FailoverPolicy.Durability;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulates failovers under faults, once for each seed. A failing seed prints its trace and a command that reproduces
 * it. To run more seeds:
 * <pre>./mvnw -pl testing/simulation -am test -Dtest=FailoverSimulationTest -Dsurefire.failIfNoSpecifiedTests=false
 * -Dholdfast.simulation.seeds=100000 -Dholdfast.simulation.from=1</pre>
 */
class FailoverSimulationTest {

    private static final int DEFAULT_SEEDS = 2000;
    private static final long SEEDS = Long.getLong("holdfast.simulation.seeds", DEFAULT_SEEDS);
    private static final long FIRST_SEED = Long.getLong("holdfast.simulation.from", 1);

    private static final long SCENARIO_SEEDS = Math.min(SEEDS, 200);

    /** Each seed runs once for every controller step. */
    private static final long CONTROLLER_CRASH_SEEDS = Math.ceilDiv(SCENARIO_SEEDS, 10);

    private static final SimulationOptions QUORUM = new SimulationOptions(
            FailoverSafetyRules.DEFAULT,
            SimulationOptions.TokenCheck.EPOCH_AND_STEP,
            Optional.of(Durability.QUORUM),
            false);

    /**
     * All transitions except two rare ones and the operator's acceptance of data loss, which would void every check.
     */
    private static final int MIN_COVERED_TRANSITIONS = 24;

    /** Some defects appear in only one of several hundred seeds. */
    private static final long MAX_SEEDS_TO_FIND_DEFECT = 4000;

    @Test
    @Tag("sampled")
    void invariantsHoldUnderRandomFaults(TestInfo test) {
        long failovers = 0;
        long writes = 0;
        long restarts = 0;
        long clones = 0;
        Set<String> transitions = new TreeSet<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            SimulationWorld world = Simulation.run(seed, SimulationOptions.DEFAULT, test);
            failovers += world.invariants.failovers;
            writes += world.invariants.acknowledgedWrites();
            transitions.addAll(world.invariants.transitions);
            restarts += world.store.count(EventType.NODE_RESTARTED);
            clones += world.store.count(EventType.NODE_CLONE_REQUESTED);
        }
        if (SEEDS >= DEFAULT_SEEDS) {
            // Verify that the faults exercise the intended code paths.
            assertThat(failovers).isGreaterThan(SEEDS);
            assertThat(writes).isGreaterThan(100 * SEEDS);
            assertThat(restarts).as("requested restarts that completed").isGreaterThan(SEEDS / 20);
            assertThat(clones).as("requested clones").isGreaterThan(SEEDS / 50);
            assertThat(transitions).as("transitions taken").hasSizeGreaterThanOrEqualTo(MIN_COVERED_TRANSITIONS);
        }
    }

    /**
     * Seeds that once found a bug. In earlier versions of the simulation: divergence of an asynchronous standby (34),
     * two timelines with the same ID (38), a response after a process pause (162), a primary that was promoted
     * unobserved and then stopped (87) or was partitioned (956), attempts that gave no node enough time (1496, 2337),
     * and a candidate that was fenced by a late command (2741).
     *
     * <p>In the current version: an endless series of failovers, because a node was promoted shortly after an outage
     * and replaced before the observers saw it healthy again (12, 41, 183, 340, 348).
     */
    @ParameterizedTest
    @ValueSource(longs = {12, 34, 38, 41, 87, 162, 183, 340, 348, 956, 1496, 2337, 2741})
    void passesRegressionSeeds(long seed, TestInfo test) {
        assertThat(Simulation.run(seed, SimulationOptions.DEFAULT, test)
                        .invariants
                        .acknowledgedWrites())
                .isPositive();
    }

    /** One-way latency is up to 200 ms, which equals the observers' check timeout. */
    @Test
    @Tag("sampled")
    void keepsServingPrimaryDespiteSlowObserverNetwork() {
        long falseVerdicts = 0;
        for (long seed = 1; seed <= SCENARIO_SEEDS; seed++) {
            SimulationWorld world = new SimulationWorld(seed, SimulationOptions.DEFAULT, false);
            falseVerdicts += world.runWithLatency(200, 30_000);
            assertThat(world.store.record().fencingToken().epoch())
                    .as("the epoch of seed %d", seed)
                    .isEqualTo(1);
        }
        assertThat(falseVerdicts).isGreaterThan(SCENARIO_SEEDS);
    }

    /** During recovery the primary passes health checks, and its agent reports only that it is starting. */
    @Test
    @Tag("sampled")
    void replacesPrimaryDuringLongCrashRecovery() {
        for (long seed = 1; seed <= SCENARIO_SEEDS; seed++) {
            SimulationWorld world = new SimulationWorld(seed, SimulationOptions.DEFAULT, false);
            assertThat(world.runLongCrashRecovery(60_000))
                    .as("milliseconds without writes in seed %d", seed)
                    .isLessThan(10_000);
        }
    }

    /** Both standbys detach at about the same time, so the one that is not the target may have slightly more WAL. */
    @Test
    @Tag("sampled")
    void promotesRequestedTargetEvenIfAnotherStandbyIsAhead() {
        for (long seed = 1; seed <= SCENARIO_SEEDS; seed++) {
            SimulationWorld world = new SimulationWorld(seed, QUORUM, true);
            NodeId target = world.nodes.get(1).id;
            assertThat(world.failOverTo(target)).as(() -> world.trace.text()).isEqualTo(target);
            assertThat(world.store.record().fencingToken().epoch())
                    .as("the epoch of seed %d", seed)
                    .isEqualTo(2);
        }
    }

    /**
     * Only ineligible standbys have the last writes.
     *
     * @param partitionMillis how long the other standbys received nothing; after one second, writes no longer rely on them
     */
    @ParameterizedTest
    @ValueSource(longs = {300, 3000})
    @Tag("sampled")
    void candidateCatchesUpFromIneligibleStandby(long partitionMillis) {
        for (long seed = 1; seed <= SCENARIO_SEEDS; seed++) {
            SimulationWorld world = new SimulationWorld(seed, QUORUM, false);
            assertThat(world.crashPrimaryWithOnlyIneligibleStandbysCurrent(partitionMillis))
                    .as("milliseconds without writes in seed %d", seed)
                    .isLessThan(5000);
            assertThat(world.store.count(EventType.STANDBY_CATCHING_UP)).isPositive();
        }
    }

    /** Uses the default lease, plus the tick in which another replica detects that it has expired. */
    @Test
    @Tag("sampled")
    void completesFailoverWithinFourSecondsOfControllerCrash() {
        long lease = 2200;
        for (long seed = 1; seed <= CONTROLLER_CRASH_SEEDS; seed++) {
            int step = 1;
            for (OptionalLong took = recoveryTimeAfterCrashInStep(step, seed, lease);
                    took.isPresent();
                    took = recoveryTimeAfterCrashInStep(step, seed, lease)) {
                assertThat(took.getAsLong())
                        .as("milliseconds after the crash in step %d of seed %d", step, seed)
                        .isLessThanOrEqualTo(4000);
                step++;
            }
            assertThat(step).as("steps of seed %d", seed).isGreaterThan(10);
        }
    }

    private static OptionalLong recoveryTimeAfterCrashInStep(int step, long seed, long lease) {
        return new SimulationWorld(seed, QUORUM, false).crashControllerInStep(step, lease);
    }

    @ParameterizedTest
    @EnumSource
    @Tag("system")
    void detectsBrokenRule(BrokenRules broken) {
        assertThat(firstSafetyViolation(
                        new SimulationOptions(broken.rules(), SimulationOptions.TokenCheck.EPOCH_AND_STEP)))
                .isPresent();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "EPOCH_AND_STEP")
    @Tag("system")
    void detectsAgentsThatExecuteStaleCommands(SimulationOptions.TokenCheck check) {
        assertThat(firstSafetyViolation(new SimulationOptions(FailoverSafetyRules.DEFAULT, check)))
                .isPresent();
    }

    /** Returns the first safety violation. Liveness violations are ignored. */
    private static Optional<String> firstSafetyViolation(SimulationOptions options) {
        for (long seed = 1; seed <= MAX_SEEDS_TO_FIND_DEFECT; seed++) {
            try {
                new SimulationWorld(seed, options, false).run();
            } catch (InvariantViolation.LivenessViolation stuck) {
                // Another seed may reveal a safety violation.
            } catch (InvariantViolation violation) {
                return Optional.of(violation.toString());
            }
        }
        return Optional.empty();
    }
}
