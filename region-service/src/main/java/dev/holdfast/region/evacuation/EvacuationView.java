package dev.holdfast.region.evacuation;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.model.evacuation.EvacuationId;
import dev.holdfast.region.model.evacuation.EvacuationImpact;
import dev.holdfast.region.model.evacuation.EvacuationPlan;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The API representation of an evacuation.
 *
 * @param id evacuation ID
 * @param region region ID
 * @param cause {@code MANUAL} if an operator started it, or {@code FAILURE} if the region failed. Only the latter fails
 *     back automatically.
 * @param phase current phase. {@code DRAINING} moves traffic out, {@code EVACUATED} has moved all of it, and
 *     {@code FAILING_BACK} restores it.
 * @param moved percentage of the region's traffic that is routed elsewhere
 * @param paused whether an operator has paused the evacuation
 * @param status human-readable progress or result
 * @param remainingPrimaries clusters whose primaries should have left the region, but have not
 * @param since start time of the current phase or stage
 * @param healthySince time since which the evacuated region, or the current stage, has been healthy
 * @param impact impact estimated at the start
 * @param plan plan in effect
 * @param startedBy user or service that started it
 * @param reason reason, recorded in the journal
 * @param startedAt start time
 * @param endedAt end time. Absent until it has ended.
 * @param version revision of the last change to this resource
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

    private static final int MAX_REJECTIONS = 5;

    public static EvacuationView of(StateView view, Evacuation evacuation) {
        List<ClusterId> remaining = evacuation.stuck().stream().sorted().toList();
        return new EvacuationView(
                evacuation.id(),
                evacuation.region(),
                evacuation.cause(),
                evacuation.phase(),
                evacuation.movedPercent(),
                evacuation.paused(),
                evacuation.status() + describeRemaining(view, evacuation, remaining),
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

    private static String describeRemaining(StateView view, Evacuation evacuation, List<ClusterId> remaining) {
        if (remaining.isEmpty()) {
            return "";
        }
        return "; the primaries of " + remaining + " have not moved. Each is retried while it has a healthy standby in"
                + " another region, and can be moved with `holdfast switchover CLUSTER --to NODE`"
                + remaining.stream()
                        .limit(MAX_REJECTIONS)
                        .flatMap(cluster -> lastRejection(view, cluster, evacuation.startedAt()).stream()
                                .map(rejection -> ". Last rejection for " + cluster + ": " + rejection))
                        .collect(Collectors.joining());
    }

    /** Reads the journal, in which failover-service records why it rejects a switchover or failover. */
    private static Optional<String> lastRejection(StateView view, ClusterId cluster, Instant since) {
        JournalFilter filter = JournalFilter.of(Set.of(EventType.FAILOVER_REJECTED), Optional.of(cluster))
                .withFrom(Optional.of(since));
        return view.journal(filter, Optional.empty(), 1).stream()
                .findFirst()
                .map(event -> event.entry().message());
    }
}
