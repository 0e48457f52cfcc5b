package dev.holdfast.gateway.balancing.ejection;

import dev.holdfast.gateway.balancing.ejection.EjectionDecider.FailureStats;
import dev.holdfast.gateway.balancing.ejection.FailureRateWindow.Counts;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.traffic.Ejection;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Counts the failures of one cluster's nodes, and tracks which nodes are ejected. */
final class ClusterOutlierDetector {

    private static final Logger log = LoggerFactory.getLogger(ClusterOutlierDetector.class);

    /** Consecutive successes that end the half-open state after an ejection. */
    private static final int HALF_OPEN_SUCCESSES = 3;

    /** Maximum half-open time, so that older in-flight requests, such as WebSockets, cannot keep a node half-open. */
    private static final long HALF_OPEN_NANOS = Duration.ofSeconds(10).toNanos();

    /** Requests per second that make the failure rate significant. With fewer, retries suffice for the whole window. */
    private static final int BUSY_NODE_REQUESTS = 50;

    /** A node that fails this share of its requests, or this many in a row, cannot take those of another node. */
    private static final int STRAINED_PERCENT = 10;

    private static final int STRAINED_FAILURES = 3;

    /** An older success does not show that a node works now. */
    private static final long RECENT_NANOS = Duration.ofSeconds(5).toNanos();

    /** Limits how often a node is tried again because no other one serves. */
    private static final long MIN_EJECTION_NANOS = Duration.ofSeconds(2).toNanos();

    private final ClusterId cluster;
    private final LongSupplier nanoClock;
    private final Map<NodeId, NodeFailureState> failing = new ConcurrentHashMap<>();
    private final Map<NodeId, SuccessCounter> successCounters = new ConcurrentHashMap<>();
    private volatile EjectedNodes ejected = EjectedNodes.NONE;

    ClusterOutlierDetector(ClusterId cluster, LongSupplier nanoClock) {
        this.cluster = cluster;
        this.nanoClock = nanoClock;
    }

    EjectedNodes ejectedNodesAt(long now) {
        EjectedNodes current = ejected;
        return current.hasExpiredAt(now) ? removeExpired(now) : current;
    }

    private synchronized EjectedNodes removeExpired(long now) {
        if (ejected.hasExpiredAt(now)) {
            ejected = ejected.withoutExpired(now, HALF_OPEN_NANOS);
            log.info(
                    "Cluster {}: an ejection or half-open period ended; {} nodes remain ejected",
                    cluster,
                    ejected.size());
        }
        return ejected;
    }

    /** Records the result of connecting to the node. Returns whether it differs from the previous one. */
    boolean recordConnection(NodeId node, boolean connected) {
        if (ejected.isUnreachable(node) != connected) {
            return false;
        }
        synchronized (this) {
            EjectedNodes before = ejected;
            ejected = before.withUnreachable(node, !connected);
            if (ejected == before) {
                return false;
            }
        }
        if (connected) {
            log.info("Cluster {}: node {} accepts connections again", cluster, node);
        } else {
            log.warn("Cluster {}: node {} accepts no connection", cluster, node);
        }
        return true;
    }

    void recordSuccess(NodeId node, long now) {
        NodeFailureState state = failing.get(node);
        if (state != null && state.tracking) {
            recordSuccess(node, state, now);
            return;
        }
        SuccessCounter counter = successCounters.get(node);
        if (counter == null) {
            counter = successCounters.computeIfAbsent(node, _ -> new SuccessCounter(now));
        }
        counter.successes.increment();
        counter.lastAt = now;
    }

    private synchronized void recordSuccess(NodeId node, NodeFailureState state, long now) {
        state.consecutiveFailures = 0;
        state.consecutiveErrors = 0;
        state.lastSuccessAt = now;
        // Responses during the ejection do not count toward ending the half-open state.
        state.consecutiveSuccesses = ejected.contains(node) ? 0 : state.consecutiveSuccesses + 1;
        state.window.recordOutcome(null);
        boolean halfOpen = ejected.isHalfOpen(node);
        if (halfOpen && state.consecutiveSuccesses >= HALF_OPEN_SUCCESSES) {
            ejected = ejected.without(node::equals);
            halfOpen = false;
        }
        // An ejected node may still respond, and its half-open period has not started yet.
        state.tracking = halfOpen
                || ejected.contains(node)
                || state.window.recentCounts().failures() > 0;
    }

