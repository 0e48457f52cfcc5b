package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.forwarding.overload.AdmissionController;
import dev.holdfast.gateway.http.RequestRejectedException;
import dev.holdfast.gateway.http.RequestRejectedException.Reason;
import java.util.Optional;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.NettyWriteResponseFilter;
import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Rejects requests that exceed the cluster's concurrency limit, before a node is selected. */
public final class AdmissionFilter implements GlobalFilter, Ordered {

    /** Wraps the filter that writes the response, and runs inside the one that records request outcomes. */
    @Override
    public int getOrder() {
        return NettyWriteResponseFilter.WRITE_RESPONSE_FILTER_ORDER - 1;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        ForwardedRequest request = exchange.getRequiredAttribute(ClusterWebFilter.REQUEST);
        Optional<Integer> limit = request.settings().limits().clusterRequests();
        if (limit.isEmpty()) {
            return chain.filter(exchange);
        }
        AdmissionController admission = request.forwardingState().admission();
        if (!admission.tryAdmit(
                limit.get(), request.route().priority(), request.cluster().highestPriority())) {
            return Mono.error(
                    RequestRejectedException.overloaded(request.cluster().id(), Reason.CLUSTER_LIMIT));
        }
        return chain.filter(request.exchange()).doFinally(signal -> admission.release());
    }
}
