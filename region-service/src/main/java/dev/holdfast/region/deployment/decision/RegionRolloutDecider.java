package dev.holdfast.region.deployment.decision;

import dev.holdfast.region.deployment.model.Rollout;
import dev.holdfast.region.deployment.model.Rollout.Phase;
import dev.holdfast.region.deployment.model.Strategy;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decides the next step of a deployment in one region.
 *
 * <p>Every strategy reduces to desired instance counts and a traffic share for the new release. A rolling strategy
 * switches the counts at once, lets {@link ReplicaDecider} converge on them, and lets traffic follow the instances. The
 * other strategies retain the previous instances until the new ones have served all traffic for a while, so that a
 * rollback only changes weights.
 */
final class RegionRolloutDecider {

    /** Fewer errors can be noise, however small the sample is. */
    private static final int MIN_ERROR_COUNT = 5;

    /**
     * A smaller increase does not justify a rollback: a new process starts slowly, and one slow response skews a small
     * sample.
     */
    private static final Duration MIN_LATENCY_INCREASE = Duration.ofMillis(50);

    private final RegionRolloutSnapshot region;
    private final Strategy strategy;
    private final Rollout rollout;
    private final Instant now;

    private RegionRolloutDecider(RegionRolloutSnapshot region) {
        this.region = region;
        this.strategy = region.plan().strategy();
        this.now = region.now();
        this.rollout = withObservedProgress(region);
    }

    /** Returns the rollout updated with the observed readiness of its instances. */
    private static Rollout withObservedProgress(RegionRolloutSnapshot region) {
        Rollout rollout = region.rollout();
        long desired = rollout.phase() == Phase.ROLLING_BACK
                ? rollout.previousRelease().orElse(region.release())
                : region.release();
        Rollout observed = rollout.recordReady(region.countReady(desired), region.now());
        return observed.hasAllTraffic() && !region.finished()
                ? observed.updateHold(region.isMajorityReady(), region.plan().progressDeadline(), region.now())
                : observed;
    }

    /** The result of one step. */
    record Decision(Rollout next, DesiredReplicas desired) {}

    static Decision decide(RegionRolloutSnapshot region) {
        return new RegionRolloutDecider(region).decide();
    }

    /** Also starts the hold if its conditions are met, so that the next reconciliation has nothing to store. */
    private Rollout enterPhase(Rollout before, Phase phase) {
        return before.transitionTo(phase, now)
                .updateHold(region.isMajorityReady(), region.plan().progressDeadline(), now);
    }

    /** Holds the region at its current progress, unless it is rolling back. Lost instances are still replaced. */
    static Decision decideHalted(RegionRolloutSnapshot region) {
        return switch (region.rollout().phase()) {
            case DEPLOYING, AWAITING_SCALE_DOWN, DONE ->
                new Decision(region.rollout(), new RegionRolloutDecider(region).desiredWhileHeld());
            case WAITING, ROLLING_BACK, ROLLED_BACK -> decide(region);
        };
    }

    private DesiredReplicas desiredWhileHeld() {
        if (rollout.phase() == Phase.DONE) {
            return onlyNewRelease();
        }
        if (rollout.phase() == Phase.AWAITING_SCALE_DOWN) {
            return alongsidePreviousRelease(region.nodes());
        }
        if (shiftsTrafficInSteps()) {
            return alongsidePreviousRelease(
                    strategy.instanceCountAt(strategy.steps().get(rollout.step()), region.nodes()));
        }
        // The previous release is known to work.
        long knownGood = rollout.previousRelease().orElse(region.release());
        return DesiredReplicas.atLeast(region.nodes(), knownGood, region.replicas());
    }

    private Decision decide() {
        if (rollout.phase() == Phase.DEPLOYING && region.nodes() == 0) {
            // A region without instances cannot validate the release. It waits until it needs instances again or the
            // other regions finish.
            return new Decision(Rollout.waiting(rollout.previousRelease(), now), onlyNewRelease());
        }
        return switch (rollout.phase()) {
            case WAITING, ROLLED_BACK -> new Decision(rollout, singleRelease(rollout.previousRelease()));
            case DEPLOYING -> detectFailure().map(this::rollBack).orElseGet(this::decideDeploying);
            case AWAITING_SCALE_DOWN -> detectFailure().map(this::rollBack).orElseGet(this::decideScaleDown);
            case DONE -> decideDone();
            case ROLLING_BACK -> decideRollback();
        };
    }

