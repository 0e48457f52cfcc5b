package dev.holdfast.health.probe;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.holdfast.model.id.NodeId;
import java.lang.management.ManagementFactory;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds one idle keep-alive connection per node. Thread-safe.
 *
 * <p>Each connection uses a file descriptor, and a check that cannot get one would report its node as unreachable. A
 * quarter of the process's descriptors is therefore reserved, and nodes beyond the limit get a new connection for each
 * check.
 */
final class IdleConnections {

    private static final Logger log = LoggerFactory.getLogger(IdleConnections.class);

    private final long maxOpenFiles;
    private final long limit;
    private final Map<NodeId, ProbeConnection> byNode = new ConcurrentHashMap<>();
    private final AtomicBoolean warned = new AtomicBoolean();

    /** @param maxOpenFiles the open file limit of this process */
    IdleConnections(long maxOpenFiles) {
        this.maxOpenFiles = maxOpenFiles;
        this.limit = maxOpenFiles - maxOpenFiles / 4;
    }

    /** Creates a pool sized by the open file limit. The JVM raises its soft limit to the hard limit at startup. */
    static IdleConnections withSystemLimit() {
        return new IdleConnections(
                ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                        ? system.getMaxFileDescriptorCount()
                        : Long.MAX_VALUE);
    }

    /** Removes and returns the node's connection. The caller then owns it. */
    Optional<ProbeConnection> take(NodeId node) {
        return Optional.ofNullable(byNode.remove(node));
    }

    /** Adds the connection, replacing any other one for the node. Returns false if the pool is full. */
    boolean offer(NodeId node, ProbeConnection connection) {
        if (byNode.size() >= limit) {
            if (warned.compareAndSet(false, true)) {
                log.warn(
                        "the open file limit of {} is too low to keep a connection to each node; beyond {} nodes, "
                                + "each check opens a new connection, which is several times as expensive. Raise the hard "
                                + "limit (ulimit -Hn, or LimitNOFILE= in systemd) to twice the number of nodes",
                        maxOpenFiles,
                        limit);
            }
            return false;
        }
        ProbeConnection other = byNode.put(node, connection);
        if (other != null) {
            other.close();
        }
        return true;
    }

    /** Removes the connection, and returns whether it was still in the pool. */
    boolean remove(NodeId node, ProbeConnection connection) {
        return byNode.remove(node, connection);
    }
}
