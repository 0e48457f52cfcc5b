package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.FailoverEvent;
import dev.holdfast.failover.promotion.model.FailoverReadiness;
import dev.holdfast.failover.promotion.model.FailoverSnapshot;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.promotion.model.SiteLoss;
import dev.holdfast.failover.promotion.model.StorePlacement;
import dev.holdfast.failover.promotion.readiness.ObserverPlacement;
import dev.holdfast.failover.promotion.readiness.ReadinessAssessment;
import dev.holdfast.failover.promotion.readiness.SiteLossAssessment;
import dev.holdfast.failover.promotion.reconfiguration.DataLossTracker;
import dev.holdfast.failover.promotion.reconfiguration.DriftTracker;
import dev.holdfast.failover.promotion.reconfiguration.NodeMaintenancePlanner;
import dev.holdfast.failover.promotion.reconfiguration.ParameterRollout;
import dev.holdfast.failover.promotion.reconfiguration.SyncQuorumPlanner;
import dev.holdfast.failover.promotion.safety.CandidateSelector;
import dev.holdfast.failover.promotion.safety.FailoverConditions;
import dev.holdfast.failover.promotion.safety.FailoverSafetyRules;
import dev.holdfast.failover.promotion.safety.PrimaryDowntime;
import dev.holdfast.failover.promotion.safety.PrimaryLeasePolicy;
import dev.holdfast.failover.promotion.safety.RollbackCheck;
import dev.holdfast.failover.promotion.safety.SlotTracker;
import dev.holdfast.failover.promotion.safety.StandbyCatchUp;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PendingDataLossCheck;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides what happens to a cluster's primary. It applies the {@link FailoverTransitions} until no guard holds, adjusts the
 * replication settings, and derives the commands for the resulting state.
 *
 * <p>The caller must store the record by compare-and-set first, and send the commands only if that succeeds. Any
 * controller may decide again on the stored record, because commands are idempotent.
 */
public final class FailoverDecider {

    /** One decision enters each phase at most once. More transitions indicate a cycle in the table. */
    private static final int MAX_TRANSITIONS = 12;

    private final FailoverSafetyRules rules;

    public FailoverDecider() {
        this(FailoverSafetyRules.DEFAULT);
    }

    /** For tests that deliberately break a safety rule. */
    public FailoverDecider(FailoverSafetyRules rules) {
        this.rules = rules;
    }

