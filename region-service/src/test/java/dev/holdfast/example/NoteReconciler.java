package dev.holdfast.example;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Deletes expired notes. */
final class NoteReconciler implements Reconciler<ClusterId> {

    private final ClusterStateStore store;

    NoteReconciler(ClusterStateStore store) {
        this.store = store;
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions("notes", 1);
    }

    @Override
    public Set<ClusterId> keys() {
        return store.read(
                view -> view.resources(Note.TYPE).stream().map(Note::cluster).collect(Collectors.toSet()));
    }

    @Override
    public Duration reconcile(ClusterId cluster, ReconcileContext context) {
        context.commit(
                store.read(view -> findExpired(view, cluster)),
                Optional::isPresent,
                view -> findExpired(view, cluster),
                (change, _) -> {
                    change.record(JournalEntry.of(NoteEvent.NOTE_EXPIRED, "region-service", "The note expired")
                            .about(cluster));
                    change.delete(Note.TYPE, cluster);
                });
        return Duration.ofSeconds(10);
    }

    private static Optional<Note> findExpired(StateView view, ClusterId cluster) {
        return view.resource(Note.TYPE, cluster)
                .filter(note -> !note.expiresAt().isAfter(view.now()));
    }
}
