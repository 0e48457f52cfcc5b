package dev.holdfast.health.probe;

import dev.holdfast.health.opinion.CheckSample;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.NodeId;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.scheduler.Scheduler;

/**
 * Checks every target at its interval, with at most one in-flight check per target.
 *
 * <p>First checks are spread over the interval. Later checks start early by at most the jitter plus 5 ms, and never
 * late, so failures are detected within {@link dev.holdfast.model.check.HealthCheck#maxDetectionTime}. All state is
 * confined to the loop thread. The public methods are thread-safe.
 *
 * <p>A pause of this process (a signal, garbage collection, a busy machine) would look like node timeouts. The loop
 * detects gaps between its ticks and timeouts that fire late. It discards and repeats the checks that were in flight.
 */
public final class ProbeScheduler implements Disposable {

    private static final Logger log = LoggerFactory.getLogger(ProbeScheduler.class);

    /** How often the loop reads the clock to detect pauses. */
    static final Duration TICK_INTERVAL = Duration.ofMillis(50);

    /** Shorter pauses are not logged. */
    private static final Duration PAUSE_WARNING_THRESHOLD = TICK_INTERVAL.multipliedBy(10);

    private static final Duration NEVER = Duration.ofSeconds(Long.MAX_VALUE);

    /** Checks due within this window start together, because each would otherwise wake several threads. */
    private static final Duration BATCH_WINDOW = Duration.ofMillis(5);

    /**
     * The loop thread may also read the responses. Without this limit, thousands of checks that connect at once would
     * all time out, be repeated, and time out again.
     */
    static final int MAX_BATCH_SIZE = 100;

    /** Delay after a full batch, so that its checks can make progress before the next batch starts. */
    private static final Duration BATCH_DELAY = Duration.ofMillis(1);

    /** Nodes with a long interval still get their first check within this time. */
    private static final Duration MAX_INITIAL_DELAY = Duration.ofSeconds(2);

    /** A hint is ignored if the node had an extra check within this time or the fast interval, whichever is shorter. */
    private static final Duration MIN_HINT_INTERVAL = Duration.ofSeconds(1);

    /** The same limit for checks that an opinion is waiting for; below the shortest detection time. */
    private static final Duration MIN_URGENT_INTERVAL = Duration.ofMillis(100);

    private final Prober prober;
    private final CheckListener listener;
    private final Scheduler loop;
    private final LongSupplier nanoClock;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final ProbeMetrics metrics;
    private final long startNanos;
    private final PauseRecorder pauseDetector = new PauseRecorder(TICK_INTERVAL);
    private final Map<NodeId, TargetState> states = new HashMap<>();

    /** Targets that are waiting for their next check, earliest first. */
    private final NavigableSet<TargetState> queue = new TreeSet<>(Comparator.comparing((TargetState state) -> state.due)
            .thenComparing(state -> state.target.node().value()));

    private Duration nextWakeUp = NEVER;
    private Duration nextBatchAt = Duration.ZERO;
    private Disposable timer = Disposables.disposed();
    private final Queue<Runnable> completions = new ConcurrentLinkedQueue<>();
    private final AtomicBoolean drainScheduled = new AtomicBoolean();
    private boolean closed;

    /** @param loop runs tasks sequentially, and none before it is due */
    public ProbeScheduler(
            Prober prober,
            CheckListener listener,
            Scheduler loop,
            LongSupplier nanoClock,
            InstantSource clock,
            RandomGenerator random,
            ProbeMetrics metrics) {
        this.prober = prober;
        this.listener = listener;
        this.loop = loop;
        this.nanoClock = nanoClock;
        this.clock = clock;
        this.random = random;
        this.metrics = metrics;
        this.startNanos = nanoClock.getAsLong();
    }

    public void start() {
        loop.schedule(this::tick);
    }

    /** Replaces the set of targets. Existing targets with an unchanged address keep their schedule. */
    public void setTargets(Map<NodeId, CheckTarget> targets) {
        loop.schedule(() -> apply(targets));
    }

    /**
     * Checks the node as soon as any in-flight check has completed. The result counts as a regular check. Empty if the
     * node is not a target.
     */
    public Mono<ProbeResult> checkNow(NodeId node) {
        return Mono.create(sink -> loop.schedule(() -> {
            TargetState state = states.get(node);
            if (state == null || closed) {
                sink.success();
                return;
            }
            state.waiting.add(sink);
            if (!state.inFlight) {
                startCheck(state, true);
            }
        }));
    }

