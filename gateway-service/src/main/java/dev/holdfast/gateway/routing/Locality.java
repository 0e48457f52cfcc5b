package dev.holdfast.gateway.routing;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;

/** A region and one of its zones. */
public record Locality(RegionId region, ZoneId zone) {}
