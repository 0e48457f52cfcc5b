package dev.holdfast.api;

import dev.holdfast.model.id.Revision;
import java.util.List;

/**
 * The observed state of a region.
 *
 * @param observedVersion the version from which this status was computed
 * @param conditions {@code HEALTHY}: whether every enabled node in the region is healthy
 * @param nodes the number of nodes in the region
 */
public record RegionStatus(Revision observedVersion, List<Condition> conditions, int nodes) {}
