package dev.holdfast.health.evidence;

import dev.holdfast.health.dependency.DependencyStatus;
import dev.holdfast.health.opinion.FlapDampingRule;
import dev.holdfast.health.opinion.NodeCheckState;
import dev.holdfast.health.opinion.OpinionRule;
import dev.holdfast.health.verdict.VoteTally;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Opinion;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Describes the rule that decides a node's health, and computes its deadlines. */
final class HealthRuleExplainer {

    private HealthRuleExplainer() {}

    /**
     * The local observer's inputs to the explanation, in addition to the store.
     *
     * @param dampedUntil until when the node must pass every check; empty unless flap damping applies
     */
    record Context(
            HealthCheck check,
            NodeCheckState checkState,
            Optional<Instant> dampedUntil,
            DependencyStatus dependencyStatus) {}

    /**
     * Returns the latest time until which a flapping node must pass every check. This is an upper bound, because
     * opinions do not record when the successes began. Empty if the node is not damped, or if the observers that do not
     * damp it are enough to make it HEALTHY.
     */
    static Optional<Instant> dampedUntil(HealthCheck check, VoteTally tally, List<NodeOpinion> opinions, Instant now) {
        return check.flapDamping()
                .filter(damping -> {
                    long dampingObservers = opinions.stream()
                            .filter(opinion -> tally.voters().contains(opinion.observer()))
                            .filter(opinion -> opinion.opinion() == Opinion.DOWN)
                            .filter(opinion -> FlapDampingRule.isFlapping(opinion.falls(), damping))
                            .count();
                    return dampingObservers > 0 && tally.voterCount() - dampingObservers < tally.quorum();
                })
                .map(damping -> now.plus(damping.recoveryPeriod()));
    }

    static String describe(VoteTally tally, Context context) {
        String dampingNote = context.check()
                .flapDamping()
                .filter(damping -> context.dampedUntil().isPresent())
                .map(damping -> "; the node went DOWN %d times within %s, so it must pass every check for %s, until %s"
                        .formatted(
                                damping.limit(),
                                describe(damping.window()),
                                describe(damping.recoveryPeriod()),
                                context.dampedUntil().orElseThrow()))
                .orElse("");
        String dependencyNote = context.dependencyStatus()
                .unavailable()
                .map("; only refused connections count as failures while dependency %s is down"::formatted)
                .orElse("");
        return describe(tally, context.check(), context.checkState()) + dampingNote + dependencyNote;
    }

    private static String describe(VoteTally tally, HealthCheck check, NodeCheckState checkState) {
        String interval = describe(check.interval());
        String fastInterval = describe(check.effectiveFastInterval());
        return ("%d of %d observers must agree. An observer marks a node DOWN after %d consecutive failures"
                        + " (interval %s, timeout %s). To be marked UP again, the node must go without a"
                        + " failure for %s, in which it is checked at least %d times")
                .formatted(
                        tally.quorum(),
                        tally.expected(),
                        check.fall(),
                        interval.equals(fastInterval)
                                ? interval
                                : interval + ", or " + fastInterval + " after a failure",
                        describe(check.timeout()),
                        describe(OpinionRule.recoveryTime(checkState, check)),
                        OpinionRule.RECOVERY_CHECKS);
    }

    /**
     * Returns the latest time by which the verdict changes if every check fails from now on, or succeeds for an
     * UNHEALTHY node. Empty while the status is UNKNOWN or failed checks are ignored.
     */
    static Optional<Instant> nextDeadline(HealthStatus status, Instant now, Context context) {
        HealthCheck check = context.check();
        return switch (status) {
            case HEALTHY -> context.dependencyStatus().detectionTime(check).map(now::plus);
            case UNHEALTHY -> {
                // The last failing check may just have started, and each recovery check may take its whole timeout.
                Duration byChecks = check.timeout().multipliedBy(OpinionRule.RECOVERY_CHECKS);
                Duration recoveryTime = OpinionRule.recoveryTime(context.checkState(), check);
                Duration longer = byChecks.compareTo(recoveryTime) > 0 ? byChecks : recoveryTime;
                Instant undamped =
                        now.plus(check.effectiveFastInterval()).plus(longer).plus(check.timeout());
                yield context.dampedUntil()
                        .map(until -> until.plus(check.effectiveFastInterval()).plus(check.timeout()))
                        .filter(undamped::isBefore)
                        .or(() -> Optional.of(undamped));
            }
            case UNKNOWN -> Optional.empty();
        };
    }

    private static String describe(Duration duration) {
        long millis = duration.toMillis();
        return millis % 1000 == 0 ? millis / 1000 + " s" : millis + " ms";
    }
}
