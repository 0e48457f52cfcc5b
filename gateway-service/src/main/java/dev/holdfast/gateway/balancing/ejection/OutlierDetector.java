package dev.holdfast.gateway.balancing.ejection;

import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.RoutingTable;
import dev.holdfast.gateway.routing.Target;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Detects outliers in all clusters. Thread-safe. Recording a success, by far the most common call, takes no lock. */
public final class OutlierDetector {

    private final Map<ClusterId, ClusterOutlierDetector> clusters = new ConcurrentHashMap<>();
    private final InstantSource clock;
    private final LongSupplier nanoClock;

    public OutlierDetector(InstantSource clock, LongSupplier nanoClock) {
        this.clock = clock;
        this.nanoClock = nanoClock;
    }

    /** Returns the currently ejected nodes. The same instance is returned until a node is ejected or returns. */
    public EjectedNodes ejectedNodes(ClusterId cluster) {
        ClusterOutlierDetector detector = clusters.get(cluster);
        return detector == null ? EjectedNodes.NONE : detector.ejectedNodesAt(nanoClock.getAsLong());
    }

    /** Returns when the node's ejection ends. A node that accepts no connection can return within two seconds. */
    public Optional<Instant> ejectedUntil(ClusterId cluster, NodeId node) {
        EjectedNodes ejected = ejectedNodes(cluster);
        return ejected.isUnreachable(node) && !ejected.contains(node)
                ? Optional.of(clock.instant().truncatedTo(ChronoUnit.SECONDS).plusSeconds(2))
                : ejected.until(node);
    }

    /** Records a successful request. */
    public void recordSuccess(ClusterId cluster, NodeId node) {
        detectorFor(cluster).recordSuccess(node, nanoClock.getAsLong());
    }

    /**
     * Records whether a new connection to the node was established. Unlike an ejection, excluding a node that accepts
     * none has no limit, because it would relieve no other node.
     *
     * @return whether the result differs from the previous one
     */
    public boolean recordConnection(ClusterId cluster, NodeId node, boolean connected) {
        return detectorFor(cluster).recordConnection(node, connected);
    }

    /** Lets the ejected nodes be tried again, because the remaining ones do not respond. */
    public void endEjections(ClusterId cluster) {
        if (ejectedNodes(cluster).size() > 0) {
            detectorFor(cluster).endEjections(clock.instant(), nanoClock.getAsLong());
        }
    }

    private ClusterOutlierDetector detectorFor(ClusterId cluster) {
        // Look up first, because computeIfAbsent may lock even if the key is present.
        ClusterOutlierDetector existing = clusters.get(cluster);
        return existing != null
                ? existing
                : clusters.computeIfAbsent(cluster, id -> new ClusterOutlierDetector(id, nanoClock));
    }

    /**
     * Records a failed or slow request.
     *
     * @return whether the node was ejected as a result
     */
    public boolean recordFailure(RoutedCluster cluster, NodeId node, FailureKind kind) {
        // A node that is known to fail requests is not given the benefit of the doubt, however little traffic it has.
        FailureKind counted = !kind.isOutage() && cluster.isFailing(node) ? FailureKind.FAILED : kind;
        return detectorFor(cluster.id()).recordFailure(cluster, node, counted, clock.instant(), nanoClock.getAsLong());
    }

    /** Resets the state of nodes that are healthy or serving again, were removed, or changed their address. */
    public void onTableChanged(RoutingTable before, RoutingTable now) {
        clusters.forEach((id, detector) -> {
            RoutedCluster cluster = now.cluster(id);
            if (cluster == null) {
                clusters.remove(id);
                return;
            }
            RoutedCluster earlier = before.cluster(id);
            if (cluster != earlier) {
                detector.reset(node -> !cluster.nodes().contains(node) || shouldReset(node, earlier, cluster));
            }
        });
    }

    private static boolean shouldReset(NodeId node, @Nullable RoutedCluster earlier, RoutedCluster now) {
        Target before = earlier == null ? null : earlier.serving(node);
        Target current = now.serving(node);
        if (current == null) {
            return false;
        }
        if (before == null) {
            // The node was not serving in the meantime, because it was drained or had to be synchronized again.
            return true;
        }
        boolean recovered = !before.healthy() && current.healthy();
        return recovered || !before.address().equals(current.address());
    }
}
