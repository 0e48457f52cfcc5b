package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.balancing.activity.GatewayMeters;
import dev.holdfast.gateway.balancing.activity.NodeActivity.ObservedFailure;
import dev.holdfast.gateway.balancing.activity.NodeStats;
import dev.holdfast.gateway.balancing.activity.NodeStatsRegistry;
import dev.holdfast.gateway.balancing.ejection.FailureKind;
import dev.holdfast.gateway.balancing.ejection.OutlierDetector;
import dev.holdfast.gateway.balancing.ejection.StallDetector;
import dev.holdfast.gateway.balancing.hints.HintSender;
import dev.holdfast.gateway.balancing.retry.AttemptFailure;
import dev.holdfast.gateway.http.RpcStatusReader;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongSupplier;

/** Records the outcome of each attempt in the node's statistics, outlier detection, observer hints and metrics. */
public final class AttemptRecorder {

    /** The failure tag of a response that took longer than the cluster's {@code slowAfter}. */
    private static final String SLOW = "slow";

    /** The failure tag of a response with a server error from the node itself. */
    private static final String ERROR = "error";

    /** The failure tag of a node that responds to no request while its peers do. */
    private static final String STALLED = "stalled";

    /** A client that gives up sooner has not been waiting for a node that hangs. */
    private static final long MIN_ABANDONED_NANOS = Duration.ofSeconds(1).toNanos();

    private final RoutingTableHolder table;
    private final NodeStatsRegistry nodes;
    private final OutlierDetector outlierDetector;
    private final HintSender hints;
    private final GatewayMeters meters;
    private final InstantSource clock;
    private final LongSupplier nanoClock;

    public AttemptRecorder(
            RoutingTableHolder table,
            NodeStatsRegistry nodes,
            OutlierDetector outlierDetector,
            HintSender hints,
            GatewayMeters meters,
            InstantSource clock,
            LongSupplier nanoClock) {
        this.table = table;
        this.nodes = nodes;
        this.outlierDetector = outlierDetector;
        this.hints = hints;
        this.meters = meters;
        this.clock = clock;
        this.nanoClock = nanoClock;
    }

    /** A failure whose cause, the node or the request, is known only when the request ends. */
    record DeferredFailure(Attempt attempt, String kind) {}

    /** Records that the node sent response headers with a status other than 502, 503 or 504. */
    void recordSuccess(ForwardedRequest request, Attempt attempt) {
        long now = nanoClock.getAsLong();
        long waited = now - request.nodeWaitStart(attempt);
        boolean error = attempt.isServerError();
        // An unhealthy node that rejects every request at once must not make slower nodes look stalled.
        boolean served =
                !error && (attempt.target().healthy() || !attempt.status().is4xxClientError());
        recordResponded(request, attempt, now, served);
        attempt.nodeStats().setLastAttemptFailed(false);
        attempt.count(waited, error);
        if (error) {
            recordNotRetried(request);
            recordServerError(request, attempt, waited, now);
            return;
        }
        if (!request.isLongPoll()) {
            attempt.nodeStats().recordLatency(waited, now);
            request.forwardingState().hedgeDelayEstimator().recordLatency(waited);
        }
        if (attempt.isRpc()) {
            attempt.deferOutcome();
        } else {
            recordServed(request, attempt, waited);
        }
        // This node served the request, so the failures of earlier attempts were specific to their nodes.
        request.takeDeferredFailures()
                .forEach(earlier ->
                        recordForEjection(earlier.attempt().nodeStats(), FailureKind.FAILED, earlier.kind()));
    }

    private void recordResponded(ForwardedRequest request, Attempt attempt, long now, boolean served) {
        attempt.nodeStats().markResponded(now);
        request.stallDetector().recordResponse(attempt.target().id(), request.nodeWaitStart(attempt), now, served);
        if (attempt.wasKnownUnreachable()) {
            recordConnected(request.cluster().id(), attempt.target().id());
        }
    }

    /** Records that a node has accepted a connection. */
    void recordConnected(ClusterId cluster, NodeId node) {
        var _ = outlierDetector.recordConnection(cluster, node, true);
    }

