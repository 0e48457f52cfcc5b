package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.http.RequestRejectedException;
import dev.holdfast.gateway.http.RequestRejectedException.Reason;
import dev.holdfast.gateway.overload.AdmissionController;
import dev.holdfast.model.traffic.Limits;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.NettyWriteResponseFilter;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatusCode;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Rejects requests that exceed the cluster's concurrency limits, before a node is selected. */
public final class AdmissionFilter implements GlobalFilter, Ordered {

    private final LongSupplier nanoClock;

    public AdmissionFilter(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Wraps the filter that writes the response, and runs inside the one that records request outcomes. */
    @Override
    public int getOrder() {
        return NettyWriteResponseFilter.WRITE_RESPONSE_FILTER_ORDER - 1;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        ForwardedRequest request = exchange.getRequiredAttribute(ClusterWebFilter.REQUEST);
        Limits limits = request.settings().limits();
        return limits.limitsClusterConcurrency() ? filter(request, limits, chain) : chain.filter(exchange);
    }

    private Mono<Void> filter(ForwardedRequest request, Limits limits, GatewayFilterChain chain) {
        AdmissionController admission = request.forwardingState().admission();
        return switch (admission.tryAdmit(
                limits, request.route().priority(), request.cluster().highestPriority())) {
            case LIMIT_REACHED ->
                Mono.error(RequestRejectedException.overloaded(request.cluster().id(), Reason.CLUSTER_LIMIT));
            case OVERLOADED ->
                Mono.error(RequestRejectedException.overloaded(request.cluster().id(), Reason.OVERLOAD));
            case ADMITTED ->
                (limits.adaptive() ? trackLatency(request, admission, chain) : chain.filter(request.exchange()))
                        .doFinally(signal -> admission.release());
        };
    }

    /** Samples the request's latency, and ensures that it leaves the pending count however it ends. */
    private Mono<Void> trackLatency(ForwardedRequest request, AdmissionController admission, GatewayFilterChain chain) {
        AtomicBoolean pending = new AtomicBoolean(true);
        Runnable onResponseStart = () -> {
            if (pending.compareAndSet(true, false)) {
                recordLatency(request, admission);
                admission.decrementPendingCount();
            }
        };
        return Mono.defer(() -> {
                    if (request.isUpgrade()) {
                        onResponseStart.run();
                    }
                    request.exchange().getResponse().beforeCommit(() -> Mono.fromRunnable(onResponseStart));
                    return chain.filter(request.exchange());
                })
                .doFinally(signal -> onResponseStart.run());
    }

    private void recordLatency(ForwardedRequest request, AdmissionController admission) {
        Attempt attempt = request.currentAttempt();
        if (attempt != null && request.hasResponse() && isRepresentative(attempt.status())) {
            long now = nanoClock.getAsLong();
            admission.recordLatency(now - request.nodeWaitStart(attempt), now);
        }
    }

    /** Errors and rejections are fast even when other requests are queuing, so they are not sampled. */
    private static boolean isRepresentative(HttpStatusCode status) {
        return !status.is5xxServerError() && status.value() != 429;
    }
}
