package dev.holdfast.platform.web;

import dev.holdfast.api.VisibleText;
import dev.holdfast.platform.authentication.TokenIntrospector;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.security.core.context.SecurityContextHolder;

/**
 * The event that is published when an authenticated caller gets status 403.
 *
 * @param changesState whether the request was a write and no dry run
 */
public record AccessDenial(String caller, String method, String path, String reason, boolean changesState) {

    private static final Logger log = LoggerFactory.getLogger(AccessDenial.class);

    private static final int MAX_PATH_LENGTH = 200;

    /** Logs and publishes the denial of the current request. */
    static void report(ApplicationEventPublisher events, HttpServletRequest request, String reason) {
        TokenIntrospector.holderOf(SecurityContextHolder.getContext().getAuthentication())
                .ifPresent(holder -> {
                    AccessDenial denial = new AccessDenial(
                            holder.name(),
                            request.getMethod(),
                            VisibleText.sanitize(request.getRequestURI(), MAX_PATH_LENGTH),
                            reason,
                            !Set.of("GET", "HEAD", "OPTIONS").contains(request.getMethod())
                                    && !"true".equals(request.getParameter("dryRun")));
                    log.warn("Denied {} {} to {}", denial.method(), denial.path(), denial.caller());
                    events.publishEvent(denial);
                });
    }
}
