package dev.holdfast.api.agent;

import dev.holdfast.model.postgres.Lsn;
import java.util.Optional;

/**
 * The result of a consistency check on one node.
 *
 * @param result the result as text; empty if the check failed
 * @param position on a primary, the LSN that a standby must replay to see all data that the check saw
 * @param failure why there is no result; empty on success
 */
public record CheckResponse(Optional<String> result, Optional<Lsn> position, Optional<String> failure) {

    public static CheckResponse of(String result, Optional<Lsn> position) {
        return new CheckResponse(Optional.of(result), position, Optional.empty());
    }

    public static CheckResponse failed(String reason) {
        return new CheckResponse(Optional.empty(), Optional.empty(), Optional.of(reason));
    }
}
