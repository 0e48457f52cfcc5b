package dev.holdfast.agent.supervision;

import dev.holdfast.api.agent.PostgresRole;
import java.util.Optional;

/** Decides how the agent repairs a server that is not in its assigned state. Never starts a primary. */
final class RepairDecider {

    private RepairDecider() {}

    /** The action to take. */
    enum Step {
        NOTHING,
        /** Stop a fenced server that is running, and mark it as a standby. */
        STOP,
        /** Start a stopped standby. */
        START_STANDBY,
        /** Connect a running standby to its assigned upstream. */
        CONNECT_STANDBY,
        /** Mark a stopped primary, so that it becomes a standby if it is started externally. */
        MARK_AS_STANDBY
    }

    /**
     * The observed state.
     *
     * @param idle whether no task is running
     * @param role the assigned role; empty if there is none
     * @param running for a fenced server, whether any of its processes remains or the fence is not durable yet
     * @param lacksUpstream whether a running standby is not configured for the upstream that it was assigned
     * @param backoffElapsed whether the retry interval has elapsed since the last attempt
     */
    record Input(
            boolean idle,
            boolean fenced,
            Optional<PostgresRole> role,
            boolean running,
            boolean markedAsStandby,
            boolean lacksUpstream,
            boolean backoffElapsed) {}

    static Step decide(Input input) {
        if (!input.idle()) {
            return Step.NOTHING;
        }
        if (input.fenced()) {
            return input.running() && input.backoffElapsed() ? Step.STOP : Step.NOTHING;
        }
        if (input.running() && input.lacksUpstream() && input.backoffElapsed()) {
            return Step.CONNECT_STANDBY;
        }
        if (input.running() || input.role().isEmpty()) {
            return Step.NOTHING;
        }
        return switch (input.role().get()) {
            case STANDBY -> input.backoffElapsed() ? Step.START_STANDBY : Step.NOTHING;
            case PRIMARY -> input.markedAsStandby() ? Step.NOTHING : Step.MARK_AS_STANDBY;
        };
    }
}
