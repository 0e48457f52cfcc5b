package dev.holdfast.gateway.forwarding;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.gateway.balancing.SelectedNode;
import dev.holdfast.gateway.balancing.activity.GatewayMeters;
import dev.holdfast.gateway.balancing.activity.NodeStats;
import dev.holdfast.gateway.balancing.activity.NodeStatsRegistry;
import dev.holdfast.gateway.balancing.retry.AttemptFailure;
import dev.holdfast.gateway.http.RequestRejectedException;
import dev.holdfast.gateway.http.RequestRejectedException.Reason;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.id.ClusterId;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.TooLongFrameException;
import java.io.IOException;
import java.net.ConnectException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.filter.GlobalFilter;
import org.springframework.core.Ordered;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.netty.channel.AbortedException;
import reactor.netty.internal.shaded.reactor.pool.PoolAcquirePendingLimitException;
import reactor.netty.internal.shaded.reactor.pool.PoolAcquireTimeoutException;

/**
 * Sends a request to a node, and retries on another node if the rules allow it. Completes when the headers of the
 * selected response have arrived, or fails with a problem.
 */
public final class ForwardingFilter implements GlobalFilter, Ordered, HedgedRequest.Attempts {

    private static final Logger log = LoggerFactory.getLogger(ForwardingFilter.class);

    /** A request needs more picks only if the routing table changes during every pick. */
    private static final int MAX_PICKS = 10;

    private static final Mono<Void> TIMED_OUT = Mono.error(new AttemptTimeoutException());

    private final RoutingTableHolder table;
    private final NodeStatsRegistry nodes;
    private final AttemptRecorder recorder;
    private final NodeClient client;
    private final NodeProbes probes;
    private final GatewayMeters meters;
    private final LongSupplier nanoClock;

    public ForwardingFilter(
            RoutingTableHolder table,
            NodeStatsRegistry nodes,
            AttemptRecorder recorder,
            NodeClient client,
            NodeProbes probes,
            GatewayMeters meters,
            LongSupplier nanoClock) {
        this.table = table;
        this.nodes = nodes;
        this.recorder = recorder;
        this.client = client;
        this.probes = probes;
        this.meters = meters;
        this.nanoClock = nanoClock;
    }

    /** Runs last, and never continues to Spring Cloud Gateway's routing filter, which would send the request too. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE - 2;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        ForwardedRequest request = exchange.getRequiredAttribute(ClusterWebFilter.REQUEST);
        ProblemException clientError = request.clientError();
        if (clientError != null) {
            return Mono.error(clientError);
        }
        if (!request.isMirrored()) {
            request.forwardingState().budget().recordRequest();
        }
        probes.checkStalls(request, request.startedAt());
        return attemptNextNode(request);
    }

    private Mono<Void> attemptNextNode(ForwardedRequest request) {
        return startAttempt(request, MAX_PICKS)
                .flatMap(attempt -> request.canHedge() ? sendHedged(request, attempt) : send(request, attempt))
                .flatMap(result -> result.failure().isEmpty()
                        ? handleSuccess(request, result.attempt())
                        : handleFailure(
                                request, result.attempt(), result.failure().get()));
    }

    @Override
    public Mono<AttemptResult> send(ForwardedRequest request, Attempt attempt) {
        return client.send(request, attempt)
                .onErrorResume(
                        e -> tryAcquireReconnect(request, attempt, e),
                        e -> client.sendOnNewConnection(request, attempt))
                .timeout(attemptTimeout(request), TIMED_OUT)
                .doOnCancel(attempt::abandon)
                .then(Mono.fromSupplier(() -> classifyStatus(attempt)))
                .onErrorResume(e -> handleError(request, attempt, e))
                .map(failure -> toResult(request, attempt, failure));
    }

    /** While no node is known to accept connections, every attempt counts, so that the client gets its error soon. */
    private static AttemptResult toResult(ForwardedRequest request, Attempt attempt, Optional<AttemptFailure> failure) {
        if (failure.isPresent() && failure.get().isConnectFailure() && !attempt.wasKnownUnreachable()) {
            request.discount(attempt);
        }
        return new AttemptResult(attempt, failure);
    }

    private Mono<AttemptResult> sendHedged(ForwardedRequest request, Attempt first) {
        return Mono.create(sink -> new HedgedRequest(request, this, probes, recorder, nanoClock, sink).start(first));
    }

    @Override
    public Mono<Attempt> startHedge(ForwardedRequest request, boolean isNodeLost) {
        // Such a request adds no more load than if it had arrived after the ejection.
        if (isNodeLost && request.canRetry(AttemptFailure.HEDGED)) {
            meters.recordRetry(request.cluster().id(), AttemptFailure.HEDGED.tag());
        } else if (!tryAcquireRetry(request, AttemptFailure.HEDGED)) {
            return Mono.empty();
        }
        request.markHedged();
        // If no node is left, the earlier attempt may still succeed.
        return startAttempt(request, MAX_PICKS).onErrorComplete(ProblemException.class);
    }

