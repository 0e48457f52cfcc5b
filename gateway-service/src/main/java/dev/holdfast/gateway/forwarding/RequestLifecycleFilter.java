package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.balancing.activity.GatewayMeters;
import dev.holdfast.gateway.balancing.retry.AttemptFailure;
import dev.holdfast.gateway.http.RequestRejectedException;
import dev.holdfast.model.id.ClusterId;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.cloud.gateway.filter.NettyWriteResponseFilter;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SignalType;
import reactor.netty.http.client.PrematureCloseException;

/** Records the end of a request and its response body, for any outcome, and removes it from the in-flight count. */
public final class RequestLifecycleFilter implements GlobalFilter, Ordered {

    /** The outcome tag of a request that was rejected by a limit. */
    static final String REJECTED = "rejected";

    private final AttemptRecorder recorder;
    private final GatewayMeters meters;
    private final LongSupplier nanoClock;

    public RequestLifecycleFilter(AttemptRecorder recorder, GatewayMeters meters, LongSupplier nanoClock) {
        this.recorder = recorder;
        this.meters = meters;
        this.nanoClock = nanoClock;
    }

    /** Wraps the filters that admit the request and write the response. */
    @Override
    public int getOrder() {
        return NettyWriteResponseFilter.WRITE_RESPONSE_FILTER_ORDER - 2;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        ForwardedRequest request = exchange.getRequiredAttribute(ClusterWebFilter.REQUEST);
        return chain.filter(exchange)
                .doOnError(RequestRejectedException.class, e -> onRejected(request, e))
                .doOnError(e -> onError(request, e))
                .doFinally(signal -> onEnded(request, signal));
    }

    private void onRejected(ForwardedRequest request, RequestRejectedException rejection) {
        request.markRejected();
        meters.recordRejection(request.cluster().id(), rejection.reason().tag());
    }

    /** Records that the node's connection broke or timed out within the body, when a retry is no longer possible. */
    private void onError(ForwardedRequest request, Throwable error) {
        Attempt attempt = request.currentAttempt();
        if (attempt == null || !request.hasResponse() || request.clientError() != null) {
            return;
        }
        if (error instanceof TimeoutException) {
            recorder.recordBodyFailure(request, attempt, AttemptFailure.TIMED_OUT);
        } else if (error instanceof PrematureCloseException || attempt.hasConnectionFailed()) {
            recorder.recordBodyFailure(request, attempt, AttemptFailure.RESET);
        }
    }

    private void onEnded(ForwardedRequest request, SignalType signal) {
        Attempt last = request.currentAttempt();
        if (last != null) {
            recorder.recordResponseEnd(request, last);
            if (signal == SignalType.ON_COMPLETE) {
                last.end();
            } else {
                if (signal == SignalType.CANCEL && !request.hasResponse()) {
                    recorder.recordAbandoned(request, last);
                }
                last.abandon();
            }
        }
        if (!request.isForClient()) {
            return;
        }
        long nanos = nanoClock.getAsLong() - request.startedAt();
        recordAvailability(request, last, signal, nanos);
        if (last != null && request.hasResponse()) {
            meters.recordRequest(request.cluster().id(), last.target().id(), outcomeTag(last, signal), nanos);
            meters.recordLatency(request.cluster().id(), request.latencyNanos());
        } else {
            meters.recordRequest(request.cluster().id(), outcomeWithoutResponse(request, signal), nanos);
            if (last == null && signal != SignalType.CANCEL) {
                meters.recordUnforwarded(request.cluster().id());
            }
        }
    }

    /** A request that failed through the fault of its client does not count. */
    private void recordAvailability(ForwardedRequest request, @Nullable Attempt last, SignalType signal, long nanos) {
        if (request.clientError() != null) {
            return;
        }
        ClusterId cluster = request.cluster().id();
        boolean responded = last != null && request.hasResponse();
        if (!responded && signal == SignalType.CANCEL) {
            if (last != null) {
                recorder.recordClientLeft(request, last, nanos);
            }
        } else if (last == null
                || !responded
                || signal == SignalType.ON_ERROR
                || last.rpcServerFault().isPresent()
                || last.status().is5xxServerError()) {
            // A stream that breaks has worked until now.
            meters.outcomes()
                    .recordBad(cluster, responded && signal == SignalType.ON_ERROR ? 0 : nanos, request.isRelayed());
        } else {
            meters.outcomes().recordGood(cluster, request.isRelayed());
        }
    }

    private static String outcomeWithoutResponse(ForwardedRequest request, SignalType signal) {
        if (signal == SignalType.CANCEL) {
            return "cancelled";
        }
        return request.isRejected() ? REJECTED : "no-response";
    }

    private static String outcomeTag(Attempt attempt, SignalType signal) {
        if (attempt.rpcServerFault().isPresent()) {
            return "5xx";
        }
        if (signal == SignalType.CANCEL) {
            return "cancelled";
        }
        if (signal == SignalType.ON_ERROR) {
            return "broken";
        }
        return switch (HttpStatus.Series.resolve(attempt.status().value())) {
            case null -> "other";
            case INFORMATIONAL -> "1xx";
            case SUCCESSFUL -> "2xx";
            case REDIRECTION -> "3xx";
            case CLIENT_ERROR -> "4xx";
            case SERVER_ERROR -> "5xx";
        };
    }
}
