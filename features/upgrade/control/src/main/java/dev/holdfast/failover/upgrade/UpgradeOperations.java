package dev.holdfast.failover.upgrade;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.failover.upgrade.decision.Upgrade;
import dev.holdfast.failover.upgrade.decision.UpgradeSnapshot;
import dev.holdfast.failover.upgrade.decision.UpgradeSteps;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationState;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.OperationSubject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Defines upgrades, and adds the steps that an operator requests. Rejections are thrown as {@link ProblemException}. */
final class UpgradeOperations {

    /** The parameter of a cutover or rollback step, as an ISO 8601 duration. */
    static final String TIME_LIMIT = "timeLimit";

    private static final int CLEAN_UP_STEPS = 2;

    private UpgradeOperations() {}

    /**
     * Defines an upgrade that has passed the preflight check. Its locks exclude restores. Maintenance reads its holds.
     *
     * @param failoverSlotClusters those of the two clusters that can synchronize slots to standbys
     */
    static OperationDefinition define(
            StateView view, ClusterId source, ClusterId target, List<ClusterId> failoverSlotClusters) {
        ClusterSnapshot blue = FailoverCommands.requirePostgresCluster(view, source);
        ClusterSnapshot green = FailoverCommands.requirePostgresCluster(view, target);
        if (source.equals(target)) {
            throw ProblemException.ofField(
                    ProblemCode.VALIDATION_FAILED, "toCluster", "must be another cluster than " + source);
        }
        List<String> locks = Stream.of(source, target)
                .flatMap(cluster -> Stream.of("upgrades/" + cluster, "restores/" + cluster))
                .toList();
        Operations.requireUnlocked(view, locks);
        // The holds would make a running restart wait until it fails.
        Operations.requireUnlocked(view, OperationDefinition.nodeLocks(source));
        Operations.requireUnlocked(view, OperationDefinition.nodeLocks(target));
        for (ClusterPrimary primary : view.primaries()) {
            primary.redirect()
                    .filter(redirect ->
                            !Collections.disjoint(List.of(source, target), List.of(primary.cluster(), redirect.to())))
                    .ifPresent(redirect -> {
                        throw new ProblemException(
                                ProblemCode.CLUSTER_NOT_READY,
                                "The listeners of cluster %s lead to cluster %s since an earlier upgrade. Declare its ports on %2$s, and delete %1$s."
                                        .formatted(primary.cluster(), redirect.to()));
                    });
        }
        requireReady(green);
        Node publisher = BackupOperations.primaryNode(blue)
                .orElseThrow(() ->
                        new ProblemException(ProblemCode.CLUSTER_NOT_READY, "Cluster " + source + " has no primary."));
        List<OperationStep> steps = new ArrayList<>();
        Stream.of(
                        UpgradeSteps.PREPARE,
                        UpgradeSteps.COPY_SCHEMA,
                        UpgradeSteps.COPY_DATA,
                        UpgradeSteps.ANALYZE,
                        UpgradeSteps.AWAIT_STANDBYS,
                        UpgradeSteps.BACK_UP,
                        UpgradeSteps.COMPARE)
                .forEach(kind -> append(steps, kind, kind, Map.of()));
        appendApprovalAndEnd(steps, UpgradeSteps.AWAIT_APPROVAL, source);
        return new OperationDefinition(
                Upgrade.TYPE,
                OperationSubject.of(source, Optional.empty()),
                locks,
                BackupOperations.toParameters(Upgrade.starting(source, target, publisher.id(), failoverSlotClusters)),
                steps);
    }

