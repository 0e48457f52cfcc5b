package dev.holdfast.agent.instance;

import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.util.Optional;

/** Decides the next step for an instance. */
final class InstanceDecider {

    private static final IntervalFunction BACKOFF =
            IntervalFunction.ofExponentialBackoff(Duration.ofSeconds(1), 2, Duration.ofMinutes(1));

    private InstanceDecider() {}

    /** The state of the latest attempt to run the instance. */
    enum AttemptState {
        /** No attempt is in progress, or the download has just completed. */
        NONE,
        /** The artifact is being downloaded. */
        FETCHING,
        /** The main process is running. */
        RUNNING,
        /** The main process has exited, but its descendants are still running. */
        ORPHANS_REMAIN,
        /** The download has failed, or all processes have exited. */
        FAILED
    }

    /** The action to take. */
    enum Step {
        NOTHING,
        /** Download the artifact. */
        FETCH,
        START,
        /** Wait before the next attempt. */
        BACK_OFF,
        /** Send SIGTERM to all processes. */
        TERMINATE,
        KILL,
        /** Mark the instance as terminated: it has no processes and is never started again. */
        MARK_TERMINATED
    }

    /**
     * The observed state of an instance.
     *
     * @param shouldRun whether it was requested to run and has not been terminated since
     * @param fetched whether the artifact is cached
     * @param backoffElapsed whether the backoff after the last failure has elapsed
     * @param sinceSigterm time since SIGTERM was sent; empty if it was not sent
     * @param stopTimeout how long the processes may take to exit
     */
    record Input(
            boolean shouldRun,
            AttemptState attempt,
            boolean fetched,
            boolean backoffElapsed,
            Optional<Duration> sinceSigterm,
            Duration stopTimeout) {}

    static Step decide(Input input) {
        return input.shouldRun() ? decideStart(input) : decideStop(input);
    }

    private static Step decideStart(Input input) {
        return switch (input.attempt()) {
            case NONE -> input.backoffElapsed() ? (input.fetched() ? Step.START : Step.FETCH) : Step.NOTHING;
            case FETCHING -> Step.NOTHING;
            // SIGTERM was sent if a restart was requested.
            case RUNNING ->
                input.sinceSigterm()
                        .map(elapsed -> killAfterTimeout(elapsed, input))
                        .orElse(Step.NOTHING);
            // They may hold the port that the next process needs.
            case ORPHANS_REMAIN -> Step.KILL;
            case FAILED -> Step.BACK_OFF;
        };
    }

    private static Step decideStop(Input input) {
        return switch (input.attempt()) {
            case NONE, FETCHING, FAILED -> Step.MARK_TERMINATED;
            case RUNNING, ORPHANS_REMAIN ->
                input.sinceSigterm()
                        .map(elapsed -> killAfterTimeout(elapsed, input))
                        .orElse(Step.TERMINATE);
        };
    }

    private static Step killAfterTimeout(Duration sinceSigterm, Input input) {
        return sinceSigterm.compareTo(input.stopTimeout()) < 0 ? Step.NOTHING : Step.KILL;
    }

    /** Returns the delay before the next attempt, which doubles with each consecutive failure. */
    static Duration backoffAfter(int failures) {
        // The function iterates once per failure, and has reached its maximum by the tenth.
        return Duration.ofMillis(BACKOFF.apply(Math.min(failures, 10)));
    }
}
