package dev.holdfast.platform.objects;

import dev.holdfast.api.Condition;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.store.ResourceType;
import dev.holdfast.platform.store.StateView;
import java.util.List;
import java.util.Optional;

/**
 * What the agents last reported about a cluster's declared objects. failover-service writes it, and region-service
 * derives the condition {@code OBJECTS_APPLIED} from it.
 *
 * @param declaration the version of the cluster that was sent to the agents
 * @param epoch the epoch of the primary at that time; 0 without a primary
 * @param hba the {@code pg_hba.conf} records that were sent
 * @param nodesWithoutHba the nodes that have not confirmed those records
 * @param errors the objects that failed, with their errors
 * @param rejected whether waiting cannot resolve one of the errors
 * @param pending what is not known yet, and why
 */
public record ObjectsState(
        ClusterId cluster,
        Revision declaration,
        long epoch,
        List<String> hba,
        List<NodeId> nodesWithoutHba,
        List<String> errors,
        boolean rejected,
        List<String> pending,
        Revision version) {

    public static final ResourceType<ObjectsState> TYPE = ResourceType.of(
                    "objects-state",
                    ObjectsState.class,
                    state -> List.of(state.cluster()),
                    ObjectsState::version,
                    ObjectsState::withVersion)
            .ownedByCluster(ObjectsState::cluster);

    private static final String CONDITION = "OBJECTS_APPLIED";

    public ObjectsState {
        hba = List.copyOf(hba);
        nodesWithoutHba = List.copyOf(nodesWithoutHba);
        errors = List.copyOf(errors);
        pending = List.copyOf(pending);
    }

    public ObjectsState withVersion(Revision newVersion) {
        return new ObjectsState(
                cluster, declaration, epoch, hba, nodesWithoutHba, errors, rejected, pending, newVersion);
    }

    /** Returns the epoch of the cluster's primary, or 0 if it has none. */
    public static long epochOf(ClusterSnapshot cluster) {
        return cluster.primary()
                .map(primary -> primary.record().fencingToken().epoch())
                .orElse(0L);
    }

    /**
     * Returns the condition {@code OBJECTS_APPLIED}, or empty if the cluster neither declares objects nor has records to
     * remove. A result for another declaration or another primary counts as unknown.
     */
    public static Optional<Condition> conditionOf(StateView view, ClusterSnapshot cluster) {
        Optional<PostgresClusterSpec> spec = cluster.cluster().spec().as(PostgresClusterSpec.class);
        Optional<ObjectsState> stored =
                spec.flatMap(_ -> view.resource(TYPE, cluster.cluster().id()));
        if (stored.isEmpty()
                && spec.filter(PostgresClusterSpec::declaresObjects).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(stored.filter(state ->
                        state.declaration().equals(cluster.cluster().version()) && state.epoch() == epochOf(cluster))
                .map(ObjectsState::condition)
                .orElseGet(() -> pending("failover-service has not sent this declaration to the current primary.")));
    }

    /** Returns the condition {@code OBJECTS_APPLIED} for the declaration and the epoch of this state. */
    public Condition condition() {
        if (!errors.isEmpty()) {
            return new Condition(
                    CONDITION, Condition.Status.FALSE, rejected ? "REJECTED" : "FAILING", String.join("; ", errors));
        }
        return pending.isEmpty()
                ? new Condition(
                        CONDITION,
                        Condition.Status.TRUE,
                        "APPLIED",
                        "The declared roles, databases, extensions and pg_hba.conf records are in effect.")
                : pending(String.join("; ", pending));
    }

    private static Condition pending(String message) {
        return new Condition(CONDITION, Condition.Status.UNKNOWN, "PENDING", message);
    }
}
