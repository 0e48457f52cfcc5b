package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.activity.GatewayMeters;
import dev.holdfast.gateway.activity.NodeActivity.SeenFailure;
import dev.holdfast.gateway.activity.NodeRecord;
import dev.holdfast.gateway.ejection.Blame;
import dev.holdfast.gateway.ejection.Ejections;
import dev.holdfast.gateway.hints.HintSender;
import dev.holdfast.gateway.retry.TryFailure;
import dev.holdfast.gateway.routing.CurrentTable;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.model.topology.NodeId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Draws the consequences of each try: what is known of the node, ejections, hints, meters. */
public final class TryOutcomes {

    /** Of an answer that came, but later than the cluster's {@code slowAfter}. */
    private static final String LATE = "late";

    /** Of an answer that came and tells of an error of the node's own. */
    private static final String ERROR = "error";

    private final CurrentTable table;
    private final Ejections ejections;
    private final HintSender hints;
    private final GatewayMeters meters;
    private final InstantSource clock;
    private final LongSupplier nanoClock;

    public TryOutcomes(
            CurrentTable table,
            Ejections ejections,
            HintSender hints,
            GatewayMeters meters,
            InstantSource clock,
            LongSupplier nanoClock) {
        this.table = table;
        this.ejections = ejections;
        this.hints = hints;
        this.meters = meters;
        this.clock = clock;
        this.nanoClock = nanoClock;
    }

    /** A failure whose cause, the node or the request, is known only when the request ends. */
    record Deferred(Try attempt, String kind) {}

    /** The node has sent response headers, and they tell of no gateway failure. */
    void succeeded(ForwardedRequest request, Try attempt) {
        long now = nanoClock.getAsLong();
        long waited = now - request.nodeAwaitedSince(attempt);
        attempt.nodeRecord().answered(now);
        attempt.nodeRecord().counts(waited, attempt.status().is5xxServerError());
        if (attempt.status().is5xxServerError()) {
            notRetried(request);
            erred(request, attempt, waited, now);
            return;
        }
        // This node served the request, so the failures of earlier attempts were specific to their nodes.
        request.takeDeferredFailures()
                .forEach(earlier -> blame(request, earlier.attempt(), Blame.FAILED, earlier.kind()));
        attempt.nodeRecord().took(waited, now);
        request.forwarding().latency().answered(waited);
        if (isLate(request, waited)) {
            meters.tryFailed(request.cluster().id(), attempt.node().target().id(), LATE);
            blame(request, attempt, Blame.LATE, LATE);
        } else {
            ejections.succeeded(request.cluster().id(), attempt.node().target().id());
        }
    }

    /** That it was quick says nothing of how soon the node answers when all is well. */
    private void erred(ForwardedRequest request, Try attempt, long waited, long now) {
        if (waited > attempt.nodeRecord().latency(now)) {
            attempt.nodeRecord().took(waited, now);
        }
        meters.tryFailed(request.cluster().id(), attempt.node().target().id(), ERROR);
        blame(request, attempt, Blame.ERROR, statusKind(attempt));
    }

    private static boolean isLate(ForwardedRequest request, long waited) {
        Optional<Duration> slowAfter = request.cluster().settings().ejection().slowAfter();
        return slowAfter.isPresent() && waited > slowAfter.get().toNanos();
    }

    private static String statusKind(Try attempt) {
        return TryFailure.FAILURE_STATUS.word() + "-" + attempt.status().value();
    }

    private void blame(ForwardedRequest request, Try attempt, Blame blame, String kind) {
        attempt.nodeRecord().failed(new SeenFailure(clock.instant(), kind));
        NodeId node = attempt.node().target().id();
        RoutedCluster current = table.get().cluster(request.cluster().id());
        if (current != null && ejections.failed(current, node, blame)) {
            meters.ejected(current.id(), node);
        }
    }

    /** Records a failed attempt. A slow attempt is not a failure of a node that responded to other requests meanwhile. */
    void failed(ForwardedRequest request, Try attempt, TryFailure failure) {
        boolean responsive =
                failure.isSlowness() && attempt.nodeRecord().hasAnsweredSince(request.nodeAwaitedSince(attempt));
        failed(request, attempt, failure, responsive, false);
    }

    /** Records a reset or timeout within the response body. The request cannot be retried once its headers were forwarded. */
    void bodyFailed(ForwardedRequest request, Try attempt, TryFailure failure) {
        failed(request, attempt, failure);
        notRetried(request);
    }

    /**
     * Records an attempt that received no response headers in time.
     *
     * @param responsive whether the node responded to a probe afterward
     */
    void timedOut(ForwardedRequest request, Try attempt, boolean responsive) {
        failed(request, attempt, TryFailure.TIMED_OUT, responsive, true);
    }

    /** @param headersTimedOut false for a timeout within the body: an idle stream does not show that its node is slow */
    private void failed(
            ForwardedRequest request, Try attempt, TryFailure failure, boolean responsive, boolean headersTimedOut) {
        NodeRecord seen = attempt.nodeRecord();
        meters.tryFailed(request.cluster().id(), attempt.node().target().id(), failure.word());
        long now = nanoClock.getAsLong();
        if (failure == TryFailure.FAILURE_STATUS || failure == TryFailure.OVERSIZED_HEAD) {
            seen.answered(now);
        }
        if (!failure.blamesNode()) {
            return;
        }
        long waited = now - request.nodeAwaitedSince(attempt);
        seen.counts(waited, true);
        if (responsive) {
            seen.took(waited, now);
            if (headersTimedOut || isLate(request, waited)) {
                blame(request, attempt, Blame.LATE, LATE);
            }
            return;
        }
        // Otherwise a node that fails immediately would appear to be the fastest.
        seen.took(Math.max(waited, request.retries().slowResponseTime().toNanos()), now);
        String kind = failure == TryFailure.FAILURE_STATUS ? statusKind(attempt) : failure.word();
        if (failure == TryFailure.FAILURE_STATUS || failure == TryFailure.RESET) {
            request.deferFailure(new Deferred(attempt, kind));
        } else {
            blame(request, attempt, failure == TryFailure.REFUSED ? Blame.REFUSED : Blame.FAILED, kind);
        }
        hints.failed(attempt.node().target().id(), kind);
    }

    /**
     * Records the resets and the 502, 503 and 504 responses of a request that no node served. The request may fail on every node, so they
     * count only toward the failure rate, which is compared between nodes.
     */
    void notRetried(ForwardedRequest request) {
        request.takeDeferredFailures()
                .forEach(failure -> blame(request, failure.attempt(), Blame.ERROR, failure.kind()));
    }

    /** The user has left before the node answered. That says nothing of the node, unless it has taken longer than it usually does. */
    void leftWaiting(ForwardedRequest request, Try attempt) {
        long now = nanoClock.getAsLong();
        long waited = now - request.nodeAwaitedSince(attempt);
        if (!request.waitsForClient() && waited > attempt.nodeRecord().latency(now)) {
            attempt.nodeRecord().took(waited, now);
        }
    }
}
