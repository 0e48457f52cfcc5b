package dev.holdfast.region.model.evacuation;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The process of taking a region out of service and failing back to it.
 *
 * @param number the sequence number within the region, starting at 1
 * @param stage how many stages of the plan have started, during draining or failback; while evacuated, 1 if the
 *     region has the {@link #MINIMUM_SHARE}
 * @param since when the phase or its current stage started
 * @param healthySince since when the evacuated region, or the current stage, has been healthy; empty while it is not
 * @param stuck clusters whose primaries did not move out of the region in time
 * @param paused whether an operator has paused the evacuation
 * @param status a human-readable description of the progress, what the evacuation is waiting for, or why it ended
 * @param impact the impact as assessed when the evacuation started
 * @param version the revision of the last change; {@link Revision#NONE} until it is stored
 */
@RecordBuilder
public record Evacuation(
        RegionId region,
        long number,
        Cause cause,
        EvacuationPlan plan,
        Phase phase,
        int stage,
        Instant since,
        Optional<Instant> healthySince,
        Set<ClusterId> stuck,
        boolean paused,
        String status,
        EvacuationImpact impact,
        String startedBy,
        Optional<String> reason,
        Instant startedAt,
        Optional<Instant> endedAt,
        Revision version)
        implements EvacuationBuilder.With {

    /** The percentage of its traffic that a failed region keeps while a cluster has serving nodes only there. */
    public static final int MINIMUM_SHARE = 1;

    /** Why a region is evacuated. */
    public enum Cause {
        /** An operator requested the evacuation. Failback also requires an operator. */
        MANUAL,
        /** The region failed. Failback starts automatically once it has been healthy for long enough. */
        FAILURE
    }

    /** The phase of an evacuation. */
    public enum Phase {
        /** Traffic shifts to other regions in stages. */
        DRAINING,
        /** Database primaries are being moved to other regions. */
        MOVING_PRIMARIES,
        /** The region receives no traffic, or only the {@link #MINIMUM_SHARE}. */
        EVACUATED,
        /** Traffic shifts back to the region in stages. */
        FAILING_BACK,
        /** The evacuation has finished. */
        ENDED
    }

    public Evacuation {
        stuck = requireNonNullElse(stuck, Set.of());
    }

    public EvacuationId id() {
        return EvacuationId.of(region, number);
    }

    public boolean hasEnded() {
        return phase == Phase.ENDED;
    }

    /** Returns whether the region still has traffic that is to be moved away. */
    public boolean drainsRegion() {
        return phase == Phase.MOVING_PRIMARIES || phase == Phase.DRAINING;
    }

    /** Returns whether traffic is about to shift away from the region or back to it. */
    public boolean movesTraffic() {
        return drainsRegion() || phase == Phase.FAILING_BACK;
    }

    /** Returns the percentage of the region's traffic that is routed elsewhere. */
    public int movedPercent() {
        int atStage = stage == 0 ? 0 : plan.stages().get(stage - 1);
        return switch (phase) {
            case MOVING_PRIMARIES, ENDED -> 0;
            case DRAINING -> atStage;
            case EVACUATED -> hasMinimumShare() ? 100 - MINIMUM_SHARE : 100;
            case FAILING_BACK -> 100 - atStage;
        };
    }

    /** Returns whether the region is evacuated, but keeps the {@link #MINIMUM_SHARE}. */
    public boolean hasMinimumShare() {
        return phase == Phase.EVACUATED && stage > 0;
    }

    /** Returns a copy whose region keeps the {@link #MINIMUM_SHARE} or is off. The phase must be {@code EVACUATED}. */
    public Evacuation withMinimumShare(boolean keepsShare) {
        return withStage(keepsShare ? 1 : 0);
    }

    /** Returns a copy in the next phase, with no stage started. */
    public Evacuation transitionTo(Phase next, String newStatus, Instant now) {
        return with().phase(next)
                .stage(0)
                .since(now)
                .healthySince(Optional.empty())
                .stuck(Set.of())
                .paused(next != Phase.ENDED && paused)
                .status(newStatus)
                .endedAt(next == Phase.ENDED ? Optional.of(now) : Optional.empty())
                .build();
    }

    /** Returns a copy at the next stage, which starts now and is initially healthy. */
    public Evacuation atNextStage(String newStatus, Instant now) {
        return restartTimer(newStatus, now).withStage(stage + 1).withHealthySince(Optional.of(now));
    }

    /** Returns a copy that no longer waits for the primary of {@code cluster}. */
    public Evacuation withStuckPrimary(ClusterId cluster) {
        return withStuck(Stream.concat(stuck.stream(), Stream.of(cluster)).collect(Collectors.toUnmodifiableSet()));
    }

    /** Returns a copy at the same stage with a new status, timed from {@code now}. */
    public Evacuation restartTimer(String newStatus, Instant now) {
        return withSince(now).withStatus(newStatus);
    }

    public Evacuation withPaused(boolean newPaused, String newStatus) {
        return withPaused(newPaused).withStatus(newStatus);
    }
}
