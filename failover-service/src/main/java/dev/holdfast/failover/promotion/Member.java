package dev.holdfast.failover.promotion;

import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;

/**
 * A declared node of the cluster.
 *
 * @param priority nodes with a higher priority are preferred for promotion
 * @param nofailover whether the node must never be promoted
 */
public record Member(NodeId id, RegionId region, int priority, boolean nofailover) {}