    private Decision rollBack(String reason) {
        Rollout rollingBack = rollout.rollBack(Optional.of(reason), now);
        return decide(new RegionRolloutSnapshot(
                now,
                region.plan(),
                region.release(),
                rollingBack,
                region.nodes(),
                region.replicas(),
                region.finished(),
                Map.of()));
    }

    private Decision decideDeploying() {
        return shiftsTrafficInSteps() ? decideStep() : decideRolling();
    }

    /** Without a previous release there is no traffic to shift. */
    private boolean shiftsTrafficInSteps() {
        return strategy.type() != Strategy.Type.ROLLING
                && rollout.previousRelease().isPresent();
    }

    private Decision decideRolling() {
        boolean done =
                region.countReady(region.release()) >= region.nodes() && !region.hasReleasesOtherThan(region.release());
        return new Decision(done ? enterPhase(rollout, Phase.DONE) : rollout, onlyNewRelease());
    }

    private Decision decideStep() {
        Strategy.Step step = strategy.steps().get(rollout.step());
        int needed = strategy.instanceCountAt(step, region.nodes());
        boolean ready = region.countReady(region.release()) >= needed;
        Rollout next = rollout.updateHold(ready, region.plan().progressDeadline(), now);
        if (!ready) {
            return new Decision(next, alongsidePreviousRelease(needed));
        }
        next = next.withShare(step.share());
        if (isHeldLongEnough(next, step)) {
            Optional<String> slower = latencyFailure();
            if (slower.isPresent() && !next.promoted()) {
                return rollBack(slower.get());
            }
            boolean last = rollout.step() == strategy.steps().size() - 1;
            next = last ? enterPhase(next, Phase.AWAITING_SCALE_DOWN) : next.atStep(rollout.step() + 1, now);
        }
        return new Decision(next, alongsidePreviousRelease(needed));
    }

    private boolean isHeldLongEnough(Rollout held, Strategy.Step step) {
        boolean elapsed = held.holdingSince()
                .filter(holdStart -> !now.isBefore(holdStart.plus(step.hold())))
                .isPresent();
        return held.promoted() || (elapsed && !step.approval());
    }

    private Decision decideScaleDown() {
        boolean elapsed = rollout.promoted() || !now.isBefore(rollout.since().plus(strategy.scaleDownDelay()));
        // Retain the previous instances for a rollback until the new release is fully ready.
        if (!elapsed || region.countReady(region.release()) < region.nodes()) {
            return new Decision(rollout, alongsidePreviousRelease(region.nodes()));
        }
        boolean done = !region.hasReleasesOtherThan(region.release());
        return new Decision(done ? enterPhase(rollout, Phase.DONE) : rollout, onlyNewRelease());
    }

    private Decision decideDone() {
        Optional<String> fault = region.isBaking() ? detectFailure() : progressDeadlineFailure();
        return fault.filter(_ -> !region.finished())
                .map(this::rollBack)
                .orElseGet(() -> new Decision(rollout, desiredWhileHeld()));
    }

    private Decision decideRollback() {
        if (rollout.previousRelease().isEmpty()) {
            // There is no previous release, so keep whatever is serving.
            return new Decision(
                    rollout.transitionTo(Phase.ROLLED_BACK, now), DesiredReplicas.unchanged(region.replicas()));
        }
        long before = rollout.previousRelease().get();
        if (region.countReady(before) < region.nodes() && isProgressDeadlineExceeded()) {
            // The previous release remains desired, but the rollback ends so that it does not block the deployment of a
            // fix.
            String reason = "the previous release has %d of %d instances ready and made no progress for %d s"
                    .formatted(
                            region.countReady(before),
                            region.nodes(),
                            region.plan().progressDeadline().toSeconds());
            Rollout ended = rollout.transitionTo(Phase.ROLLED_BACK, now).addFailure(reason);
            return new Decision(ended, singleRelease(rollout.previousRelease()));
        }
        if (shiftsTrafficInSteps()) {
            boolean served = region.countReady(before) >= region.minReadyReplicas();
            boolean withinScaleDownDelay = now.isBefore(rollout.since().plus(strategy.scaleDownDelay()));
            if (!served || withinScaleDownDelay) {
                return new Decision(
                        served ? rollout.withShare(0) : rollout, alongsidePreviousRelease(region.countLive()));
            }
        }
        boolean done = region.countReady(before) >= region.nodes() && !region.hasReleasesOtherThan(before);
        return new Decision(
                done ? rollout.transitionTo(Phase.ROLLED_BACK, now) : rollout,
                singleRelease(rollout.previousRelease()));
    }

