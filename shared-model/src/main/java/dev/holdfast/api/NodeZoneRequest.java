package dev.holdfast.api;

import dev.holdfast.model.id.ZoneId;
import jakarta.validation.constraints.NotNull;

/**
 * The zone in which an agent runs.
 *
 * @param zone zone ID within the node's region
 */
public record NodeZoneRequest(@NotNull ZoneId zone) {}