    synchronized boolean recordFailure(
            RoutedCluster routed, NodeId node, FailureKind kind, Instant wallClock, long now) {
        NodeFailureState state =
                failing.computeIfAbsent(node, absent -> new NodeFailureState(new FailureRateWindow(nanoClock)));
        if (!state.tracking) {
            state.priorSuccesses = PriorSuccesses.of(successCounters.remove(node), now);
            state.tracking = true;
        }
        state.consecutiveSuccesses = 0;
        state.consecutiveFailures += kind.isOutage() ? 1 : 0;
        state.consecutiveErrors++;
        state.window.recordOutcome(kind);
        EjectedNodes current = ejectedNodesAt(now);
        Target target = routed.serving(node);
        // An inactive spare sees mostly requests that fail everywhere, so it is ejected only in favor of another spare.
        boolean ejectable = target != null
                || (routed.isSpare(node) && !remainingSpares(routed, node).isEmpty());
        if (!ejectable || current.contains(node)) {
            return false;
        }
        Ejection settings = routed.settings().ejection();
        int earlier = state.ejections == 0
                ? 0
                : EjectionDecider.decayedEjectionCount(
                        settings, state.ejections, Duration.ofNanos(now - state.lastEnd));
        EjectionDecider.Input input = ejectionInput(routed, node, state, earlier, kind, now);
        Optional<Duration> decided = EjectionDecider.decide(settings, input);
        decided.ifPresent(time -> {
            state.ejections = earlier + 1;
            state.lastStart = now;
            state.lastEnd = now + time.toNanos();
            ejected = current.with(node, new EjectedNodes.Expiry(state.lastEnd, wallClock.plus(time)));
            log.warn(
                    "Cluster {}: ejected node {} for {} ({} consecutive failures, "
                            + "{} of the last {} requests failed or were slow)",
                    cluster,
                    node,
                    time,
                    state.consecutiveFailures,
                    input.stats().recent().failures(),
                    input.stats().recent().requests());
        });
        if (decided.isEmpty() && ejected.size() > 0 && !canRemainingNodesServe(routed, now)) {
            endEjections(wallClock, now);
        }
        return decided.isPresent();
    }

    /** Beyond the cap, it suffices that the remaining nodes are overloaded, which the ejections may have caused. */
    private boolean canRemainingNodesServe(RoutedCluster routed, long now) {
        boolean withinCap = ejected.size() * 100
                <= routed.settings().ejection().maxEjectionPercent()
                        * routed.serving().size();
        return Stream.concat(routed.serving().stream(), routed.fallbackSpares().stream())
                .filter(target -> canTakeRequests(target, now))
                .map(target -> failing.get(target.id()))
                .anyMatch(state -> state == null
                        || (state.consecutiveErrors < STRAINED_FAILURES && (withinCap || !state.isOverloaded(now))));
    }

    /** Makes the ejected nodes half-open, because they may be no worse than the remaining ones. */
    synchronized void endEjections(Instant wallClock, long now) {
        failing.forEach((node, state) -> {
            if (ejected.contains(node) && now - state.lastStart >= MIN_EJECTION_NANOS) {
                state.ejections--;
                state.lastEnd = now;
                ejected = ejected.with(node, new EjectedNodes.Expiry(now, wallClock));
            }
        });
        removeExpired(now);
    }

    /** An unhealthy node receives requests in panic mode. */
    private boolean canTakeRequests(Target target, long now) {
        return !ejected.isExcluded(target.id()) && (target.healthy() || isServing(target.id(), now));
    }

    /** Returns whether the node has served a request recently, and has failed hardly any. */
    private boolean isServing(NodeId node, long now) {
        NodeFailureState state = failing.get(node);
        if (state != null && state.tracking) {
            return state.consecutiveErrors == 0
                    && now - state.lastSuccessAt < RECENT_NANOS
                    && state.lastSecondCounts(now).failurePercent() < STRAINED_PERCENT;
        }
        SuccessCounter counter = successCounters.get(node);
        return counter != null && now - counter.lastAt < RECENT_NANOS;
    }

    private EjectionDecider.Input ejectionInput(
            RoutedCluster routed, NodeId node, NodeFailureState state, int earlier, FailureKind last, long now) {
        int alreadyEjected = 0;
        int others = 0;
        int othersPercent = 0;
        int servingPercent = Integer.MAX_VALUE;
        // A busy node is evaluated on its last second, so that a persistent failure ejects it quickly.
        Counts lastSecond = state.lastSecondCounts(now);
        boolean useLastSecond = lastSecond.requests() >= BUSY_NODE_REQUESTS;
        for (Target target : routed.serving()) {
            if (ejected.contains(target.id())) {
                alreadyEjected++;
            } else if (!target.id().equals(node) && canTakeRequests(target, now)) {
                int percent = failurePercent(target.id(), useLastSecond, now);
                others++;
                othersPercent += percent;
                servingPercent = isServing(target.id(), now) ? Math.min(servingPercent, percent) : servingPercent;
            }
        }
        List<NodeId> spares = remainingSpares(routed, node);
        if (others == 0) {
            others = spares.size();
            othersPercent = spares.stream()
                    .mapToInt(spare -> failurePercent(spare, useLastSecond, now))
                    .sum();
        }
        FailureStats stats = new FailureStats(
                last,
                state.consecutiveFailures,
                useLastSecond ? lastSecond : state.windowCounts(now),
                // One node without errors shows that the requests can be served, however many others fail.
                servingPercent < STRAINED_PERCENT ? servingPercent : othersPercent / Math.max(1, others),
                ejected.isHalfOpen(node));
        boolean othersHaveCapacity = servingPercent <= 100 || !spares.isEmpty();
        return new EjectionDecider.Input(
                stats, earlier, routed.serving().size(), alreadyEjected, others, othersHaveCapacity);
    }

