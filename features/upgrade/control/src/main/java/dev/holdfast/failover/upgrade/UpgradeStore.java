package dev.holdfast.failover.upgrade;

import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.upgrade.decision.Upgrade;
import dev.holdfast.failover.upgrade.decision.UpgradeDecider;
import dev.holdfast.failover.upgrade.decision.UpgradeDecision;
import dev.holdfast.failover.upgrade.decision.UpgradeEvent;
import dev.holdfast.failover.upgrade.decision.UpgradeSnapshot;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.ListenerRedirect;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.operation.Holds;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Reads one upgrade from the store, and stores the decisions about it. Store exceptions propagate. Thread-safe. */
record UpgradeStore(ClusterStateStore store, OperationId id) {

    private static final String ACTOR = "failover-service";

    static Upgrade upgradeOf(Operation operation) {
        return BackupOperations.parameters(operation, Upgrade.class);
    }

    static UpgradeSnapshot snapshot(StateView view, Operation operation) {
        Upgrade upgrade = upgradeOf(operation);
        Map<ClusterId, ClusterSnapshot> clusters = new HashMap<>();
        for (ClusterId cluster : List.of(upgrade.source(), upgrade.target())) {
            // No decision uses spares or routing controls, and each query would prolong the pause of a cutover.
            view.cluster(cluster)
                    .ifPresent(declared -> clusters.put(
                            cluster,
                            ClusterSnapshot.of(
                                    declared, view.nodesOf(cluster), view.healthOf(cluster), view.primary(cluster))));
        }
        return new UpgradeSnapshot(view.now(), operation, upgrade, clusters);
    }

    UpgradeSnapshot snapshot(StateView view) {
        return snapshot(view, Operations.require(view, id));
    }

    UpgradeSnapshot read() {
        return store.read(this::snapshot);
    }

    /** Decides inside a new transaction, and returns the decision that was stored. */
    Optional<UpgradeDecision> decide(Function<UpgradeSnapshot, Optional<UpgradeDecision>> decider) {
        return store.change(change -> decide(change, snapshot(change), decider));
    }

    /** Stores the decision, with its event and the holds that follow from it. An upgrade that has ended stays as it is. */
    static Optional<UpgradeDecision> decide(
            StateChange change,
            UpgradeSnapshot snapshot,
            Function<UpgradeSnapshot, Optional<UpgradeDecision>> decider) {
        Operation operation = snapshot.operation();
        Optional<UpgradeDecision> decided = operation.state().isFinal() ? Optional.empty() : decider.apply(snapshot);
        decided.ifPresent(decision -> {
            Upgrade next = decision.upgrade();
            record(change, next.source(), decision.event(), decision.message());
            Map<String, Object> parameters = BackupOperations.toParameters(next);
            if (next.hasCutOver()) {
                parameters.put(
                        Operations.INSTEAD_OF_CANCEL,
                        "Cluster " + next.target() + " is serving; roll back or finish the upgrade");
            }
            Operation stored = change.put(operation.redefined(operation.locks(), parameters));
            redirect(change, snapshot, decision.redirect());
            publishHolds(change, new UpgradeSnapshot(snapshot.now(), stored, next, snapshot.clusters()));
        });
        return decided;
    }

    /** Like {@link #read}, but first publishes the holds that follow from the current step, if they have changed. */
    UpgradeSnapshot readAndPublishHolds() {
        UpgradeSnapshot snapshot = read();
        if (snapshot.clusterIds().stream().allMatch(cluster -> areHoldsPublished(snapshot, cluster))) {
            return snapshot;
        }
        return store.change(change -> {
            publishHolds(change, snapshot(change));
            return snapshot(change);
        });
    }

    private static boolean areHoldsPublished(UpgradeSnapshot snapshot, ClusterId cluster) {
        return snapshot.primary(cluster).stream()
                .allMatch(primary -> Holds.arePublished(
                        primary, snapshot.operation().id(), UpgradeDecider.holds(snapshot, cluster)));
    }

    static void publishHolds(StateChange change, UpgradeSnapshot snapshot) {
        for (ClusterId cluster : snapshot.clusterIds()) {
            if (!areHoldsPublished(snapshot, cluster)) {
                Holds.publish(
                        change, cluster, snapshot.operation().id(), UpgradeDecider.holds(snapshot, cluster), ACTOR);
            }
        }
    }

    /** Releases what an upgrade has held, in the transaction that ends it. */
    static void end(StateChange change, Operation ended) {
        UpgradeSnapshot snapshot = snapshot(change, ended);
        ClusterId source = snapshot.upgrade().source();
        if (snapshot.primary(source).isPresent()) {
            record(change, source, UpgradeEvent.UPGRADE_CHANGED, "Deleted the password of the upgrade's role");
            change.delete(UpgradePassword.TYPE, source);
        }
        redirect(change, snapshot, UpgradeDecider.finalRedirect(snapshot));
        publishHolds(change, snapshot);
    }

    private static void redirect(StateChange change, UpgradeSnapshot snapshot, Optional<ListenerRedirect> redirect) {
        if (!redirect.equals(snapshot.redirect())) {
            change.primary(snapshot.upgrade().source())
                    .ifPresent(primary -> change.put(primary.withRedirect(redirect)));
        }
    }

    static void record(StateChange change, ClusterId source, UpgradeEvent event, String message) {
        change.record(JournalEntry.of(event, ACTOR, message).about(source));
    }
}
