package dev.holdfast.platform.operation;

import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The rules for one step in one decision. Every method must be pure; effects are returned as actions.
 *
 * @param <A> the action type
 */
public interface StepHandler<A> {

    /** Returns how long one attempt may take. */
    Duration timeout();

    /** Returns the result of the running attempt, or empty to keep waiting. Also called while stopping. */
    Optional<StepResult> evaluate();

    /** Returns the result of an attempt that has no other result at its deadline. */
    default StepResult onTimeout() {
        return new StepResult(StepState.FAILED, "Timed out after " + timeout().toSeconds() + "s.");
    }

    /** Returns the action of the running step. It is repeated on every tick and replica, so it must be idempotent. */
    default Optional<A> action() {
        return Optional.empty();
    }

    /**
     * Returns values to add to the parameters of the running step, such as the state that it is about to replace. They
     * are committed before the action starts and before the step ends, so they survive a takeover. They must not
     * change once the step has them, unless the observed state changes. API readers can see them.
     */
    default Map<String, String> checkpoint() {
        return Map.of();
    }

    /** Returns the status of the running step. */
    default String runningDetail() {
        return "";
    }

    /**
     * Returns a status that replaces {@link #runningDetail} while the step waits, or empty to keep the current one. Each
     * change is stored and journaled.
     */
    default Optional<String> progress() {
        return Optional.empty();
    }

    /** Returns why the pending step must be skipped, or empty if it applies. */
    default Optional<String> skipReason() {
        return Optional.empty();
    }

    /** Returns whether the step may start, given that its dependencies have finished. Limits concurrency. */
    default boolean canStart() {
        return true;
    }

    /** Returns whether the step runs until an operator confirms it. */
    default boolean requiresApproval() {
        return false;
    }

    /** Returns how often the step may start before a failure becomes final. */
    default int maxAttempts() {
        return 1;
    }

    /** Returns the delay before the second attempt. It doubles with each further attempt, up to one hour. */
    default Duration retryDelay() {
        return Duration.ofSeconds(1);
    }

    /** Returns whether the step must run to leave the subject in a safe state when the operation stops early. */
    default boolean isNeededWhenStopping() {
        return false;
    }

    /**
     * Returns the step that undoes this one, which has started, when the operation stops early. It is added after all
     * dependent steps have finished and been undone, unless a step with its ID exists.
     */
    default Optional<OperationStep> compensation() {
        return Optional.empty();
    }

    /**
     * Returns the planner of the child operation whose result replaces {@link #evaluate}. Each attempt starts one
     * child, as soon as its locks are free. A {@code ProblemException} from the planner fails the attempt.
     */
    default Optional<Supplier<OperationDefinition>> child() {
        return Optional.empty();
    }
}
