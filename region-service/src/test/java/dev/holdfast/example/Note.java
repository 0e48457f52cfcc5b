package dev.holdfast.example;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ResourceType;
import java.time.Instant;
import java.util.List;

/** An operator's note on a cluster, which is deleted when it expires. */
record Note(ClusterId cluster, String text, Instant expiresAt, Revision version) {

    static final ResourceType<Note> TYPE = ResourceType.of(
                    "note", Note.class, note -> List.of(note.cluster()), Note::version, Note::withVersion)
            .ownedByCluster(Note::cluster);

    Note withVersion(Revision newVersion) {
        return new Note(cluster, text, expiresAt, newVersion);
    }
}
