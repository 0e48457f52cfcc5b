package dev.holdfast.example;

import dev.holdfast.api.VersionTag;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.WriteRequest;
import dev.holdfast.platform.write.WriteExecutor;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import java.time.Instant;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** Serves the note of a cluster. */
@RestController
@RequestMapping("/api/v1/clusters/{cluster}/note")
class NotesController {

    private static final ProblemType NOTE_NOT_FOUND = ProblemType.of(404, "note-not-found", "No such note");

    private final ClusterStateStore store;
    private final WriteExecutor writes;

    NotesController(ClusterStateStore store, WriteExecutor writes) {
        this.store = store;
        this.writes = writes;
    }

    record NoteDeclaration(@NotBlank String text, @NotNull Instant expiresAt) {}

    @GetMapping
    Note get(@PathVariable ClusterId cluster) {
        Optional<Note> note = store.read(view -> view.resource(Note.TYPE, cluster));
        return note.orElseThrow(() -> new ProblemException(NOTE_NOT_FOUND, "Cluster " + cluster + " has no note."));
    }

    @PutMapping
    ResponseEntity<?> put(
            @PathVariable ClusterId cluster, @Valid @RequestBody NoteDeclaration body, WriteRequest request) {
        return writes.execute(request, Optional.of(body), change -> {
            if (change.cluster(cluster).isEmpty()) {
                throw new ProblemException(ProblemCode.CLUSTER_NOT_FOUND, "Cluster " + cluster + " does not exist.");
            }
            Optional<Revision> version = change.resource(Note.TYPE, cluster).map(Note::version);
            request.preconditions().require("the note", version);
            change.record(
                    JournalEntry.of(NoteEvent.NOTE_DECLARED, Caller.current().name(), "The note was set")
                            .about(cluster));
            Note note = new Note(cluster, body.text(), body.expiresAt(), version.orElse(Revision.NONE));
            Note stored = change.put(Note.TYPE, note);
            return ResponseEntity.ok().eTag(VersionTag.of(stored.version())).body(stored);
        });
    }
}
