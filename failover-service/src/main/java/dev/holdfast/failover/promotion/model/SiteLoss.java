package dev.holdfast.failover.promotion.model;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import java.util.List;
import java.util.Optional;

/**
 * What would happen to a cluster if a zone or a region were lost now.
 *
 * @param region region ID
 * @param zone zone ID. Absent for the whole region.
 * @param nodes nodes of the cluster that would be lost
 * @param writes whether writes would {@code CONTINUE}, {@code RESUME} automatically or be {@code BLOCKED}.
 *     {@code UNKNOWN} while there is no running primary. Assumes that the observers and the store remain available
 *     unless they are {@code LOST}.
 * @param dataLoss whether acknowledged writes could be missing from the remaining nodes
 * @param observers whether a majority of the observers would remain. {@code UNKNOWN} if their locations are not precise
 *     enough.
 * @param store whether two store nodes would remain. {@code UNKNOWN} for an external store or a single server.
 * @param summary human-readable effect on writes, with its reason or assumptions
 */
public record SiteLoss(
        RegionId region,
        Optional<ZoneId> zone,
        List<NodeId> nodes,
        Writes writes,
        FailoverReadiness.DataLoss dataLoss,
        Availability observers,
        Availability store,
        String summary) {

    public SiteLoss {
        nodes = List.copyOf(nodes);
    }

    /** The effect on writes. */
    public enum Writes {
        CONTINUE,
        /** Writes pause until an automatic failover or a change of the synchronous quorum has finished. */
        RESUME,
        /** Writes stop until the site returns or an operator intervenes. */
        BLOCKED,
        /** The cluster has no running primary now. */
        UNKNOWN
    }

    /** The effect on a part of the control plane. */
    public enum Availability {
        AVAILABLE,
        LOST,
        UNKNOWN
    }
}
