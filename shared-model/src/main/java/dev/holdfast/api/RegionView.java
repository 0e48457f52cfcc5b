package dev.holdfast.api;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import java.util.List;
import java.util.Map;

/**
 * The API representation of a region.
 *
 * @param nodes the number of nodes in the region
 */
public record RegionView(
        RegionId id, String displayName, List<ZoneId> zones, Map<String, String> labels, int nodes, Revision version) {}
