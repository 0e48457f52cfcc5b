package dev.holdfast.simulation;

import org.junit.jupiter.api.TestInfo;

/** Runs a seed. */
final class Simulation {

    private Simulation() {}

    /**
     * Runs the world of the seed; when it breaks a promise, runs it again to tell the story.
     *
     * @param test which runs it, and can be told to run this seed alone
     */
    static World run(long seed, Options options, TestInfo test) {
        World world = new World(seed, options, false);
        try {
            world.run();
            return world;
        } catch (RuntimeException broken) {
            World again = new World(seed, options, true);
            String what = broken.toString();
            try {
                again.run();
            } catch (RuntimeException same) {
                what = same.toString();
            }
            throw new AssertionError(
                    """
                    seed %d: %s
                    %s
                    Run it alone: ./mvnw -pl testing/simulation -am test -Dtest=%s#%s \
                    -Dsurefire.failIfNoSpecifiedTests=false -Dholdfast.simulation.seeds=1 -Dholdfast.simulation.from=%d
                    """.formatted(
                                    seed,
                                    what,
                                    again.story.text(),
                                    test.getTestClass().orElseThrow().getSimpleName(),
                                    test.getTestMethod().orElseThrow().getName(),
                                    seed),
                    broken);
        }
    }
}
