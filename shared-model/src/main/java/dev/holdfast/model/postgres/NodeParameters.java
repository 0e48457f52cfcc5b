package dev.holdfast.model.postgres;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.holdfast.model.id.Identity;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The status of the declared parameters on a node's server.
 *
 * @param digest digest of the configured parameters. Empty during a change.
 * @param rejected latest parameters with which the server could not run. Absent once others have been applied.
 * @param pendingRestart declared parameters that take effect only after a restart
 * @param hotStandbyLimits current values of the parameters that must not be lower on a standby than on the primary,
 *     such as {@code max_connections}. Empty if the server does not respond.
 * @param overridden declared parameters that another setting, such as {@code ALTER SYSTEM}, overrides for all sessions,
 *     each with its source. Empty if the server does not respond.
 * @param overriddenInSessions declared parameters that some roles or databases override, at most 100. They do not hold
 *     up a rollout. Empty if the server does not respond.
 * @param undeclaredPendingRestart other parameters that take effect only after a restart, such as those changed with
 *     {@code ALTER SYSTEM}. Holdfast does not restart the server for them. Absent if there are none.
 */
public record NodeParameters(
        String digest,
        Optional<RejectedParameters> rejected,
        List<String> pendingRestart,
        Map<String, Long> hotStandbyLimits,
        List<String> overridden,
        List<String> overriddenInSessions,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> undeclaredPendingRestart) {

    public NodeParameters {
        pendingRestart = List.copyOf(requireNonNullElse(pendingRestart, List.of()));
        hotStandbyLimits = Map.copyOf(requireNonNullElse(hotStandbyLimits, Map.of()));
        overridden = List.copyOf(requireNonNullElse(overridden, List.of()));
        overriddenInSessions = List.copyOf(requireNonNullElse(overriddenInSessions, List.of()));
        undeclaredPendingRestart = List.copyOf(requireNonNullElse(undeclaredPendingRestart, List.of()));
    }

    /** Returns whether a running server has the parameters with this digest in effect. */
    public boolean isInEffect(String declaredDigest) {
        return digest.equals(declaredDigest) && pendingRestart.isEmpty() && overridden.isEmpty();
    }

    /**
     * Parameters that were rolled back.
     *
     * @param digest digest of the rejected parameter set
     * @param reason error reported by PostgreSQL
     */
    public record RejectedParameters(@Identity String digest, String reason) {}
}
