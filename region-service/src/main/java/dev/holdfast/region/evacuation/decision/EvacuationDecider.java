package dev.holdfast.region.evacuation.decision;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.routing.ControlState;
import dev.holdfast.region.load.ResponseRate;
import dev.holdfast.region.model.evacuation.Evacuation;
import dev.holdfast.region.model.evacuation.Evacuation.Cause;
import dev.holdfast.region.model.evacuation.Evacuation.Phase;
import dev.holdfast.region.model.evacuation.EvacuationPlan;
import dev.holdfast.region.safety.ControlSetting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides the next step of an evacuation. */
public final class EvacuationDecider {

    /** Per primary, and far longer than a switchover takes. A slower primary does not delay the traffic shift. */
    private static final Duration SWITCHOVER_TIMEOUT = Duration.ofMinutes(1);

    /** Counted from the end of a stage's hold time. A slower instance is considered broken or unschedulable. */
    private static final Duration INSTANCE_START_TIMEOUT = Duration.ofMinutes(2);

    /**
     * Percentage points by which the error rate at the target can exceed that at the source. A smaller difference can
     * be noise, or can predate the shift.
     */
    private static final double ERROR_PERCENT_TOLERANCE = 10;

    private static final ControlSetting MINIMUM_SHARE = ControlSetting.on(Evacuation.MINIMUM_SHARE);

    private final EvacuationSnapshot snapshot;
    private final Evacuation evacuation;
    private final EvacuationPlan plan;
    private final Instant now;

    private EvacuationDecider(EvacuationSnapshot snapshot) {
        this.snapshot = snapshot;
        this.evacuation = snapshot.evacuation();
        this.plan = evacuation.plan();
        this.now = snapshot.now();
    }

    /**
     * The result of one step.
     *
     * @param next the updated evacuation
     * @param control the routing control setting to apply first; empty if unchanged
     * @param switchovers clusters whose primaries must switch over to another region now
     */
    public record Decision(Evacuation next, Optional<ControlSetting> control, List<ClusterId> switchovers) {

        public Decision {
            switchovers = List.copyOf(switchovers);
        }
    }

    public static Decision decide(EvacuationSnapshot snapshot) {
        EvacuationDecider decider = new EvacuationDecider(snapshot);
        return decider.withRemainingPrimaries(decider.decide());
    }

    /** The traffic does not wait for the primaries, so an evacuated region can still receive writes. */
    private Decision withRemainingPrimaries(Decision decision) {
        if (decision.next().phase() != Phase.EVACUATED || !plan.movePrimaries()) {
            return decision;
        }
        Set<ClusterId> remaining = Stream.concat(snapshot.primaries().stream(), snapshot.blockedPrimaries().stream())
                .collect(Collectors.toUnmodifiableSet());
        return new Decision(decision.next().withStuck(remaining), decision.control(), decision.switchovers());
    }

    private Decision decide() {
        if (evacuation.hasEnded()) {
            return withoutActions(evacuation);
        }
        Optional<ControlSetting> expected = expectedControl();
        if (expected.isPresent() && !expected.get().equals(snapshot.control())) {
            return withoutActions(evacuation.transitionTo(
                    Phase.ENDED,
                    "the routing control of the region was changed outside this evacuation and is left as it is",
                    now));
        }
        if (evacuation.drainsRegion() && hasRegionFailed()) {
            return decideEvacuated("the region failed during the evacuation");
        }
        return switch (evacuation.phase()) {
            case MOVING_PRIMARIES -> decideMovingPrimaries();
            case DRAINING -> decideDraining();
            case EVACUATED -> decideEvacuated();
            case FAILING_BACK -> hasRegionFailed() ? revertFailback() : decideFailingBack();
            case ENDED -> withoutActions(evacuation);
        };
    }

    /** Returns the setting that this evacuation last applied, or empty if it has applied none. */
    private Optional<ControlSetting> expectedControl() {
        boolean untouched = evacuation.phase() == Phase.MOVING_PRIMARIES
                || (evacuation.phase() == Phase.DRAINING && evacuation.stage() == 0);
        if (evacuation.phase() == Phase.FAILING_BACK
                && evacuation.stage() == 0
                && snapshot.control().equals(MINIMUM_SHARE)) {
            return Optional.of(MINIMUM_SHARE); // Remains from the previous phase until the first stage starts.
        }
        int moved = evacuation.movedPercent();
        return untouched
                ? Optional.empty()
                : Optional.of(moved == 100 ? ControlSetting.OFF : ControlSetting.on(100 - moved));
    }

    private boolean hasRegionFailed() {
        return !snapshot.health().isHealthy() && snapshot.otherRegionHealthy();
    }

    private static Decision withoutActions(Evacuation next) {
        return new Decision(next, Optional.empty(), List.of());
    }

