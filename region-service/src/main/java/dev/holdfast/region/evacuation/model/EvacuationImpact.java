package dev.holdfast.region.evacuation.model;

import dev.holdfast.model.id.ClusterId;
import java.util.List;
import java.util.Optional;

/**
 * The estimated effect of losing a region on the other regions.
 *
 * @param nodes the number of nodes that are expected to serve in the region
 * @param requestsPerSecond the request rate that moves to other regions, as reported by gateways
 * @param share that rate as a percentage of all traffic; empty until enough gateways have reported
 * @param utilization the highest utilization of any cluster without the region, in percent; empty if no cluster
 *     declares {@code limits.nodeRate} or no measurements exist yet
 * @param overloaded clusters that would exceed their capacity; gateways reject the lowest-priority requests first
 * @param withoutRedundancy clusters that would have at most one node in service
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
