package dev.holdfast.gateway.forwarding;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.gateway.activity.GatewayMeters;
import dev.holdfast.gateway.activity.NodeRecord;
import dev.holdfast.gateway.activity.NodeRecords;
import dev.holdfast.gateway.balancing.NodeInstance;
import dev.holdfast.gateway.retry.TryFailure;
import dev.holdfast.gateway.routing.CurrentTable;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeProtocol;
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
 * Sends a request to a node, and to another one when that fails and the rules allow it. Ends when the headers of the
 * answer that the user gets are there, or with a problem.
 */
final class ForwardingFilter implements GlobalFilter, Ordered, HedgedRequest.Attempts {

    private static final Logger log = LoggerFactory.getLogger(ForwardingFilter.class);

    /** The table would have to change at every pick for a request to need more. */
    private static final int MAX_PICKS = 10;

    private static final Mono<Void> GIVEN_UP = Mono.error(new GivenUpException());

    private final CurrentTable table;
    private final NodeRecords nodes;
    private final TryOutcomes outcomes;
    private final NodeClient client;
    private final NodeProbes probes;
    private final GatewayMeters meters;
    private final LongSupplier nanoClock;

    ForwardingFilter(
            CurrentTable table,
            NodeRecords nodes,
            TryOutcomes outcomes,
            NodeClient client,
            NodeProbes probes,
            GatewayMeters meters,
            LongSupplier nanoClock) {
        this.table = table;
        this.nodes = nodes;
        this.outcomes = outcomes;
        this.client = client;
        this.probes = probes;
        this.meters = meters;
        this.nanoClock = nanoClock;
    }

    /** The last one: it never hands on to Spring Cloud Gateway's own, which sends as well. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE - 2;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, GatewayFilterChain chain) {
        ForwardedRequest request = exchange.getRequiredAttribute(ClusterWebFilter.REQUEST);
        ProblemException fault = request.clientFault();
        if (fault != null) {
            return Mono.error(fault);
        }
        if (!request.isCopy()) {
            request.forwarding().budget().countRequest();
        }
        return tryNext(request);
    }

    private Mono<Void> tryNext(ForwardedRequest request) {
        return begin(request, MAX_PICKS)
                .flatMap(attempt -> request.mayBeHedged() ? hedged(request, attempt) : send(request, attempt))
                .flatMap(ended -> ended.failure().isEmpty()
                        ? succeed(request, ended.attempt())
                        : fail(request, ended.attempt(), ended.failure().get()));
    }

    @Override
    public Mono<AttemptResult> send(ForwardedRequest request, Try attempt) {
        return client.send(request, attempt)
                .onErrorResume(
                        e -> takesNewConnection(request, attempt, e), e -> client.sendOnNewConnection(request, attempt))
                .timeout(alarm(request), GIVEN_UP)
                .doOnCancel(attempt::abandon)
                .then(Mono.fromSupplier(() -> failureStatus(attempt)))
                .onErrorResume(e -> failure(request, attempt, e))
                .map(failure -> new AttemptResult(attempt, failure));
    }

    private Mono<AttemptResult> hedged(ForwardedRequest request, Try first) {
        return Mono.create(sink -> new HedgedRequest(request, this, probes, outcomes, nanoClock, sink).start(first));
    }

    @Override
    public Mono<Try> beginHedge(ForwardedRequest request) {
        if (!takesRetry(request, TryFailure.SLOW)) {
            return Mono.empty();
        }
        request.hedges();
        // If no node is left, the earlier attempt may still succeed.
        return begin(request, MAX_PICKS).onErrorComplete(ProblemException.class);
    }

    /** Picks a node and counts the request as outstanding there. */
    private Mono<Try> begin(ForwardedRequest request, int picksLeft) {
        return request.forwarding()
                .balancer()
                .choose(new DefaultRequest<>(request.wanted()))
                .flatMap(response -> response.getServer() instanceof NodeInstance node
                        ? begin(request, node, picksLeft)
                        : Mono.error(noNode(request)));
    }

