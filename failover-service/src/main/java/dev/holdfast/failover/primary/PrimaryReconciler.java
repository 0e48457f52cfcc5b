package dev.holdfast.failover.primary;

import dev.holdfast.failover.consistency.ConsistencyChecker;
import dev.holdfast.failover.driver.ClusterDriver;
import dev.holdfast.failover.hook.HookDispatcher;
import dev.holdfast.failover.promotion.BootstrapDecision;
import dev.holdfast.failover.promotion.FailoverDecider;
import dev.holdfast.failover.promotion.FailoverReadiness;
import dev.holdfast.failover.promotion.FailoverSnapshot.WriteVerification;
import dev.holdfast.failover.promotion.NodeCommand;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.StateView;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reconciles the primary of one cluster while this replica holds the cluster's lease. Not thread-safe. */
final class PrimaryReconciler implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(PrimaryReconciler.class);

    private final ClusterId cluster;
    private final ClusterStateStore store;
    private final ClusterDriver driver;
    private final FailoverMetrics metrics;
    private final HookReconciler hooks;
    private final ConsistencyReconciler consistency;
    private final ReadinessJournal readinessJournal;
    private final FailoverDecider decider = new FailoverDecider();
    private volatile Optional<WriteVerification> verification = Optional.empty();
    private String lastWaitReason = "";

    /** Work that runs in the background. It delays reconciliation only where hooks are declared to do so. */
    record BackgroundTasks(HookDispatcher dispatcher, ConsistencyChecker checker) {}

    PrimaryReconciler(
            ClusterId cluster,
            ClusterStateStore store,
            ClusterDriver driver,
            BackgroundTasks tasks,
            FailoverMetrics metrics) {
        this.cluster = cluster;
        this.store = store;
        this.driver = driver;
        this.metrics = metrics;
        this.readinessJournal = new ReadinessJournal(cluster, store);
        this.hooks = new HookReconciler(store, tasks.dispatcher(), metrics);
        this.consistency = new ConsistencyReconciler(store, tasks.checker(), metrics);
    }

    /**
     * The state at the start of a reconciliation.
     *
     * @param clusterSnapshot the cluster as cached by this replica
     * @param stored the stored primary state, if any
     */
    record ObservedState(
            Instant now,
            Optional<ClusterPrimary.Pause> globalPause,
            ClusterState.ClusterSnapshot clusterSnapshot,
            Optional<ClusterPrimary> stored) {}

    /** Returns whether this reconciler can manage a cluster with these settings. */
    boolean supports(ClusterSettings settings) {
        return driver.supports(settings);
    }

    /** Makes one decision, stores it and sends its commands. Store exceptions propagate. */
    void reconcile(ObservedState observed, Lease lease) {
        Optional<ClusterPrimary> stored = observed.stored();
        stored.ifPresent(metrics::update);
        driver.track(observed.clusterSnapshot(), stored.map(ClusterPrimary::record));
        if (!driver.hasPolledAllNodes()) {
            // An agent that has not had time to respond may have newer information than the others.
            return;
        }
        PrimaryDecisionInput input = new PrimaryDecisionInput(
                observed.now(),
                observed.clusterSnapshot(),
                driver.reports(observed.clusterSnapshot(), stored.map(ClusterPrimary::record)),
                verification,
                observed.globalPause(),
                Optional.empty(),
                Optional.empty(),
                true,
                Optional.empty());
        if (stored.isEmpty()) {
            bootstrap(input, lease);
            return;
        }
        if (observed.clusterSnapshot().cluster().settings().postgresql().isPresent()) {
            metrics.updateLag(
                    observed.clusterSnapshot(),
                    ReplicationLag.bytesByStandby(
                            input.reports().entrySet().stream()
                                    .collect(Collectors.toMap(
                                            Map.Entry::getKey,
                                            report ->
                                                    report.getValue().position().flushed())),
                            stored.get().record().primaryState().primary()));
        }
        hooks.reconcile(stored.get(), input.policy(), lease);
        consistency.reconcile(stored.get(), input, lease);
        PrimaryDecision primaryDecision = decide(
                stored.get(),
                input.withVerification(verification, isConsistencyChecked(observed.clusterSnapshot(), stored.get())));
        if (primaryDecision.hasChanges()) {
            Optional<PrimaryDecision> persisted = store.change(change -> change.primary(cluster)
                    .flatMap(current -> change.clusterSnapshot(cluster).map(newest -> {
                        PrimaryDecision rechecked = decide(
                                current,
                                readInput(change, newest)
                                        .withVerification(verification, isConsistencyChecked(newest, current)));
                        if (rechecked.hasChanges()) {
                            change.requireLease(lease);
                            PrimaryJournal.store(change, rechecked);
                        }
                        return rechecked;
                    })));
            if (persisted.isEmpty()) {
                return;
            }
            primaryDecision = persisted.get();
        }
        List<NodeCommand> nodeCommands = primaryDecision.commands(input.policy());
        if (nodeCommands.stream().noneMatch(NodeCommand.Lease.class::isInstance)
                || isCurrentEpoch(
                        primaryDecision.decision().record().fencingToken().epoch())) {
            dispatch(nodeCommands);
        }
        FailoverReadiness readiness = decider.readiness(input.snapshot(stored.get()));
        metrics.updateReadiness(cluster, readiness);
        readinessJournal.update(readiness, observed.now(), lease);
    }

    /**
     * Returns whether the store is still in this epoch. A lease is computed from an agent clock reading taken before
     * this check. It therefore expires in time for any replica that later finds a newer epoch, however long this
     * replica was paused.
     */
    private boolean isCurrentEpoch(long epoch) {
        return store.<Boolean>read(view -> view.primary(cluster)
                .filter(current -> current.record().fencingToken().epoch() == epoch)
                .isPresent());
    }

    private PrimaryDecision decide(ClusterPrimary stored, PrimaryDecisionInput input) {
        return PrimaryDecision.decide(decider, stored, input);
    }

    private PrimaryDecisionInput readInput(StateView view, ClusterState.ClusterSnapshot clusterSnapshot) {
        return PrimaryDecisionInput.of(
                view,
                clusterSnapshot,
                driver.reports(clusterSnapshot, clusterSnapshot.primary().map(ClusterPrimary::record)));
    }

    private boolean isConsistencyChecked(ClusterState.ClusterSnapshot clusterSnapshot, ClusterPrimary current) {
        return clusterSnapshot.cluster().settings().postgresql().isEmpty()
                || consistency.hasCheckedInEpoch(current.record().fencingToken().epoch());
    }

    private void bootstrap(PrimaryDecisionInput input, Lease lease) {
        BootstrapDecision bootstrapDecision = input.decideBootstrap();
        switch (bootstrapDecision) {
            case BootstrapDecision.Wait waiting -> {
                if (!waiting.reason().equals(lastWaitReason)) {
                    log.info("Cluster {} has no primary yet: {}", cluster, waiting.reason());
                    lastWaitReason = waiting.reason();
                }
            }
            case BootstrapDecision.Create ignored ->
                dispatch(bootstrapDecision.command().stream().toList());
            case BootstrapDecision.Start ignored ->
                dispatch(bootstrapDecision.command().stream().toList());
            case BootstrapDecision.Adopt ignored ->
                store.change(change -> {
                    Optional<ClusterState.ClusterSnapshot> newest = change.clusterSnapshot(cluster);
                    if (newest.isPresent()
                            && change.primary(cluster).isEmpty()
                            && readInput(change, newest.get()).decideBootstrap()
                                    instanceof BootstrapDecision.Adopt adopt) {
                        change.requireLease(lease);
                        PrimaryJournal.recordBootstrap(
                                change,
                                new ClusterPrimary(cluster, adopt.record(), Optional.empty(), Revision.NONE),
                                PrimaryJournal.SERVICE_ACTOR);
                    }
                    return change.revision();
                });
        }
    }

    private void dispatch(List<NodeCommand> nodeCommands) {
        for (NodeCommand nodeCommand : nodeCommands) {
            driver.dispatch(nodeCommand, (succeeded, detail) -> {
                if (nodeCommand instanceof NodeCommand.Verify) {
                    verification = Optional.of(
                            new WriteVerification(nodeCommand.fencingToken().epoch(), succeeded, detail));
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
    }
}
