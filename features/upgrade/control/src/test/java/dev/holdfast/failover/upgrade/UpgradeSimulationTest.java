package dev.holdfast.failover.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Mixes upgrades with parameter rollouts, restarts, restores, failovers, timeouts, crashes and outages of the store. */
class UpgradeSimulationTest {

    private static final long SEEDS = Long.getLong("holdfast.simulation.seeds", 300);
    private static final long FIRST_SEED = Long.getLong("holdfast.simulation.from", 0);

    /** Fewer seeds do not reach every case. */
    private static final int SEEDS_FOR_COVERAGE = 50;

    @Test
    @Tag("sampled")
    void onlyAFailoverCanEndAnUpgradeOrItsRollback() {
        simulate(
                false,
                "cutover",
                "rollback",
                "SUCCEEDED",
                "CANCELLED",
                "timeout",
                "crash",
                "rollout of publisher",
                "rollout held on publisher",
                "switchover of publisher",
                "switchover of subscriber");
    }

    @Test
    @Tag("sampled")
    void failoversLoseNoWrite() {
        simulate(true, "cutover", "rollback", "SUCCEEDED", "FAILED", "rollback lost");
    }

    @Test
    void detectsThatASwitchoverEndsAnUpgradeWithoutHolds() {
        assertThatThrownBy(() -> LongStream.range(0, SEEDS_FOR_COVERAGE)
                        .forEach(seed ->
                                new UpgradeWorld(seed, false).ignoringHolds().run()))
                .hasMessageContaining("which does not have the replication slots");
    }

    private static void simulate(boolean withFailovers, String... expected) {
        Set<String> seen = new TreeSet<>();
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            UpgradeWorld world = new UpgradeWorld(seed, withFailovers);
            try {
                world.run();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(
                        "Replay with -Dholdfast.simulation.seeds=1 -Dholdfast.simulation.from=" + seed + ": " + e, e);
            }
            seen.addAll(world.seen);
        }
        if (SEEDS >= SEEDS_FOR_COVERAGE) {
            assertThat(seen).contains(expected);
        }
    }
}
