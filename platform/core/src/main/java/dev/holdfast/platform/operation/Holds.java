package dev.holdfast.platform.operation;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Publishes what operations need from clusters. Holds are stored with a cluster's primary, so a planned change of the
 * primary is decided in a transaction that sees them. See ADR 73.
 */
public final class Holds {

    private Holds() {}

    /** Returns whether these are the operation's holds on the cluster. */
    public static boolean arePublished(ClusterPrimary primary, OperationId operation, List<Hold> holds) {
        return primary.holds().stream()
                .filter(hold -> belongsTo(hold, operation))
                .toList()
                .equals(holds);
    }

    /** Replaces the operation's holds on the cluster. Does nothing if they are unchanged, or the cluster has no primary. */
    public static void publish(
            StateChange change, ClusterId cluster, OperationId operation, List<Hold> holds, String actor) {
        change.primary(cluster)
                .filter(primary -> !arePublished(primary, operation, holds))
                .ifPresent(primary -> store(
                        change,
                        primary,
                        Stream.concat(
                                        primary.holds().stream().filter(hold -> !belongsTo(hold, operation)),
                                        holds.stream())
                                .toList(),
                        actor));
    }

    /** Returns whether the cluster has a hold of an operation that has ended, as an earlier version leaves them. */
    public static boolean hasOrphans(StateView view, ClusterId cluster) {
        return view.primary(cluster)
                .filter(primary -> !active(view, primary).equals(primary.holds()))
                .isPresent();
    }

    /** Releases the holds that {@link #hasOrphans} finds, and returns whether there were any. */
    public static boolean releaseOrphans(StateChange change, ClusterId cluster, String actor) {
        boolean found = hasOrphans(change, cluster);
        if (found) {
            ClusterPrimary primary = change.primary(cluster).orElseThrow();
            store(change, primary, active(change, primary), actor);
        }
        return found;
    }

    private static List<Hold> active(StateView view, ClusterPrimary primary) {
        List<Operation> operations = view.activeOperations();
        return primary.holds().stream()
                .filter(hold -> operations.stream().anyMatch(operation -> belongsTo(hold, operation.id())))
                .toList();
    }

    private static boolean belongsTo(Hold hold, OperationId operation) {
        return hold.operation().equals(operation.toString());
    }

    private static void store(StateChange change, ClusterPrimary primary, List<Hold> holds, String actor) {
        String message = holds.isEmpty()
                ? "Released all holds on cluster " + primary.cluster()
                : holds.stream()
                        .map(hold -> hold.type() + " (" + hold.reason() + ")")
                        .collect(Collectors.joining(", ", "Holds on cluster " + primary.cluster() + ": ", ""));
        change.record(JournalEntry.of(EventType.HOLDS_CHANGED, actor, message).about(primary.cluster()));
        change.put(primary.withHolds(holds));
    }
}
