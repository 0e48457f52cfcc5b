package dev.holdfast.agent.config;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.platform.web.ProblemWriter;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Map;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.core.Ordered;

/**
 * Rejects every request that names another agent. A request may name none, as those of load balancers and of people do.
 * Runs before authentication, so that a wrong address is not reported as a wrong token.
 */
final class IdentityFilter implements Filter {

    private static final Map<String, ProblemCode> HEADERS =
            Map.of(AgentAddress.NODE_HEADER, ProblemCode.WRONG_NODE, AgentAddress.HOST_HEADER, ProblemCode.WRONG_HOST);

    private final String header;
    private final String identity;
    private final ProblemWriter problems;

    private IdentityFilter(String header, String identity, ProblemWriter problems) {
        this.header = header;
        this.identity = identity;
        this.problems = problems;
    }

    /** @param header the one of {@link AgentAddress} that names this kind of agent */
    static FilterRegistrationBean<IdentityFilter> register(String header, String identity, ProblemWriter problems) {
        FilterRegistrationBean<IdentityFilter> registration =
                new FilterRegistrationBean<>(new IdentityFilter(header, identity, problems));
        registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
        return registration;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        for (Map.Entry<String, ProblemCode> kind : HEADERS.entrySet()) {
            String named = ((HttpServletRequest) request).getHeader(kind.getKey());
            if (named != null && !(kind.getKey().equals(header) && named.equals(identity))) {
                problems.write(
                        (HttpServletResponse) response,
                        kind.getValue(),
                        "This is not the agent of " + named + "; correct the declared address of that agent.");
                return;
            }
        }
        chain.doFilter(request, response);
    }
}
