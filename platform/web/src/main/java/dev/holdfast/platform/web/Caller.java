package dev.holdfast.platform.web;

import dev.holdfast.api.access.OnBehalfOf;
import dev.holdfast.api.access.Scope;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * The authenticated caller of the current request.
 *
 * @param name the token name, or {@code "user via service"} if a service acts on behalf of a user
 * @param agent whether the caller is the agent of a PostgreSQL node, and not also an operator
 */
public record Caller(String name, boolean agent) {

    private static final Pattern USER = Pattern.compile("[\\x21-\\x7e ]{1,200}");

    /**
     * Returns the caller of the current request.
     *
     * @throws IllegalStateException if this thread is not serving an authenticated request
     */
    public static Caller current() {
        Authentication authentication = SecurityContextHolder.getContext().getAuthentication();
        if (authentication == null || !authentication.isAuthenticated()) {
            throw new IllegalStateException("this thread is not serving an authenticated request");
        }
        String name = authentication.getName();
        Set<String> authorities = AuthorityUtils.authorityListToSet(authentication.getAuthorities());
        boolean isService = authorities.contains(Scope.SERVICE.authority());
        if (isService && RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes attributes) {
            String user = attributes.getRequest().getHeader(OnBehalfOf.HEADER);
            if (user != null && USER.matcher(user).matches()) {
                return new Caller(user + " via " + name, false);
            }
        }
        return new Caller(
                name,
                authorities.contains(Scope.AGENT.authority())
                        && Stream.of(Scope.OPERATE, Scope.ADMIN, Scope.SERVICE)
                                .map(Scope::authority)
                                .noneMatch(authorities::contains));
    }
}
