package dev.holdfast.agent.postgres;

import java.nio.file.Path;
import java.util.Optional;

/**
 * The result of an action.
 *
 * @param retainedDirectory the location of the replaced data; empty if none was replaced
 */
public record ActionResult(String detail, Optional<Path> retainedDirectory) {

    public static ActionResult of(String detail) {
        return new ActionResult(detail, Optional.empty());
    }
}
