package dev.holdfast.simulation;

import org.junit.jupiter.api.TestInfo;

/** Runs the simulation for one seed. */
final class Simulation {

    private Simulation() {}

    /**
     * Runs one seed. If an invariant is violated, runs the seed again with tracing enabled.
     *
     * @param test the calling test, which is named in the reproduction command
     */
    static SimulationWorld run(long seed, SimulationOptions options, TestInfo test) {
        SimulationWorld world = new SimulationWorld(seed, options, false);
        try {
            world.run();
            return world;
        } catch (RuntimeException failure) {
            SimulationWorld replay = new SimulationWorld(seed, options, true);
            String description = failure.toString();
            try {
                replay.run();
            } catch (RuntimeException same) {
                description = same.toString();
            }
            throw new AssertionError(
                    """
                    seed %d: %s
                    %s
                    To reproduce: ./mvnw -pl testing/simulation -am test -Dtest=%s#%s \
                    -Dsurefire.failIfNoSpecifiedTests=false -Dholdfast.simulation.seeds=1 -Dholdfast.simulation.from=%d
                    """.formatted(
                                    seed,
                                    description,
                                    replay.trace.text(),
                                    test.getTestClass().orElseThrow().getSimpleName(),
                                    test.getTestMethod().orElseThrow().getName(),
                                    seed),
                    failure);
        }
    }
}
