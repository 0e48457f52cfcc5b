package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.balancing.activity.GatewayMeters;
import dev.holdfast.gateway.forwarding.ratelimit.ClientKeys;
import dev.holdfast.gateway.forwarding.ratelimit.ClientRateLimiter;
import dev.holdfast.gateway.http.RequestRejectedException;
import dev.holdfast.gateway.http.RequestRejectedException.Reason;
import dev.holdfast.gateway.http.stage.ForwardingChain;
import dev.holdfast.gateway.http.stage.ForwardingStage;
import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.traffic.RateLimit;
import java.time.Duration;
import java.util.Optional;
import org.springframework.core.annotation.Order;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Rejects requests that exceed the route's per-client rate limit, before any other processing. */
@Order(-1) // Before the cache, so that rate limits also apply to cached responses.
public final class RateLimitStage implements ForwardingStage {

    private final ClientRateLimiter limiter;
    private final GatewayMeters meters;

    public RateLimitStage(ClientRateLimiter limiter, GatewayMeters meters) {
        this.limiter = limiter;
        this.meters = meters;
    }

    @Override
    public Mono<Void> handle(ServerWebExchange exchange, RouteMatch match, ForwardingChain next) {
        Optional<RateLimit> limit = match.route().rateLimit();
        ClusterId cluster = match.cluster().id();
        Duration wait = limit.isEmpty()
                ? Duration.ZERO
                : limiter.tryAcquire(
                        cluster, match.route(), limit.get(), ClientKeys.of(exchange.getRequest(), limit.get()));
        if (wait.isZero()) {
            return next.forward(exchange, match);
        }
        meters.recordRejection(cluster, Reason.RATE.tag());
        meters.recordRequest(cluster, RequestLifecycleFilter.REJECTED, 0);
        return Mono.error(RequestRejectedException.rateLimited(wait));
    }
}
