package dev.holdfast.platform.web;

import dev.holdfast.api.access.Scope;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.platform.tls.CommonName;
import dev.holdfast.platform.tls.InternalTlsSettings;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.filter.OncePerRequestFilter;

/**
 * Accepts the two tokens that the agents of all clusters know only with the client certificate of their intended
 * sender. Runs after authentication. See ADR 68.
 */
final class CommonNameFilter extends OncePerRequestFilter {

    /** Matches only IDs without percent-encoding, so the handler cannot see another cluster than this filter. */
    private static final Pattern CLUSTER_PATH = Pattern.compile("/api/v1/clusters/([a-z0-9-]+)/.*");

    private final InternalTlsSettings settings;
    private final ProblemWriter problems;

    CommonNameFilter(InternalTlsSettings settings, ProblemWriter problems) {
        this.settings = settings;
        this.problems = problems;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        Optional<String> rejection = check(request, Scope.NODE_CONTROL, settings.nodeControlCommonNames())
                .or(() -> check(request, Scope.AGENT, settings.agentCommonNames()));
        if (rejection.isPresent()) {
            problems.write(response, ProblemCode.FORBIDDEN, rejection.get());
        } else {
            chain.doFilter(request, response);
        }
    }

    private static Optional<String> check(HttpServletRequest request, Scope scope, List<String> patterns) {
        Authentication caller = SecurityContextHolder.getContext().getAuthentication();
        if (patterns.isEmpty()
                || caller == null
                || !AuthorityUtils.authorityListToSet(caller.getAuthorities()).contains(scope.authority())) {
            return Optional.empty();
        }
        Matcher path = CLUSTER_PATH.matcher(request.getRequestURI());
        List<String> allowed = path.matches()
                ? patterns.stream()
                        .map(name -> name.replace("{cluster}", path.group(1)))
                        .toList()
                : patterns.stream().filter(name -> !name.contains("{cluster}")).toList();
        Optional<String> presented =
                request.getAttribute(ClientCertificateFilter.CERTIFICATE) instanceof X509Certificate[] chain
                        ? CommonName.of(chain[0])
                        : Optional.empty();
        return presented.filter(allowed::contains).isPresent()
                ? Optional.empty()
                : Optional.of(("With a token of the scope %s, this request requires a client certificate whose common"
                                + " name is in holdfast.tls.%s-common-names: %s (got %s).")
                        .formatted(scope.id(), scope.id(), allowed, presented.orElse("none")));
    }
}