    private DesiredReplicas onlyNewRelease() {
        return singleRelease(Optional.of(region.release()));
    }

    /** Returns the counts for running only the given release. Without a release, the counts stay unchanged. */
    private DesiredReplicas singleRelease(Optional<Long> release) {
        return release.map(number -> new DesiredReplicas(
                        Map.of(number, region.nodes()),
                        region.nodes() + strategy.maxSurge(),
                        region.minReadyReplicas()))
                .orElseGet(() -> DesiredReplicas.unchanged(region.replicas()));
    }

    /** Returns the full count for the previous release, plus {@code count} instances of the new release. */
    private DesiredReplicas alongsidePreviousRelease(int count) {
        Map<Long, Integer> counts = new HashMap<>();
        counts.put(region.release(), count);
        rollout.previousRelease().ifPresent(before -> counts.put(before, region.nodes()));
        int all = counts.values().stream().mapToInt(Integer::intValue).sum();
        return new DesiredReplicas(counts, all + strategy.maxSurge(), region.minReadyReplicas());
    }

    private Optional<String> detectFailure() {
        return errorRateFailure().or(this::progressDeadlineFailure);
    }

    private Optional<String> progressDeadlineFailure() {
        return isProgressDeadlineExceeded()
                ? Optional.of("only %d of %d instances were ready, with no progress for %d s"
                        .formatted(
                                rollout.hasAllTraffic() ? region.countReady(region.release()) : rollout.ready(),
                                region.nodes(),
                                region.plan().progressDeadline().toSeconds()))
                : Optional.empty();
    }

    private boolean isProgressDeadlineExceeded() {
        return rollout.holdingSince().isEmpty()
                && !now.isBefore(rollout.progressedAt().plus(region.plan().progressDeadline()));
    }

    /** Returns a failure reason if enough responses show that the new release has too many more errors. */
    private Optional<String> errorRateFailure() {
        double allowed = statsFor(rollout.previousRelease())
                        .map(ReleaseStats::errorPercent)
                        .orElse(0.0)
                + strategy.analysis().maxErrorPercent();
        return statsFor(Optional.of(region.release()))
                .filter(stats -> stats.errors() >= MIN_ERROR_COUNT && stats.errorPercent() > allowed)
                .map(stats ->
                        "%.1f%% of its responses were errors (limit %.1f%%)".formatted(stats.errorPercent(), allowed));
    }

    /** Returns a failure reason if enough responses show that the new release is significantly slower. */
    private Optional<String> latencyFailure() {
        Optional<Duration> before = statsFor(rollout.previousRelease()).map(ReleaseStats::meanLatency);
        Optional<Duration> after = statsFor(Optional.of(region.release())).map(ReleaseStats::meanLatency);
        if (before.isEmpty() || after.isEmpty()) {
            return Optional.empty();
        }
        boolean slower = after.get().toNanos()
                > before.get().toNanos() * strategy.analysis().maxSlowdown();
        boolean noticeable = after.get().minus(before.get()).compareTo(MIN_LATENCY_INCREASE) > 0;
        return slower && noticeable
                ? Optional.of("its mean latency was %d ms, compared with %d ms for the previous release"
                        .formatted(after.get().toMillis(), before.get().toMillis()))
                : Optional.empty();
    }

    /** Returns the statistics of a release if it has served enough requests to be evaluated. */
    private Optional<ReleaseStats> statsFor(Optional<Long> release) {
        return release.map(region.releaseStats()::get)
                .filter(stats -> stats.requests() >= strategy.analysis().minRequests());
    }
}
