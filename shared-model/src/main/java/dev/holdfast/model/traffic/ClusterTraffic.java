package dev.holdfast.model.traffic;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;

/**
 * The stored fault injection and cache purge state of a cluster. It is not part of the declaration.
 *
 * @param fault the last injected fault, unless it was ended manually; it may have expired
 * @param cachePurged gateways serve no cached response that was requested before they saw this revision;
 *     {@link Revision#NONE} if the cache was never purged
 * @param version the revision of the last change
 */
@RecordBuilder
public record ClusterTraffic(ClusterId cluster, Optional<Fault> fault, Revision cachePurged, Revision version)
        implements ClusterTrafficBuilder.With {

    /** Returns the state of a cluster without any fault or purge. */
    public static ClusterTraffic none(ClusterId cluster) {
        return new ClusterTraffic(cluster, Optional.empty(), Revision.NONE, Revision.NONE);
    }
}