    /** Checks these nodes immediately, except those with an in-flight check or a recent extra check. */
    public void requestEarlyChecks(Collection<NodeId> nodes) {
        loop.schedule(() -> nodes.forEach(node -> checkSoon(node, MIN_HINT_INTERVAL)));
    }

    /** Like {@link #requestEarlyChecks}, with a shorter minimum interval, because an opinion is waiting. */
    public void checkUrgently(Collection<NodeId> nodes) {
        loop.schedule(() -> nodes.forEach(node -> checkSoon(node, MIN_URGENT_INTERVAL)));
    }

    @Override
    public void dispose() {
        loop.schedule(() -> {
            closed = true;
            timer.dispose();
            states.values().forEach(this::unschedule);
            states.clear();
        });
    }

    private void tick() {
        if (closed) {
            return;
        }
        try {
            Duration now = now();
            detectPause(now);
            listener.onTick(now);
        } catch (RuntimeException e) {
            log.error("tick of the check loop failed; continuing", e);
        } finally {
            loop.schedule(this::tick, TICK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void apply(Map<NodeId, CheckTarget> targets) {
        if (closed) {
            return;
        }
        listener.onTargetsChanged(targets);
        states.values().removeIf(state -> {
            CheckTarget now = targets.get(state.target.node());
            boolean gone = now == null || !now.address().equals(state.target.address());
            if (gone) {
                unschedule(state);
            }
            return gone;
        });
        for (CheckTarget target : targets.values()) {
            TargetState state = states.get(target.node());
            if (state == null) {
                state = new TargetState(target);
                states.put(target.node(), state);
                scheduleWithin(state, target.check().interval());
            } else if (!state.target.equals(target)) {
                state.target = target;
                if (!state.inFlight) {
                    scheduleWithin(state, target.check().interval());
                }
            }
        }
    }

    private void unschedule(TargetState state) {
        queue.remove(state);
        state.waiting.forEach(MonoSink::success);
        state.waiting.clear();
    }

    private void scheduleWithin(TargetState state, Duration interval) {
        Duration atMost = interval.compareTo(MAX_INITIAL_DELAY) < 0 ? interval : MAX_INITIAL_DELAY;
        schedule(state, now().plusNanos((long) (atMost.toNanos() * random.nextDouble())));
    }

    private void schedule(TargetState state, Duration due) {
        queue.remove(state);
        state.due = due;
        queue.add(state);
        scheduleWakeUp(due);
    }

    private void scheduleWakeUp(Duration due) {
        Duration at = due.compareTo(nextBatchAt) < 0 ? nextBatchAt : due;
        if (at.compareTo(nextWakeUp) < 0) {
            timer.dispose();
            nextWakeUp = at;
            timer = loop.schedule(
                    this::startDueChecks, Math.max(0, at.minus(now()).toNanos()), TimeUnit.NANOSECONDS);
        }
    }

    private void startDueChecks() {
        nextWakeUp = NEVER;
        Duration until = now().plus(BATCH_WINDOW);
        int started = 0;
        try {
            while (started < MAX_BATCH_SIZE
                    && !queue.isEmpty()
                    && queue.first().due.compareTo(until) <= 0) {
                started++;
                startCheck(queue.first(), false);
            }
        } finally {
            if (started == MAX_BATCH_SIZE) {
                nextBatchAt = now().plus(BATCH_DELAY);
            }
            if (!queue.isEmpty()) {
                scheduleWakeUp(queue.first().due);
            }
        }
    }

    private void checkSoon(NodeId node, Duration minInterval) {
        TargetState state = states.get(node);
        if (state == null || state.inFlight || closed) {
            return;
        }
        Duration interval = state.target.check().effectiveFastInterval();
        Duration delay = interval.compareTo(minInterval) < 0 ? interval : minInterval;
        Duration now = now();
        if (state.extraCheckAt != null && now.minus(state.extraCheckAt).compareTo(delay) < 0) {
            return;
        }
        state.extraCheckAt = now;
        startCheck(state, true);
    }

    /** @param newConnection true for a requested check, because the node may have stopped accepting new connections */
    private void startCheck(TargetState state, boolean newConnection) {
        queue.remove(state);
        state.inFlight = true;
        Duration startedAt = now();
        detectPause(startedAt);
        Duration delay = startedAt.minus(state.due);
        metrics.recordSchedulingDelay(delay.isNegative() ? Duration.ZERO : delay);
        List<MonoSink<ProbeResult>> subscribers = List.copyOf(state.waiting);
        state.waiting.clear();
        CheckTarget target = state.target;
        state.timeout = prober.timeoutOf(target);
        (newConnection ? prober.probeOnNewConnection(target) : prober.probe(target))
                .onErrorResume(failure -> {
                    log.error("internal error while checking node {}", target.node(), failure);
                    return Mono.just(new ProbeResult(
                            ProbeOutcome.UNREACHABLE, clock.instant(), Duration.ZERO, "the check failed: " + failure));
                })
                .map(Optional::of)
                .defaultIfEmpty(Optional.empty())
                .subscribe(maybeResult -> enqueueCompletion(() -> maybeResult.ifPresentOrElse(
                        result -> completeCheck(state, target, startedAt, subscribers, result),
                        () -> skipInconclusive(state, startedAt, subscribers))));
    }

    /** Queues a completion, which the loop processes in a batch with others. Thread-safe. */
    private void enqueueCompletion(Runnable check) {
        completions.add(check);
        if (drainScheduled.compareAndSet(false, true)) {
            loop.schedule(this::drainCompletions);
        }
    }

    private void drainCompletions() {
        drainScheduled.set(false);
        for (Runnable check = completions.poll(); check != null; check = completions.poll()) {
            try {
                check.run();
            } catch (RuntimeException e) {
                log.error("could not process a completed check; continuing", e);
            }
        }
    }

    /** Handles an inconclusive check. The next check runs at the regular interval. */
    private void skipInconclusive(TargetState state, Duration startedAt, List<MonoSink<ProbeResult>> subscribers) {
        state.inFlight = false;
        subscribers.forEach(MonoSink::success);
        if (!closed && states.get(state.target.node()) == state) {
            metrics.recordDiscarded();
            schedule(state, startedAt.plus(state.target.check().interval()));
        }
    }

    private void completeCheck(
            TargetState state,
            CheckTarget target,
            Duration startedAt,
            List<MonoSink<ProbeResult>> subscribers,
            ProbeResult result) {
        state.inFlight = false;
        if (closed || states.get(target.node()) != state) {
            subscribers.forEach(MonoSink::success);
            return;
        }
        Duration endedAt = now();
        detectPause(endedAt);
        if (!state.target.equals(target) || shouldDiscard(result.outcome(), state, startedAt, endedAt)) {
            metrics.recordDiscarded();
            state.waiting.addAll(0, subscribers);
            startCheck(state, !state.waiting.isEmpty());
            return;
        }
        Duration delay = target.check().interval();
        try {
            metrics.recordCheck(result.outcome(), endedAt.minus(startedAt));
            delay = listener.onCheckCompleted(target, new CheckSample(result.outcome(), startedAt, endedAt), result);
        } catch (RuntimeException e) {
            log.error("could not record a check of node {}; continuing", target.node(), e);
        }
        subscribers.forEach(sink -> sink.success(result));
        if (!state.waiting.isEmpty()) {
            startCheck(state, true);
            return;
        }
        double early = target.check().jitter() * random.nextDouble();
        schedule(state, startedAt.plusNanos((long) (delay.toNanos() * (1 - early))));
    }

    /**
     * Returns whether a check says nothing about the node. A response is discarded only if it is stale. A missing
     * response is discarded if this process had too little time to receive one: the loop was paused for more than half
     * of the timeout, or the timeout fired that much too late.
     */
    private boolean shouldDiscard(ProbeOutcome outcome, TargetState state, Duration startedAt, Duration endedAt) {
        Duration timeout = state.timeout;
        Duration elapsed = endedAt.minus(startedAt);
        if (!outcome.isPossibleNetworkFault()) {
            return elapsed.compareTo(state.target.check().interval().plus(timeout)) > 0;
        }
        Duration tolerated = timeout.dividedBy(2);
        return pauseDetector.pausedTimeSince(startedAt).compareTo(tolerated) > 0
                || elapsed.minus(timeout).compareTo(tolerated) > 0;
    }

    private void detectPause(Duration now) {
        Duration gap = pauseDetector.recordTick(now);
        if (gap.compareTo(PAUSE_WARNING_THRESHOLD) > 0) {
            log.warn("the process was paused for {} ms; discarding the checks that were in flight", gap.toMillis());
        }
    }

    private Duration now() {
        return Duration.ofNanos(nanoClock.getAsLong() - startNanos);
    }

    /** The scheduling state of one target. */
    private static final class TargetState {

        CheckTarget target;
        final List<MonoSink<ProbeResult>> waiting = new ArrayList<>();
        boolean inFlight;
        Duration due = Duration.ZERO;

        /** That of the latest check. */
        Duration timeout = Duration.ZERO;

        @Nullable
        Duration extraCheckAt;

        TargetState(CheckTarget target) {
            this.target = target;
        }
    }
}
