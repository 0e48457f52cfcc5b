package dev.holdfast.api.backup;

import com.fasterxml.jackson.annotation.JsonEnumDefaultValue;
import dev.holdfast.model.recovery.BackupCatalog;
import java.time.Instant;
import java.util.Optional;

/**
 * What an agent knows about the content of a repository. Listing a large archive takes longer than a request.
 *
 * @param startedAt when the listing started; later changes may be missing from it
 * @param catalog empty exactly if the state is {@code IN_PROGRESS}
 */
public record RepositoryListing(State state, Instant startedAt, Optional<BackupCatalog> catalog) {

    /** How much the listing shows. */
    public enum State {

        /** The listing started after the request, so whatever it lacks is absent. */
        CURRENT,

        /** The listing started before the request. Its backups still exist, but there may be newer backups and WAL. */
        EARLIER,

        /** No listing has finished, so the content is unknown. */
        @JsonEnumDefaultValue
        IN_PROGRESS
    }
}
