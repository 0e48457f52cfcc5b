package dev.holdfast.api.agent;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Optional;

/**
 * The result of reloading a server's configuration files.
 *
 * @param pendingRestart the names of the settings that take effect at the next restart
 * @param errors rejected entries, as {@code file:line: name: reason}; the server keeps its previous values
 * @param failure why the files were not reloaded; empty on success
 */
public record ReloadResponse(List<String> pendingRestart, List<String> errors, Optional<String> failure) {

    public ReloadResponse {
        pendingRestart = List.copyOf(requireNonNullElse(pendingRestart, List.of()));
        errors = List.copyOf(requireNonNullElse(errors, List.of()));
    }

    public static ReloadResponse failed(String reason) {
        return new ReloadResponse(List.of(), List.of(), Optional.of(reason));
    }
}
