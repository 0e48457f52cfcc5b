package dev.holdfast.api.agent;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Optional;

/**
 * The result of reloading a server's configuration files.
 *
 * @param pendingRestart parameters that take effect only after a restart
 * @param errors rejected settings, each with file, line, name and reason. The previous values stay in effect.
 * @param failure reason that the files were not reloaded. Absent on success.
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
