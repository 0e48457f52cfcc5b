package dev.holdfast.region.evacuation;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.region.evacuation.model.Evacuation;
import dev.holdfast.region.evacuation.model.EvacuationId;
import dev.holdfast.region.evacuation.model.EvacuationImpact;
import dev.holdfast.region.evacuation.model.EvacuationPlan;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The API representation of an evacuation.
 *
 * @param moved the percentage of the region's traffic that is currently routed elsewhere
 * @param status the progress, what the evacuation is waiting for, or why it ended
 * @param remainingPrimaries the clusters whose primaries should have left the region, sorted by ID
 * @param impact the impact as assessed when the evacuation started
 */
public record EvacuationView(
        EvacuationId id,
        RegionId region,
        Evacuation.Cause cause,
        Evacuation.Phase phase,
        int moved,
        boolean paused,
        String status,
        List<ClusterId> remainingPrimaries,
        Instant since,
        Optional<Instant> healthySince,
        EvacuationImpact impact,
        EvacuationPlan plan,
        String startedBy,
        Optional<String> reason,
        Instant startedAt,
        Optional<Instant> endedAt,
        Revision version) {

    public static EvacuationView of(Evacuation evacuation) {
        List<ClusterId> remaining = evacuation.stuck().stream().sorted().toList();
        return new EvacuationView(
                evacuation.id(),
                evacuation.region(),
                evacuation.cause(),
                evacuation.phase(),
                evacuation.movedPercent(),
                evacuation.paused(),
                evacuation.status()
                        + (remaining.isEmpty() ? "" : "; the primaries of " + remaining + " have not moved"),
                remaining,
                evacuation.since(),
                evacuation.healthySince(),
                evacuation.impact(),
                evacuation.plan(),
                evacuation.startedBy(),
                evacuation.reason(),
                evacuation.startedAt(),
                evacuation.endedAt(),
                evacuation.version());
    }
}
