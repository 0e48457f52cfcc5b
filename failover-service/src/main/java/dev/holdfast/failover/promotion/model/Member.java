package dev.holdfast.failover.promotion.model;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;

/**
 * A declared node of the cluster.
 *
 * @param priority nodes with a higher priority are preferred for promotion
 * @param nofailover whether the node must never be promoted
 */
public record Member(NodeId id, RegionId region, int priority, boolean nofailover) {}
