package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.promotion.model.OperatorRequest.Failover;
import dev.holdfast.failover.promotion.model.OperatorRequest.Switchover;
import dev.holdfast.failover.promotion.reconfiguration.DataLossTracker;
import dev.holdfast.failover.promotion.reconfiguration.DriftTracker;
import dev.holdfast.failover.promotion.safety.CandidateSelector;
import dev.holdfast.failover.promotion.safety.FailoverConditions;
import dev.holdfast.failover.promotion.safety.PrimaryLeasePolicy;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.DriftStatus;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The change that a transition makes to the record, in addition to the phase. */
enum TransitionAction {
    NONE("", conditions -> conditions),
    START("increments the epoch", TransitionAction::start),
    RETRY("increments the epoch", TransitionAction::retryFailover),
    DESIGNATE("designates the candidate and transfers the quorum settings to it", TransitionAction::designatePrimary),
    CONFIRM("records the primary's timeline", TransitionAction::confirmPrimary),
    ABORT("delays the next attempt", TransitionAction::abortFailover),
    CANCEL("increments the epoch and delays the next attempt", TransitionAction::cancelFailover),
    FINISH("ends the failover", TransitionAction::finishFailover),
    NEW_EPOCH("increments the epoch", conditions -> conditions.with(withNextEpoch(conditions.record()))),
    STOP_AWAITING_POOLERS("lets the switchover stop the primary", TransitionAction::stopAwaitingPoolers),
    RESTORE("replaces the record in a new epoch, and has all other nodes cloned", TransitionAction::adoptRestoredNode),
    ADOPT("replaces the record in a new epoch", TransitionAction::adoptFoundPrimary);

    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // The actions are pure functions.
    private final UnaryOperator<FailoverConditions> change;

    TransitionAction(String description, UnaryOperator<FailoverConditions> change) {
        this.description = description;
        this.change = change;
    }

    String description() {
        return description;
    }

    PrimaryRecord apply(FailoverConditions conditions) {
        return change.apply(conditions).record();
    }

    private static FailoverConditions start(FailoverConditions conditions) {
        PrimaryRecord record = conditions.record();
        ActiveFailover activeFailover = conditions
                .snapshot()
                .request()
                .map(request -> manualFailover(conditions, request))
                .orElseGet(() -> automaticFailover(conditions));
        return conditions.with(withNextEpoch(record).with(Optional.of(activeFailover)));
    }