    private Mono<Try> begin(ForwardedRequest request, NodeInstance node, int picksLeft) {
        Target target = node.target();
        NodeRecord nodeRecord = nodes.of(target.id(), node.cluster().id());
        if (!nodeRecord.requestBegins(node.maxRequests())) {
            return picksLeft > 1 ? begin(request, picksLeft - 1) : Mono.error(noNode(request));
        }
        // Counted first and looked at again then: whoever sees a table that drains the node, and then that nothing is
        // outstanding, knows that nothing more will come.
        if (table.get().cluster(node.cluster().id()) != node.cluster() && picksLeft > 1) {
            nodeRecord.requestEnded();
            return begin(request, picksLeft - 1);
        }
        if (node.panic()) {
            meters.pickedInPanic(node.cluster().id());
        }
        Try attempt = new Try(request, node, nodeRecord, nanoClock.getAsLong());
        request.begins(attempt);
        return Mono.just(attempt);
    }

    /**
     * Sounds when the try under way has to be given up: the request is overdue, or the try is slow and another one may be
     * made, which is then taken out of the budget.
     */
    private Mono<Void> alarm(ForwardedRequest request) {
        return Mono.create(sink -> {
            Disposable.Swap next = Disposables.swap();
            sink.onDispose(next);
            setAlarm(request, sink, next);
        });
    }

    private void setAlarm(ForwardedRequest request, MonoSink<Void> sink, Disposable.Swap next) {
        next.replace(request.schedule(
                () -> {
                    if (request.isOverdue(nanoClock.getAsLong()) || takesRetry(request, TryFailure.TIMED_OUT)) {
                        sink.success();
                    } else {
                        setAlarm(request, sink, next);
                    }
                },
                request.patience(nanoClock.getAsLong())));
    }

    private boolean takesRetry(ForwardedRequest request, TryFailure failure) {
        if (!request.mayRetry(failure)) {
            return false;
        }
        ClusterId cluster = request.cluster().id();
        if (!request.forwarding().budget().tryTake(request.retries())) {
            meters.retryBudgetExhausted(cluster);
            return false;
        }
        meters.retried(cluster, failure.word());
        return true;
    }

    /**
     * Whether a try goes on over a new connection to the same node: the one that it had was kept since earlier requests, the node has
     * closed it, as it may, and no other node is there to ask. A node that has died closes them all, and takes no new ones.
     */
    private boolean takesNewConnection(ForwardedRequest request, Try attempt, Throwable error) {
        TryFailure failure = kind(request, attempt, error);
        boolean kept = attempt.connected() ? attempt.isOnUsedConnection() : isClosedInPool(error);
        boolean harmless = failure == TryFailure.STALE || (failure == TryFailure.NOT_SENT && kept && request.isWhole());
        if (!harmless
                || request.goesElsewhere(failure)
                || !request.forwarding().budget().tryTake(request.retries())) {
            return false;
        }
        log.debug("{} has closed a connection that was kept", attempt.node().target(), error);
        meters.retried(request.cluster().id(), TryFailure.STALE.word());
        return true;
    }

    private static boolean isStale(ForwardedRequest request, Try attempt, Throwable error) {
        return error instanceof IOException
                && attempt.isOnUsedConnection()
                && request.isRepeatable()
                && request.protocol() != NodeProtocol.H2C;
    }

    /** Twice in a row the pool has found closed what it was about to hand out. All that comes of connecting is more special. */
    private static boolean isClosedInPool(Throwable error) {
        return error.getClass().equals(IOException.class);
    }

    private static Optional<TryFailure> failureStatus(Try attempt) {
        return switch (attempt.status().value()) {
            case 502, 503, 504 ->
                Optional.of(attempt.isRefusedByGateway() ? TryFailure.OVERLOADED : TryFailure.FAILURE_STATUS);
            default -> Optional.empty();
        };
    }

    /** The way the try failed; an error when the client is to blame. */
    private static Mono<Optional<TryFailure>> failure(ForwardedRequest request, Try attempt, Throwable error) {
        ProblemException fault = request.clientFault();
        if (fault == null) {
            log.debug("a try on {} failed", attempt.node().target(), error);
            return Mono.just(Optional.of(kind(request, attempt, error)));
        }
        attempt.abandon();
        return Mono.error(fault);
    }

