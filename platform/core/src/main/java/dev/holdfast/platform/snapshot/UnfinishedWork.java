package dev.holdfast.platform.snapshot;

import dev.holdfast.platform.store.StoredResource;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Pauses applications and unfinished work, which must not act on an outdated release or step. The import is one
 * transaction of one service, so it edits the stored documents. A test in the owning service checks each edit.
 */
public final class UnfinishedWork {

    private UnfinishedWork() {}

    /** Returns the resource in a paused state, or empty if it needs no pause. */
    public static Optional<StoredResource> pause(StoredResource resource, String reason) {
        if (!(resource.document() instanceof ObjectNode document)) {
            return Optional.empty();
        }
        String kind = resource.id().kind();
        if (kind.equals("application")) {
            return Optional.of(resource.withDocument(document.deepCopy().put("paused", reason)));
        }
        if (kind.equals("deployment") && document.path("state").asString("").equals("RUNNING")) {
            return Optional.of(resource.withDocument(
                    document.deepCopy().put("state", "PAUSED").put("outcome", reason)));
        }
        if (kind.equals("evacuation") && !document.path("phase").asString("").equals("ENDED")) {
            return Optional.of(resource.withDocument(
                    document.deepCopy().put("paused", true).put("status", reason)));
        }
        return Optional.empty();
    }
}
