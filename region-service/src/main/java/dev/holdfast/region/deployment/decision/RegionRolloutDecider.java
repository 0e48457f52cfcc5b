package dev.holdfast.region.deployment.decision;

import dev.holdfast.region.model.deployment.AnalysisReport;
import dev.holdfast.region.model.deployment.AnalysisReport.Result;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.model.deployment.Rollout.Blocker;
import dev.holdfast.region.model.deployment.Rollout.Phase;
import dev.holdfast.region.model.deployment.Rollout.Promotion;
import dev.holdfast.region.model.deployment.Strategy;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * Decides the next step of a deployment in one region.
 *
 * <p>Every strategy is a sequence of steps, each with desired instance counts, a hold and a condition, followed by the
 * bake. A rolling strategy replaces one batch of instances per step, and lets traffic follow the instances. The other
 * strategies set a traffic share, and retain the previous instances so that a rollback only changes weights.
 * {@link ReleaseAnalysis} can fail the release at any time until the deployment ends.
 */
final class RegionRolloutDecider {

    /** Each recorded analysis is a journal event, so an unchanged result is recorded at most this often. */
    private static final Duration MIN_REPORT_INTERVAL = Duration.ofSeconds(10);

    private final RegionRolloutSnapshot region;
    private final Strategy strategy;
    private final Rollout rollout;
    private final Instant now;
    private final Optional<AnalysisReport> analysis;

    /** The result of one step. */
    record Decision(Rollout next, DesiredReplicas desired) {}

    private RegionRolloutDecider(RegionRolloutSnapshot region) {
        this.region = region;
        this.strategy = region.plan().strategy();
        this.now = region.now();
        this.rollout = region.rollout();
        this.analysis = isUnderAnalysis(region) ? Optional.of(ReleaseAnalysis.evaluate(region)) : Optional.empty();
    }

    private static boolean isUnderAnalysis(RegionRolloutSnapshot region) {
        Rollout rollout = region.rollout();
        return !region.finished()
                && !rollout.catchingUp()
                && (rollout.phase() == Phase.DEPLOYING || rollout.hasAllTraffic());
    }

    static Decision decide(RegionRolloutSnapshot region) {
        RegionRolloutDecider decider = new RegionRolloutDecider(region.withRollout(withObservedProgress(region)));
        return decider.analyze(decider::decidePhase);
    }