    private Decision decideEvacuated(String reason) {
        return new Decision(
                evacuation.transitionTo(Phase.EVACUATED, reason, now), Optional.of(ControlSetting.OFF), List.of());
    }

    /** Failback has been requested, so it restarts automatically even if the evacuation was manual. */
    private Decision revertFailback() {
        Evacuation next = evacuation
                .withCause(Cause.FAILURE)
                .transitionTo(Phase.EVACUATED, "the region failed again during failback", now);
        return keepOutOfService(next, List.of());
    }

    private Decision decideMovingPrimaries() {
        List<ClusterId> primaries = primariesToMove();
        Optional<ClusterId> next = primaries.stream()
                .filter(cluster -> !evacuation.stuck().contains(cluster))
                .findFirst();
        if (next.isEmpty()) {
            return withoutActions(evacuation.transitionTo(
                    Phase.DRAINING,
                    primaries.isEmpty()
                            ? "no primaries remain that can move to another region"
                            : ("the primaries of %s cannot switch over now and will be retried later; "
                                            + "their FAILOVER_REJECTED events give the reason")
                                    .formatted(primaries),
                    now));
        }
        if (evacuation.paused()) {
            return withoutActions(evacuation);
        }
        List<ClusterId> switchovers = List.of(next.get());
        String status = "switching over the primary of " + next.get();
        if (!status.equals(evacuation.status())) {
            return new Decision(evacuation.restartTimer(status, now), Optional.empty(), switchovers);
        }
        return now.isBefore(evacuation.since().plus(SWITCHOVER_TIMEOUT))
                ? new Decision(evacuation, Optional.empty(), switchovers)
                : withoutActions(evacuation
                        .withStuckPrimary(next.get())
                        .withStatus("switchover of the primary of " + next.get() + " timed out"));
    }

    /** Returns the clusters whose primaries can move to another region, in switchover order. */
    private List<ClusterId> primariesToMove() {
        return plan.movePrimaries()
                ? Stream.concat(plan.primaries().stream(), snapshot.primaries().stream())
                        .filter(snapshot.primaries()::contains)
                        .distinct()
                        .toList()
                : List.of();
    }

    private Decision decideDraining() {
        RegionResponseRates rates = snapshot.health().responseRates();
        Optional<Evacuation> held =
                holdCurrentStage(rates.others(), "in the other regions", rates.own(), "in this region");
        if (held.isPresent()) {
            return withoutActions(held.get());
        }
        if (!snapshot.otherRegionHealthy()) {
            return withoutActions(evacuation.withStatus("waiting for another region that is on and healthy"));
        }
        if (!snapshot.loads().known()) {
            return withoutActions(evacuation.withStatus("waiting for traffic reports from the gateways"));
        }
        if (snapshot.control().state() == ControlState.OFF) {
            return decideEvacuated("the region already receives no traffic");
        }
        Optional<Evacuation> waiting = waitForInstances();
        if (waiting.isPresent()) {
            return withoutActions(waiting.get());
        }
        int share = snapshot.control().share();
        Evacuation current = evacuation;
        // The share can have been lowered earlier, and an evacuation must never raise it.
        while (100 - plan.stages().get(current.stage()) >= share) {
            current = current.atNextStage("", now);
        }
        int next = plan.stages().get(current.stage());
        double movedFraction = (next - (100.0 - share)) / share;
        List<ClusterId> overloaded =
                snapshot.loads().utilizationAfterShift(evacuation.region(), movedFraction).entrySet().stream()
                        .filter(cluster -> cluster.getValue() > plan.maxUtilization())
                        .map(Map.Entry::getKey)
                        .toList();
        if (!overloaded.isEmpty()) {
            return withoutActions(
                    evacuation.withStatus(("waiting until the other regions can absorb %d%% of the traffic"
                                    + " and stay below %d%% of the capacity of %s")
                            .formatted(next, plan.maxUtilization(), overloaded)));
        }
        return next == 100
                ? decideEvacuated("moved all traffic to other regions")
                : new Decision(
                        current.atNextStage("moved " + next + "% of the traffic to other regions", now),
                        Optional.of(ControlSetting.on(100 - next)),
                        List.of());
    }

    /**
     * Returns the updated evacuation if it is paused or the current stage has not been healthy for long enough;
     * otherwise empty.
     *
     * @param target the response rate where the traffic moves to
     * @param source the response rate where the traffic comes from
     */
    private Optional<Evacuation> holdCurrentStage(
            ResponseRate target, String targetName, ResponseRate source, String sourceName) {
        boolean isStageHealthy = !snapshot.health().responseRates().hasEnoughTraffic()
                || target.errorPercent() <= source.errorPercent() + ERROR_PERCENT_TOLERANCE;
        Evacuation updated = evacuation;
        if (evacuation.stage() > 0
                && isStageHealthy != evacuation.healthySince().isPresent()) {
            updated = isStageHealthy
                    ? evacuation.withHealthySince(Optional.of(now)).withStatus("the current stage is healthy again")
                    : evacuation
                            .withHealthySince(Optional.empty())
                            .withStatus("waiting because the error rate is %.0f%% %s, compared with %.0f%% %s"
                                    .formatted(target.errorPercent(), targetName, source.errorPercent(), sourceName));
        }
        boolean holdElapsed = evacuation.stage() == 0
                || updated.healthySince()
                        .filter(since -> !now.isBefore(since.plus(plan.hold())))
                        .isPresent();
        return evacuation.paused() || !holdElapsed ? Optional.of(updated) : Optional.empty();
    }

