package dev.holdfast.model.postgres;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The status of the declared parameters on a node's server.
 *
 * @param digest the digest of the configured parameters (see {@link ServerParameters#digest}); empty during a change
 * @param rejected the latest parameters with which the server could not run; empty once others have been applied
 * @param pendingRestart the names of the parameters that take effect at the next restart
 * @param hotStandbyLimits the effective values of {@link ServerParameters#HOT_STANDBY_LIMITS}; empty if the server does not respond
 * @param overridden the declared parameters that another setting overrides for all sessions, each as its name and the
 *     source of that setting, such as "work_mem in postgresql.auto.conf"; empty if the server does not respond
 * @param overriddenInSessions the declared parameters that some roles or databases override, such as "work_mem for role
 *     shop"; at most 100, and empty if the server does not respond
 */
public record NodeParameters(
        String digest,
        Optional<RejectedParameters> rejected,
        List<String> pendingRestart,
        Map<String, Long> hotStandbyLimits,
        List<String> overridden,
        List<String> overriddenInSessions) {

    public NodeParameters {
        pendingRestart = List.copyOf(requireNonNullElse(pendingRestart, List.of()));
        hotStandbyLimits = Map.copyOf(requireNonNullElse(hotStandbyLimits, Map.of()));
        overridden = List.copyOf(requireNonNullElse(overridden, List.of()));
        overriddenInSessions = List.copyOf(requireNonNullElse(overriddenInSessions, List.of()));
    }

    /** Returns whether a running server has the parameters with this digest in effect. */
    public boolean isInEffect(String declaredDigest) {
        return digest.equals(declaredDigest) && pendingRestart.isEmpty() && overridden.isEmpty();
    }

    /**
     * Parameters that were rolled back.
     *
     * @param digest the digest of the whole parameter set
     * @param reason the error from PostgreSQL, including the parameter name
     */
    public record RejectedParameters(String digest, String reason) {}
}
