package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.activity.GatewayMeters;
import dev.holdfast.gateway.activity.NodeActivity.ObservedFailure;
import dev.holdfast.gateway.activity.NodeStats;
import dev.holdfast.gateway.ejection.FailureKind;
import dev.holdfast.gateway.ejection.OutlierDetector;
import dev.holdfast.gateway.hints.HintSender;
import dev.holdfast.gateway.http.RpcStatusReader;
import dev.holdfast.gateway.retry.AttemptFailure;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.model.id.NodeId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.LongSupplier;

/** Records the outcome of each attempt in the node's statistics, outlier detection, observer hints and metrics. */
public final class AttemptRecorder {

    /** The failure tag of a response that took longer than the cluster's {@code slowAfter}. */
    private static final String SLOW = "slow";

    /** The failure tag of a response with a server error from the node itself. */
    private static final String ERROR = "error";

    private final RoutingTableHolder table;
    private final OutlierDetector outlierDetector;
    private final HintSender hints;
    private final GatewayMeters meters;
    private final InstantSource clock;
    private final LongSupplier nanoClock;

    public AttemptRecorder(
            RoutingTableHolder table,
            OutlierDetector outlierDetector,
            HintSender hints,
            GatewayMeters meters,
            InstantSource clock,
            LongSupplier nanoClock) {
        this.table = table;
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
        attempt.nodeStats().markResponded(now);
        boolean error = attempt.isServerError();
        attempt.count(waited, error);
        if (error) {
            recordNotRetried(request);
            recordServerError(request, attempt, waited, now);
            return;
        }
        // This node served the request, so the failures of earlier attempts were specific to their nodes.
        request.takeDeferredFailures()
                .forEach(earlier -> recordForEjection(request, earlier.attempt(), FailureKind.FAILED, earlier.kind()));
        attempt.nodeStats().recordLatency(waited, now);
        request.forwardingState().hedgeDelayEstimator().recordLatency(waited);
        if (attempt.isRpc()) {
            attempt.deferOutcome();
        } else {
            recordServed(request, attempt, waited);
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
            recordForEjection(request, attempt, FailureKind.SLOW, SLOW);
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
        recordForEjection(request, attempt, FailureKind.ERROR, statusKind(attempt));
    }

    private static boolean isSlow(ForwardedRequest request, long waited) {
        Optional<Duration> slowAfter = request.settings().ejection().slowAfter();
        return slowAfter.isPresent() && waited > slowAfter.get().toNanos();
    }

    private static String statusKind(Attempt attempt) {
        OptionalInt fault = attempt.rpcServerFault();
        return fault.isPresent()
                ? RpcStatusReader.GRPC_STATUS + "-" + fault.getAsInt()
                : AttemptFailure.FAILURE_STATUS.tag() + "-" + attempt.status().value();
    }

    private void recordForEjection(ForwardedRequest request, Attempt attempt, FailureKind failureKind, String kind) {
        attempt.nodeStats().recordFailure(new ObservedFailure(clock.instant(), kind));
        NodeId node = attempt.target().id();
        RoutedCluster current = table.get().cluster(request.cluster().id());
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
        if (failure == AttemptFailure.FAILURE_STATUS || failure == AttemptFailure.OVERSIZED_HEAD) {
            stats.markResponded(now);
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
            if (headersTimedOut || isSlow(request, waited)) {
                recordForEjection(request, attempt, FailureKind.SLOW, SLOW);
            }
            return;
        }
        // Otherwise a node that fails immediately would appear to be the fastest.
        stats.recordLatency(
                Math.max(waited, request.retries().slowResponseTime().toNanos()), now);
        String kind = failure == AttemptFailure.FAILURE_STATUS ? statusKind(attempt) : failure.tag();
        if (failure == AttemptFailure.FAILURE_STATUS || failure == AttemptFailure.RESET) {
            request.deferFailure(new DeferredFailure(attempt, kind));
        } else {
            FailureKind failureKind = failure == AttemptFailure.REFUSED ? FailureKind.REFUSED : FailureKind.FAILED;
            recordForEjection(request, attempt, failureKind, kind);
        }
        hints.reportFailure(attempt.target().id(), kind);
    }

    /**
     * Records the resets and the 502, 503 and 504 responses of a request that no node served. The request may fail on
     * every node, so they count only toward the failure rate, which is compared between nodes.
     */
    void recordNotRetried(ForwardedRequest request) {
        request.takeDeferredFailures()
                .forEach(failure -> recordForEjection(request, failure.attempt(), FailureKind.ERROR, failure.kind()));
    }

    /**
     * Records that the gateway stopped waiting for a response, usually because the client disconnected. The wait is a
     * lower bound of the response time, so only an unusually long one says anything about the node.
     */
    void recordAbandoned(ForwardedRequest request, Attempt attempt) {
        if (request.isWaitingForClient()) {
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
}
