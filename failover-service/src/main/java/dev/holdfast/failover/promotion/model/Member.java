package dev.holdfast.failover.promotion.model;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.policy.Site;

/**
 * A declared node of the cluster.
 *
 * @param priority nodes with a higher priority are preferred for promotion
 * @param nofailover whether the node must never be promoted
 */
public record Member(NodeId id, RegionId region, ZoneId zone, int priority, boolean nofailover) {

    public boolean isIn(Site site) {
        return site.contains(Site.of(region, zone));
    }
}