    /** Returns the spares that would take all traffic without the node; empty if a regular node can still serve. */
    private List<NodeId> remainingSpares(RoutedCluster routed, NodeId node) {
        if (!routed.hasSpares()) {
            return List.of();
        }
        List<NodeId> remaining = Stream.concat(routed.serving().stream(), routed.fallbackSpares().stream())
                .filter(Target::healthy)
                .map(Target::id)
                .filter(other -> !other.equals(node) && !ejected.isExcluded(other) && !isDown(routed, other))
                .toList();
        return remaining.stream().allMatch(routed::isSpare) ? remaining : List.of();
    }

    private boolean isDown(RoutedCluster routed, NodeId node) {
        NodeFailureState state = failing.get(node);
        return state != null
                && state.consecutiveFailures >= routed.settings().ejection().consecutiveFailures();
    }

    private int failurePercent(NodeId node, boolean useLastSecond, long now) {
        NodeFailureState state = failing.get(node);
        return state == null ? 0 : state.failurePercent(useLastSecond, now);
    }

    synchronized void reset(Predicate<NodeId> filter) {
        failing.keySet().removeIf(filter);
        successCounters.keySet().removeIf(filter);
        EjectedNodes remaining = ejected.without(filter);
        if (remaining.size() < ejected.size()) {
            log.info("Cluster {}: an ejection ended early; {} nodes remain ejected", cluster, remaining.size());
        }
        ejected = remaining;
    }

    /**
     * The state of a node that has failed at least once. Guarded by the enclosing instance, except for one unlocked
     * read of {@code tracking}.
     */
    private static final class NodeFailureState {

        private final FailureRateWindow window;

        /**
         * Whether successes are recorded in the window too, because the node failed recently or is half-open. Other
         * nodes only increment a {@link SuccessCounter}.
         */
        private volatile boolean tracking;

        /** The successes before tracking started. */
        private PriorSuccesses priorSuccesses = PriorSuccesses.NONE;

        /** Failures since the last success. */
        private int consecutiveFailures;

        /** Failures of any kind since the last success. */
        private int consecutiveErrors;

        private int consecutiveSuccesses;
        private int ejections;
        private long lastSuccessAt;
        private long lastStart;
        private long lastEnd;

        NodeFailureState(FailureRateWindow window) {
            this.window = window;
        }

        /**
         * Returns the failure rate to compare another node with.
         *
         * @param useLastSecond whether the other node is evaluated on its last second; a cluster-wide failure shows
         *     first on the busiest node
         */
        private int failurePercent(boolean useLastSecond, long now) {
            int windowPercent = windowCounts(now).failurePercent();
            return useLastSecond ? Math.max(lastSecondCounts(now).failurePercent(), windowPercent) : windowPercent;
        }

        private boolean isOverloaded(long now) {
            Counts counts = lastSecondCounts(now);
            return counts.failures() >= STRAINED_FAILURES && counts.failurePercent() >= STRAINED_PERCENT;
        }

        private Counts lastSecondCounts(long now) {
            return window.lastSecondCounts()
                    .plusSuccesses(priorSuccesses.countAfter(now - FailureRateWindow.SHORT_WINDOW.toNanos()));
        }

        private Counts windowCounts(long now) {
            return window.recentCounts()
                    .plusSuccesses(priorSuccesses.countAfter(now - FailureRateWindow.WINDOW.toNanos()));
        }
    }

    /** Counts the successes of a node without recent failures, from a start time. */
    private static final class SuccessCounter {

        private final LongAdder successes = new LongAdder();
        private final long since;
        private volatile long lastAt;

        SuccessCounter(long since) {
            this.since = since;
            this.lastAt = since;
        }
    }

    /** Successes before tracking started, assumed to be evenly distributed between {@code since} and {@code until}. */
    private record PriorSuccesses(long successes, long since, long until) {

        private static final PriorSuccesses NONE = new PriorSuccesses(0, 0, 0);

        static PriorSuccesses of(@Nullable SuccessCounter counter, long now) {
            return counter == null ? NONE : new PriorSuccesses(counter.successes.sum(), counter.since, now);
        }

        /** Returns the estimated number of successes after the given time. */
        int countAfter(long time) {
            if (successes == 0 || until <= time) {
                return 0;
            }
            double fraction = since >= time ? 1 : (double) (until - time) / (until - since);
            return (int) Math.min(Integer.MAX_VALUE / 2, Math.round(successes * fraction));
        }
    }
}
