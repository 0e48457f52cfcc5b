package dev.holdfast.api.backup;

import java.util.Optional;

/**
 * The state of WAL archiving on one node.
 *
 * @param enabled whether the running server has {@code archive_mode} on and Holdfast's {@code archive_command}
 * @param pendingSegments the number of completed WAL files that are not archived yet
 * @param error why the repository was not accepted, or why the last attempt to archive failed
 */
public record ArchiveStatus(boolean enabled, int pendingSegments, Optional<String> error) {}