    /** Picks a node and counts the request as in flight on it. */
    private Mono<Attempt> startAttempt(ForwardedRequest request, int picksLeft) {
        return request.forwardingState()
                .balancer()
                .choose(new DefaultRequest<>(request.nodeRequestOrTrial()))
                .flatMap(response -> response.getServer() instanceof SelectedNode node
                        ? startAttempt(request, node, picksLeft)
                        : Mono.error(noNodeProblem(request)));
    }

    private Mono<Attempt> startAttempt(ForwardedRequest request, SelectedNode node, int picksLeft) {
        Target target = node.target();
        NodeStats nodeStats = nodes.of(target.id(), node.cluster().id());
        if (!nodeStats.tryBeginRequest(node.maxRequests())) {
            return picksLeft > 1 ? startAttempt(request, picksLeft - 1) : Mono.error(noNodeProblem(request));
        }
        // Count first, then check the table again. An observer that sees a table that drains the node, and then no
        // in-flight requests, can rely on no further requests being sent.
        if (table.get().cluster(node.cluster().id()) != node.cluster() && picksLeft > 1) {
            nodeStats.endRequest();
            return startAttempt(request, picksLeft - 1);
        }
        if (node.panic()) {
            meters.recordPanicPick(node.cluster().id());
        }
        Attempt attempt = new Attempt(request, node, nodeStats, nanoClock.getAsLong());
        request.recordAttempt(attempt);
        probes.checkUnreachable(request, node.unreachable());
        return Mono.just(attempt);
    }

    /**
     * Completes when the in-flight attempt must be aborted: the request has timed out, or the attempt is slow and a
     * retry is allowed. That retry is taken from the budget.
     */
    private Mono<Void> attemptTimeout(ForwardedRequest request) {
        return Mono.create(sink -> {
            Disposable.Swap next = Disposables.swap();
            sink.onDispose(next);
            scheduleTimeoutCheck(request, sink, next);
        });
    }

    private void scheduleTimeoutCheck(ForwardedRequest request, MonoSink<Void> sink, Disposable.Swap next) {
        next.replace(request.schedule(
                () -> {
                    if (request.checkTimedOut(nanoClock.getAsLong())
                            || tryAcquireRetry(request, AttemptFailure.TIMED_OUT)) {
                        sink.success();
                    } else {
                        scheduleTimeoutCheck(request, sink, next);
                    }
                },
                request.nextTimeoutCheck(nanoClock.getAsLong())));
    }

    private boolean tryAcquireRetry(ForwardedRequest request, AttemptFailure failure) {
        return request.canRetry(failure) && tryTakeFromBudget(request, failure);
    }

    private boolean tryTakeFromBudget(ForwardedRequest request, AttemptFailure failure) {
        ClusterId cluster = request.cluster().id();
        if (!failure.isConnectFailure() && !request.forwardingState().budget().tryAcquire(request.retries())) {
            meters.recordRetryBudgetExhausted(cluster);
            return false;
        }
        meters.recordRetry(cluster, failure.tag());
        return true;
    }

    /**
     * Returns whether to resend the attempt on a new connection to the same node, and if so takes a retry from the
     * budget. This applies when the node has closed a pooled connection, which it may do, and no other node can be
     * used. A crashed node closes all connections and accepts no new ones.
     */
    private boolean tryAcquireReconnect(ForwardedRequest request, Attempt attempt, Throwable error) {
        AttemptFailure failure = classify(request, attempt, error);
        boolean pooled = attempt.isConnected() ? attempt.isOnReusedConnection() : isClosedInPool(error);
        boolean safeToResend = failure == AttemptFailure.STALE
                || (failure == AttemptFailure.NOT_SENT && pooled && request.isBodyUnread());
        if (!safeToResend
                || request.shouldRetryOnAnotherNode(failure)
                || !tryTakeFromBudget(request, AttemptFailure.STALE)) {
            return false;
        }
        log.debug("{} closed a pooled connection", attempt.target(), error);
        return true;
    }

    private static boolean isStale(ForwardedRequest request, Attempt attempt, Throwable error) {
        return error instanceof IOException
                && attempt.isOnReusedConnection()
                && request.isRetryable()
                && !request.protocol().isHttp2();
    }

    /** Detects that the pool acquired a closed connection twice in a row. Connect errors are subclasses. */
    private static boolean isClosedInPool(Throwable error) {
        return error.getClass().equals(IOException.class);
    }

    private static Optional<AttemptFailure> classifyStatus(Attempt attempt) {
        return switch (attempt.status().value()) {
            case 502, 503, 504 ->
                Optional.of(attempt.isRejectedByGateway() ? AttemptFailure.OVERLOADED : AttemptFailure.FAILURE_STATUS);
            default -> Optional.empty();
        };
    }

