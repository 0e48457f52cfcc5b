package dev.holdfast.gateway.routing;

import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.ZoneId;

/** A region and one of its zones. */
public record Locality(RegionId region, ZoneId zone) {}
