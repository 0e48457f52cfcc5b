package dev.holdfast.benchmarks.release;

import dev.holdfast.endtoend.OpenLoopLoad.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * One bad release, which is deployed to its own application with the defaults of a strategy.
 *
 * @param strategy a value of {@code rollout.strategy.type}
 */
record Scenario(Defect defect, String strategy) {

    /** The name with which the server on a foreign port responds. */
    static final String FOREIGN_SERVER = "foreign";

    private static final Duration SLOW = Duration.ofSeconds(1);

    /** Returns all scenarios. The first ones must predict a port, which is safe only before other deployments run. */
    static List<Scenario> all() {
        return Stream.of(Defect.values())
                .flatMap(defect ->
                        Stream.of("BLUE_GREEN", "CANARY", "ROLLING").map(strategy -> new Scenario(defect, strategy)))
                .toList();
    }

    /** Returns the ID of the cluster and the application. */
    String id() {
        return (defect + "-" + strategy).toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /**
     * What became of a bad release.
     *
     * @param harmed the requests that failed, took longer than a second, or reached the foreign server
     * @param state the state of the deployment when the observation ended
     * @param stopped whether the deployment has rolled back or, for a foreign port, has avoided the port
     */
    record Result(long requests, long harmed, String state, boolean stopped) {

        /** Returns whether a release was reported as successful although it is defective or does not serve. */
        boolean succeededWrongly() {
            return !stopped && state.equals("SUCCEEDED");
        }
    }

    /** Evaluates the requests that were scheduled during the observation. */
    Result evaluate(List<Outcome> outcomes, JsonNode deployment) {
        long foreign = outcomes.stream()
                .filter(outcome -> outcome.servedBy().equals(FOREIGN_SERVER))
                .count();
        long failedOrSlow = outcomes.stream()
                .filter(outcome -> outcome.isError() || outcome.latency().compareTo(SLOW) > 0)
                .count();
        String state = deployment.path("state").asString();
        // A rollback lasts for the scale-down delay. Earlier commits halt a deployment whose only region has failed.
        boolean rolledBack = Set.of("ROLLING_BACK", "FAILED", "HALTED").contains(state);
        return new Result(
                outcomes.size(),
                foreign + failedOrSlow,
                state,
                defect == Defect.FOREIGN_PORT ? foreign == 0 : rolledBack);
    }
}
