package dev.holdfast.model.policy;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import java.util.Optional;

/**
 * A region or a zone, as a unit that can fail. Zones of different regions are distinct even if they share a name.
 *
 * @param zone empty for the whole region
 */
public record Site(RegionId region, Optional<ZoneId> zone) {

    public static Site of(RegionId region) {
        return new Site(region, Optional.empty());
    }

    public static Site of(RegionId region, ZoneId zone) {
        return new Site(region, Optional.of(zone));
    }

    /** Returns whether {@code other} is this site or one of its zones. */
    public boolean contains(Site other) {
        return region.equals(other.region) && (zone.isEmpty() || zone.equals(other.zone));
    }

    /** Returns a name such as {@code region eu} or {@code zone eu/a}. */
    @Override
    public String toString() {
        return zone.map(id -> "zone " + region + "/" + id).orElseGet(() -> "region " + region);
    }
}
