package dev.holdfast.gateway.balancing;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.traffic.RegionPolicy;
import dev.holdfast.model.traffic.RegionPreference;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Determines the order in which the regions of a cluster are tried for a request. Thread-safe. */
final class RegionOrder {

    private final RegionPreference preference;
    private final ClientRegionLookup clients;
    private final Map<RegionId, List<RegionId>> ordersByFirstRegion = new ConcurrentHashMap<>();

    RegionOrder(RegionPreference preference) {
        this.preference = preference;
        this.clients = new ClientRegionLookup(preference.clients());
    }

    /**
     * Returns the preferred regions in order, or an empty list for no preference. All other regions follow with equal
     * priority.
     *
     * @param client the client address, or null if it is unknown
     * @param localRegion the region of this gateway
     * @param nearest the regions with a known latency, nearest first
     */
    List<RegionId> preferredRegions(
            @Nullable InetAddress client, Optional<RegionId> localRegion, List<RegionId> nearest) {
        return switch (preference.policy()) {
            case WEIGHTED -> List.of();
            case PRIORITY -> preference.order();
            case LATENCY -> nearest;
            case GEOGRAPHIC -> orderStartingWith(client == null ? null : clients.regionOf(client));
            case LOCAL -> orderStartingWith(localRegion.orElse(null));
        };
    }

    /** Returns whether each gateway prefers its own region. */
    boolean prefersLocalRegion() {
        return preference.policy() == RegionPolicy.LOCAL;
    }

    private List<RegionId> orderStartingWith(@Nullable RegionId region) {
        if (region == null) {
            return preference.order();
        }
        List<RegionId> cached = ordersByFirstRegion.get(region);
        return cached != null ? cached : ordersByFirstRegion.computeIfAbsent(region, this::computeOrder);
    }

    private List<RegionId> computeOrder(RegionId first) {
        return Stream.concat(Stream.of(first), preference.order().stream())
                .distinct()
                .toList();
    }
}