    private static TryFailure kind(ForwardedRequest request, Try attempt, Throwable error) {
        if (error instanceof GivenUpException) {
            return TryFailure.TIMED_OUT;
        }
        if (error instanceof TooLongFrameException) {
            return TryFailure.OVERSIZED_HEAD;
        }
        if (error instanceof PoolAcquireTimeoutException || error instanceof PoolAcquirePendingLimitException) {
            return TryFailure.POOL_EXHAUSTED;
        }
        if (!attempt.connected()) {
            return error instanceof IOException && !isClosedInPool(error) ? connectFailure(error) : TryFailure.NOT_SENT;
        }
        boolean closedBeforeSending = error instanceof AbortedException && !attempt.mayHaveBeenSent();
        if (closedBeforeSending || attempt.isRefusedUnseen()) {
            return TryFailure.NOT_SENT;
        }
        return isStale(request, attempt, error) ? TryFailure.STALE : TryFailure.RESET;
    }

    /** That the connect was not answered in time is a special case of it to Netty. */
    private static TryFailure connectFailure(Throwable error) {
        return error instanceof ConnectException && !(error instanceof ConnectTimeoutException)
                ? TryFailure.REFUSED
                : TryFailure.NOT_CONNECTED;
    }

    private Mono<Void> succeed(ForwardedRequest request, Try attempt) {
        outcomes.succeeded(request, attempt);
        request.isAnsweredBy(attempt);
        attempt.passOn();
        SessionCookie.keep(request, attempt);
        request.bindPrivateConnection(attempt);
        return attempt.relayIfUpgraded();
    }

    private Mono<Void> fail(ForwardedRequest request, Try attempt, TryFailure failure) {
        if (failure == TryFailure.TIMED_OUT) {
            // A response to the probe clears the node: the request was slow, and the node is not down.
            var _ = probes.isResponsive(request, attempt)
                    .subscribe(responsive -> outcomes.timedOut(request, attempt, responsive));
        } else {
            outcomes.failed(request, attempt, failure);
        }
        boolean retry = failure == TryFailure.TIMED_OUT
                ? !request.isOverdue(nanoClock.getAsLong())
                : takesRetry(request, failure);
        if (retry) {
            attempt.abandon();
            return tryNext(request);
        }
        outcomes.notRetried(request);
        if (failure == TryFailure.FAILURE_STATUS || failure == TryFailure.OVERLOADED) {
            request.isAnsweredBy(attempt);
            attempt.passOn();
            return Mono.empty();
        }
        attempt.abandon();
        return Mono.error(problem(request.cluster().id(), failure));
    }

    private static ProblemException noNode(ForwardedRequest request) {
        if (request.forwarding().balancer().wasFull(request.wanted())) {
            return RefusedException.full(request.cluster().id(), RefusedException.Reason.NODE_LIMIT);
        }
        Map<String, String> labels = request.route().nodes();
        return new ProblemException(
                ProblemCode.NO_NODE_AVAILABLE,
                "No node of cluster " + request.cluster().id()
                        + (labels.isEmpty() ? "" : " with the labels " + new TreeMap<>(labels))
                        + " can take requests now.");
    }

    private static ProblemException problem(ClusterId cluster, TryFailure failure) {
        return switch (failure) {
            case TIMED_OUT ->
                new ProblemException(
                        ProblemCode.GATEWAY_TIMEOUT, "No node of cluster " + cluster + " answered in time.");
            case POOL_EXHAUSTED -> RefusedException.noConnection(cluster);
            case OVERSIZED_HEAD ->
                new ProblemException(
                        ProblemCode.BAD_GATEWAY,
                        "A node of cluster " + cluster + " answered with larger headers than this gateway takes.");
            case REFUSED, NOT_CONNECTED, NOT_SENT, STALE, RESET, SLOW, FAILURE_STATUS, OVERLOADED ->
                new ProblemException(
                        ProblemCode.BAD_GATEWAY, "No node of cluster " + cluster + " could be reached or answered.");
        };
    }

    /** The alarm of a try has sounded. */
    private static final class GivenUpException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        GivenUpException() {
            super("the try was given up", null, false, false);
        }
    }
}