    /** Returns the updated evacuation while the instances for the next stage are still starting; otherwise empty. */
    private Optional<Evacuation> waitForInstances() {
        boolean shouldWait = !snapshot.unreadyApplications().isEmpty()
                && now.isBefore(evacuation.since().plus(plan.hold()).plus(INSTANCE_START_TIMEOUT));
        return shouldWait
                ? Optional.of(evacuation.withStatus("waiting for the instances of %s to become ready for the traffic"
                        .formatted(snapshot.unreadyApplications())))
                : Optional.empty();
    }

    private Decision decideEvacuated() {
        Optional<Instant> healthySince =
                snapshot.health().canServe() ? evacuation.healthySince().or(() -> Optional.of(now)) : Optional.empty();
        Evacuation updated = healthySince.equals(evacuation.healthySince())
                ? evacuation
                : evacuation
                        .withHealthySince(healthySince)
                        .withStatus("the region is out of service and "
                                + (healthySince.isPresent() ? "healthy enough for failback" : "unhealthy"));
        boolean canFailBackAutomatically = evacuation.cause() == Cause.FAILURE && !evacuation.paused();
        if (canFailBackAutomatically && healthySince.isPresent() && !snapshot.otherRegionHealthy()) {
            return new Decision(
                    evacuation.transitionTo(
                            Phase.ENDED, "restored all traffic at once because no other region is healthy", now),
                    Optional.of(ControlSetting.on(100)),
                    List.of());
        }
        boolean shouldFailBack = canFailBackAutomatically
                && healthySince
                        .filter(since -> !now.isBefore(since.plus(plan.stabilizationWindow())))
                        .isPresent();
        if (shouldFailBack) {
            return withoutActions(updated.transitionTo(
                    Phase.FAILING_BACK, "the region has been healthy for the entire stabilization window", now));
        }
        List<ClusterId> switchovers = evacuation.paused() ? List.of() : primariesToMove();
        // A safety rule can reject the change of the control, which must not discard a change of health.
        if (canFailBackAutomatically
                && updated.equals(evacuation)
                && evacuation.hasMinimumShare() != hasDependentClusters()) {
            return keepOutOfService(evacuation.withStatus("the region is out of service"), switchovers);
        }
        return new Decision(updated, Optional.empty(), switchovers);
    }

    /**
     * Turns a failed region off, or leaves it the minimum share while a cluster depends on it. Such a cluster receives
     * all its traffic there, because a share applies only if another region is available.
     */
    private Decision keepOutOfService(Evacuation evacuated, List<ClusterId> switchovers) {
        if (!hasDependentClusters()) {
            return new Decision(evacuated.withMinimumShare(false), Optional.of(ControlSetting.OFF), switchovers);
        }
        String status = "%s; it keeps a share of %d%% because no other region can serve cluster %s"
                .formatted(
                        evacuated.status(),
                        Evacuation.MINIMUM_SHARE,
                        snapshot.dependentClusters().getFirst());
        return new Decision(
                evacuated.withMinimumShare(true).withStatus(status), Optional.of(MINIMUM_SHARE), switchovers);
    }

    private boolean hasDependentClusters() {
        return !snapshot.dependentClusters().isEmpty();
    }

    private Decision decideFailingBack() {
        if (evacuation.stage() > 0 && !snapshot.loads().known()) {
            // Without error rates, the stage is not known to be healthy.
            return withoutActions(evacuation
                    .withHealthySince(Optional.empty())
                    .withStatus("waiting for traffic reports from the gateways"));
        }
        RegionResponseRates rates = snapshot.health().responseRates();
        Optional<Evacuation> held = holdCurrentStage(
                        rates.own(), "in this region", rates.others(), "in the other regions")
                .or(this::waitForInstances);
        if (held.isPresent()) {
            return withoutActions(held.get());
        }
        int next = plan.stages().get(evacuation.stage());
        Evacuation advanced = next == 100
                ? evacuation.transitionTo(Phase.ENDED, "restored all traffic", now)
                : evacuation.atNextStage("restored " + next + "% of the traffic", now);
        return new Decision(advanced, Optional.of(ControlSetting.on(next)), List.of());
    }
}
