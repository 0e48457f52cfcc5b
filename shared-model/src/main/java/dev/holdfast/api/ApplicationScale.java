package dev.holdfast.api;

import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;

/**
 * The declared size of an application in one region.
 *
 * @param nodes number of instances, or their minimum if the region is autoscaled
 */
public record ApplicationScale(@NotNull @Min(0) @Max(1000) Integer nodes) {}
