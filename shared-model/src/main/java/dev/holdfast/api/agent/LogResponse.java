package dev.holdfast.api.agent;

import static java.util.Objects.requireNonNullElse;

import java.util.List;
import java.util.Optional;

/**
 * The end of a server's log, as it was written. It can contain control characters.
 *
 * @param lines oldest first
 * @param warning why the lines may not be the latest; absent if they are
 */
public record LogResponse(List<String> lines, Optional<String> warning) {

    public static final int MAX_LINES = 1000;

    /** The maximum number of bytes that are read for one response. */
    public static final int MAX_BYTES = 256 << 10;

    public LogResponse {
        lines = List.copyOf(requireNonNullElse(lines, List.of()));
    }
}
