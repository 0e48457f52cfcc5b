package dev.holdfast.failover.upgrade;

import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of an upgrade, which is stored as the parameters of its operation.
 *
 * @param serving the only cluster that may accept writes. Storing a new value is the commit point of a cutover
 * @param publisher the node that has the replication slots
 * @param attempt the number of cutovers and rollbacks that have begun
 * @param stream the attempt that created the replication slots; 0 for those of the initial copy
 * @param comparedEpochs the epochs of both clusters when their data was last found equal
 * @param lastCutover the latest cutover or rollback that has begun
 * @param rollbackLost why the source can no longer follow the target
 */
@RecordBuilder
public record Upgrade(
        ClusterId source,
        ClusterId target,
        ClusterId serving,
        NodeId publisher,
        int attempt,
        int stream,
        Optional<String> comparedEpochs,
        Optional<Attempt> lastCutover,
        Optional<String> rollbackLost)
        implements UpgradeBuilder.With {

    /** The type of the operation. */
    static final String TYPE = "UPGRADE";

    /**
     * One attempt to move the listeners, in either direction.
     *
     * @param step the ID of its step
     * @param failure why the listeners stay where they were; absent once they have moved, and while that is undecided
     * @param pause from the start until the listeners were released; absent until then
     */
    @RecordBuilder
    public record Attempt(
            String step, Instant startedAt, boolean committed, Optional<String> failure, Optional<Duration> pause)
            implements UpgradeAttemptBuilder.With {

        boolean isUndecided() {
            return !committed && failure.isEmpty();
        }
    }

    static Upgrade starting(ClusterId source, ClusterId target, NodeId publisher) {
        return new Upgrade(
                source, target, source, publisher, 0, 0, Optional.empty(), Optional.empty(), Optional.empty());
    }

    static Upgrade of(Operation operation) {
        return BackupOperations.parameters(operation, Upgrade.class);
    }

    /** Journals the event, and stores this state in the operation. */
    void store(StateChange change, OperationId id, UpgradeEvent event, String message) {
        event.record(change, source, message);
        Operation operation = Operations.require(change, id);
        Map<String, Object> parameters = BackupOperations.toParameters(this);
        if (isCutOver()) {
            parameters.put(
                    Operations.INSTEAD_OF_CANCEL, "Cluster " + target + " is serving; roll back or finish the upgrade");
        }
        change.put(operation.redefined(operation.locks(), parameters));
    }

    boolean isCutOver() {
        return serving.equals(target);
    }

    ClusterId subscriber() {
        return isCutOver() ? source : target;
    }

    /** Returns the attempt of this step; empty if it has not begun, or a later one has. */
    Optional<Attempt> attemptOf(String step) {
        return lastCutover.filter(cutover -> cutover.step().equals(step));
    }

    /** Returns a text that changes whenever the primary of either cluster is replaced. */
    String epochs(StateView view) {
        return Stream.of(source, target)
                .map(cluster -> view.primary(cluster)
                        .map(primary ->
                                Long.toString(primary.record().fencingToken().epoch()))
                        .orElse("none"))
                .collect(Collectors.joining("/"));
    }

    /** Returns whether the data was found equal, and no failover can have lost a change since then. */
    boolean isCompared(StateView view) {
        return comparedEpochs.equals(Optional.of(epochs(view)));
    }

    /** Returns why the replication has ended for good, as far as the store shows. */
    Optional<String> lostStream(StateView view) {
        for (ClusterId cluster : List.of(source, target)) {
            if (view.primary(cluster).isEmpty()) {
                return Optional.of("Cluster " + cluster + " was deleted.");
            }
        }
        return view.primary(serving)
                .map(primary -> primary.record().primaryState().primary())
                .filter(primary -> !primary.equals(publisher))
                .map(primary -> "The primary of cluster " + serving + " has changed from " + publisher + " to "
                        + primary + ", which does not have the replication slots.");
    }

    /** Returns why the cluster could not take over now, or survive a failure after that. */
    static Optional<String> unreadyReason(ClusterSnapshot cluster) {
        ClusterId id = cluster.cluster().id();
        Optional<FailoverPhase> phase =
                cluster.primary().map(primary -> primary.record().phase());
        if (BackupOperations.primaryNode(cluster).isEmpty() || !phase.equals(Optional.of(FailoverPhase.STEADY))) {
            return Optional.of(
                    "Cluster " + id + phase.map(name -> " is in phase " + name).orElse(" has no primary") + ".");
        }
        List<NodeId> unhealthy = cluster.nodes().stream()
                .filter(node -> node.adminState() == AdminState.ENABLED && !BackupOperations.isHealthy(cluster, node))
                .map(Node::id)
                .toList();
        return unhealthy.isEmpty()
                ? Optional.empty()
                : Optional.of("Cluster " + id + " has nodes that are not healthy: " + unhealthy + ".");
    }
}
