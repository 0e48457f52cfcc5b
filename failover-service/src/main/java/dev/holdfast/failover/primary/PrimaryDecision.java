package dev.holdfast.failover.primary;

import dev.holdfast.failover.promotion.FailoverDecider;
import dev.holdfast.failover.promotion.FailoverDecision;
import dev.holdfast.failover.promotion.HookPlanner;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.HookRuns;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ScheduledSwitchover;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.model.topology.PostgresClusterSpec.PrimaryUpdateStrategy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The decider's decision about a primary, combined with the switchovers that are scheduled or that complete a parameter
 * rollout. Computing it has no side effects.
 *
 * @param stored the state on which the decision was made
 * @param startedSwitchover the scheduled switchover that the decision starts
 * @param scheduleRejection why the scheduled switchover is discarded
 */
public record PrimaryDecision(
        ClusterPrimary stored,
        FailoverDecision decision,
        Optional<ScheduledSwitchover> startedSwitchover,
        Optional<Rejection> scheduleRejection) {

    /** A briefly unavailable standby or an almost finished failover must not discard a scheduled switchover. */
    static final Duration SCHEDULE_RETRY_PERIOD = Duration.ofMinutes(1);

    /** A switchover that started later than this after its scheduled time would surprise operators. */
    static final Duration MAX_SCHEDULE_DELAY = Duration.ofMinutes(5);

    /**
     * Decides what to do now.
     *
     * @param input collected after every agent was polled, so that a missing report is meaningful
     */
    public static PrimaryDecision decide(FailoverDecider decider, ClusterPrimary stored, PrimaryDecisionInput input) {
        if (isRejectedByHook(stored)) {
            OperatorRequest cancel =
                    new OperatorRequest.Cancel(stored.record().fencingToken().epoch(), PrimaryJournal.SERVICE_ACTOR);
            FailoverDecision canceled = decider.decide(input.withRequest(cancel).toSnapshot(stored));
            return new PrimaryDecision(stored, canceled, Optional.empty(), Optional.empty());
        }
        FailoverDecision withoutSwitchover = decider.decide(input.toSnapshot(stored));
        Optional<ScheduledSwitchover> due =
                stored.scheduled().filter(switchover -> !input.now().isBefore(switchover.at()));
        if (due.isEmpty()) {
            FailoverDecision decision = withoutSwitchover.hasChanges()
                    ? withoutSwitchover
                    : decidePrimaryUpdate(decider, stored, input).orElse(withoutSwitchover);
            return new PrimaryDecision(stored, decision, Optional.empty(), Optional.empty());
        }
        Optional<Rejection> expired = expiryRejection(stored, due.get(), input.now());
        if (expired.isPresent()) {
            return new PrimaryDecision(stored, withoutSwitchover, Optional.empty(), expired);
        }
        FailoverDecision withSwitchover = decider.decide(
                input.withRequest(switchoverRequest(stored, due.get())).toSnapshot(stored));
        Optional<Rejection> rejected = pauseRejection(stored, input).or(withSwitchover::rejection);
        if (rejected.isEmpty()) {
            return new PrimaryDecision(stored, withSwitchover, due, Optional.empty());
        }
        boolean retryPeriodOver = !input.now().isBefore(due.get().at().plus(SCHEDULE_RETRY_PERIOD));
        return new PrimaryDecision(
                stored, withoutSwitchover, Optional.empty(), rejected.filter(ignored -> retryPeriodOver));
    }

    /** An operator who has scheduled a switchover has chosen when the primary is interrupted. */
    private static Optional<FailoverDecision> decidePrimaryUpdate(
            FailoverDecider decider, ClusterPrimary stored, PrimaryDecisionInput input) {
        return input.cluster()
                .cluster()
                .spec()
                .as(PostgresClusterSpec.class)
                .filter(spec -> spec.primaryUpdateStrategy() == PrimaryUpdateStrategy.UNSUPERVISED
                        && stored.scheduled().isEmpty())
                .flatMap(_ -> decider.primaryUpdate(input.toSnapshot(stored)))
                .map(request -> decider.decide(input.withRequest(request).toSnapshot(stored)));
    }

    private static OperatorRequest switchoverRequest(ClusterPrimary stored, ScheduledSwitchover due) {
        return new OperatorRequest.Switchover(
                stored.record().fencingToken().epoch(),
                due.by(),
                due.target(),
                due.reason(),
                Optional.empty(),
                due.force().orElse(false));
    }

    private static Optional<Rejection> expiryRejection(ClusterPrimary stored, ScheduledSwitchover due, Instant now) {
        if (!stored.record().primaryState().primary().equals(due.from())) {
            return Optional.of(new Rejection(
                    Rejection.Code.STALE_EPOCH,
                    "it was scheduled to replace " + due.from() + ", but "
                            + stored.record().primaryState().primary() + " is now the primary"));
        }
        if (now.isAfter(due.at().plus(MAX_SCHEDULE_DELAY))) {
            return Optional.of(new Rejection(
                    Rejection.Code.SCHEDULE_MISSED,
                    "it could not start within " + MAX_SCHEDULE_DELAY.toMinutes() + " min of the scheduled time (now "
                            + now + ")"));
        }
        return Optional.empty();
    }

    /** A scheduled switchover starts automatically, so a pause applies to it. */
    private static Optional<Rejection> pauseRejection(ClusterPrimary stored, PrimaryDecisionInput input) {
        return input.effectivePause(stored)
                .map(pause -> new Rejection(
                        Rejection.Code.PAUSED, pause.by() + " paused automatic failover: " + pause.reason()));
    }

    private static boolean isRejectedByHook(ClusterPrimary stored) {
        return HookPlanner.shouldDeferCommands(stored.record(), stored.hooks())
                && stored.hooks().rejected().isPresent();
    }

    /** Returns the commands to send once the decision is stored; none while hooks block them. */
    public List<NodeCommand> commands(FailoverPolicy policy) {
        HookRuns hooks = HookPlanner.planRunsAfter(stored, policy.hooks(), decision);
        return HookPlanner.shouldDeferCommands(decision.record(), hooks) ? List.of() : decision.commands();
    }

    /** Returns whether there is anything to store. */
    boolean hasChanges() {
        return decision.hasChanges() || scheduleRejection.isPresent();
    }
}
