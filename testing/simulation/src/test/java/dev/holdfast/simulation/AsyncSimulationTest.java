package dev.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/**
 * Failovers of clusters that are async, or change between async and quorum while they live, and whose agents also die alone. How
 * many worlds is set as for {@link FailoverSimulationTest}.
 */
class AsyncSimulationTest {

    private static final int USUAL = 500;
    private static final long SEEDS = Long.getLong("holdfast.simulation.seeds", USUAL);
    private static final long FROM = Long.getLong("holdfast.simulation.from", 1);

    private static final int CUT_OFF_WORLDS = 100;

    @Test
    @Tag("sampled")
    void anAsyncPrimaryIsReplacedOnlyWhenItsLeaseIsOverAndEveryLossIsTold(TestInfo test) {
        long failovers = 0;
        long lost = 0;
        long told = 0;
        for (long seed = FROM; seed < FROM + SEEDS; seed++) {
            FailoverInvariants seen = Simulation.run(seed, Options.ASYNC, test).invariants;
            failovers += seen.failovers;
            lost += seen.lostWrites;
            told += seen.toldLosses.size();
        }
        if (SEEDS >= USUAL) {
            assertThat(failovers).isGreaterThan(SEEDS / 2);
            assertThat(lost).isPositive();
            assertThat(told).isPositive();
        }
    }

    /** The maximum of lag bounds only what is known of: docs/adr/0024. */
    @Test
    void aPrimaryThatIsCutOffWritesUntilItsLeaseEndsAndNoLongerAndTheLossIsTold() {
        long maximumLag = 10;
        for (long seed = 1; seed <= CUT_OFF_WORLDS; seed++) {
            World world = new World(seed, Options.ASYNC, false);
            world.cutPrimaryOff(4 * World.LEASE, maximumLag);

            assertThat(world.invariants.lostWrites)
                    .as("writes lost in seed %d", seed)
                    .isBetween((int) maximumLag + 1, World.LEASE / World.WRITE_INTERVAL + 5);
            assertThat(world.invariants.toldLosses)
                    .as("losses told in seed %d", seed)
                    .hasSize(1);
        }
    }

    @Test
    @Tag("sampled")
    void changingTheDurabilityOfALivingClusterLosesNothingThatQuorumPromises(TestInfo test) {
        long failovers = 0;
        for (long seed = FROM; seed < FROM + SEEDS; seed++) {
            failovers += Simulation.run(seed, Options.CHANGING, test).invariants.failovers;
        }
        if (SEEDS >= USUAL) {
            assertThat(failovers).isGreaterThan(SEEDS);
        }
    }

    @Test
    void aSeedThatFailsTellsWhichTestRunsItAlone(TestInfo test) {
        Options broken = new Options(
                BrokenRules.WAITS_FOR_NO_LEASE.rules(),
                Options.Check.EPOCH_AND_STEP,
                Options.ASYNC.durability(),
                Options.ASYNC.changesDurability());
        assertThatThrownBy(() -> {
                    for (long seed = 1; seed <= USUAL; seed++) {
                        Simulation.run(seed, broken, test);
                    }
                })
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("-Dtest=AsyncSimulationTest#aSeedThatFailsTellsWhichTestRunsItAlone ");
    }
}
