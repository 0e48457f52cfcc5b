package dev.holdfast.api;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;

/**
 * A region and the state of its nodes.
 *
 * @param id the ID of the region
 * @param version the revision of the last change, for use in {@code If-Match}
 * @param spec the declaration, which {@code PUT} accepts unchanged
 * @param status the observed state
 */
public record RegionView(RegionId id, Revision version, RegionSpec spec, RegionStatus status) {}