    public FailoverDecision decide(FailoverSnapshot snapshot) {
        PrimaryRecord before = snapshot.record();
        FailoverConditions conditions = new FailoverConditions(snapshot, rules);
        List<FailoverEvent> events = new ArrayList<>();
        List<FailoverTransition> transitions = new ArrayList<>();
        Optional<Rejection> rejected = snapshot.request()
                .flatMap(request ->
                        OperatorRequestValidator.rejection(new FailoverConditions(snapshot, rules), request));
        rejected.ifPresent(rejection -> events.add(new FailoverEvent(
                EventType.FAILOVER_REJECTED,
                rejection.toString(),
                new FailoverConditions(snapshot, rules).evidence())));
        if (rejected.isPresent()) {
            conditions = conditions.withoutRequest();
        }
        if (conditions.snapshot().request().orElse(null) instanceof OperatorRequest.AcknowledgeFlapping acknowledged) {
            events.add(new FailoverEvent(
                    EventType.FAILOVERS_ACKNOWLEDGED,
                    acknowledged.operator() + " acknowledged the recent failovers",
                    new FailoverConditions(snapshot, rules).evidence()));
            conditions = conditions.with(conditions
                    .record()
                    .withFailovers(List.of())
                    .withFailoverSlots(conditions.record().failoverSlots().acknowledged()));
        }
        if (conditions.snapshot().request().orElse(null) instanceof OperatorRequest.Degrade degrade
                && new SyncQuorumPlanner(conditions).lacksStandbys()) {
            events.add(degradedEvent(conditions, degrade.operator() + " requested it: " + degrade.reason()));
            conditions = conditions
                    .with(conditions.record().with(new SyncQuorumPlanner(conditions).degradedPrimaryState()))
                    .withoutRequest();
        }
        conditions = new ParameterRollout(conditions).withSwitchoverCounted();
        conditions = NodeMaintenancePlanner.applyRequest(conditions, events);
        conditions = new RollbackCheck(conditions).withRollbackRecorded();
        conditions = new SwitchoverPreparation(conditions).withTimeoutRestarted();
        // These requests come with only the reports that they need, and may replace the node that the verdict is about.
        boolean onlyRequest = conditions
                .snapshot()
                .request()
                .filter(request ->
                        request instanceof OperatorRequest.Cutover || request instanceof OperatorRequest.Adopt)
                .isPresent();
        for (Optional<FailoverTransition> transition = nextTransition(conditions);
                transition.isPresent();
                transition = nextTransition(conditions)) {
            FailoverConditions previous = conditions;
            conditions = applyTransition(previous, transition.get());
            transitions.add(transition.get());
            events.add(transitionEvent(previous, conditions, transition.get()));
            if (transitions.size() > MAX_TRANSITIONS) {
                throw new IllegalStateException("The failover transitions form a cycle: " + transitions);
            }
            if (onlyRequest && conditions.snapshot().request().isEmpty()) {
                break;
            }
        }
        Optional<Rejection> blockedReason = blockedReason(conditions);
        if (!onlyRequest) {
            conditions = updateWithinPhase(conditions, before, events);
            failureDomainEvent(conditions.with(before), conditions).ifPresent(events::add);
        }
        if (!conditions.record().equals(before)) {
            // An adopted record continues from the step that the agents have accepted.
            FencingToken token = conditions.record().fencingToken();
            long step = Math.max(token.step(), before.fencingToken().step() + 1);
            conditions = conditions.with(conditions.record().withFencingToken(new FencingToken(token.epoch(), step)));
        }
        return new FailoverDecision(
                before,
                conditions.record(),
                new NodeCommandPlanner(conditions).planCommands(),
                events,
                transitions,
                blockedReason,
                rejected);
    }

    /**
     * Returns the first record of a cluster that is imported from a control-plane snapshot. It is stale, so no command
     * is sent. Its primary is unconfirmed, so it is neither routed to nor published, and it has the first fencing
     * token, so a gateway that still knows a later one ignores it. See ADR 47.
     */
    public PrimaryRecord decideImport(ClusterId cluster, NodeId lastKnownPrimary, Instant now) {
        Rejection reason = new Rejection(
                Rejection.Code.STALE_RECORD,
                "the cluster was imported from a control-plane snapshot, which may be outdated; to adopt its current"
                        + " primary, run `holdfast unblock " + cluster + "`");
        PrimaryRecord initial = PrimaryRecord.initial(lastKnownPrimary, 1, SyncQuorum.NONE, now);
        return InitialTransition.IMPORTED.apply(
                initial.with(initial.primaryState().withConfirmed(false)), Optional.of(reason));
    }

    /** Returns the switchover or restart that completes a parameter rollout, if one is due and would be accepted. */
    public Optional<OperatorRequest> primaryUpdate(FailoverSnapshot snapshot) {
        FailoverConditions conditions = new FailoverConditions(snapshot, rules);
        return new ParameterRollout(conditions)
                .primaryUpdates().stream()
                        .filter(request ->
                                !snapshot.paused() && snapshot.operation().isEmpty())
                        .filter(request -> OperatorRequestValidator.rejection(conditions, request)
                                .isEmpty())
                        .findFirst();
    }

    /** Returns why no automatic failover would start if the primary failed now; empty if one would. */
    public Optional<Rejection> automaticFailoverRejection(FailoverSnapshot snapshot) {
        return new FailoverConditions(snapshot.withFailedPrimary(), rules)
                .rejections()
                .automaticFailoverRejection();
    }

