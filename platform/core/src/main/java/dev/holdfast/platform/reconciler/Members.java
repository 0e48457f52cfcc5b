package dev.holdfast.platform.reconciler;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The replicas that share the keys of a controller. Each holds a lease named {@code CONTROLLER-member/HOLDER}, with the
 * suffix {@code @LOCATION} if it knows its location.
 *
 * @param leases the names of those leases
 */
record Members(List<String> leases) {

    static final Members UNKNOWN = new Members(List.of());

    static String prefix(String controller) {
        return controller + "-member/";
    }

    static String leaseName(String controller, String holder, Optional<String> location) {
        return prefix(controller) + holder + location.map(name -> "@" + name).orElse("");
    }

    /**
     * Returns whether a key can avoid a location. A replica without one would not take part in that, and replicas in a
     * region and in one of its zones would both avoid a key in that zone.
     */
    boolean spanLocations() {
        Set<String> locations = countByLocation().keySet();
        return locations.size() > 1
                && !locations.contains("")
                && locations.stream()
                        .noneMatch(
                                zone -> zone.contains("/") && locations.contains(zone.substring(0, zone.indexOf('/'))));
    }

    /** Returns how many keys a replica may keep. The others have room for them, whichever location they avoid. */
    int share(int keys) {
        long excluded = spanLocations() ? countByLocation().values().stream().reduce(0L, Math::max) : 0;
        return Math.ceilDiv(keys, Math.max(1, leases.size() - Math.toIntExact(excluded)));
    }

    private Map<String, Long> countByLocation() {
        return leases.stream()
                .collect(Collectors.groupingBy(
                        name -> name.contains("@") ? name.substring(name.lastIndexOf('@') + 1) : "",
                        Collectors.counting()));
    }
}
