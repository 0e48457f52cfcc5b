package dev.holdfast.api;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The desired state of a region.
 *
 * @param id optional; if present, it must match the ID in the path
 * @param displayName a human-readable name; default: the ID
 * @param zones the failure domains within the region; at least one
 */
public record RegionSpec(
        Optional<RegionId> id,
        Optional<@Size(max = 200) String> displayName,
        @NotEmpty @Size(max = 100) List<@NotNull ZoneId> zones,
        @Size(max = 64) Map<@Size(max = 63) String, @NotNull @Size(max = 253) String> labels) {

    public RegionSpec {
        zones = requireNonNullElse(zones, List.of());
        labels = requireNonNullElse(labels, Map.of());
    }
}
