package dev.holdfast.controller.api;

import dev.holdfast.cli.exit.CommandException;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * How far a step has come.
 *
 * @param reason what it waits for, or why it has failed; empty if it is done
 */
public record Progress(State state, String reason) {

    public static final Progress DONE = new Progress(State.DONE, "");

    /** The states, from best to worst. */
    public enum State {
        DONE,
        WAITING,
        /** Waiting is unlikely to help. The step is still repeated. */
        FAILED
    }

    public static Progress waiting(String reason) {
        return new Progress(State.WAITING, reason);
    }

    public static Progress failed(String reason) {
        return new Progress(State.FAILED, reason);
    }

    /** Runs a step, and returns a failed request to Holdfast or Kubernetes as the reason to wait. */
    public static Progress of(Supplier<Progress> step) {
        try {
            return step.get();
        } catch (CommandException e) {
            return waiting(HoldfastApi.withoutCodes(e.getMessage()));
        } catch (KubernetesClientException e) {
            return waiting("a request to the Kubernetes API failed: " + describe(e));
        }
    }

    /** Returns the message of the API server, or else the cause of the failed connection. */
    public static String describe(KubernetesClientException error) {
        return error.getStatus() != null && error.getStatus().getMessage() != null
                ? error.getStatus().getMessage()
                : String.valueOf(Objects.requireNonNullElse(error.getCause(), error));
    }

    public boolean isDone() {
        return state == State.DONE;
    }

    /** Runs the next step if this one is done. */
    public Progress then(Supplier<Progress> next) {
        return isDone() ? next.get() : this;
    }

    /** Returns the worse of the results of two independent steps, or this one if they have the same state. */
    public Progress and(Progress other) {
        return other.state.compareTo(state) > 0 ? other : this;
    }

    /** Names what the reason is about. */
    public Progress about(String subject) {
        return isDone() ? this : new Progress(state, subject + ": " + reason);
    }
}