    /**
     * Returns whether the cluster is steady, its primary runs with the desired quorum guaranteed, and every node with a
     * fresh report follows the primary and awaits no clone.
     */
    public boolean isFullyRecovered(FailoverSnapshot snapshot) {
        return snapshot.record().phase() == FailoverPhase.STEADY
                && new FailoverConditions(snapshot, rules).isFullyRecovered();
    }

    /** Returns whether an automatic failover would succeed if the primary failed now, and what could be lost. */
    public FailoverReadiness readiness(FailoverSnapshot snapshot) {
        return new ReadinessAssessment(new FailoverConditions(snapshot, rules)).assess();
    }

    /**
     * Returns the effect of losing each region and zone that has a node of the cluster, an observer or a store node.
     *
     * @param store empty if the placement of the store is unknown
     */
    public List<SiteLoss> siteLosses(
            FailoverSnapshot snapshot, List<Observer> observers, Optional<StorePlacement> store) {
        return new SiteLossAssessment(new FailoverConditions(snapshot, rules))
                .assessAll(new ObserverPlacement(observers), store);
    }

    /** Returns warnings for the caller of an accepted request. */
    public List<String> warnings(FailoverSnapshot snapshot) {
        FailoverConditions conditions = new FailoverConditions(snapshot, rules);
        OperatorRequest request = snapshot.request().orElse(null);
        if (request instanceof OperatorRequest.Switchover || request instanceof OperatorRequest.Failover) {
            return new ReadinessAssessment(conditions)
                    .lostSlotConditions(request.promotionTarget())
                    .map(FailoverReadiness.Condition::reason)
                    .toList();
        }
        return request instanceof OperatorRequest.Degrade && !new SyncQuorumPlanner(conditions).lacksStandbys()
                ? List.of("Nothing was changed, because commits are not waiting for a standby")
                : List.of();
    }

    private static FailoverEvent degradedEvent(FailoverConditions conditions, String cause) {
        return new FailoverEvent(
                EventType.DURABILITY_DEGRADED,
                conditions.primary() + " acknowledges commits without a standby until one has caught up, because "
                        + cause,
                conditions.evidence());
    }

    /** Reports that the guarantee has stopped or started to cover the loss of the primary's failure domain. */
    private static Optional<FailoverEvent> failureDomainEvent(FailoverConditions before, FailoverConditions after) {
        boolean degraded = after.degradedDomain().isPresent();
        if (degraded == before.degradedDomain().isPresent()) {
            return Optional.empty();
        }
        return after.primaryDomain()
                .map(site -> new FailoverEvent(
                        degraded ? EventType.DURABILITY_DEGRADED : EventType.DURABILITY_RESTORED,
                        degraded
                                ? after.primary() + " acknowledges commits within " + site
                                        + " until a standby outside it has caught up"
                                : "Every acknowledged write is also on a standby outside " + site,
                        after.evidence()));
    }

    private static Optional<FailoverTransition> nextTransition(FailoverConditions conditions) {
        return FailoverTransitions.TABLE.transitions().stream()
                .filter(transition -> transition.from() == conditions.record().phase())
                .filter(transition -> transition.guard().isSatisfied(conditions))
                .findFirst();
    }

    /** Applies a transition, which consumes the request unless it only finds the record stale. */
    private static FailoverConditions applyTransition(FailoverConditions conditions, FailoverTransition transition) {
        Optional<Rejection> reason = transition.to() == FailoverPhase.BLOCKED
                ? Optional.of(blockingRejection(conditions))
                : Optional.empty();
        Instant since = transition.from() == transition.to()
                ? conditions.record().since()
                : conditions.snapshot().now();
        FailoverConditions next =
                conditions.with(transition.action().apply(conditions).transitionTo(transition.to(), since, reason));
        return transition.guard() == FailoverGuard.STALE_RECORD ? next : next.withoutRequest();
    }