    /**
     * Records that a request or a probe could not connect to a node.
     *
     * @param startedAt the monotonic time at which it began to connect
     */
    void recordConnectFailure(NodeStats node, AttemptFailure failure, long startedAt) {
        hints.reportFailure(node.node(), failure.tag());
        if (failure == AttemptFailure.NOT_CONNECTED && node.hasRespondedSince(startedAt)) {
            // Its accept queue is full. Without the cap on ejections, the overload would move on to the next node.
            recordForEjection(node, FailureKind.FAILED, failure.tag());
            return;
        }
        node.recordFailure(new ObservedFailure(clock.instant(), failure.tag()));
        // A node that refuses connections may still be finishing its requests.
        if (failure == AttemptFailure.NOT_CONNECTED) {
            node.markLost(nanoClock.getAsLong());
        }
        if (table.get().cluster(node.cluster()) != null
                && outlierDetector.recordConnection(node.cluster(), node.node(), false)) {
            meters.recordEjection(node.cluster(), node.node());
        }
    }

    /** Tells the observers that a node has not responded to a probe. */
    void recordFailedProbe(NodeId node) {
        hints.reportFailure(node, AttemptFailure.TIMED_OUT.tag());
    }

    /**
     * Ejects the nodes that have stalled, and lets their waiting requests move. Is cheap unless a check is due.
     *
     * @return the unhealthy nodes, if the others have served nothing for a while
     */
    List<Target> checkStalls(ForwardedRequest request, long now) {
        StallDetector detector = request.stallDetector();
        RoutedCluster cluster = detector.tryBeginCheck(now)
                ? table.get().cluster(request.cluster().id())
                : null;
        if (cluster == null) {
            return List.of();
        }
        StallDetector.Findings findings = detector.check(
                now,
                request.forwardingState().hedgeDelayEstimator().meanNanos(),
                node -> cluster.serving(node) != null || cluster.isSpare(node),
                node -> Optional.ofNullable(cluster.serving(node))
                        .filter(Target::healthy)
                        .isPresent(),
                outlierDetector.ejectedNodes(cluster.id()));
        findings.failedRequests().forEach((node, count) -> {
            nodes.of(node, cluster.id()).recordFailure(new ObservedFailure(clock.instant(), STALLED));
            for (int i = 0; i < count; i++) {
                meters.outcomes().recordBad(cluster.id(), findings.waited(), request.isRelayed());
            }
        });
        if (cluster.settings().ejection().consecutiveFailures() > 0) {
            ejectStalled(cluster, findings);
        }
        if (!detector.needsLastResort(findings, now)
                || cluster.settings().balancing().panicThreshold() == 0) {
            return List.of();
        }
        return cluster.withLabels(request.route().nodes()).serving().stream()
                .filter(target -> !target.healthy())
                .toList();
    }

    private void ejectStalled(RoutedCluster cluster, StallDetector.Findings findings) {
        for (NodeId node : findings.stalled()) {
            NodeStats stats = nodes.of(node, cluster.id());
            meters.recordAttemptFailure(cluster.id(), node, STALLED);
            stats.setLastAttemptFailed(true);
            recordForEjection(stats, FailureKind.STALLED, STALLED);
            // The node has received requests since the check began, and the detector no longer counts them.
            stats.markLost(nanoClock.getAsLong());
            hints.reportFailure(node, STALLED);
        }
        if (findings.allSilent()) {
            outlierDetector.endEjections(cluster.id());
        }
    }

    /** Counts the response to one attempt of a hedged request, which the client may never receive. */
    void recordHedgedResponse(ForwardedRequest request, Attempt attempt) {
        attempt.count(nanoClock.getAsLong() - request.nodeWaitStart(attempt), attempt.isServerError());
    }

    /** Records the status of an RPC when its response has ended, or the client has canceled it. */
    void recordResponseEnd(ForwardedRequest request, Attempt attempt) {
        if (!attempt.takeDeferredOutcome()) {
            return;
        }
        long waited = attempt.countedNanos();
        if (attempt.isServerError()) {
            attempt.count(waited, true);
            recordServerError(request, attempt, waited, nanoClock.getAsLong());
        } else {
            recordServed(request, attempt, waited);
        }
    }

