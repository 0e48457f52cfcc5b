package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.balancing.retry.AttemptFailure;
import dev.holdfast.gateway.balancing.retry.RetryRules;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * Runs the concurrent attempts of one idempotent request, and selects the result.
 *
 * <p>Another attempt starts only when the node of the newest one has stalled or become unreachable or, for a safe
 * request, has failed a {@linkplain NodeProbes probe}. Earlier attempts keep running. The first response below 400 wins.
 * An error response may be caused by the duplicate itself, for example a consumed one-time token, so it is held until the
 * other attempts end, at most for the time that health checks need to detect a failure. Thread-safe; callbacks are never
 * invoked under the lock.
 */
final class HedgedRequest {

    /** Starts attempts on behalf of a hedged request. */
    interface Attempts {

        /** Sends the attempt and emits its result. */
        Mono<AttemptResult> send(ForwardedRequest request, Attempt attempt);

        /**
         * Selects another node; empty if the rules, the retry budget or the available nodes do not allow it.
         *
         * @param isNodeLost whether the newest attempt's node has stalled or is unreachable, so that no budget is needed
         */
        Mono<Attempt> startHedge(ForwardedRequest request, boolean isNodeLost);
    }

    /** The checks of a waiting request become less frequent, so that they delay its move by at most this fraction. */
    private static final int CHECKS_PER_WAIT = 8;

    private static final long MIN_CHECK_INTERVAL = Duration.ofMillis(50).toNanos();

    private record InFlight(Attempt attempt, Disposable.Swap subscription) {}

    private final ForwardedRequest request;

    private final Attempts attempts;

    private final NodeProbes probes;

    private final AttemptRecorder recorder;

    private final LongSupplier nanoClock;

    private final MonoSink<AttemptResult> sink;

    private final Disposable.Swap timer = Disposables.swap();

    /** Oldest first. */
    private final List<InFlight> inFlight = new ArrayList<>(2);

    private @Nullable AttemptResult held;

    private boolean done;

    HedgedRequest(
            ForwardedRequest request,
            Attempts attempts,
            NodeProbes probes,
            AttemptRecorder recorder,
            LongSupplier nanoClock,
            MonoSink<AttemptResult> sink) {
        this.request = request;
        this.attempts = attempts;
        this.probes = probes;
        this.recorder = recorder;
        this.nanoClock = nanoClock;
        this.sink = sink;
    }

    void start(Attempt first) {
        sink.onDispose(this::cancel);
        send(first);
    }

    private void send(Attempt attempt) {
        InFlight started = new InFlight(attempt, Disposables.swap());
        boolean needed;
        synchronized (this) {
            needed = !done && inFlight.add(started);
        }
        if (needed) {
            checkAfter(request.hedgeDelay());
            started.subscription()
                    .update(attempts.send(request, attempt)
                            .subscribe(result -> onCompleted(started, result), sink::error));
        } else {
            attempt.abandon();
        }
    }

    /** The timer runs on the client's event loop, so an overloaded gateway reads pending responses before it fires. */
    private synchronized void checkAfter(Duration delay) {
        if (held == null) {
            timer.update(request.schedule(this::check, delay));
        }
    }

    private void check() {
        Attempt newest = newestAttempt();
        if (newest == null) {
            return;
        }
        long now = nanoClock.getAsLong();
        long startedAt = newest.startedAt();
        long interval = Math.max(MIN_CHECK_INTERVAL, (now - startedAt) / CHECKS_PER_WAIT);
        probes.checkStalls(request, now);
        if (newest.nodeStats().wasLostSince(startedAt)) {
            request.discount(newest);
            hedgeIf(Mono.just(true), true, interval);
            return;
        }
        if (recorder.isDown(request, newest)) {
            request.discount(newest);
        }
        long lastResponse = newest.nodeStats().lastResponseSince(startedAt);
        long untilProbe = request.isSafe()
                ? RetryRules.unresponsiveFrom(
                                startedAt, lastResponse, request.hedgeDelay().toNanos())
                        - now
                : interval;
        if (untilProbe > 0) {
            checkAfter(Duration.ofNanos(Math.min(untilProbe, interval)));
            return;
        }
        hedgeIf(
                probes.isResponsive(request, newest)
                        .map(responsive -> !responsive
                                && newest.equals(newestAttempt())
                                && !newest.nodeStats().hasRespondedSince(lastResponse + 1)
                                && request.expectsFasterNode(nanoClock.getAsLong() - startedAt)),
                false,
                Math.max(interval, NodeProbes.RESULT_LIFETIME.toNanos()));
    }

    private void hedgeIf(Mono<Boolean> condition, boolean isNodeLost, long nextCheckNanos) {
        var _ = condition
                .filter(Boolean::booleanValue)
                .flatMap(_ -> attempts.startHedge(request, isNodeLost))
                .switchIfEmpty(Mono.fromRunnable(() -> checkAfter(Duration.ofNanos(nextCheckNanos))))
                .subscribe(this::send, sink::error);
    }

    /** Returns null if no further attempt is needed. */
    private synchronized @Nullable Attempt newestAttempt() {
        return done || held != null ? null : inFlight.getLast().attempt();
    }

    private void onCompleted(InFlight ended, AttemptResult result) {
        if (result.failure().isEmpty()) {
            recorder.recordHedgedResponse(request, result.attempt());
        }
        AttemptResult winner;
        boolean holding = false;
        synchronized (this) {
            if (!inFlight.remove(ended) || done) {
                winner = null;
            } else if (result.failure().isEmpty() && !result.attempt().status().isError()) {
                winner = result;
            } else if (inFlight.isEmpty()) {
                winner = held == null ? result : held;
            } else {
                winner = null;
                holding = held == null && result.failure().isEmpty();
                if (holding) {
                    held = result;
                    timer.update(request.schedule(
                            () -> finish(result), request.settings().check().maxDetectionTime()));
                }
            }
            done |= winner != null;
        }
        if (!holding && !result.equals(winner)) {
            result.failure().ifPresent(failure -> recorder.recordFailure(request, result.attempt(), failure));
            result.attempt().abandon();
        }
        if (winner != null) {
            emit(winner);
        }
    }

    private void finish(AttemptResult heldResult) {
        synchronized (this) {
            if (done) {
                return;
            }
            done = true;
        }
        emit(heldResult);
    }

    private void emit(AttemptResult winner) {
        List<InFlight> losers;
        synchronized (this) {
            losers = List.copyOf(inFlight);
            if (winner.equals(held)) {
                held = null;
            }
        }
        for (InFlight loser : losers) {
            // Only the nodes of earlier attempts have been found unresponsive.
            if (loser.attempt().startedAt() - winner.attempt().startedAt() < 0) {
                recorder.recordFailure(request, loser.attempt(), AttemptFailure.HEDGED);
            }
        }
        if (winner.failure().isEmpty()) {
            // Before the result is emitted, so that a client that disconnects now releases this attempt.
            request.selectResponse(winner.attempt());
        }
        sink.success(winner);
    }

    /** Releases every attempt except the winner. */
    private void cancel() {
        List<InFlight> losers;
        AttemptResult unused;
        synchronized (this) {
            done = true;
            losers = List.copyOf(inFlight);
            unused = held;
        }
        timer.dispose();
        for (InFlight loser : losers) {
            loser.subscription().dispose();
            recorder.recordAbandoned(request, loser.attempt());
            loser.attempt().abandon();
        }
        if (unused != null) {
            unused.attempt().abandon();
        }
    }
}