    private static Rejection blockingRejection(FailoverConditions conditions) {
        return conditions.snapshot().request().orElse(null) instanceof OperatorRequest.BeginCutover begin
                ? CutoverPlanner.blockedBy(begin.restore())
                : conditions.rejections().staleRecordRejection().orElseGet(() -> phaseRejection(conditions));
    }

    private static Rejection phaseRejection(FailoverConditions conditions) {
        return switch (conditions.record().phase()) {
            case VERIFYING ->
                new Rejection(
                        Rejection.Code.VERIFICATION_FAILED,
                        conditions
                                .snapshot()
                                .verification()
                                .filter(_ -> conditions.hasVerificationResult(false))
                                .map(FailoverSnapshot.WriteVerification::detail)
                                .orElse("the test write on " + conditions.primary() + " did not succeed"));
            case FENCING -> new CandidateSelector(conditions).rejection().orElseThrow();
            case STEADY, SUSPECTED, PROMOTING, REPOINTING, RECOVERING, BLOCKED ->
                conditions.rejections().automaticFailoverRejection().orElseThrow();
        };
    }

    /** Returns why the primary is not being replaced despite a problem. */
    private static Optional<Rejection> blockedReason(FailoverConditions conditions) {
        return switch (conditions.record().phase()) {
            case FENCING -> new CandidateSelector(conditions).rejection();
            case BLOCKED -> conditions.record().blocked();
            case SUSPECTED -> conditions.rejections().automaticFailoverRejection();
            case REPOINTING -> blockedWritesRejection(conditions);
            case STEADY, PROMOTING, VERIFYING, RECOVERING -> Optional.empty();
        };
    }

    /** In quorum durability, commits block by design while too few standbys follow, but operators should know. */
    private static Optional<Rejection> blockedWritesRejection(FailoverConditions conditions) {
        return Optional.of(conditions)
                .filter(current ->
                        current.hasPhaseLasted(current.policy().timing().promote()))
                .map(
                        current -> new Rejection(
                                Rejection.Code.TOO_FEW_STANDBYS,
                                "commits on " + current.primary() + " are blocked until the quorum "
                                        + current.primaryState().desired()
                                        + " follows it; start a standby, or accept writes without one with `holdfast degrade CLUSTER --reason TEXT`"));
    }

    /** Applies the changes that need no transition: blocked reason, quorum settings, lease and finished maintenance. */
    private FailoverConditions updateWithinPhase(
            FailoverConditions conditions, PrimaryRecord before, List<FailoverEvent> events) {
        PrimaryRecord record = conditions.record();
        switch (record.phase()) {
            case BLOCKED -> {
                Optional<Rejection> now = conditions.rejections().automaticFailoverRejection();
                boolean reasonChanged = now.isPresent()
                        && !conditions.isBlockedByFailedVerification()
                        && record.blocked()
                                .map(Rejection::code)
                                .filter(now.get().code()::equals)
                                .isEmpty();
                if (reasonChanged) {
                    events.add(new FailoverEvent(
                            EventType.FAILOVER_BLOCKED, now.get().toString(), conditions.evidence()));
                    record = record.transitionTo(FailoverPhase.BLOCKED, record.since(), now);
                }
            }
            case STEADY, REPOINTING, VERIFYING, RECOVERING -> {
                PrimaryState settings = new SyncQuorumPlanner(conditions).nextPrimaryState();
                if (settings.desired().guaranteesNothing()
                        && !record.primaryState().desired().guaranteesNothing()
                        && !conditions.isDeclaredAsync()) {
                    events.add(degradedEvent(conditions, "no standby is connected and onStandbyLoss is DEGRADE"));
                }
                if (!settings.equals(record.primaryState())) {
                    events.add(new FailoverEvent(
                            EventType.REPLICATION_CHANGED,
                            "Changed the synchronous quorum: guaranteed " + settings.guaranteed() + ", desired "
                                    + settings.desired()
                                    + (settings.potentialStandbys().isEmpty()
                                            ? ""
                                            : ", potential standbys " + new TreeSet<>(settings.potentialStandbys())),
                            conditions.evidence()));
                }
                record = NodeMaintenancePlanner.completeRestarts(
                        conditions, withoutReinitializedNodes(conditions, record.with(settings), events), events);
                record = new ParameterRollout(conditions.with(record)).advance(events);
                record = DataLossTracker.withoutCompletedChecks(
                        conditions, withUpdatedLease(conditions, record, events), events);
            }
            case FENCING -> {
                record = NodeMaintenancePlanner.abortRestarts(
                        conditions, withLeaseExpiry(conditions, before, events), events);
                record = new StandbyCatchUp(conditions.with(record)).advance(events);
            }
            case SUSPECTED -> {}
            case PROMOTING -> record = NodeMaintenancePlanner.abortRestarts(conditions, record, events);
        }
        if (conditions.rejections().staleRecordRejection().isEmpty()) {
            record = record.with(new DriftTracker(conditions.with(record)).nextDriftStatus(events));
            record = record.withFailoverSlots(new SlotTracker(conditions.with(record)).nextState(events));
        }
        return conditions.with(withDownSince(conditions, record, events));
    }

