package dev.holdfast.simulation.region;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Simulates regions under faults. To run a single seed, pass {@code -Dholdfast.simulation.seeds=1
 * -Dholdfast.simulation.from=SEED}.
 */
class RegionSimulationTest {

    private static final int DEFAULT_SEEDS = 500;
    private static final long SEEDS = Long.getLong("holdfast.simulation.seeds", DEFAULT_SEEDS);
    private static final long FIRST_SEED = Long.getLong("holdfast.simulation.from", 1);

    private static final int TICKS = 600;
    private static final int SETTLE_SECONDS = 800;

    private static void run(long seed, Consumer<RegionWorld> step, Consumer<RegionWorld> finish) {
        RegionWorld world = new RegionWorld(seed);
        try {
            for (int i = 0; i < TICKS; i++) {
                step.accept(world);
            }
            finish.accept(world);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
        }
    }

    @Test
    @Tag("sampled")
    void someRegionServesDespiteFaultsAndConcurrentOperatorActions() {
        long rejections = 0;
        long clusterFailovers = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            RegionWorld[] last = new RegionWorld[1];
            run(seed, RegionWorld::tickWithFaults, world -> {
                world.settle(SETTLE_SECONDS);
                last[0] = world;
            });
            rejections += last[0].rejections;
            clusterFailovers += last[0].clusterFailovers;
        }
        if (SEEDS >= 10) {
            assertThat(clusterFailovers)
                    .as("regions turned off for one cluster")
                    .isPositive();
        }
        if (SEEDS >= DEFAULT_SEEDS) {
            assertThat(rejections).as("changes rejected by safety rules").isPositive();
        }
    }

    @Test
    @Tag("sampled")
    void tenPercentLoadVariationCausesNoScaling() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS / 10 + 1; seed++) {
            run(seed, RegionWorld::tickWithLoadVariation, world -> {
                assertThat(world.regions.values())
                        .allSatisfy(region -> assertThat(region.scalingChanges).isZero());
                assertThat(world.outages).isLessThan(10);
            });
        }
    }
}
