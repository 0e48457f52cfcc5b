package dev.holdfast.simulation.region;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How many worlds is set as for failovers: {@code -Dholdfast.simulation.seeds=1 -Dholdfast.simulation.from=SEED} runs one alone. */
class RegionSimulationTest {

    private static final int USUAL = 500;
    private static final long SEEDS = Long.getLong("holdfast.simulation.seeds", USUAL);
    private static final long FROM = Long.getLong("holdfast.simulation.from", 1);

    private static final int TICKS = 600;
    private static final int LONG = 800;

    private static void run(long seed, Consumer<RegionWorld> life, Consumer<RegionWorld> end) {
        RegionWorld world = new RegionWorld(seed);
        try {
            for (int i = 0; i < TICKS; i++) {
                life.accept(world);
            }
            end.accept(world);
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
        }
    }

    @Test
    @Tag("sampled")
    void someRegionServesWhateverFailsAndWhateverOperatorsDoAtOnce() {
        long refusals = 0;
        for (long seed = FROM; seed < FROM + SEEDS; seed++) {
            RegionWorld[] last = new RegionWorld[1];
            run(seed, RegionWorld::tickWithFaults, world -> {
                world.settle(LONG);
                last[0] = world;
            });
            refusals += last[0].refusals;
        }
        if (SEEDS >= USUAL) {
            assertThat(refusals)
                    .as("changes that would have turned off too much")
                    .isPositive();
        }
    }

    @Test
    @Tag("sampled")
    void aTenthMoreOrLessUsersChangeNothing() {
        for (long seed = FROM; seed < FROM + SEEDS / 10 + 1; seed++) {
            run(seed, RegionWorld::tickWithUsersOnly, world -> {
                assertThat(world.regions.values())
                        .allSatisfy(region -> assertThat(region.changes).isZero());
                assertThat(world.outages).isLessThan(10);
            });
        }
    }
}
