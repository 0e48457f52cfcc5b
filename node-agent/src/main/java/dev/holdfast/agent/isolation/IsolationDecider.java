package dev.holdfast.agent.isolation;

import java.time.Duration;
import java.util.Optional;

/**
 * Decides whether a primary may keep serving. Before another node is promoted, {@code n - k + 1} of the primary's
 * {@code n} synchronous standbys must be detached. So while {@code k} of them still reply, no other node has been
 * promoted.
 */
public final class IsolationDecider {

    private IsolationDecider() {}

    /** The action to take. */
    public enum Step {
        CONTINUE,
        /** Mark the role as verified. */
        CONFIRM,
        /** Terminate client sessions, and block clients until the role is verified. */
        BLOCK_CLIENTS,
        /** Stop the server. */
        FENCE
    }

    /**
     * Returns the next step.
     *
     * @param isolationTimeout how long both the control plane and the standbys may be unreachable
     * @param confirmationTimeout how long after a pause the role may remain unverified before clients are blocked
     */
    public static Step decide(
            PrimaryConnectivity connectivity, Duration isolationTimeout, Duration confirmationTimeout) {
        if (connectivity.required() < 1) {
            // Commits wait for no standby, so there is no quorum to lose, and missing replies prove nothing.
            return connectivity.sincePause().isPresent() ? Step.CONFIRM : Step.CONTINUE;
        }
        if (connectivity.sincePause().isPresent()) {
            return decideAfterPause(
                    connectivity, connectivity.sincePause().get(), isolationTimeout, confirmationTimeout);
        }
        return hasTimedOut(connectivity.sinceControlPlaneContact(), isolationTimeout)
                        && hasTimedOut(connectivity.sinceQuorumReply(), isolationTimeout)
                ? Step.FENCE
                : Step.CONTINUE;
    }

    /** Ignores contacts from before the pause, which neither confirm nor refute the role. */
    private static Step decideAfterPause(
            PrimaryConnectivity connectivity,
            Duration sincePause,
            Duration isolationTimeout,
            Duration confirmationTimeout) {
        if (connectivity.quorumConfirmed() || isYoungerThan(connectivity.sinceEpochConfirmed(), sincePause)) {
            return Step.CONFIRM;
        }
        boolean controlPlaneUnreachable =
                !isYoungerThan(Optional.of(connectivity.sinceControlPlaneContact()), sincePause);
        if (controlPlaneUnreachable && hasTimedOut(sincePause, isolationTimeout)) {
            return Step.FENCE;
        }
        return !connectivity.clientsBlocked() && hasTimedOut(sincePause, confirmationTimeout)
                ? Step.BLOCK_CLIENTS
                : Step.CONTINUE;
    }

    private static boolean isYoungerThan(Optional<Duration> age, Duration timeout) {
        return age.filter(value -> value.compareTo(timeout) < 0).isPresent();
    }

    private static boolean hasTimedOut(Optional<Duration> age, Duration timeout) {
        return age.isEmpty() || hasTimedOut(age.get(), timeout);
    }

    private static boolean hasTimedOut(Duration age, Duration timeout) {
        return age.compareTo(timeout) >= 0;
    }
}