    private static ActiveFailover manualFailover(FailoverConditions conditions, OperatorRequest request) {
        return switch (request) {
            case Failover failover ->
                new ActiveFailover(
                        ActiveFailover.Kind.MANUAL_FAILOVER,
                        conditions.primary(),
                        conditions.snapshot().now(),
                        describeCause(failover.operator(), failover.reason()),
                        failover.target(),
                        failover.allowDataLoss() ? Optional.of(failover.reason()) : Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty());
            case Switchover switchover ->
                new ActiveFailover(
                                ActiveFailover.Kind.SWITCHOVER,
                                conditions.primary(),
                                conditions.snapshot().now(),
                                describeCause(switchover.operator(), switchover.reason()),
                                switchover.target(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty())
                        .withAwaitingPoolers(conditions.snapshot().hasPoolers());
            default -> automaticFailover(conditions);
        };
    }

    private static String describeCause(String operator, String reason) {
        return "requested by " + operator + (reason.isBlank() ? "" : ": " + reason);
    }

    private static ActiveFailover automaticFailover(FailoverConditions conditions) {
        return new ActiveFailover(
                ActiveFailover.Kind.AUTOMATIC_FAILOVER,
                conditions.primary(),
                conditions.snapshot().now(),
                describeCause(conditions),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static String describeCause(FailoverConditions conditions) {
        Optional<DriftStatus.Rollback> rollback = conditions.rollback();
        if (rollback.isPresent()) {
            return rollback.get().describe();
        }
        Optional<Duration> stalled = conditions.writesStalledFor(conditions.primary());
        if (stalled.isPresent()) {
            return "the storage of " + conditions.primary() + " has completed no write for "
                    + stalled.get().toSeconds() + " s";
        }
        if (conditions.isPrimaryCrashed()) {
            return "PostgreSQL exited on " + conditions.primary();
        }
        if (conditions.isPrimaryDisconnected()) {
            return "the agent of " + conditions.primary() + " is unreachable, and no standby streams from it";
        }
        return conditions.snapshot().verdict() != HealthStatus.UNHEALTHY && conditions.isPrimaryStuck()
                ? "PostgreSQL exceeded its start timeout on " + conditions.primary()
                : "the observers report " + conditions.primary() + " as "
                        + conditions.snapshot().verdict();
    }

    private static FailoverConditions retryFailover(FailoverConditions conditions) {
        PrimaryRecord record = conditions.record();
        return conditions.with(withNextEpoch(record)
                .with(record.activeFailover()
                        .map(activeFailover -> activeFailover.withFailedCandidate(
                                record.primaryState().primary()))));
    }

    /** In a new epoch, standbys may follow the old primary again, so earlier fencing proofs no longer hold. */
    private static PrimaryRecord withNextEpoch(PrimaryRecord record) {
        return record.with(PrimaryLeasePolicy.inNewEpoch(record.primaryState()))
                .with(record.activeFailover()
                        .map(activeFailover ->
                                activeFailover.withCatchingUp(Optional.empty()).withAwaitingPoolers(false)))
                .withFencingToken(new FencingToken(
                        record.fencingToken().epoch() + 1, record.fencingToken().step()));
    }

    private static FailoverConditions designatePrimary(FailoverConditions conditions) {
        CandidateSelector selector = new CandidateSelector(conditions);
        Optional<NodeId> proven = selector.provenCandidate();
        NodeId candidate = proven.or(selector::forcedCandidate).orElseThrow();
        PrimaryRecord record = conditions.record().with(new DriftTracker(conditions).statusAtPromotion());
        PrimaryState primaryState = selector.primaryStateFor(candidate);
        SyncQuorum settings;
        SyncQuorum guaranteed;
        if (conditions.isDeclaredAsync() || conditions.usesFenceHook()) {
            settings = SyncQuorum.NONE;
            guaranteed = SyncQuorum.NONE;
        } else if (proven.isPresent() && !conditions.reliesOnLease()) {
            settings = primaryState.guaranteedAfterPromoting(candidate);
            guaranteed = settings;
        } else {
            Set<NodeId> others = new HashSet<>();
            conditions.snapshot().members().forEach(member -> others.add(member.id()));
            others.remove(candidate);
            settings = new SyncQuorum(Math.min(1, others.size()), others);
            // Nothing is guaranteed until enough standbys have caught up with the promoted node.
            guaranteed = SyncQuorum.NONE;
        }
        WalPosition from = conditions.latestReport(candidate).orElseThrow().position();
        FailoverConditions next = conditions.with(record.withFailovers(recentFailovers(conditions))
                .with(primaryState
                        .designatePrimary(
                                candidate,
                                from,
                                settings,
                                guaranteed,
                                record.fencingToken().step() + 1)
                        .withLease(PrimaryLeasePolicy.candidateLease(conditions))));
        // Only the service itself can determine the data loss of a webhook cluster.
        if (conditions.usesFenceHook() || candidate.equals(primaryState.primary())) {
            return next;
        }
        boolean hasAllWal = conditions
                .primaryFinalPosition()
                .filter(end -> !from.flushed().isBefore(end.flushed()))
                .isPresent();
        boolean lossless = proven.isPresent()
                && !conditions.reliesOnLease()
                && (hasAllWal
                        || (record.drift().durabilityRisks().isEmpty()
                                && new DriftTracker(conditions)
                                        .subscriptionRisk()
                                        .isEmpty()));
        return next.with(DataLossTracker.withPendingCheck(next.record(), primaryState.primary(), lossless));
    }

    /** Adds an automatic failover to the flapping window. A retry with another candidate does not count. */
    private static List<Instant> recentFailovers(FailoverConditions conditions) {
        PrimaryRecord record = conditions.record();
        Instant now = conditions.snapshot().now();
        List<Instant> failovers = new ArrayList<>(record.failovers());
        failovers.removeIf(
                at -> !at.plus(conditions.policy().flapping().window()).isAfter(now));
        boolean automatic = record.activeFailover()
                .filter(activeFailover -> activeFailover.kind() == ActiveFailover.Kind.AUTOMATIC_FAILOVER)
                .isPresent();
        if (automatic && record.primaryState().confirmed()) {
            failovers.add(now);
        }
        return failovers;
    }

    private static FailoverConditions confirmPrimary(FailoverConditions conditions) {
        if (conditions.primaryState().confirmed()) {
            return conditions;
        }
        NodeObservation report =
                conditions.freshReportInEpoch(conditions.primary()).orElseThrow();
        PrimaryRecord record = conditions.record();
        return conditions.with(record.with(conditions
                        .primaryState()
                        .confirmed(report.position(), report.wal().forkedAt()))
                .withPendingReinit(
                        nodesPendingReinit(conditions, report.position().timeline())));
    }

    /**
     * Returns the nodes that must be reinitialized. A promoted node takes the next timeline ID that it knows of. If an
     * earlier primary may have taken the same ID, only nodes that have shown in this epoch that they are on an older
     * timeline are safe. Neither PostgreSQL nor pg_rewind can distinguish the others from true followers.
     */
    private static Set<NodeId> nodesPendingReinit(FailoverConditions conditions, int timeline) {
        Set<NodeId> next = new HashSet<>(conditions.record().pendingReinit());
        next.remove(conditions.primary());
        if (timeline <= conditions.primaryState().previousHighestTimeline()
                && conditions.rules().reinitializesAmbiguousTimelines()) {
            for (NodeId node : conditions.otherNodes()) {
                boolean isSafe = conditions
                        .latestReport(node)
                        .filter(conditions::isDetached)
                        .filter(report -> report.position().timeline() < timeline)
                        .isPresent();
                if (!isSafe) {
                    next.add(node);
                }
            }
        }
        return next;
    }

    /** The new epoch supersedes in-flight commands, so a primary that was about to be stopped continues. */
    private static FailoverConditions cancelFailover(FailoverConditions conditions) {
        return abortFailover(conditions.with(withNextEpoch(conditions.record())));
    }

    private static FailoverConditions abortFailover(FailoverConditions conditions) {
        Instant now = conditions.snapshot().now();
        return conditions.with(conditions
                .record()
                .with(withStartTimeoutReset(conditions))
                .withNotBefore(now.plus(conditions.policy().timing().fence())));
    }

    /** In async durability, a starting server was stopped at the latest when its lease expired, and must start over. */
    private static PrimaryState withStartTimeoutReset(FailoverConditions conditions) {
        PrimaryState primaryState = conditions.primaryState();
        return conditions.reliesOnLease()
                ? primaryState.withDownSince(primaryState
                        .downSince()
                        .map(ignored -> conditions.snapshot().now()))
                : primaryState;
    }

    private static FailoverConditions stopAwaitingPoolers(FailoverConditions conditions) {
        PrimaryRecord record = conditions.record();
        return conditions.with(
                record.with(record.activeFailover().map(failover -> failover.withAwaitingPoolers(false))));
    }

    private static FailoverConditions adoptRestoredNode(FailoverConditions conditions) {
        var request = (OperatorRequest.CompleteCutover)
                conditions.snapshot().request().orElseThrow();
        return conditions.with(CutoverPlanner.restoredRecord(conditions, request));
    }

    /** The agents that made the record stale may have been removed, so the stored epoch can be the highest one. */
    private static FailoverConditions adoptFoundPrimary(FailoverConditions conditions) {
        PrimaryRecord found =
                ((OperatorRequest.Adopt) conditions.snapshot().request().orElseThrow()).found();
        long epoch = Math.max(
                found.fencingToken().epoch(), conditions.record().fencingToken().epoch() + 1);
        return conditions.with(found.withFencingToken(
                new FencingToken(epoch, found.fencingToken().step())));
    }

    private static FailoverConditions finishFailover(FailoverConditions conditions) {
        return conditions.with(conditions.record().with(Optional.<ActiveFailover>empty()));
    }
}