    /** Updates the primary's downtime, which is irrelevant while the primary is being replaced. */
    private static PrimaryRecord withDownSince(
            FailoverConditions conditions, PrimaryRecord record, List<FailoverEvent> events) {
        Optional<Instant> since = new PrimaryDowntime(conditions).downSince();
        boolean isBeingReplaced = record.phase() == FailoverPhase.FENCING || record.phase() == FailoverPhase.PROMOTING;
        if (isBeingReplaced
                || since.equals(record.primaryState().downSince())
                || conditions.rejections().staleRecordRejection().isPresent()) {
            return record;
        }
        events.add(
                since.isPresent()
                        ? new FailoverEvent(
                                EventType.PRIMARY_STOPPED,
                                "PostgreSQL is not running on " + conditions.primary() + "; restarting it in place",
                                conditions.evidence())
                        : new FailoverEvent(
                                EventType.PRIMARY_RESTARTED,
                                "PostgreSQL is running again on " + conditions.primary(),
                                conditions.evidence()));
        return record.with(record.primaryState().withDownSince(since));
    }

    private static PrimaryRecord withoutReinitializedNodes(
            FailoverConditions conditions, PrimaryRecord record, List<FailoverEvent> events) {
        Set<NodeId> pendingReinit = new HashSet<>(record.pendingReinit());
        pendingReinit.removeIf(node -> {
            boolean cloned = conditions.isFollowingPrimary(node)
                    && conditions
                            .freshReport(node)
                            .flatMap(report -> report.maintenance().clonedBy())
                            .filter(token -> NodeMaintenancePlanner.isCloneRecentEnough(record, node, token))
                            .isPresent();
            if (cloned) {
                events.add(new FailoverEvent(
                        EventType.NODE_CLONED, "Reinitialized " + node + " from the primary", conditions.evidence()));
            }
            return cloned;
        });
        return NodeMaintenancePlanner.withoutFinishedClones(conditions, record.withPendingReinit(pendingReinit));
    }

    private static PrimaryRecord withUpdatedLease(
            FailoverConditions conditions, PrimaryRecord record, List<FailoverEvent> events) {
        Optional<PrimaryState.Lease> lease = PrimaryLeasePolicy.requiredLease(conditions.with(record));
        if (!lease.equals(record.primaryState().lease())) {
            String message = lease.map(next -> record.primaryState().primary()
                            + (next.acquired() ? " accepts writes" : " will accept writes")
                            + " only under a lease of at most " + next.maxDuration())
                    .orElse(record.primaryState().primary() + " no longer needs a lease");
            events.add(new FailoverEvent(EventType.REPLICATION_CHANGED, message, conditions.evidence()));
        }
        return record.with(record.primaryState().withLease(lease));
    }

