package dev.holdfast.platform.web;

import dev.holdfast.api.access.Scope;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import java.util.Optional;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;

/**
 * Authorizes overrides of safety rules, such as {@code force=true}. They require the admin scope and a reason for the
 * journal.
 */
public final class SafetyOverride {

    private SafetyOverride() {}

    /** Throws a problem unless the current caller may override safety rules and has given a reason. */
    public static void requireAllowed(Optional<String> reason) {
        requireAllowed("force=true", reason);
    }

    /**
     * Checks an override other than {@code force=true}.
     *
     * @param override the parameter that the caller set to request the override
     */
    public static void requireAllowed(String override, Optional<String> reason) {
        Authentication authentication = SecurityContextHolder.getContext().getAuthentication();
        boolean isAdmin = authentication != null
                && authentication.getAuthorities().stream()
                        .anyMatch(authority -> Scope.ADMIN.authority().equals(authority.getAuthority()));
        if (!isAdmin) {
            throw new ProblemException(ProblemCode.FORBIDDEN, override + " requires a token with the scope admin.");
        }
        if (reason.filter(given -> !given.isBlank()).isEmpty()) {
            throw ProblemException.ofField(ProblemCode.VALIDATION_FAILED, "reason", "is required with " + override);
        }
    }
}