    /** Classifies the failure of an attempt, or emits an error if the client caused it. */
    private static Mono<Optional<AttemptFailure>> handleError(
            ForwardedRequest request, Attempt attempt, Throwable error) {
        ProblemException clientError = request.clientError();
        if (clientError == null) {
            log.debug("Attempt on {} failed", attempt.target(), error);
            return Mono.just(Optional.of(classify(request, attempt, error)));
        }
        attempt.abandon();
        return Mono.error(clientError);
    }

    private static AttemptFailure classify(ForwardedRequest request, Attempt attempt, Throwable error) {
        if (error instanceof AttemptTimeoutException) {
            return AttemptFailure.TIMED_OUT;
        }
        if (error instanceof TooLongFrameException) {
            return AttemptFailure.OVERSIZED_HEAD;
        }
        if (error instanceof PoolAcquireTimeoutException || error instanceof PoolAcquirePendingLimitException) {
            return AttemptFailure.POOL_EXHAUSTED;
        }
        if (!attempt.isConnected()) {
            return error instanceof IOException && !isClosedInPool(error)
                    ? classifyConnectError(error)
                    : AttemptFailure.NOT_SENT;
        }
        boolean closedBeforeSending = error instanceof AbortedException && !attempt.mayHaveBeenSent();
        if (closedBeforeSending || attempt.isStreamRefused()) {
            return AttemptFailure.NOT_SENT;
        }
        return isStale(request, attempt, error) ? AttemptFailure.STALE : AttemptFailure.RESET;
    }

    /** Netty's connect timeout is a subclass of ConnectException, but it is not a refused connection. */
    static AttemptFailure classifyConnectError(Throwable error) {
        return error instanceof ConnectException && !(error instanceof ConnectTimeoutException)
                ? AttemptFailure.REFUSED
                : AttemptFailure.NOT_CONNECTED;
    }

    private Mono<Void> handleSuccess(ForwardedRequest request, Attempt attempt) {
        recorder.recordSuccess(request, attempt);
        request.selectResponse(attempt);
        attempt.forwardResponse();
        SessionCookie.setIfChanged(request, attempt);
        request.bindPrivateConnection(attempt);
        return attempt.relayIfUpgraded();
    }

    private Mono<Void> handleFailure(ForwardedRequest request, Attempt attempt, AttemptFailure failure) {
        if (failure == AttemptFailure.TIMED_OUT) {
            // A response to the probe clears the node: the request was slow, and the node is not down.
            var _ = probes.isResponsive(request, attempt)
                    .subscribe(responsive -> recorder.recordTimeout(request, attempt, responsive));
        } else {
            recorder.recordFailure(request, attempt, failure);
        }
        boolean retry = failure == AttemptFailure.TIMED_OUT
                ? !request.checkTimedOut(nanoClock.getAsLong())
                : tryAcquireRetry(request, failure);
        if (retry) {
            attempt.abandon();
            return attemptNextNode(request);
        }
        recorder.recordNotRetried(request);
        if (failure == AttemptFailure.FAILURE_STATUS || failure == AttemptFailure.OVERLOADED) {
            request.selectResponse(attempt);
            attempt.forwardResponse();
            return Mono.empty();
        }
        attempt.abandon();
        return Mono.error(toProblem(request.cluster().id(), failure));
    }

    private static ProblemException noNodeProblem(ForwardedRequest request) {
        if (request.forwardingState().balancer().wasAtCapacity(request.nodeRequest())) {
            return RequestRejectedException.overloaded(request.cluster().id(), Reason.NODE_LIMIT);
        }
        Map<String, String> labels = request.route().nodes();
        return new ProblemException(
                ProblemCode.NO_NODE_AVAILABLE,
                "No node of cluster " + request.cluster().id()
                        + (labels.isEmpty() ? "" : " with the labels " + new TreeMap<>(labels)) + " is available.");
    }

    private static ProblemException toProblem(ClusterId cluster, AttemptFailure failure) {
        return switch (failure) {
            case TIMED_OUT ->
                new ProblemException(
                        ProblemCode.GATEWAY_TIMEOUT,
                        "No node of cluster " + cluster + " responded within the timeout.");
            case POOL_EXHAUSTED -> RequestRejectedException.poolExhausted(cluster);
            case OVERSIZED_HEAD ->
                new ProblemException(
                        ProblemCode.BAD_GATEWAY,
                        "The response headers from a node of cluster " + cluster + " exceed the gateway's size limit.");
            case REFUSED, NOT_CONNECTED, NOT_SENT, STALE, RESET, HEDGED, FAILURE_STATUS, OVERLOADED ->
                new ProblemException(
                        ProblemCode.BAD_GATEWAY,
                        "No node of cluster " + cluster + " accepted the connection and returned a response.");
        };
    }

    /** Signals that an attempt has timed out. */
    private static final class AttemptTimeoutException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        AttemptTimeoutException() {
            super("attempt timed out", null, false, false);
        }
    }
}