    private void recordServed(ForwardedRequest request, Attempt attempt, long waited) {
        if (isSlow(request, waited)) {
            meters.recordAttemptFailure(request.cluster().id(), attempt.target().id(), SLOW);
            recordForEjection(attempt.nodeStats(), FailureKind.SLOW, SLOW);
        } else {
            outlierDetector.recordSuccess(
                    request.cluster().id(), attempt.target().id());
        }
    }

    /** A fast error says nothing about the node's normal latency, so only a slow one updates the estimate. */
    private void recordServerError(ForwardedRequest request, Attempt attempt, long waited, long now) {
        if (waited > attempt.nodeStats().latency(now)) {
            attempt.nodeStats().recordLatency(waited, now);
        }
        meters.recordAttemptFailure(request.cluster().id(), attempt.target().id(), ERROR);
        recordForEjection(attempt.nodeStats(), FailureKind.ERROR, statusKind(attempt));
    }

    private static boolean isSlow(ForwardedRequest request, long waited) {
        Optional<Duration> slowAfter = request.settings().ejection().slowAfter();
        return slowAfter.isPresent()
                && !request.isLongPoll()
                && waited > slowAfter.get().toNanos();
    }

    private static String statusKind(Attempt attempt) {
        OptionalInt fault = attempt.rpcServerFault();
        return fault.isPresent()
                ? RpcStatusReader.GRPC_STATUS + "-" + fault.getAsInt()
                : AttemptFailure.FAILURE_STATUS.tag() + "-" + attempt.status().value();
    }

    private void recordForEjection(NodeStats stats, FailureKind failureKind, String kind) {
        stats.recordFailure(new ObservedFailure(clock.instant(), kind));
        NodeId node = stats.node();
        RoutedCluster current = table.get().cluster(stats.cluster());
        if (current != null && outlierDetector.recordFailure(current, node, failureKind)) {
            meters.recordEjection(current.id(), node);
        }
    }

    /** Records a failed attempt. Slowness is not a failure of a node that responded to other requests meanwhile. */
    void recordFailure(ForwardedRequest request, Attempt attempt, AttemptFailure failure) {
        boolean responsive = failure.isSlow() && attempt.nodeStats().hasRespondedSince(request.nodeWaitStart(attempt));
        recordFailure(request, attempt, failure, responsive, false);
    }

    /** Records a reset or timeout within the response body, when a retry is no longer possible. */
    void recordBodyFailure(ForwardedRequest request, Attempt attempt, AttemptFailure failure) {
        // This failure is the outcome of an RPC.
        var _ = attempt.takeDeferredOutcome();
        recordFailure(request, attempt, failure);
        recordNotRetried(request);
    }

    /**
     * Records an attempt that received no response headers in time.
     *
     * @param responsive whether the node responded to a probe afterward
     */
    void recordTimeout(ForwardedRequest request, Attempt attempt, boolean responsive) {
        recordFailure(request, attempt, AttemptFailure.TIMED_OUT, responsive, true);
    }

