package dev.holdfast.platform.web;

import dev.holdfast.api.access.Scope;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import java.util.Optional;
import java.util.Set;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * Authorizes overrides of safety rules, such as {@code force=true}. They require the admin scope and a reason for the
 * journal.
 */
public final class SafetyOverride {

    private static final String ATTRIBUTE = SafetyOverride.class.getName();

    private SafetyOverride() {}

    /**
     * Checks that the current caller may override safety rules and has given a reason.
     *
     * @throws ProblemException with {@code forbidden} unless the caller has the scope {@code admin} or {@code service},
     *     or with {@code validation-failed} if the reason is missing or blank
     */
    public static void requireAllowed(Optional<String> reason) {
        requireAllowed("force=true", reason);
    }

    /**
     * Checks an override other than {@code force=true}.
     *
     * @param override the parameter that the caller set to request the override
     * @throws ProblemException with {@code forbidden} unless the caller has the scope {@code admin} or {@code service},
     *     or with {@code validation-failed} if the reason is missing or blank
     */
    public static void requireAllowed(String override, Optional<String> reason) {
        Authentication authentication = SecurityContextHolder.getContext().getAuthentication();
        // failover-service repeats a user's override when it sets an admin state.
        boolean isAllowed = authentication != null
                && AuthorityUtils.authorityListToSet(authentication.getAuthorities()).stream()
                        .anyMatch(Set.of(Scope.ADMIN.authority(), Scope.SERVICE.authority())::contains);
        if (!isAllowed && !isAdminOfCluster()) {
            throw new ProblemException(ProblemCode.FORBIDDEN, override + " requires a token with the scope admin.");
        }
        if (reason.filter(given -> !given.isBlank()).isEmpty()) {
            throw ProblemException.ofField(ProblemCode.VALIDATION_FAILED, "reason", "is required with " + override);
        }
    }

    /** Allows overrides for the rest of the current request, whose caller has the scope {@code admin} for its cluster. */
    public static void allowForCurrentRequest() {
        RequestContextHolder.currentRequestAttributes().setAttribute(ATTRIBUTE, true, RequestAttributes.SCOPE_REQUEST);
    }

    private static boolean isAdminOfCluster() {
        RequestAttributes request = RequestContextHolder.getRequestAttributes();
        return request != null && request.getAttribute(ATTRIBUTE, RequestAttributes.SCOPE_REQUEST) != null;
    }
}
