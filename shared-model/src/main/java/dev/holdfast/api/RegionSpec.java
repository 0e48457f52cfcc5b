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
 * @param id region ID. Optional; must match the path.
 * @param displayName human-readable name. Defaults to the ID.
 * @param zones failure domains within the region
 * @param labels free-form key-value labels. Defaults to none.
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
