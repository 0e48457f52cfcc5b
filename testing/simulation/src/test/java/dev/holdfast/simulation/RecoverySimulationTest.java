package dev.holdfast.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Simulates restores, imports of control-plane snapshots and pooler pauses among the faults of {@link
 * FailoverSimulationTest}. The number of seeds is configured in the same way.
 */
class RecoverySimulationTest {

    private static final int DEFAULT_SEEDS = 1000;
    private static final long SEEDS = Long.getLong("holdfast.simulation.seeds", DEFAULT_SEEDS);
    private static final long FIRST_SEED = Long.getLong("holdfast.simulation.from", 1);
    private static final long MAX_SEEDS_TO_FIND_DEFECT = 1000;

    private static SimulationOptions options(long seed, Optional<BrokenTransition> defect) {
        return (seed % 4 == 0 ? SimulationOptions.CHANGING_DURABILITY : SimulationOptions.DEFAULT).andOperator(defect);
    }

    @Test
    @Tag("sampled")
    void invariantsHoldUnderRandomFaults(TestInfo test) {
        Set<String> transitions = new TreeSet<>();
        long discarded = 0;
        long imports = 0;
        long undecidable = 0;
        for (long seed = FIRST_SEED; seed < FIRST_SEED + SEEDS; seed++) {
            SimulationWorld world = Simulation.run(seed, options(seed, Optional.empty()), test);
            transitions.addAll(world.invariants.transitions);
            discarded += world.invariants.discardedWrites;
            imports += world.invariants.imports;
            undecidable += world.operator.mustChoosePrimary() ? 1 : 0;
        }
        if (SEEDS >= DEFAULT_SEEDS) {
            assertThat(discarded).as("writes that restores discarded").isGreaterThan(10 * SEEDS);
            assertThat(imports).isGreaterThan(SEEDS / 4);
            assertThat(undecidable).as("runs that end without a single primary").isLessThan(imports / 3);
            assertThat(transitions)
                    .filteredOn(transition -> transition.contains("only the restore sends commands"))
                    .as("phases in which a cutover started")
                    .hasSize(6);
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("system")
    void detectsBrokenTransition(BrokenTransition broken) {
        assertThatThrownBy(() -> {
                    for (long seed = 1; seed <= MAX_SEEDS_TO_FIND_DEFECT; seed++) {
                        new SimulationWorld(seed, options(seed, Optional.of(broken)), false).run();
                    }
                })
                .isInstanceOf(InvariantViolation.class);
    }
}
