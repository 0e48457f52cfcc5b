package dev.holdfast.platform.web;

import dev.holdfast.api.problem.ProblemCode;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import org.springframework.http.HttpHeaders;
import org.springframework.web.filter.OncePerRequestFilter;

/** Rejects a request that carries a token but no client certificate, without revealing whether the token is valid. */
final class ClientCertificateFilter extends OncePerRequestFilter {

    /** Set only if the handshake has verified the certificate (Jakarta Servlet, "SSL Attributes"). */
    static final String CERTIFICATE = "jakarta.servlet.request.X509Certificate";

    private final ProblemWriter problems;

    ClientCertificateFilter(ProblemWriter problems) {
        this.problems = problems;
    }

    @Override
    protected void doFilterInternal(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws ServletException, IOException {
        if (request.getHeader(HttpHeaders.AUTHORIZATION) != null && request.getAttribute(CERTIFICATE) == null) {
            problems.write(
                    response,
                    ProblemCode.FORBIDDEN,
                    "This port requires a client certificate in addition to the token. Present one, or send the"
                            + " request to the control port of a gateway.");
        } else {
            chain.doFilter(request, response);
        }
    }
}
