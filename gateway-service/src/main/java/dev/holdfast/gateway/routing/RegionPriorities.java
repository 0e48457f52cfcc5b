package dev.holdfast.gateway.routing;

import dev.holdfast.model.id.RegionId;
import java.util.List;
import java.util.Set;

/**
 * The order in which regions are tried. Unlisted regions rank equally, between the two groups.
 *
 * @param first the preferred regions, in order
 * @param last regions that rank equally after all others, even if they are also in {@code first}
 */
public record RegionPriorities(List<RegionId> first, Set<RegionId> last) {

    public static final RegionPriorities NONE = new RegionPriorities(List.of(), Set.of());

    public RegionPriorities {
        first = List.copyOf(first);
        last = Set.copyOf(last);
    }

    /** Returns whether all regions have the same priority. */
    public boolean isEmpty() {
        return first.isEmpty() && last.isEmpty();
    }

    int rank(RegionId region) {
        if (last.contains(region)) {
            return first.size() + 1;
        }
        int rank = first.indexOf(region);
        return rank < 0 ? first.size() : rank;
    }
}
