package dev.holdfast.api;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import java.util.List;
import java.util.Map;

/**
 * The API representation of a region.
 *
 * @param id region ID
 * @param displayName human-readable name
 * @param zones failure domains within the region
 * @param labels free-form key-value labels
 * @param nodes number of nodes
 * @param version revision of the last change to this resource
 */
public record RegionView(
        RegionId id, String displayName, List<ZoneId> zones, Map<String, String> labels, int nodes, Revision version) {}
