package dev.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/**
 * Simulates failovers in clusters that are async or switch between async and quorum at runtime, and whose agents can
 * crash independently. The number of seeds is configured as for {@link FailoverSimulationTest}.
 */
class AsyncSimulationTest {

    private static final int DEFAULT_SEEDS = 500;
    private static final long SEEDS = Long.getLong("holdfast.simulation.seeds", DEFAULT_SEEDS);
    private static final long FIRST_SEED = Long.getLong("holdfast.simulation.from", 1);

    private static final long PARTITION_SEEDS = Math.min(SEEDS, 100);

    @Test
    @Tag("sampled")
    void replacesAsyncPrimaryOnlyAfterLeaseExpiryAndReportsDataLoss(TestInfo test) {
        long failovers = 0;
        long lost = 0;
        long reported = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            FailoverInvariants invariants = Simulation.run(seed, SimulationOptions.ASYNC, test).invariants;
            failovers += invariants.failovers;
            lost += invariants.lostWrites;
            reported += invariants.reportedLosses.size();
        }
        if (SEEDS >= DEFAULT_SEEDS) {
            assertThat(failovers).isGreaterThan(SEEDS / 2);
            assertThat(lost).isPositive();
            assertThat(reported).isPositive();
        }
    }

    /** The maximum lag bounds only the known lag; see docs/adr/0024. */
    @Test
    @Tag("sampled")
    void partitionedPrimaryStopsAtLeaseExpiryAndDataLossIsReported() {
        long maximumLag = 10;
        for (long seed = 1; seed <= PARTITION_SEEDS; seed++) {
            SimulationWorld world = new SimulationWorld(seed, SimulationOptions.ASYNC, false);
            world.partitionPrimary(4 * SimulationWorld.LEASE, maximumLag);

            assertThat(world.invariants.lostWrites)
                    .as("writes lost in seed %d", seed)
                    .isBetween((int) maximumLag + 1, SimulationWorld.LEASE / SimulationWorld.WRITE_INTERVAL + 5);
            assertThat(world.invariants.reportedLosses)
                    .as("data losses reported in seed %d", seed)
                    .hasSize(1);
        }
    }

    @Test
    @Tag("sampled")
    void changingDurabilityOnlinePreservesQuorumGuarantees(TestInfo test) {
        long failovers = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            failovers += Simulation.run(seed, SimulationOptions.CHANGING_DURABILITY, test).invariants.failovers;
        }
        if (SEEDS >= DEFAULT_SEEDS) {
            assertThat(failovers).isGreaterThan(SEEDS);
        }
    }

    @Test
    void failingSeedPrintsReproductionCommand(TestInfo test) {
        SimulationOptions broken = new SimulationOptions(
                BrokenRules.IGNORES_LEASE.rules(),
                SimulationOptions.TokenCheck.EPOCH_AND_STEP,
                SimulationOptions.ASYNC.durability(),
                SimulationOptions.ASYNC.changesDurability());
        assertThatThrownBy(() -> {
                    for (long seed = 1; seed <= DEFAULT_SEEDS; seed++) {
                        Simulation.run(seed, broken, test);
                    }
                })
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("-Dtest=AsyncSimulationTest#failingSeedPrintsReproductionCommand ");
    }
}
