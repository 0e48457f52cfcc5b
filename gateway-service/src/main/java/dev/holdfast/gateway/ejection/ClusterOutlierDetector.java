package dev.holdfast.gateway.ejection;

import dev.holdfast.gateway.ejection.EjectionDecider.FailureStats;
import dev.holdfast.gateway.ejection.FailureRateWindow.Counts;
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

    void recordSuccess(NodeId node) {
        NodeFailureState state = failing.get(node);
        if (state != null && state.tracking) {
            recordSuccess(node, state);
            return;
        }
        SuccessCounter counter = successCounters.get(node);
        if (counter == null) {
            counter = successCounters.computeIfAbsent(node, _ -> new SuccessCounter(nanoClock.getAsLong()));
        }
        counter.successes.increment();
    }

    private synchronized void recordSuccess(NodeId node, NodeFailureState state) {
        state.consecutiveFailures = 0;
        state.consecutiveRefusals = 0;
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
        state.consecutiveRefusals = kind == FailureKind.REFUSED ? state.consecutiveRefusals + 1 : 0;
        state.window.recordOutcome(kind);
        EjectedNodes current = ejectedNodesAt(now);
        Target target = routed.serving(node);
        // An inactive spare sees mostly requests that fail everywhere, so it is ejected only in favor of another spare.
        boolean ejectable = target != null
                ? target.healthy()
                : routed.isSpare(node) && !remainingSpares(routed, node).isEmpty();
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
        return decided.isPresent();
    }

    private EjectionDecider.Input ejectionInput(
            RoutedCluster routed, NodeId node, NodeFailureState state, int earlier, FailureKind last, long now) {
        int alreadyEjected = 0;
        int others = 0;
        int othersPercent = 0;
        // A busy node is evaluated on its last second, so that a persistent failure ejects it quickly.
        Counts lastSecond = state.lastSecondCounts(now);
        boolean useLastSecond = lastSecond.requests() >= BUSY_NODE_REQUESTS;
        for (Target target : routed.serving()) {
            if (ejected.contains(target.id())) {
                alreadyEjected++;
            } else if (target.healthy() && !target.id().equals(node)) {
                others++;
                othersPercent += failurePercent(target.id(), useLastSecond, now);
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
                state.consecutiveRefusals,
                useLastSecond ? lastSecond : state.windowCounts(now),
                others == 0 ? 0 : othersPercent / others,
                ejected.isHalfOpen(node));
        return new EjectionDecider.Input(
                stats, earlier, routed.serving().size(), alreadyEjected, others, !spares.isEmpty());
    }

    /** Returns the spares that would take all traffic without the node; empty if a regular node can still serve. */
    private List<NodeId> remainingSpares(RoutedCluster routed, NodeId node) {
        if (!routed.hasSpares()) {
            return List.of();
        }
        List<NodeId> remaining = Stream.concat(routed.serving().stream(), routed.fallbackSpares().stream())
                .filter(Target::healthy)
                .map(Target::id)
                .filter(other -> !other.equals(node) && !ejected.contains(other) && !isDown(routed, other))
                .toList();
        return remaining.stream().allMatch(routed::isSpare) ? remaining : List.of();
    }

    private boolean isDown(RoutedCluster routed, NodeId node) {
        NodeFailureState state = failing.get(node);
        return state != null
                && EjectionDecider.isDown(
                        routed.settings().ejection(), state.consecutiveFailures, state.consecutiveRefusals);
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

        /** The number of refused connections at the end of those failures. */
        private int consecutiveRefusals;

        private int consecutiveSuccesses;
        private int ejections;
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

        SuccessCounter(long since) {
            this.since = since;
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