    /** Returns the unfinished upgrade of which the cluster is the source. */
    static Operation requireActive(StateView view, ClusterId source) {
        FailoverCommands.requirePostgresCluster(view, source);
        return view.activeOperations().stream()
                .filter(operation -> operation.type().equals(Upgrade.TYPE)
                        && operation.subject().cluster().equals(Optional.of(source)))
                .findFirst()
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.OPERATION_NOT_FOUND,
                        "Cluster " + source + " is not the source of an unfinished upgrade."));
    }

    /**
     * Lets a waiting upgrade move the listeners, and then wait again.
     *
     * @param kind {@link UpgradeSteps#CUTOVER} or {@link UpgradeSteps#ROLLBACK}
     */
    static Operation moveListeners(
            StateChange change, Operation operation, String kind, CutoverRequest request, String operator) {
        Upgrade upgrade =
                requireWaiting(operation, kind.equals(UpgradeSteps.ROLLBACK), "Cluster %s is serving already.");
        requireReady(FailoverCommands.requirePostgresCluster(change, upgrade.subscriber()));
        if (request.skipComparison()
                && !UpgradeStore.snapshot(change, operation).isCompared()) {
            throw ProblemException.ofField(
                    ProblemCode.VALIDATION_FAILED,
                    "skipComparison",
                    "must be false, because the data has not been compared since the primary of a cluster changed");
        }
        List<OperationStep> steps =
                new ArrayList<>(operation.steps().subList(0, operation.steps().size() - CLEAN_UP_STEPS));
        String suffix = "-"
                + steps.stream()
                        .filter(step -> step.kind().equals(UpgradeSteps.AWAIT_APPROVAL))
                        .count();
        if (!request.skipComparison()) {
            append(steps, UpgradeSteps.COMPARE + suffix, UpgradeSteps.COMPARE, Map.of());
        }
        append(steps, UpgradeSteps.CATCH_UP + suffix, UpgradeSteps.CATCH_UP, Map.of());
        append(
                steps,
                kind + suffix,
                kind,
                Map.of(TIME_LIMIT, request.timeLimit().toString()));
        append(steps, UpgradeSteps.FOLLOW + suffix, UpgradeSteps.FOLLOW, Map.of());
        appendApprovalAndEnd(steps, UpgradeSteps.AWAIT_APPROVAL + suffix, upgrade.source());
        Operation approved =
                Operations.approve(change, operation.with(operation.state(), steps), Optional.empty(), operator);
        UpgradeStore.publishHolds(change, UpgradeStore.snapshot(change, approved));
        return approved;
    }

    /** Lets an upgrade end whose target is serving. */
    static Operation finish(StateChange change, Operation operation, String operator) {
        requireWaiting(operation, true, "Cluster %s is still serving. Cut over first, or cancel the upgrade.");
        return Operations.approve(change, operation, Optional.empty(), operator);
    }

    private static Upgrade requireWaiting(Operation operation, boolean cutOver, String otherwise) {
        if (operation.state() != OperationState.WAITING_FOR_OPERATOR) {
            throw new ProblemException(
                    ProblemCode.OPERATION_NOT_WAITING,
                    "The upgrade is " + operation.state()
                            + ". Wait until it awaits approval; `holdfast describe operation " + operation.id()
                            + "` shows its steps.");
        }
        Upgrade upgrade = UpgradeStore.upgradeOf(operation);
        if (upgrade.hasCutOver() != cutOver) {
            throw new ProblemException(ProblemCode.OPERATION_NOT_WAITING, otherwise.formatted(upgrade.serving()));
        }
        return upgrade;
    }

    private static void requireReady(ClusterSnapshot cluster) {
        UpgradeSnapshot.unreadyReason(cluster).ifPresent(reason -> {
            throw new ProblemException(
                    ProblemCode.CLUSTER_NOT_READY, reason + " Repair or drain its nodes, and try again.");
        });
    }

    private static void appendApprovalAndEnd(List<OperationStep> steps, String id, ClusterId source) {
        append(
                steps,
                id,
                UpgradeSteps.AWAIT_APPROVAL,
                Map.of(
                        Operations.APPROVAL_PATH,
                        "/api/v1/clusters/" + source + "/upgrades/cutover, rollback or finish",
                        Operations.APPROVAL_COMMAND,
                        "`holdfast upgrade " + source + " --cutover`, `--rollback` or `--finish`"));
        append(steps, UpgradeSteps.CLEAN_UP_SERVING, UpgradeSteps.CLEAN_UP_SERVING, Map.of());
        append(steps, UpgradeSteps.CLEAN_UP_SUBSCRIBER, UpgradeSteps.CLEAN_UP_SUBSCRIBER, Map.of());
    }

    private static void append(List<OperationStep> steps, String id, String kind, Map<String, Object> parameters) {
        steps.add(OperationStep.pending(
                id,
                kind,
                Optional.empty(),
                parameters,
                steps.isEmpty() ? List.of() : List.of(steps.getLast().id())));
    }
}
