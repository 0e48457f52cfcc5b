package dev.holdfast.health.publication;

import dev.holdfast.health.watch.IsolationStatus;
import dev.holdfast.health.watch.LocalOpinion;
import dev.holdfast.health.watch.OpinionTracker;
import dev.holdfast.health.watch.RestoredState;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.StoreUnavailableException;
import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;

/**
 * Reconciles the stored opinions with this observer's opinions, and the verdicts with the votes.
 *
 * <p>It queues only node IDs, and reads the current opinion when the store is reachable. An outage therefore uses no
 * additional memory, and no stale opinion is published. A partition from the store may also have affected the nodes, so
 * nodes that stopped responding during it must reach their failure threshold again. The replica that completes a
 * majority commits the verdict in the same transaction. An isolated observer publishes only its isolation.
 */
public final class OpinionPublisher implements Disposable {

    private static final Logger log = LoggerFactory.getLogger(OpinionPublisher.class);

    /** Above this number of nodes, reading the whole state is cheaper than reading each node. */
    private static final int MAX_INDIVIDUAL_READS = 200;

    /** A slower transaction suggests a network delay that may also have affected checks. */
    private static final Duration MAX_STORE_DELAY = Duration.ofSeconds(1);

    private static final IntervalFunction BACKOFF =
            IntervalFunction.ofExponentialBackoff(Duration.ofMillis(200), 2, Duration.ofSeconds(2));

    private final ObserverId self;
    private final ClusterStateStore store;
    private final OpinionTracker opinions;
    private final Scheduler worker;
    private final InstantSource clock;
    private final OpinionMetrics metrics;
    private final Set<NodeId> changed = ConcurrentHashMap.newKeySet();
    private final Set<NodeId> redeclared = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean reconcileRequested = new AtomicBoolean();
    private final AtomicBoolean resyncRequested = new AtomicBoolean();
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private final Map<NodeId, LocalOpinion> published = new ConcurrentHashMap<>();
    private final MissedVoters voters = new MissedVoters();
    private final VerdictReconciler reconciler;
    private volatile boolean markedIsolated;
    private volatile boolean closed;
    private int failures;

    /** Whether the last run published everything that was pending. */
    private boolean upToDate = true;

    /** Whether the opinions being published had to wait for the store. */
    private boolean delayed;

    /** The store version at which a reconciliation found nothing to do. */
    private Optional<StoreVersion> convergedAt = Optional.empty();

    /**
     * @param worker runs one task at a time; tasks block on the store
     * @param restored this observer's stored state
     */
    public OpinionPublisher(
            ObserverId self,
            ClusterStateStore store,
            OpinionTracker opinions,
            Scheduler worker,
            InstantSource clock,
            OpinionMetrics metrics,
            RestoredState restored) {
        this.self = self;
        this.store = store;
        this.opinions = opinions;
        this.worker = worker;
        this.clock = clock;
        this.metrics = metrics;
        this.markedIsolated = restored.isolated();
        restored.opinions().forEach(opinion -> published.put(opinion.node(), opinion));
        this.reconciler = new VerdictReconciler(self, store, voters);
    }

    /** Queues the node's opinion for publication. Like the other public methods, it is thread-safe and never blocks. */
    public void onOpinionChanged(NodeId node) {
        changed.add(node);
        schedule(Duration.ZERO);
    }

    public void onIsolationChanged() {
        schedule(Duration.ZERO);
    }

    /** Called when the declarations of these nodes have changed, because the store may have lost their opinions. */
    public void onNodesRedeclared(Set<NodeId> nodes) {
        if (!nodes.isEmpty()) {
            redeclared.addAll(nodes);
            schedule(Duration.ZERO);
        }
    }

    /** Requests a reconciliation of all verdicts and of this observer's stored opinions. */
    public void requestReconcile() {
        reconcileRequested.set(true);
        schedule(Duration.ZERO);
    }

    /** Requests a reconciliation in case a change was missed, unless the store is unchanged since it converged. */
    public void requestResync() {
        resyncRequested.set(true);
        schedule(Duration.ZERO);
    }

    /** Reports the observers as of a heartbeat. Verdicts are reconciled if one that has missed a vote is live again. */
    public void onHeartbeat(List<Observer> observers) {
        if (voters.removeLive(observers)) {
            requestReconcile();
        }
    }

    /** Reports this observer's isolation flag as read from the store. An incorrect flag is corrected. */
    public void onStoredIsolation(boolean marked) {
        if (marked != markedIsolated) {
            markedIsolated = marked;
            schedule(Duration.ZERO);
        }
    }

    /** Returns the number of nodes that are waiting to be published. */
    public int backlogSize() {
        return changed.size();
    }

    @Override
    public void dispose() {
        closed = true;
    }