    /** Records the latest lease expiry. Once a new epoch is stored, no lease of an older epoch is granted. */
    private static PrimaryRecord withLeaseExpiry(
            FailoverConditions conditions, PrimaryRecord before, List<FailoverEvent> events) {
        PrimaryRecord record = conditions.record();
        Optional<Instant> end = PrimaryLeasePolicy.latestExpiry(
                before, record, conditions.snapshot().now());
        if (end.isEmpty()) {
            return record;
        }
        PrimaryState.Lease lease = record.primaryState().lease().orElseThrow();
        events.add(new FailoverEvent(
                EventType.REPLICATION_CHANGED,
                "The last lease of " + record.primaryState().primary() + " expires no later than " + end.get(),
                conditions.evidence()));
        return record.with(record.primaryState()
                .withLease(Optional.of(new PrimaryState.Lease(lease.maxDuration(), lease.acquired(), end))));
    }

    private static FailoverEvent transitionEvent(
            FailoverConditions before, FailoverConditions after, FailoverTransition transition) {
        Map<String, String> evidence = after.evidence();
        if (before.snapshot().request().orElse(null) instanceof OperatorRequest.Cutover cutover) {
            evidence.put("operation", cutover.restore());
            return new FailoverEvent(
                    transition.eventType(), CutoverPlanner.describe(cutover, after.record()), evidence);
        }
        if (transition.action() == TransitionAction.DESIGNATE) {
            evidence.put("dataLossSummary", summarizeDataLoss(before, after, transition));
        }
        if (transition.to() == FailoverPhase.SUSPECTED) {
            evidence.put("lostSince", new PrimaryDowntime(before).outageStart().toString());
        }
        String message = transition.action() == TransitionAction.STOP_AWAITING_POOLERS
                ? before.snapshot().poolerPause().orElseThrow().detail()
                : "Phase changed from " + transition.from() + " to " + transition.to() + " (primary " + after.primary()
                        + ", epoch " + after.record().fencingToken().epoch() + "): "
                        + transition.guard().description()
                        + after.record()
                                .blocked()
                                .map(rejection -> "; " + rejection)
                                .orElse("");
        return new FailoverEvent(transition.eventType(), message, evidence);
    }

    /** Describes what the promotion may lose, as far as that can be known before the former primary returns. */
    private static String summarizeDataLoss(
            FailoverConditions before, FailoverConditions after, FailoverTransition transition) {
        if (after.usesFenceHook()) {
            return transition.guard() == FailoverGuard.CANDIDATE_PROVEN
                    ? "any writes that the fenced primary had not replicated (known only to the managed service)"
                    : "unknown";
        }
        boolean mayLose = after.record().pendingDataLossChecks().stream()
                .filter(check -> !check.provenLossless())
                .map(PendingDataLossCheck::formerPrimary)
                .anyMatch(node -> before.record()
                        .activeFailover()
                        .filter(failover -> failover.formerPrimary().equals(node))
                        .isPresent());
        if (!mayLose) {
            return ActiveFailover.NO_DATA_LOSS;
        }
        List<String> risks = after.record().drift().durabilityRisks();
        if (!risks.isEmpty()) {
            return "unknown, because durability was weakened: " + String.join("; ", risks);
        }
        Optional<String> subscriptions = new DriftTracker(before).subscriptionRisk();
        if (subscriptions.isPresent()
                && !before.reliesOnLease()
                && transition.guard() == FailoverGuard.CANDIDATE_PROVEN) {
            return "no write that was acknowledged to a client; unknown for subscribed tables, because "
                    + subscriptions.get();
        }
        OptionalLong lag = new CandidateSelector(before).lagBytes(after.primary());
        return lag.isPresent()
                ? lag.getAsLong() + " bytes of WAL up to the former primary's last known LSN, and any later writes"
                : "unknown";
    }
}
