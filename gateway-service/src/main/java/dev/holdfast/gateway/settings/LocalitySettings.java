package dev.holdfast.gateway.settings;

import dev.holdfast.gateway.routing.Locality;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import java.util.Optional;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * The locality of this gateway, used for zone-aware routing.
 *
 * @param region the region; empty disables the locality preference
 * @param zone a zone of the region; must be empty if and only if the region is empty
 */
@ConfigurationProperties("holdfast.gateway")
public record LocalitySettings(
        @DefaultValue("") String region, @DefaultValue("") String zone) {

    public LocalitySettings {
        if (region.isEmpty() != zone.isEmpty()) {
            throw new IllegalArgumentException(
                    "holdfast.gateway.region and holdfast.gateway.zone must be set together; "
                            + "set both to match a declared region, or set neither");
        }
        // Fail at startup if the region or zone name is invalid.
        var _ = locality(region, zone);
    }

    public Optional<Locality> locality() {
        return locality(region, zone);
    }

    private static Optional<Locality> locality(String region, String zone) {
        return region.isEmpty() ? Optional.empty() : Optional.of(new Locality(new RegionId(region), new ZoneId(zone)));
    }
}
