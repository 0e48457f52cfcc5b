package dev.holdfast.region.model.evacuation;

import dev.holdfast.model.id.ClusterId;
import java.util.List;
import java.util.Optional;

/**
 * The estimated effect of losing a region on the other regions.
 *
 * @param nodes number of nodes expected to serve in the region
 * @param requestsPerSecond requests per second that would move to other regions
 * @param share the region's percentage of total traffic, if known
 * @param utilization highest cluster utilization without the region, in percent. Requires {@code limits.nodeRate}.
 * @param overloaded clusters that would exceed their capacity. Gateways reject the requests with the lowest priority
 *     first.
 * @param withoutRedundancy clusters that would have at most one serving node
 * @param primaries clusters whose primary is in the region
 */
public record EvacuationImpact(
        int nodes,
        double requestsPerSecond,
        Optional<Integer> share,
        Optional<Integer> utilization,
        List<ClusterId> overloaded,
        List<ClusterId> withoutRedundancy,
        List<ClusterId> primaries) {

    public EvacuationImpact {
        overloaded = List.copyOf(overloaded);
        withoutRedundancy = List.copyOf(withoutRedundancy);
        primaries = List.copyOf(primaries);
    }

    /** Returns a one-sentence, human-readable summary. */
    public String describe() {
        String traffic = share.map(percent ->
                        "%.0f requests per second (%d %% of all traffic)".formatted(requestsPerSecond, percent))
                .orElse("an unknown number of requests");
        return "%d nodes and %s are affected".formatted(nodes, traffic)
                + utilization
                        .map(percent -> "; the other regions reach " + percent + " % of their capacity")
                        .orElse("")
                + (overloaded.isEmpty() ? "" : "; overloaded clusters: " + overloaded)
                + (withoutRedundancy.isEmpty() ? "" : "; clusters without redundancy: " + withoutRedundancy);
    }
}
