package dev.holdfast.failover.serverlog;

import dev.holdfast.model.id.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The end of a PostgreSQL node's server log.
 *
 * @param node node ID
 * @param lines the last lines, oldest first, from at most 256 KiB of the log. Tabs are replaced with spaces, and other
 *     control characters with U+FFFD. Empty if the server has never started.
 * @param warning reason that the latest messages are missing. Absent if they are included.
 */
public record ServerLogView(NodeId node, List<String> lines, Optional<String> warning) {}
