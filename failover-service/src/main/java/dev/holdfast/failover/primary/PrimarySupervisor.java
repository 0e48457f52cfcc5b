package dev.holdfast.failover.primary;

import dev.holdfast.failover.availability.decision.Writability;
import dev.holdfast.failover.consistency.ConsistencyChecker;
import dev.holdfast.failover.driver.ClusterDriver;
import dev.holdfast.failover.hook.HookDispatcher;
import dev.holdfast.failover.pooler.PoolerPauser;
import dev.holdfast.failover.promotion.BootstrapDecision;
import dev.holdfast.failover.promotion.FailoverDecider;
import dev.holdfast.failover.promotion.model.FailoverReadiness;
import dev.holdfast.failover.promotion.model.FailoverSnapshot.WriteVerification;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.failover.report.FailoverSignals;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.platform.operation.Holds;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the primary of one cluster while this replica holds the cluster's lease. Not thread-safe.
 *
 * <p>The cache only shows that there is nothing to do. A change is decided again inside its transaction, and commands
 * and hooks are derived from a record that was just read from the store. A replica that has lost the store or whose
 * cache lags therefore sends nothing, and an agent report that is newer than the cached record causes at most an empty
 * transaction.
 */
final class PrimarySupervisor implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(PrimarySupervisor.class);

    /** The cache normally catches up with this replica's own transactions much sooner. */
    private static final Duration MAX_CACHE_LAG = Duration.ofSeconds(1);

    private static final Duration HOLD_CHECK_INTERVAL = Duration.ofSeconds(10);

    private final ClusterId cluster;
    private final ClusterStateStore store;
    private final ClusterDriver driver;
    private final FailoverMetrics metrics;
    private final HookReconciler hooks;
    private final PoolerPauser poolers;
    private final ConsistencyReconciler consistency;
    private final ReadinessJournal readinessJournal;
    private final FailoverDecider decider = new FailoverDecider();
    private volatile Optional<WriteVerification> verification = Optional.empty();

    /** What this replica last read or committed, until the cache has caught up with it. */
    private Optional<StoredState> aheadOfCache = Optional.empty();

    private Optional<IdleDecision> lastIdle = Optional.empty();
    private String lastWaitReason = "";
    private Instant holdsCheckedAt = Instant.EPOCH;
    private boolean sampled;

    /** Set from the cluster's creation until it is writable with a standby. The wait for that is no outage. */
    private boolean isBeingCreated;

    /** Work that runs in the background. It delays reconciliation only where hooks are declared to do so. */
    record BackgroundTasks(
            HookDispatcher dispatcher, ConsistencyChecker checker, DeferrableWork deferrable, PoolerPauser poolers) {

        /** @param wake called when a task has finished */
        static BackgroundTasks create(
                ClusterId id,
                ReconcilerRuntime runtime,
                FailoverClients clients,
                DeferrableWork deferrable,
                Supplier<ClusterState> cache,
                Runnable wake) {
            return new BackgroundTasks(
                    new HookDispatcher(id, clients.web(), clients.executor(), runtime.nanoClock(), wake),
                    new ConsistencyChecker(
                            id, clients.agents(), clients.executor(), ConsistencyChecker.RETRY_INTERVAL, wake),
                    deferrable,
                    new PoolerPauser(runtime, cache, clients.web().secrets()));
        }
    }

    PrimarySupervisor(
            ClusterId cluster,
            ClusterStateStore store,
            ClusterDriver driver,
            BackgroundTasks tasks,
            FailoverMetrics metrics) {
        this.cluster = cluster;
        this.store = store;
        this.driver = driver;
        this.metrics = metrics;
        this.readinessJournal = new ReadinessJournal(cluster, store, tasks.deferrable());
        this.poolers = tasks.poolers();
        this.hooks = new HookReconciler(tasks.dispatcher(), metrics);
        this.consistency = new ConsistencyReconciler(store, tasks.checker(), tasks.deferrable(), metrics);
    }

    /** The state that decisions depend on and that changes during a failover, at one revision. */
    private record StoredState(
            Revision revision,
            Instant now,
            Optional<ClusterPrimary.Pause> globalPause,
            Optional<ClusterPrimary> primary) {}

    private record Commit(StoredState after, PrimaryDecision decision) {}

    /** Returns whether this reconciler can manage a cluster with these settings. */
    boolean supports(ClusterSpec settings) {
        return driver.supports(settings);
    }

    /**
     * Makes one decision, stores it and sends its commands. Store exceptions propagate.
     *
     * @param snapshot this cluster in {@code cache}
     * @return whether the cluster is idle: steady, with all servers running and nothing pending
     */
    boolean reconcile(ClusterState cache, ClusterState.ClusterSnapshot snapshot, ReconcileContext context) {
        return reconcile(newestKnown(cache, snapshot, context.now()), false, cache, snapshot, context);
    }

    /** Starts over with the state in the store if anything must be sent and {@code state} was not just read. */
    private boolean reconcile(
            StoredState state,
            boolean justRead,
            ClusterState cache,
            ClusterState.ClusterSnapshot snapshot,
            ReconcileContext context) {
        Optional<PrimaryRecord> record = state.primary().map(ClusterPrimary::record);
        state.primary().ifPresent(metrics::update);
        driver.track(snapshot, record);
        if (!driver.hasPolledAllNodes()) {
            // An agent that has not had time to respond may have newer information than the others.
            context.keepFailureCount();
            return false;
        }
        PrimaryDecisionInput input = PrimaryDecisionInput.ofCache(
                        state.now(), snapshot, driver.reports(snapshot, record), state.globalPause())
                .withVerification(verification);
        boolean hasCalls = state.primary()
                .map(stored -> !stored.hooks().runs().isEmpty())
                .orElseGet(() -> input.decideBootstrap().command().isPresent());
        if (hasCalls && !justRead) {
            return reconcile(readState(), true, cache, snapshot, context);
        }
        if (state.primary().isEmpty()) {
            isBeingCreated = true;
            bootstrap(input, context);
            return false;
        }
        ClusterPrimary stored = state.primary().get();
        sampleAvailability(stored, input, cache);
        hooks.reconcile(stored, input.policy(), context);
        consistency.reconcile(stored, input, context);
        if (isAtRest(stored, input)
                && lastIdle.filter(last -> last.covers(stored, input)).isPresent()) {
            return true;
        }
        lastIdle = Optional.empty();
        PrimaryDecision decision = decide(stored, input);
        List<NodeCommand> commands = decision.commands(input.policy());
        ClusterSpec settings = snapshot.cluster().spec();
        if (decision.hasChanges()) {
            commit(decision, context).ifPresent(committed -> {
                ClusterPrimary after = committed.after().primary().orElseThrow();
                execute(committed.decision().commands(input.policy()), after, settings, context);
            });
        } else if (justRead) {
            execute(commands, stored, settings, context);
        } else if (!commands.stream().allMatch(NodeCommand.Lease.class::isInstance) || !send(commands, context)) {
            // A renewal is dropped if the cache lags behind another writer. The lease must not wait for the cache.
            return reconcile(readState(), true, cache, snapshot, context);
        }
        updateStatus(stored, input, context);
        boolean idle = !decision.hasChanges() && commands.isEmpty() && !hasCalls && isAtRest(stored, input);
        if (idle) {
            releaseOrphanedHolds(stored, context);
            lastIdle = Optional.of(new IdleDecision(stored, input));
        }
        return idle;
    }

    /** An earlier version does not release the holds of an operation that it ends. */
    private void releaseOrphanedHolds(ClusterPrimary stored, ReconcileContext context) {
        if (stored.holds().isEmpty()
                || Duration.between(holdsCheckedAt, context.now()).abs().compareTo(HOLD_CHECK_INTERVAL) < 0) {
            return;
        }
        holdsCheckedAt = context.now();
        if (store.read(view -> Holds.hasOrphans(view, cluster))) {
            context.changeStore(change -> Holds.releaseOrphans(change, cluster, PrimaryJournal.SERVICE_ACTOR));
        }
    }

    private void sampleAvailability(ClusterPrimary stored, PrimaryDecisionInput input, ClusterState cache) {
        Optional<Writability> ofListeners = Writability.ofListeners(
                input.now(), stored, id -> Optional.ofNullable(cache.clusters().get(id)));
        if (input.cluster().cluster().spec().isInMaintenanceWindow(input.now())) {
            metrics.availability().suspend(cluster);
        } else if (ofListeners.isPresent()) {
            sampled = true;
            metrics.availability().sample(cluster, input.now(), ofListeners.get());
        } else if (input.cluster().hibernates()
                || Hold.find(stored.holds(), Hold.Type.WRITES_FENCED).isPresent()) {
            metrics.availability().suspend(cluster);
        } else if (input.cluster().cluster().spec().hasAgents()) {
            Writability sample = Writability.of(input.toSnapshot(stored), input.cluster());
            if (isBeingCreated && sample.state() == Writability.State.WRITABLE) {
                // A new primary is briefly writable before it requires a standby.
                isBeingCreated = input.cluster().nodes().size() > 1
                        && input.reports().values().stream()
                                .allMatch(report -> report.upstream().isEmpty());
            }
            if (!isBeingCreated) {
                sampled = true;
                metrics.availability().sample(cluster, input.now(), sample);
            }
        }
    }

    /** Returns the cached state, unless this replica has read or committed a newer one. */
    private StoredState newestKnown(ClusterState cache, ClusterState.ClusterSnapshot snapshot, Instant now) {
        aheadOfCache = aheadOfCache.filter(known -> known.revision().isAfter(cache.revision()));
        if (aheadOfCache.isEmpty()) {
            return new StoredState(cache.revision(), now, cache.globalPause(), snapshot.primary());
        }
        StoredState known = aheadOfCache.get();
        // The cache may be stuck, or never reach the revision because the store was restored from a backup.
        return Duration.between(known.now(), now).abs().compareTo(MAX_CACHE_LAG) > 0
                ? readState()
                : new StoredState(known.revision(), now, known.globalPause(), known.primary());
    }

    private StoredState readState() {
        StoredState state = store.read(view -> new StoredState(
                view.revision(), view.now(), view.globalPause().map(GlobalPause::pause), view.primary(cluster)));
        aheadOfCache = Optional.of(state);
        return state;
    }

    /** Decides again inside a transaction and stores the decision. Returns empty if the cluster was deleted. */
    private Optional<Commit> commit(PrimaryDecision tentative, ReconcileContext context) {
        Function<StateChange, Optional<Commit>> work = change -> readSnapshot(change)
                .flatMap(newest -> newest.primary().map(current -> {
                    PrimaryDecisionInput input = readInput(change, newest);
                    PrimaryDecision decision = decide(current, input);
                    ClusterPrimary after = decision.hasChanges() ? PrimaryJournal.store(change, decision) : current;
                    return new Commit(
                            new StoredState(change.revision(), input.now(), input.globalPause(), Optional.of(after)),
                            decision);
                }));
        // A lost site also causes many changes of health, and writes resume only after these two phases.
        FailoverPhase next = tentative.decision().record().phase();
        Optional<Commit> commit = next == FailoverPhase.FENCING || next == FailoverPhase.PROMOTING
                ? context.changeStoreUrgently(work)
                : context.changeStore(work);
        commit.ifPresent(done -> aheadOfCache = Optional.of(done.after()));
        return commit;
    }

    /** Omits spares, traffic and routing controls: no decision uses them, and each query prolongs the revision lock. */
    private Optional<ClusterState.ClusterSnapshot> readSnapshot(StateView view) {
        return view.cluster(cluster)
                .map(declared -> ClusterState.ClusterSnapshot.of(
                        declared, view.nodesOf(cluster), view.healthOf(cluster), view.primary(cluster)));
    }

    /** Pauses the poolers if that is among the commands, and sends the others. {@code stored} was just read. */
    private void execute(
            List<NodeCommand> commands, ClusterPrimary stored, ClusterSpec settings, ReconcileContext context) {
        poolers.wake();
        List<NodeCommand> forNodes = new ArrayList<>(commands);
        if (forNodes.removeIf(NodeCommand.PausePoolers.class::isInstance)) {
            poolers.pause(stored, settings, context);
        }
        send(forNodes, context);
    }

    /**
     * Sends the commands of one decision, which all have the same fencing token.
     *
     * @return false if nothing was sent, because the commands include a lease and their token is no longer current
     */
    private boolean send(List<NodeCommand> commands, ReconcileContext context) {
        if (commands.stream().anyMatch(NodeCommand.Lease.class::isInstance)
                && !isCurrent(commands.getFirst().fencingToken(), context)) {
            return false;
        }
        dispatch(commands, context);
        return true;
    }

    private void updateStatus(ClusterPrimary stored, PrimaryDecisionInput input, ReconcileContext context) {
        Map<NodeId, Long> lag = Map.of();
        if (input.cluster().cluster().spec().hasAgents()) {
            lag = ReplicationLag.bytesByStandby(
                    input.reports().entrySet().stream()
                            .collect(Collectors.toMap(
                                    Map.Entry::getKey,
                                    report -> report.getValue().position().flushed())),
                    stored.record().primaryState().primary());
            metrics.updateLag(input.cluster(), lag);
        }
        FailoverReadiness readiness = decider.readiness(input.toSnapshot(stored));
        metrics.updateReadiness(cluster, readiness);
        metrics.updateSignals(new FailoverSignals(input.cluster(), readiness, input.reports(), lag));
        readinessJournal.update(readiness, input.now(), context);
    }

    private static boolean isAtRest(ClusterPrimary stored, PrimaryDecisionInput input) {
        return stored.record().phase() == FailoverPhase.STEADY
                && stored.record().primaryState().lease().isEmpty()
                && stored.scheduled().isEmpty()
                && input.reports().size() == input.cluster().nodes().size()
                && input.reports().values().stream()
                        .allMatch(report -> report.postgres() == ServerState.RUNNING
                                && !report.freshness().overdue()
                                && report.age()
                                                .compareTo(
                                                        input.policy().timing().freshness())
                                        <= 0);
    }

    Duration untilNextReconciliation(Duration limit) {
        return driver.untilNextTrack(limit);
    }

    /** Observes the nodes less closely until the period ends or the next reconciliation starts. */
    void idleFor(Duration period) {
        driver.idleFor(period);
    }

    /**
     * Returns whether the store is still at this epoch and step. A lease is computed from an agent clock reading taken before
     * this check. It therefore expires in time for any replica that later finds a newer epoch, however long this
     * replica was paused.
     *
     * <p>The read may come from a deposed primary of the store. That server cannot renew this replica's own lease.
     */
    private boolean isCurrent(FencingToken token, ReconcileContext context) {
        boolean stored = store.<Boolean>read(view -> view.primary(cluster)
                .filter(current -> current.record().fencingToken().equals(token))
                .isPresent());
        return stored && context.now().isBefore(context.lease().expiresAt());
    }

    private PrimaryDecision decide(ClusterPrimary stored, PrimaryDecisionInput input) {
        return PrimaryDecision.decide(
                decider,
                stored,
                input.withVerification(verification, isConsistencyChecked(input.cluster(), stored))
                        .withPoolerPause(poolers.result()));
    }

    private PrimaryDecisionInput readInput(StateView view, ClusterState.ClusterSnapshot clusterSnapshot) {
        return PrimaryDecisionInput.of(
                view,
                clusterSnapshot,
                driver.reports(clusterSnapshot, clusterSnapshot.primary().map(ClusterPrimary::record)));
    }

    private boolean isConsistencyChecked(ClusterState.ClusterSnapshot clusterSnapshot, ClusterPrimary current) {
        return !clusterSnapshot.cluster().spec().hasAgents()
                || consistency.hasCheckedInEpoch(current.record().fencingToken().epoch());
    }

    private void bootstrap(PrimaryDecisionInput input, ReconcileContext context) {
        BootstrapDecision bootstrapDecision = input.decideBootstrap();
        switch (bootstrapDecision) {
            case BootstrapDecision.Wait waiting -> {
                if (!waiting.reason().equals(lastWaitReason)) {
                    log.info("Cluster {} has no primary yet: {}", cluster, waiting.reason());
                    lastWaitReason = waiting.reason();
                }
            }
            case BootstrapDecision.Create ignored ->
                dispatch(
                        bootstrapDecision.command(input.parameters(), input.initdb()).stream()
                                .toList(),
                        context);
            case BootstrapDecision.Start ignored ->
                dispatch(bootstrapDecision.command().stream().toList(), context);
            case BootstrapDecision.Adopt ignored ->
                context.changeStore(change -> {
                    Optional<ClusterState.ClusterSnapshot> newest = readSnapshot(change);
                    if (newest.isPresent()
                            && change.primary(cluster).isEmpty()
                            && readInput(change, newest.get()).decideBootstrap()
                                    instanceof BootstrapDecision.Adopt adopt) {

                        PrimaryJournal.storeFirst(
                                change, cluster, adopt.record(), Optional.empty(), PrimaryJournal.SERVICE_ACTOR);
                    }
                    return change.revision();
                });
        }
    }

    private void dispatch(List<NodeCommand> commands, ReconcileContext context) {
        for (NodeCommand command : commands) {
            driver.dispatch(command, (succeeded, detail) -> {
                if (command instanceof NodeCommand.Verify) {
                    Optional<WriteVerification> before = verification;
                    long epoch = command.fencingToken().epoch();
                    verification = Optional.of(new WriteVerification(epoch, succeeded, detail));
                    // Only the first success is urgent. Waking on every result would repeat the command without a
                    // pause.
                    if (succeeded
                            && before.filter(last -> last.passed() && last.epoch() == epoch)
                                    .isEmpty()) {
                        context.waker().run();
                    }
                }
            });
        }
    }

    @Override
    public void close() {
        driver.close();
        hooks.close();
        consistency.close();
        metrics.remove(cluster);
        if (sampled) {
            metrics.availability().stopObserving(cluster);
        }
    }
}