    /** @param headersTimedOut false for a timeout within the body: an idle stream does not imply a slow node */
    private void recordFailure(
            ForwardedRequest request,
            Attempt attempt,
            AttemptFailure failure,
            boolean responsive,
            boolean headersTimedOut) {
        NodeStats stats = attempt.nodeStats();
        meters.recordAttemptFailure(request.cluster().id(), attempt.target().id(), failure.tag());
        long now = nanoClock.getAsLong();
        if (failure == AttemptFailure.FAILURE_STATUS
                || failure == AttemptFailure.OVERSIZED_HEAD
                || failure == AttemptFailure.OVERLOADED) {
            recordResponded(request, attempt, now, false);
        } else if (!failure.isSlow()) {
            // The request is no longer waiting, so it is no evidence of a stall.
            request.stallDetector().recordEnded(attempt.target().id());
        } else if (!responsive) {
            request.stallDetector().recordAtFault(attempt.target().id(), request.nodeWaitStart(attempt));
        }
        long waited = now - request.nodeWaitStart(attempt);
        if (failure == AttemptFailure.HEDGED) {
            // An attempt that lost to a hedge has not failed. It would have taken at least this long.
            attempt.countAbandoned(waited);
        } else if (failure.isNodeFailure() || failure == AttemptFailure.OVERSIZED_HEAD) {
            attempt.count(waited, true);
        }
        if (!failure.isNodeFailure()) {
            return;
        }
        if (responsive) {
            stats.recordLatency(waited, now);
            if (!request.isLongPoll() && (headersTimedOut || isSlow(request, waited))) {
                recordForEjection(attempt.nodeStats(), FailureKind.SLOW, SLOW);
            }
            return;
        }
        stats.setLastAttemptFailed(true);
        // Otherwise a node that fails immediately would appear to be the fastest.
        stats.recordLatency(
                Math.max(waited, request.retries().slowResponseTime().toNanos()), now);
        if (failure.isConnectFailure()) {
            recordConnectFailure(stats, failure, attempt.startedAt());
            return;
        }
        String kind = failure == AttemptFailure.FAILURE_STATUS ? statusKind(attempt) : failure.tag();
        if (failure == AttemptFailure.FAILURE_STATUS || failure == AttemptFailure.RESET) {
            request.deferFailure(new DeferredFailure(attempt, kind));
        } else if (failure == AttemptFailure.HEDGED && !attempt.target().healthy()) {
            // Its verdict agrees, so panic mode need not find that out again.
            request.stallDetector().recordEnded(attempt.target().id());
            recordForEjection(attempt.nodeStats(), FailureKind.STALLED, kind);
        } else {
            recordForEjection(attempt.nodeStats(), FailureKind.FAILED, kind);
        }
        hints.reportFailure(attempt.target().id(), kind);
    }

    /**
     * Records the resets and the 502, 503 and 504 responses of a request that no node served. The request may fail on
     * every node, so they count only toward the failure rate, which is compared between nodes.
     */
    void recordNotRetried(ForwardedRequest request) {
        request.takeDeferredFailures()
                .forEach(
                        failure -> recordForEjection(failure.attempt().nodeStats(), FailureKind.ERROR, failure.kind()));
    }

    /**
     * Records that the gateway stopped waiting for a response, usually because the client disconnected. The wait is a
     * lower bound of the response time, so only an unusually long one says anything about the node.
     */
    void recordAbandoned(ForwardedRequest request, Attempt attempt) {
        if (request.isWaitingForClient() || request.isLongPoll()) {
            return;
        }
        long now = nanoClock.getAsLong();
        long waited = now - request.nodeWaitStart(attempt);
        if (waited > attempt.nodeStats().latency(now)) {
            attempt.nodeStats().recordLatency(waited, now);
        }
        // Compared with the cluster, because the node's own estimate soon equals the time that clients wait.
        if (waited > request.meanLatency().toNanos()) {
            attempt.countAbandoned(waited);
        }
    }

    /** Returns whether the attempt's node is silent, and the observers have found it unhealthy. */
    boolean isDown(ForwardedRequest request, Attempt attempt) {
        RoutedCluster cluster = table.get().cluster(request.cluster().id());
        Target current =
                cluster == null ? null : cluster.serving(attempt.target().id());
        return current != null && !current.healthy() && attempt.nodeStats().isSilent(nanoClock.getAsLong());
    }

    /**
     * Counts a request whose client left before the response as bad if its node is at fault. Otherwise it may be a long
     * poll, and counts only if the node leaves more requests unanswered.
     *
     * @param nanos how long the client waited
     */
    void recordClientLeft(ForwardedRequest request, Attempt last, long nanos) {
        if (nanos < MIN_ABANDONED_NANOS || request.isWaitingForClient() || request.isLongPoll()) {
            return;
        }
        NodeId node = last.target().id();
        boolean down = isDown(request, last);
        if (down) {
            request.stallDetector().recordAtFault(node, request.nodeWaitStart(last));
        }
        if (down
                || request.isHedged()
                || !last.isConnected()
                || last.nodeStats().wasLostSince(last.startedAt())
                || request.stallDetector().recordAbandoned(node, request.nodeWaitStart(last))) {
            meters.outcomes().recordBad(request.cluster().id(), nanos, request.isRelayed());
        } else {
            var _ = checkStalls(request, nanoClock.getAsLong());
        }
    }
}
