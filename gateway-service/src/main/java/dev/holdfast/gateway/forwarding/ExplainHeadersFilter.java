package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.routing.Target;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.NettyWriteResponseFilter;
import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/**
 * Adds {@code x-holdfast-*} headers that show which node served a request and why, if the request carries the secret.
 * They replace any headers of the same names from the node.
 */
public final class ExplainHeadersFilter implements GlobalFilter, Ordered {

    /** Carries the secret. It is not forwarded to nodes. */
    static final String REQUEST_HEADER = "X-Holdfast-Explain";

    private final byte[] secret;

    public ExplainHeadersFilter(String secret) {
        this.secret = secret.getBytes(StandardCharsets.UTF_8);
    }

    /** Runs inside the filter that writes the response, when the headers are available but not yet sent. */
    @Override
    public int getOrder() {
        return NettyWriteResponseFilter.WRITE_RESPONSE_FILTER_ORDER + 1;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        Mono<Void> forwarded = chain.filter(exchange);
        return matchesSecret(exchange.getRequest().getHeaders().getFirst(REQUEST_HEADER))
                ? forwarded.then(Mono.fromRunnable(() -> addExplainHeaders(exchange)))
                : forwarded;
    }

    private boolean matchesSecret(@Nullable String provided) {
        return provided != null && MessageDigest.isEqual(secret, provided.getBytes(StandardCharsets.UTF_8));
    }

    private static void addExplainHeaders(ServerWebExchange exchange) {
        ForwardedRequest request = exchange.getRequiredAttribute(ClusterWebFilter.REQUEST);
        Attempt attempt = request.currentAttempt();
        if (attempt == null || exchange.getResponse().isCommitted()) {
            return;
        }
        Target node = attempt.target();
        String attempts = String.valueOf(request.attemptedNodes().targets().size());
        String reason = String.join(", ", routingReasons(request, attempt));
        request.modifyClientHeaders(headers -> {
            headers.set("x-holdfast-node", node.id().value());
            headers.set("x-holdfast-zone", node.zone().value());
            headers.set("x-holdfast-attempts", attempts);
            headers.set("x-holdfast-reason", reason);
        });
    }

    private static List<String> routingReasons(ForwardedRequest request, Attempt attempt) {
        List<String> reasons = new ArrayList<>();
        if (request.attemptedNodes().targets().size() > 1) {
            reasons.add(request.isHedged() ? "hedged" : "retried");
        }
        if (attempt.node().panic()) {
            reasons.add("panic");
        }
        return reasons.isEmpty() ? List.of("chosen") : reasons;
    }
}
