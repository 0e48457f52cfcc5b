package dev.holdfast.health.watch;

import dev.holdfast.health.dependency.DependencyStatus;
import dev.holdfast.health.isolation.IsolationDecision;
import dev.holdfast.health.isolation.IsolationSettings;
import dev.holdfast.health.isolation.IsolationSnapshot;
import dev.holdfast.health.isolation.NodeReachability;
import dev.holdfast.health.isolation.ObserverIsolationDecider;
import dev.holdfast.health.isolation.ReachabilitySummary;
import dev.holdfast.health.opinion.CheckSample;
import dev.holdfast.health.opinion.DegradationRule;
import dev.holdfast.health.opinion.FlapDampingRule;
import dev.holdfast.health.opinion.NodeCheckState;
import dev.holdfast.health.opinion.NodeCheckState.Streak;
import dev.holdfast.health.opinion.OpinionRule;
import dev.holdfast.health.probe.CheckListener;
import dev.holdfast.health.probe.CheckTarget;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks this observer's opinion on every node that it checks, and whether the observer is isolated.
 *
 * <p>Only the check loop's thread modifies the state. {@link #currentOpinion}, {@link #lastProbe}, {@link #checkState}
 * and {@link #isolation} can be called on any thread. A DOWN opinion caused by possible network failures is deferred
 * until isolation is ruled out. Such failures are ignored while the observer is isolated, as are failures caused by an
 * unavailable dependency. A failure that a gateway confirms is not a fault of this observer's network.
 */
public final class OpinionTracker implements CheckListener {

    private static final Logger log = LoggerFactory.getLogger(OpinionTracker.class);

    /**
     * How long a pending opinion may wait for checks of other nodes; twice their default timeout. They were requested
     * one failure earlier, so the opinion waits only if they take longer than its own next check.
     */
    private static final Duration ISOLATION_DECISION_TIMEOUT = Duration.ofSeconds(1);

    /** A reachability summary is reused for one check per this many nodes, to keep the cost per check constant. */
    private static final int NODES_PER_CHECK = 100;

    private final ObserverId self;
    private final IsolationSettings settings;
    private final InstantSource clock;
    private final OpinionListener listener;
    private final Map<NodeId, TrackedNode> tracked = new ConcurrentHashMap<>();
    private final Map<NodeId, LocalOpinion> restored = new ConcurrentHashMap<>();
    private final Set<NodeId> waiting = new HashSet<>();

    /** Retracted opinions that the loop has not yet reverted. */
    private final Map<NodeId, LocalOpinion> retracted = new ConcurrentHashMap<>();

    private Optional<ReachabilitySummary> reachability = Optional.empty();
    private int checksSinceSummary;
    private int requestedChecks;
    private volatile Map<ClusterId, DependencyStatus> dependencies = Map.of();
    private volatile IsolationStatus isolation;
    private Duration isolatedAt = Duration.ZERO;
    private Duration rejoinedAt = Duration.ZERO;
    private boolean sawSuccess;

    public OpinionTracker(
            ObserverId self,
            IsolationSettings settings,
            InstantSource clock,
            OpinionListener listener,
            RestoredState previous) {
        this.self = self;
        this.settings = settings;
        this.clock = clock;
        this.listener = listener;
        previous.opinions().forEach(opinion -> restored.put(opinion.node(), opinion));
        this.isolation = new IsolationStatus(previous.isolated(), 0, 0, clock.instant());
    }

    @Override
    public void onTargetsChanged(Map<NodeId, CheckTarget> targets) {
        Set<NodeId> before = new HashSet<>(tracked.keySet());
        before.addAll(restored.keySet());
        tracked.entrySet().removeIf(entry -> {
            CheckTarget target = targets.get(entry.getKey());
            return target == null || !target.address().equals(entry.getValue().address);
        });
        for (CheckTarget target : targets.values()) {
            tracked.computeIfAbsent(target.node(), node -> startTracking(target));
        }
        // Restored opinions apply only to nodes that exist at startup, not to nodes that are redeclared later.
        restored.clear();
        before.removeAll(targets.keySet());
        before.forEach(listener::opinionChanged);
    }

    /** Sets the dependency status of each cluster. Can be called on any thread. */
    public void setDependencies(Map<ClusterId, DependencyStatus> statuses) {
        statuses.forEach((cluster, now) -> {
            Optional<ClusterId> before = dependencyStatus(cluster).unavailable();
            if (!now.unavailable().equals(before)) {
                log.info(
                        "cluster {}: {}",
                        cluster,
                        now.unavailable()
                                .map(dependency -> "dependency " + dependency
                                        + " is down; only refused connections count as failures")
                                .orElse("its dependencies have recovered; all failed checks count again"));
            }
        });
        dependencies = statuses;
    }

    /** Notes that the node has not responded to a gateway. Can be called on any thread. */
    public void recordGatewayFailure(NodeId node) {
        TrackedNode entry = tracked.get(node);
        if (entry != null) {
            entry.failsForGateway = true;
        }
    }

    public DependencyStatus dependencyStatus(ClusterId cluster) {
        return dependencies.getOrDefault(cluster, DependencyStatus.NONE);
    }

    /** Returns this observer's opinion on the node, or empty if it has none or the node is unknown. */
    public Optional<LocalOpinion> currentOpinion(NodeId node) {
        return Optional.ofNullable(tracked.get(node))
                .flatMap(entry -> entry.currentOpinion)
                .filter(local -> !local.equals(retracted.get(node)));
    }

    public Collection<LocalOpinion> allOpinions() {
        return tracked.keySet().stream()
                .flatMap(node -> currentOpinion(node).stream())
                .toList();
    }

    /**
     * Reverts to the previous opinion, so the node must reach its failure threshold again. Can be called on any thread,
     * and takes effect immediately.
     */
    public void retract(LocalOpinion opinion) {
        retracted.put(opinion.node(), opinion);
    }

    public long count(Opinion opinion) {
        return tracked.values().stream()
                .filter(entry ->
                        entry.currentOpinion.filter(local -> local.is(opinion)).isPresent())
                .count();
    }

    /** Returns the latest check of the node that counted. */
    public Optional<ProbeResult> lastProbe(NodeId node) {
        return Optional.ofNullable(tracked.get(node)).flatMap(entry -> entry.lastProbe);
    }

    public Optional<NodeCheckState> checkState(NodeId node) {
        return Optional.ofNullable(tracked.get(node)).map(entry -> entry.checkState);
    }

    /** Returns until when a flapping node must pass every check, or empty if the node is not damped. */
    public Optional<Instant> dampedUntil(NodeId node) {
        return Optional.ofNullable(tracked.get(node)).flatMap(entry -> entry.dampedUntil);
    }

    public IsolationStatus isolation() {
        return isolation;
    }

    @Override
    public Duration onCheckCompleted(CheckTarget target, CheckSample sample, ProbeResult result) {
        TrackedNode entry = tracked.get(target.node());
        HealthCheck check = target.check();
        if (entry == null) {
            return check.interval();
        }
        entry.cluster = target.cluster();
        if (sample.outcome().isSuccess()) {
            entry.failsForGateway = false;
        }
        entry.checkState = isCausedByIsolation(entry, sample)
                        || dependencyStatus(entry.cluster).shouldIgnore(sample.outcome())
                ? entry.checkState.afterIgnoredFailure(sample)
                : OpinionRule.applySample(entry.checkState, sample, check);
        entry.check = check;
        entry.checkedAt = Optional.of(sample.startedAt());
        entry.lastProbe = Optional.of(result);
        sawSuccess |= result.outcome().isSuccess();
        checksSinceSummary++;
        updateOpinion(target.node(), entry, sample.endedAt());
        updateDegradation(target.node(), entry, result.outcome(), sample.endedAt());
        // The long recovery period of flap damping does not need the higher check rate.
        return entry.dampedUntil.isPresent() && !entry.checkState.isFailing()
                ? check.effectiveFastInterval()
                : OpinionRule.nextInterval(entry.checkState, check);
    }

    @Override
    public void onTick(Duration now) {
        reachability = Optional.empty();
        retracted.values().forEach(this::revertOpinion);
        // After a restart, isolation cannot be evaluated until the targets are known.
        if (isolation.isolated() && restored.isEmpty()) {
            rejoinIfConnected(now);
        }
        for (NodeId node : List.copyOf(waiting)) {
            TrackedNode entry = tracked.get(node);
            if (entry == null) {
                waiting.remove(node);
            } else {
                updateOpinion(node, entry, now);
            }
        }
    }

    private void revertOpinion(LocalOpinion opinion) {
        TrackedNode entry = tracked.get(opinion.node());
        if (entry != null && entry.currentOpinion.filter(opinion::equals).isPresent()) {
            entry.currentOpinion = entry.previousOpinion;
            // Preserve the start of the failures, so that nodes confirmed down together this late do not look like a
            // new partition.
            NodeCheckState checkState = entry.checkState.withoutNetworkFailures();
            entry.checkState = entry.currentOpinion
                    .map(local -> checkState.withOpinion(local.opinion().opinion()))
                    .orElse(NodeCheckState.NEW);
            listener.opinionChanged(opinion.node());
        }
        retracted.remove(opinion.node(), opinion);
    }

    private boolean isCausedByIsolation(TrackedNode entry, CheckSample sample) {
        boolean whileIsolated = isolation.isolated() || sample.startedAt().compareTo(rejoinedAt) < 0;
        return whileIsolated
                && !entry.failsForGateway
                && sample.outcome().isPossibleNetworkFault()
                && entry.checkState.hasOpinion(Opinion.UP);
    }

    private TrackedNode startTracking(CheckTarget target) {
        TrackedNode entry = new TrackedNode(target);
        LocalOpinion previous = restored.get(target.node());
        if (previous != null && previous.address().equals(target.address())) {
            entry.checkState = NodeCheckState.restored(previous.opinion().opinion());
            entry.currentOpinion = Optional.of(previous);
        }
        return entry;
    }

    /** Changes the opinion if the checks justify it and this observer can trust them. */
    private void updateOpinion(NodeId node, TrackedNode entry, Duration now) {
        boolean damped = isDamped(entry, now);
        Optional<Opinion> pending = OpinionRule.pendingOpinion(entry.checkState, entry.check)
                .filter(opinion -> opinion == Opinion.DOWN || !damped);
        boolean possiblyUnreachable = entry.checkState.hasOpinion(Opinion.UP)
                && entry.checkState.isPossiblyUnreachable()
                && !entry.failsForGateway;
        if (possiblyUnreachable && isolation.isolated()) {
            return;
        }
        if (mayBeDependencyFailure(entry, now)) {
            if (pending.isPresent()) {
                waiting.add(node);
            } else {
                waiting.remove(node);
            }
            return;
        }
        if (possiblyUnreachable && isNearFailureThreshold(entry) && !confirmConnected(entry, now)) {
            if (!isolation.isolated()) {
                waiting.add(node);
                entry.waitingSince =
                        pending.isPresent() ? entry.waitingSince.or(() -> Optional.of(now)) : Optional.empty();
            }
            return;
        }
        waiting.remove(node);
        entry.waitingSince = Optional.empty();
        if (pending.isPresent()) {
            changeOpinion(node, entry, pending.get(), now);
        }
    }

    /** Returns whether a dependency may still turn out to be the cause of the node's failures. */
    private boolean mayBeDependencyFailure(TrackedNode entry, Duration now) {
        if (entry.checkState.hasOpinion(Opinion.DOWN) || entry.lastProbe.isEmpty()) {
            return false;
        }
        Duration since = entry.checkState.streak().map(Streak::since).orElse(now);
        return dependencyStatus(entry.cluster)
                .mayBeDependencyFailure(entry.lastProbe.get().outcome(), since, now);
    }

    /** Returns whether flap damping extends the recovery period of a DOWN node. */
    private boolean isDamped(TrackedNode entry, Duration now) {
        Optional<Duration> until = entry.checkState.hasOpinion(Opinion.DOWN)
                ? entry.check
                        .flapDamping()
                        .flatMap(damping ->
                                FlapDampingRule.dampedUntil(entry.downTransitions(), entry.checkState, now, damping))
                        .filter(end -> end.compareTo(now) > 0)
                : Optional.empty();
        entry.dampedUntil = until.map(end -> clock.instant().plus(end.minus(now)));
        return until.isPresent();
    }

    /** A new UP opinion has the latest check as its evidence, so that check does not contradict it. */
    private void updateDegradation(NodeId node, TrackedNode entry, ProbeOutcome outcome, Duration now) {
        if (!entry.checkState.hasOpinion(Opinion.UP)) {
            return;
        }
        if (outcome == ProbeOutcome.DEGRADED
                && dependencyStatus(entry.cluster).unavailable().isPresent()) {
            entry.contraryChecks = 0;
            return;
        }
        boolean degraded = entry.currentOpinion.filter(LocalOpinion::isDegraded).isPresent();
        entry.contraryChecks = DegradationRule.countContraryOutcomes(entry.contraryChecks, degraded, outcome);
        if (DegradationRule.shouldToggle(entry.contraryChecks, degraded, entry.check)) {
            entry.contraryChecks = 0;
            changeOpinion(node, entry, Opinion.UP, now);
        }
    }

    /** Other nodes are checked one failure before the threshold, so that the results are available in time. */
    private static boolean isNearFailureThreshold(TrackedNode entry) {
        return entry.checkState
                .streak()
                .filter(streak -> streak.length() >= entry.check.fall() - 1)
                .isPresent();
    }

    private void changeOpinion(NodeId node, TrackedNode entry, Opinion opinion, Duration now) {
        ProbeResult evidence = entry.lastProbe.orElseThrow();
        boolean becameUnreachable = entry.checkState.hasOpinion(Opinion.UP) && entry.checkState.isPossiblyUnreachable();
        entry.unreachableAt = becameUnreachable ? Optional.of(now) : Optional.empty();
        Instant since = clock.instant();
        List<Instant> downTransitions = entry.check
                .flapDamping()
                .map(damping -> opinion == Opinion.DOWN
                        ? FlapDampingRule.recordTransition(entry.downTransitions(), since, damping)
                        : entry.downTransitions())
                .orElse(List.of());
        Duration failedFor = entry.checkState
                .streak()
                .filter(Streak::failing)
                .map(streak -> now.minus(streak.since()))
                .orElse(Duration.ZERO);
        entry.checkState = entry.checkState.withOpinion(opinion);
        NodeOpinion updated = new NodeOpinion(self, node, opinion, since, evidence, downTransitions, failedFor);
        entry.previousOpinion = entry.currentOpinion;
        entry.currentOpinion = Optional.of(new LocalOpinion(updated, entry.address));
        listener.opinionChanged(node);
    }

    private boolean confirmConnected(TrackedNode candidate, Duration now) {
        Duration suspectedSince =
                candidate.checkState.streak().map(Streak::since).orElse(now);
        boolean canWait = candidate
                .waitingSince
                .filter(since -> now.minus(since).compareTo(ISOLATION_DECISION_TIMEOUT) > 0)
                .isEmpty();
        IsolationDecision decision = ObserverIsolationDecider.decide(
                new IsolationSnapshot(reachability(now), false, suspectedSince, canWait, settings));
        return switch (decision) {
            case IsolationDecision.Connected _ -> true;
            case IsolationDecision.Undecided undecided -> {
                // For the same summary, a longer list includes the nodes that were already requested.
                if (undecided.nodesToCheck().size() > requestedChecks) {
                    requestedChecks = undecided.nodesToCheck().size();
                    listener.requestUrgentChecks(Set.copyOf(undecided.nodesToCheck()));
                }
                yield false;
            }
            case IsolationDecision.Isolated isolated -> {
                becomeIsolated(isolated, now);
                yield false;
            }
        };
    }

    private ReachabilitySummary reachability(Duration now) {
        if (reachability
                .filter(summary -> checksSinceSummary * NODES_PER_CHECK < summary.nodeCount())
                .isEmpty()) {
            reachability = Optional.of(new ReachabilitySummary(now, nodeReachability(now, true)));
            checksSinceSummary = 0;
            requestedChecks = 0;
        }
        return reachability.orElseThrow();
    }

    private void becomeIsolated(IsolationDecision.Isolated isolated, Duration now) {
        isolatedAt = now;
        sawSuccess = false;
        waiting.clear();
        for (TrackedNode entry : tracked.values()) {
            entry.waitingSince = Optional.empty();
            if (entry.checkState.hasOpinion(Opinion.UP) && !entry.failsForGateway) {
                entry.checkState = entry.checkState.withoutNetworkFailures();
            }
        }
        changeIsolation(true, isolated.failing(), isolated.total());
        log.warn(
                "{} of {} UP nodes began to fail at once; this observer is probably isolated and stopped voting",
                isolated.failing(),
                isolated.total());
    }

    private void rejoinIfConnected(Duration now) {
        IsolationDecision decision = ObserverIsolationDecider.decide(new IsolationSnapshot(
                new ReachabilitySummary(now, nodeReachability(now, false)), true, isolatedAt, false, settings));
        if (decision instanceof IsolationDecision.Connected connected) {
            rejoinedAt = now;
            discardPartitionFailures(now, 2 * connected.failing() > connected.total());
            changeIsolation(false, connected.failing(), connected.total());
            log.info(
                    "{} of {} UP nodes are failing; this observer resumed voting",
                    connected.failing(),
                    connected.total());
        } else if (sawSuccess) {
            listener.requestRechecks(failingNodes());
        }
        sawSuccess = false;
    }

    /**
     * A node that failed throughout and still fails has failed on its own, which does not indicate a new partition.
     *
     * @param givesUp whether such nodes are taken for lost, and must not be voted UP once more; otherwise the partition
     *     has just ended, and they may be about to pass their checks
     */
    private void discardPartitionFailures(Duration now, boolean givesUp) {
        tracked.forEach((node, entry) -> {
            if (!entry.checkState.hasOpinion(Opinion.UP)) {
                return;
            }
            if (!entry.toReachability(node, settings.window()).isFailingPersistently(now)) {
                entry.checkState = entry.failsForGateway ? entry.checkState : entry.checkState.rejoinedAt(now);
            } else if (givesUp && dependencyStatus(entry.cluster).unavailable().isEmpty()) {
                changeOpinion(node, entry, Opinion.DOWN, now);
            }
        });
    }

    private void changeIsolation(boolean isolated, int failing, int total) {
        isolation = new IsolationStatus(isolated, failing, total, clock.instant());
        listener.isolationChanged();
    }

    private Set<NodeId> failingNodes() {
        return tracked.entrySet().stream()
                .filter(entry -> entry.getValue().checkState.isPossiblyUnreachable())
                .map(Map.Entry::getKey)
                .limit(ObserverIsolationDecider.MAX_EXTRA_CHECKS)
                .collect(Collectors.toUnmodifiableSet());
    }

    /**
     * Returns the evidence for the isolation decision. Nodes with dependencies may all stop responding because of a
     * dependency. They are included only if there are too few other nodes, and never while a dependency is known to be
     * down.
     */
    private List<NodeReachability> nodeReachability(Duration now, boolean includeRecentlyDown) {
        List<Map.Entry<NodeId, TrackedNode>> upNodes = tracked.entrySet().stream()
                .filter(entry -> entry.getValue().checkState.hasOpinion(Opinion.UP)
                        || (includeRecentlyDown && entry.getValue().becameUnreachableWithin(settings.window(), now)))
                .filter(entry ->
                        dependencyStatus(entry.getValue().cluster).unavailable().isEmpty())
                .toList();
        List<Map.Entry<NodeId, TrackedNode>> independent = upNodes.stream()
                .filter(entry -> !dependencies.containsKey(entry.getValue().cluster))
                .toList();
        return (independent.size() < settings.minimumTargets() ? upNodes : independent)
                .stream()
                        .map(entry -> entry.getValue().toReachability(entry.getKey(), settings.window()))
                        .toList();
    }

    /** The state of one node at one address. Written only on the loop's thread. */
    private static final class TrackedNode {

        final Endpoint address;
        volatile NodeCheckState checkState = NodeCheckState.NEW;
        volatile Optional<LocalOpinion> currentOpinion = Optional.empty();
        Optional<LocalOpinion> previousOpinion = Optional.empty();
        volatile Optional<ProbeResult> lastProbe = Optional.empty();
        ClusterId cluster;
        HealthCheck check;
        int contraryChecks;

        /** Whether a gateway has reported no response since the last successful check. Also set on other threads. */
        volatile boolean failsForGateway;

        volatile Optional<Instant> dampedUntil = Optional.empty();
        Optional<Duration> checkedAt = Optional.empty();
        Optional<Duration> unreachableAt = Optional.empty();
        Optional<Duration> waitingSince = Optional.empty();

        TrackedNode(CheckTarget target) {
            this.address = target.address();
            this.cluster = target.cluster();
            this.check = target.check();
        }

        /** The transitions are stored with the opinion, so that they survive a restart. */
        List<Instant> downTransitions() {
            return currentOpinion.map(LocalOpinion::downTransitions).orElse(List.of());
        }

        boolean becameUnreachableWithin(Duration window, Duration now) {
            return unreachableAt
                    .filter(at -> now.minus(at).compareTo(window) <= 0)
                    .isPresent();
        }

        NodeReachability toReachability(NodeId node, Duration window) {
            Optional<Duration> since = checkState.streak().map(Streak::since);
            boolean failing = checkState.isPossiblyUnreachable();
            Duration detectionTime = check.maxDetectionTime();
            return new NodeReachability(
                    node,
                    failing ? since : Optional.empty(),
                    failing ? Optional.empty() : since,
                    checkedAt,
                    detectionTime.compareTo(window) > 0 ? detectionTime : window);
        }
    }
}