    private void schedule(Duration delay) {
        if (!closed && scheduled.compareAndSet(false, true)) {
            worker.schedule(this::run, delay.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void run() {
        scheduled.set(false);
        if (closed) {
            return;
        }
        try {
            reconcile();
            if (failures > 0) {
                log.info("the cluster-state store is reachable again; resumed publishing opinions");
            }
            failures = 0;
        } catch (StoreUnavailableException e) {
            if (failures++ == 0) {
                log.warn("the cluster-state store is unreachable; opinions will be published when it recovers", e);
            }
            upToDate = false;
            // The in-flight transaction may have been committed despite the error.
            reconcileRequested.set(true);
            schedule(Duration.ofMillis(BACKOFF.apply(failures)));
        } catch (RuntimeException e) {
            failures++;
            log.error("publishing opinions failed; retrying", e);
            schedule(Duration.ofMillis(BACKOFF.apply(failures)));
        }
    }

    private void reconcile() {
        delayed = !upToDate;
        upToDate = false;
        IsolationStatus isolation = opinions.isolation();
        if (isolation.isolated()) {
            if (!markedIsolated) {
                recordIsolation(isolation, EventType.OBSERVER_BECAME_ISOLATED);
            }
        } else {
            // Publish before rejoining, so that no outdated vote of this observer is counted.
            publishChanged();
            if (markedIsolated) {
                recordIsolation(isolation, EventType.OBSERVER_REJOINED);
            }
        }
        upToDate = true;
        boolean resync = resyncRequested.getAndSet(false);
        if (reconcileRequested.getAndSet(false)
                || redeclared.size() > MAX_INDIVIDUAL_READS
                || (resync && !isConverged())) {
            reconcileAll();
        } else if (!redeclared.isEmpty()) {
            reconcileRedeclared();
        }
    }

    private void recordIsolation(IsolationStatus isolation, EventType event) {
        String message = "Observer %s %s: %d of %d previously UP nodes are failing"
                .formatted(
                        self,
                        isolation.isolated() ? "is probably isolated and stopped voting" : "resumed voting",
                        isolation.failing(),
                        isolation.total());
        JournalEntry entry = JournalEntry.of(event, VerdictRecorder.ACTOR, message)
                .with(Map.of(
                        "observer", self.value(),
                        "failingNodes", isolation.failing(),
                        "previouslyUpNodes", isolation.total()));
        store.change(change -> {
            boolean already = change.observers().stream()
                    .anyMatch(observer -> observer.id().equals(self) && observer.isolated() == isolation.isolated());
            if (!already) {
                change.markIsolated(self, isolation.isolated());
                change.record(entry);
            }
            return already;
        });
        markedIsolated = isolation.isolated();
        reconcileRequested.set(true);
    }

    private void publishChanged() {
        while (!changed.isEmpty() && !closed) {
            List<NodeId> nodes =
                    changed.stream().limit(VerdictRecorder.BATCH_SIZE).toList();
            // Remove the nodes before reading their opinions, so that a concurrent change queues them again.
            nodes.forEach(changed::remove);
            try {
                publish(nodes);
            } catch (StoreUnavailableException e) {
                changed.addAll(nodes);
                throw e;
            } catch (RuntimeException e) {
                log.error("publishing a batch of {} opinions failed; retrying them individually", nodes.size(), e);
                nodes.forEach(this::publishIndividually);
            }
        }
    }

    private void publishIndividually(NodeId node) {
        try {
            publish(List.of(node));
        } catch (StoreUnavailableException e) {
            changed.add(node);
            throw e;
        } catch (RuntimeException e) {
            convergedAt = Optional.empty();
            log.error("could not publish the opinion on node {}; the next reconciliation will retry", node, e);
        }
    }

    private void publish(List<NodeId> nodes) {
        List<LocalOpinion> unpublished = nodes.stream()
                .flatMap(node -> opinions.currentOpinion(node).stream())
                .filter(local -> !isPublished(local))
                .toList();
        List<NodeId> unassigned = nodes.stream()
                .filter(node -> opinions.currentOpinion(node).isEmpty() && published.containsKey(node))
                .toList();
        if (unpublished.isEmpty() && unassigned.isEmpty()) {
            return;
        }
        Instant requestedAt = clock.instant();
        PublishResult result = store.change(change -> {
            // A node that was reassigned to other observers must not be decided by this observer's old opinion.
            change.withdrawOpinions(self, unassigned);
            return recordOpinions(change, unpublished, requestedAt);
        });
        unassigned.forEach(published::remove);
        result.opinions().forEach(local -> {
            published.put(local.node(), local);
            metrics.recordPublication(Duration.between(local.opinion().since(), clock.instant()));
        });

        result.delayed().forEach(opinions::retract);
        result.verdicts().forEach(this::logAndCountVerdict);
    }

    private boolean isPublished(LocalOpinion local) {
        LocalOpinion known = published.get(local.node());
        return known != null && known.agreesWith(local);
    }

    private PublishResult recordOpinions(StateChange change, List<LocalOpinion> unpublished, Instant requestedAt) {
        List<Observer> observers = voters.read(change);
        // A poorly reachable store may delay a transaction instead of failing it.
        boolean isLate = delayed || requestedAt.plus(MAX_STORE_DELAY).isBefore(clock.instant());
        List<NodeId> ids = unpublished.stream().map(LocalOpinion::node).toList();
        Map<NodeId, Node> nodes = change.nodes(ids).stream().collect(Collectors.toMap(Node::id, Function.identity()));
        Set<NodeId> knownDown = isLate ? nodesStoredAsDown(change, ids) : Set.of();
        List<LocalOpinion> recorded = new ArrayList<>();
        List<Node> recordedNodes = new ArrayList<>();
        List<LocalOpinion> tooLate = new ArrayList<>();
        for (LocalOpinion local : unpublished) {
            Node node = nodes.get(local.node());
            // Skip an opinion on a node that was deleted or has moved. The topology feed will report the change, and a
            // moved node is then evaluated again at its new address.
            if (node == null || !node.address().equals(local.address())) {
                continue;
            }
            if (isLate && isPossibleNetworkFailure(local) && !knownDown.contains(node.id())) {
                tooLate.add(local);
            } else {
                recorded.add(local);
                recordedNodes.add(node);
            }
        }
        change.putOpinions(recorded.stream().map(LocalOpinion::opinion).toList());
        return new PublishResult(recorded, tooLate, VerdictRecorder.decideAndRecord(change, observers, recordedNodes));
    }

    private static boolean isPossibleNetworkFailure(LocalOpinion local) {
        return local.is(Opinion.DOWN) && local.opinion().evidence().outcome().isPossibleNetworkFault();
    }

    private Set<NodeId> nodesStoredAsDown(StateChange change, List<NodeId> nodes) {
        return change.opinionsOn(nodes).stream()
                .filter(known -> known.observer().equals(self) && known.opinion() == Opinion.DOWN)
                .map(NodeOpinion::node)
                .collect(Collectors.toSet());
    }

    /** The result of one transaction, including the opinions that were too delayed. */
    private record PublishResult(List<LocalOpinion> opinions, List<LocalOpinion> delayed, List<NodeHealth> verdicts) {}

    /** Includes the connection count, because a store that was replaced can have the same revision. */
    private record StoreVersion(long connectionCount, Revision revision) {}

    private boolean isConverged() {
        return convergedAt.isPresent()
                && convergedAt.get().equals(new StoreVersion(store.connectionCount(), store.read(StateView::revision)));
    }

    private void reconcileAll() {
        // Clear before reading the state, so that nodes declared from now on are reconciled again.
        redeclared.clear();
        convergedAt = Optional.empty();
        try {
            long connectionCount = store.connectionCount();
            VerdictReconciler.Plan plan = reconciler.plan();
            published.clear();
            Collection<LocalOpinion> local = opinions.allOpinions();
            applyPlan(plan, local);
            if (plan.isEmpty() && local.stream().allMatch(this::isPublished)) {
                convergedAt = Optional.of(new StoreVersion(connectionCount, plan.revision()));
            }
        } catch (RuntimeException e) {
            reconcileRequested.set(true);
            throw e;
        }
    }

    private void reconcileRedeclared() {
        Set<NodeId> nodes = Set.copyOf(redeclared);
        redeclared.removeAll(nodes);
        try {
            VerdictReconciler.Plan plan = reconciler.planFor(nodes);
            published.keySet().removeAll(nodes);
            applyPlan(
                    plan,
                    nodes.stream()
                            .flatMap(node -> opinions.currentOpinion(node).stream())
                            .toList());
        } catch (RuntimeException e) {
            redeclared.addAll(nodes);
            throw e;
        }
    }

    /** Also publishes again those {@code local} opinions on the plan's nodes that are missing from the store. */
    private void applyPlan(VerdictReconciler.Plan plan, Collection<LocalOpinion> local) {
        plan.ownOpinions().forEach(opinion -> published.put(opinion.node(), opinion));
        if (!opinions.isolation().isolated()) {
            local.stream()
                    .filter(opinion -> !isPublished(opinion))
                    .map(LocalOpinion::node)
                    .forEach(changed::add);
            publishChanged();
        }
        reconciler.execute(plan).forEach(this::logAndCountVerdict);
    }

    private void logAndCountVerdict(NodeHealth verdict) {
        metrics.recordVerdict(verdict);
        if (verdict.status() == HealthStatus.HEALTHY && !verdict.degraded()) {
            log.info("node {} is HEALTHY: {}", verdict.node(), verdict.reason());
        } else {
            log.warn("node {} is {}: {}", verdict.node(), verdict.displayStatus(), verdict.reason());
        }
    }
}