    /**
     * Holds the region at its current progress, unless it is rolling back. Lost instances are still replaced, and the
     * analysis can still fail the release.
     */
    static Decision decideHalted(RegionRolloutSnapshot region) {
        if (!isUnderAnalysis(region)) {
            return decide(region);
        }
        RegionRolloutDecider decider = new RegionRolloutDecider(region);
        return decider.analyze(() -> new Decision(region.rollout(), decider.desiredWhileHeld()));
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

    /** Rolls back if the release has failed, and otherwise makes the given decision. Records the analysis. */
    private Decision analyze(Supplier<Decision> otherwise) {
        Decision decision = analysis.flatMap(this::failure).map(this::rollBack).orElseGet(otherwise);
        boolean records = analysis.filter(report -> !decision.next().equals(rollout) || isDue(report))
                .isPresent();
        return new Decision(
                records ? decision.next().withAnalysis(analysis) : decision.next(),
                withRoomForNewRelease(decision.desired()));
    }

    private Optional<String> failure(AnalysisReport report) {
        if (report.result() == Result.FAILED) {
            return Optional.of(report.message());
        }
        // Skipping the region would pass the release on to the next wave.
        return region.off() && region.hasOnlyNewReleaseFailed()
                ? Optional.of("most of its instances failed their health checks, and the region was turned off")
                : Optional.empty();
    }

    /**
     * A superseded release can be the only one that works. Its instances must not keep the new release from starting,
     * and neither must those of a previous release that does not become ready.
     */
    private DesiredReplicas withRoomForNewRelease(DesiredReplicas desired) {
        int superseded = Math.toIntExact(region.replicas().stream()
                .filter(replica -> region.isSuperseded(replica) && !replica.isLost())
                .count());
        Map<Long, Integer> counts = new HashMap<>(desired.counts());
        if (superseded > 0 && region.countLive() < desired.countFor(region.release())) {
            rollout.previousRelease()
                    .ifPresent(before ->
                            counts.computeIfPresent(before, (_, count) -> Math.min(count, region.countReady(before))));
        }
        return new DesiredReplicas(counts, desired.maxTotal() + superseded, desired.minReady());
    }

    /** The interval grows with the age of the phase, so that a release that waits for days causes few events. */
    private boolean isDue(AnalysisReport report) {
        Duration quarterOfPhase = Duration.between(rollout.since(), now).dividedBy(4);
        Duration interval = quarterOfPhase.compareTo(MIN_REPORT_INTERVAL) > 0 ? quarterOfPhase : MIN_REPORT_INTERVAL;
        return rollout.analysis()
                .map(stored -> stored.result() != report.result()
                        || (stored.differsFrom(report)
                                && !now.isBefore(stored.evaluatedAt().plus(interval))))
                .orElse(true);
    }

    private Decision decidePhase() {
        boolean unverified = rollout.phase() == Phase.DEPLOYING || rollout.phase() == Phase.BAKING;
        if (unverified && region.nodes() == 0) {
            // A region without instances cannot validate the release. It waits until it needs instances again or the
            // other regions finish.
            return new Decision(Rollout.waiting(rollout.previousRelease(), now), onlyNewRelease());
        }
        // The instances of a region that is off may have been lost with it.
        if (analysis.isPresent() && !region.off() && isProgressDeadlineExceeded()) {
            return rollBack("only %d of %d instances were ready, with no progress for %d s%s"
                    .formatted(
                            rollout.hasAllTraffic() ? region.countReady(region.release()) : rollout.ready(),
                            region.nodes(),
                            region.plan().progressDeadline().toSeconds(),
                            region.evidence().startFailure().map("; "::concat).orElse("")));
        }
        return switch (rollout.phase()) {
            case WAITING -> new Decision(rollout, rollout.catchingUp() ? currentInstances() : onlyPreviousRelease());
            case DEPLOYING -> region.shiftsTrafficInSteps() ? decideStep() : decideBatch();
            case BAKING -> decideBake();
            case AWAITING_SCALE_DOWN -> decideScaleDown();
            case DONE -> new Decision(rollout, onlyNewRelease());
            case ROLLING_BACK -> decideRollback();
            case ROLLED_BACK -> new Decision(rollout, onlyPreviousRelease());
        };
    }

    private DesiredReplicas desiredWhileHeld() {
        if (rollout.phase() == Phase.DONE || !region.shiftsTrafficInSteps()) {
            return rollout.hasAllTraffic() ? onlyNewRelease() : currentInstances();
        }
        return alongsidePreviousRelease(
                rollout.hasAllTraffic()
                        ? region.nodes()
                        : strategy.instanceCountAt(strategy.steps().get(rollout.step()), region.nodes()));
    }

    private Decision rollBack(String reason) {
        return decide(region.withRollout(rollout.rollBack(Optional.of(reason), now)));
    }

    private Decision decideBatch() {
        int batchSize = Math.max(1, strategy.maxSurge() + region.nodes() - region.minReadyReplicas());
        int replaced = rollout.step() * batchSize;
        if (rollout.previousRelease().isEmpty() || replaced >= region.nodes()) {
            boolean done = isFullyReady() && !region.hasReleasesOtherThan(region.release());
            return new Decision(done ? enterPhase(rollout, Phase.BAKING) : rollout, onlyNewRelease());
        }
        int needed = Math.min(region.nodes(), replaced + batchSize);
        DesiredReplicas desired = new DesiredReplicas(
                Map.of(
                        region.release(),
                        needed,
                        rollout.previousRelease().get(),
                        Math.max(0, region.minReadyReplicas() - replaced)),
                region.nodes() + strategy.maxSurge(),
                region.minReadyReplicas());
        // The bake examines the later batches, and an operator who has promoted the first need not promote each.
        Optional<Blocker> blocker = rollout.step() == 0 ? missingAnalysis() : Optional.empty();
        return new Decision(
                afterHold(holdWhileReady(needed), strategy.minReadyTime(), blocker, this::nextStep), desired);
    }

    private Decision decideStep() {
        Strategy.Step step = strategy.steps().get(rollout.step());
        int needed = strategy.instanceCountAt(step, region.nodes());
        Rollout held = holdWhileReady(needed);
        boolean last = rollout.step() == strategy.steps().size() - 1;
        // A release without a share cannot collect evidence, and the bake waits for that of the last step.
        Optional<Blocker> evidence = step.share() == 0 || last ? Optional.empty() : missingAnalysis();
        Rollout next = afterHold(
                held.holdingSince().isPresent() ? held.withShare(step.share()) : held,
                step.hold(),
                evidence.or(() -> step.approval() ? Optional.of(Blocker.APPROVAL) : Optional.empty()),
                ended -> last ? enterPhase(ended, Phase.BAKING) : nextStep(ended));
        return new Decision(next, alongsidePreviousRelease(needed));
    }

    /** The scale-down delay runs concurrently with the bake, and a promotion ends both. */
    private Decision decideBake() {
        if (rollout.holdingSince().isEmpty()) {
            return new Decision(rollout.blockedBy(Optional.of(Blocker.INSTANCES), now), desiredWhileHeld());
        }
        Rollout next = afterHold(
                rollout,
                region.plan().bakeTime(),
                isFullyReady() ? missingAnalysis() : Optional.of(Blocker.INSTANCES),
                baked -> region.shiftsTrafficInSteps()
                        ? baked.withPhase(Phase.AWAITING_SCALE_DOWN).blockedBy(Optional.empty(), now)
                        : enterPhase(baked, Phase.DONE));
        return new Decision(next, desiredWhileHeld());
    }

    private Decision decideScaleDown() {
        boolean elapsed = isPromoted() || !now.isBefore(rollout.since().plus(strategy.scaleDownDelay()));
        // Even a promotion retains the previous instances until the new release is fully ready.
        Optional<Blocker> blocker = Optional.of(Blocker.INSTANCES);
        if (isFullyReady()) {
            blocker = isPromoted() ? Optional.empty() : missingAnalysis();
        }
        Rollout next = rollout.blockedBy(elapsed ? blocker : Optional.empty(), now);
        if (!elapsed || blocker.isPresent()) {
            return new Decision(next, desiredWhileHeld());
        }
        boolean done = !region.hasReleasesOtherThan(region.release());
        return new Decision(done ? enterPhase(next, Phase.DONE) : next, onlyNewRelease());
    }

    private Rollout holdWhileReady(int needed) {
        return rollout.updateHold(
                region.countReady(region.release()) >= needed, region.plan().progressDeadline(), now);
    }

    /** Applies {@code proceed} once the hold has elapsed without a blocker, or an operator has promoted it. */
    private Rollout afterHold(Rollout held, Duration hold, Optional<Blocker> blocker, UnaryOperator<Rollout> proceed) {
        boolean elapsed = held.holdingSince()
                .filter(start -> !now.isBefore(start.plus(hold)))
                .isPresent();
        boolean proceeds = (elapsed && blocker.isEmpty())
                || (isPromoted() && held.holdingSince().isPresent());
        return proceeds ? proceed.apply(held) : held.blockedBy(elapsed ? blocker : Optional.empty(), now);
    }

    private Rollout nextStep(Rollout ended) {
        return ended.atStep(ended.step() + 1, now);
    }

    /** Also starts the hold if its conditions are met, so that the next reconciliation has nothing to store. */
    private Rollout enterPhase(Rollout before, Phase phase) {
        return before.transitionTo(phase, now)
                .updateHold(region.isMajorityReady(), region.plan().progressDeadline(), now);
    }

    private Optional<Blocker> missingAnalysis() {
        return analysis.filter(report -> report.result() == Result.PASSED).isPresent()
                ? Optional.empty()
                : Optional.of(Blocker.ANALYSIS);
    }

    private boolean isPromoted() {
        return rollout.promotion() != Promotion.NONE;
    }

    private boolean isFullyReady() {
        return region.countReady(region.release()) >= region.nodes();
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
            return new Decision(ended, onlyPreviousRelease());
        }
        if (region.shiftsTrafficInSteps()) {
            // A single unready instance must not keep the traffic on a failed release.
            boolean served = 2L * region.countReady(before) >= region.nodes();
            boolean withinScaleDownDelay = now.isBefore(rollout.since().plus(strategy.scaleDownDelay()));
            if (!served || withinScaleDownDelay) {
                return new Decision(
                        served ? rollout.withShare(0) : rollout, alongsidePreviousRelease(region.countLive()));
            }
        }
        if (region.lacksPreviousReleaseToRollBackTo()) {
            // An instance that has crashed can restart long before the previous release is ready.
            return new Decision(
                    rollout,
                    new DesiredReplicas(
                            Map.of(before, region.nodes(), region.release(), Math.min(1, region.countLive())),
                            region.nodes() + strategy.maxSurge(),
                            region.minReadyReplicas()));
        }
        boolean done = region.countReady(before) >= region.nodes() && !region.hasReleasesOtherThan(before);
        return new Decision(done ? rollout.transitionTo(Phase.ROLLED_BACK, now) : rollout, onlyPreviousRelease());
    }

    private DesiredReplicas onlyNewRelease() {
        return singleRelease(Optional.of(region.release()));
    }

    private DesiredReplicas onlyPreviousRelease() {
        return singleRelease(rollout.previousRelease());
    }

    /** Retains the live instances, and replaces lost ones with the previous release, which is known to work. */
    private DesiredReplicas currentInstances() {
        return DesiredReplicas.atLeast(
                region.nodes(), rollout.previousRelease().orElse(region.release()), region.replicas());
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

    private boolean isProgressDeadlineExceeded() {
        return rollout.holdingSince().isEmpty()
                && !now.isBefore(rollout.progressedAt().plus(region.plan().progressDeadline()));
    }
}
