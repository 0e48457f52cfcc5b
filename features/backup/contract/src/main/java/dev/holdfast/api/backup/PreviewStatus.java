package dev.holdfast.api.backup;

import java.util.Optional;

/**
 * The read-only server on a staged restore.
 *
 * @param port its TCP port; empty unless it accepts connections
 */
public record PreviewStatus(Optional<Integer> port) {}
