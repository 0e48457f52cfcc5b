package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.AgentReport;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.promotion.model.OperatorRequest.Failover;
import dev.holdfast.failover.promotion.model.OperatorRequest.Switchover;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.ActiveFailover;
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
    NONE("", failoverConditions -> failoverConditions),
    START("increments the epoch", TransitionAction::start),
    RETRY("increments the epoch", TransitionAction::retryFailover),
    DESIGNATE("designates the candidate and transfers the quorum settings to it", TransitionAction::designatePrimary),
    CONFIRM("records the primary's timeline", TransitionAction::confirmPrimary),
    ABORT("delays the next attempt", TransitionAction::abortFailover),
    CANCEL("increments the epoch and delays the next attempt", TransitionAction::cancelFailover),
    FINISH("ends the failover", TransitionAction::finishFailover);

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

    PrimaryRecord apply(FailoverConditions failoverConditions) {
        return change.apply(failoverConditions).record();
    }

    private static FailoverConditions start(FailoverConditions failoverConditions) {
        PrimaryRecord record = failoverConditions.record();
        ActiveFailover activeFailover = failoverConditions
                .snapshot()
                .request()
                .map(request -> manualFailover(failoverConditions, request))
                .orElseGet(() -> automaticFailover(failoverConditions));
        return failoverConditions.with(withNextEpoch(record).with(Optional.of(activeFailover)));
    }

    private static ActiveFailover manualFailover(FailoverConditions failoverConditions, OperatorRequest request) {
        return switch (request) {
            case Failover failover ->
                new ActiveFailover(
                        ActiveFailover.Kind.MANUAL_FAILOVER,
                        failoverConditions.primary(),
                        failoverConditions.snapshot().now(),
                        describeCause(failover.operator(), failover.reason()),
                        failover.target(),
                        failover.allowDataLoss() ? Optional.of(failover.reason()) : Optional.empty(),
                        Optional.empty());
            case Switchover switchover ->
                new ActiveFailover(
                        ActiveFailover.Kind.SWITCHOVER,
                        failoverConditions.primary(),
                        failoverConditions.snapshot().now(),
                        describeCause(switchover.operator(), switchover.reason()),
                        switchover.target(),
                        Optional.empty(),
                        Optional.empty());
            case OperatorRequest.Cancel ignored -> automaticFailover(failoverConditions);
            case OperatorRequest.AcknowledgeFlapping ignored -> automaticFailover(failoverConditions);
            case OperatorRequest.Reinitialize ignored -> automaticFailover(failoverConditions);
            case OperatorRequest.Restart ignored -> automaticFailover(failoverConditions);
            case OperatorRequest.Degrade ignored -> automaticFailover(failoverConditions);
        };
    }

    private static String describeCause(String operator, String reason) {
        return "requested by " + operator + (reason.isBlank() ? "" : ": " + reason);
    }

    private static ActiveFailover automaticFailover(FailoverConditions failoverConditions) {
        return new ActiveFailover(
                ActiveFailover.Kind.AUTOMATIC_FAILOVER,
                failoverConditions.primary(),
                failoverConditions.snapshot().now(),
                describeCause(failoverConditions),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private static String describeCause(FailoverConditions failoverConditions) {
        Optional<Duration> stalled = failoverConditions.writesStalledFor(failoverConditions.primary());
        if (stalled.isPresent()) {
            return "the storage of " + failoverConditions.primary() + " has completed no write for "
                    + stalled.get().toSeconds() + " s";
        }
        if (failoverConditions.isPrimaryCrashed()) {
            return "PostgreSQL exited on " + failoverConditions.primary();
        }
        return failoverConditions.snapshot().verdict() != HealthStatus.UNHEALTHY && failoverConditions.isPrimaryStuck()
                ? "PostgreSQL exceeded its start timeout on " + failoverConditions.primary()
                : "the observers report " + failoverConditions.primary() + " as "
                        + failoverConditions.snapshot().verdict();
    }

    private static FailoverConditions retryFailover(FailoverConditions failoverConditions) {
        PrimaryRecord record = failoverConditions.record();
        return failoverConditions.with(withNextEpoch(record)
                .with(record.activeFailover()
                        .map(activeFailover -> activeFailover.withFailedCandidate(
                                record.primaryState().primary()))));
    }

    /** In a new epoch, standbys may follow the old primary again, so earlier fencing proofs no longer hold. */
    private static PrimaryRecord withNextEpoch(PrimaryRecord record) {
        return record.with(PrimaryLeasePolicy.inNewEpoch(record.primaryState()))
                .with(record.activeFailover().map(activeFailover -> activeFailover.withCatchingUp(Optional.empty())))
                .withFencingToken(new FencingToken(
                        record.fencingToken().epoch() + 1, record.fencingToken().step()));
    }

    private static FailoverConditions designatePrimary(FailoverConditions failoverConditions) {
        CandidateSelector candidateSelector = new CandidateSelector(failoverConditions);
        Optional<NodeId> proven = candidateSelector.provenCandidate();
        NodeId candidate = proven.or(candidateSelector::forcedCandidate).orElseThrow();
        PrimaryRecord record =
                failoverConditions.record().with(new DriftTracker(failoverConditions).statusAtPromotion());
        PrimaryState primaryState = candidateSelector.primaryStateFor(candidate);
        SyncQuorum settings;
        SyncQuorum guaranteed;
        if (failoverConditions.isDeclaredAsync() || failoverConditions.usesFenceHook()) {
            settings = SyncQuorum.NONE;
            guaranteed = SyncQuorum.NONE;
        } else if (proven.isPresent() && !failoverConditions.reliesOnLease()) {
            settings = primaryState.guaranteedAfterPromoting(candidate);
            guaranteed = settings;
        } else {
            Set<NodeId> others = new HashSet<>();
            failoverConditions.snapshot().members().forEach(member -> others.add(member.id()));
            others.remove(candidate);
            settings = new SyncQuorum(Math.min(1, others.size()), others);
            // Nothing is guaranteed until enough standbys have caught up with the promoted node.
            guaranteed = SyncQuorum.NONE;
        }
        WalPosition from =
                failoverConditions.latestReport(candidate).orElseThrow().position();
        FailoverConditions next = failoverConditions.with(record.withFailovers(recentFailovers(failoverConditions))
                .with(primaryState
                        .designatePrimary(
                                candidate,
                                from,
                                settings,
                                guaranteed,
                                record.fencingToken().step() + 1)
                        .withLease(PrimaryLeasePolicy.candidateLease(failoverConditions))));
        // Only the service itself can determine the data loss of a webhook cluster.
        if (failoverConditions.usesFenceHook() || candidate.equals(primaryState.primary())) {
            return next;
        }
        boolean hasAllWal = failoverConditions
                .primaryFinalPosition()
                .filter(end -> !from.flushed().isBefore(end.flushed()))
                .isPresent();
        boolean lossless = proven.isPresent()
                && !failoverConditions.reliesOnLease()
                && (hasAllWal || record.drift().durabilityRisks().isEmpty());
        return next.with(DataLossTracker.withPendingCheck(next.record(), primaryState.primary(), lossless));
    }

    /**
     * Adds this failover to the flapping window if it is automatic. A retry with another candidate is not counted
     * again.
     */
    private static List<Instant> recentFailovers(FailoverConditions failoverConditions) {
        PrimaryRecord record = failoverConditions.record();
        Instant now = failoverConditions.snapshot().now();
        List<Instant> failovers = new ArrayList<>(record.failovers());
        failovers.removeIf(
                at -> !at.plus(failoverConditions.policy().flapping().window()).isAfter(now));
        boolean automatic = record.activeFailover()
                .filter(activeFailover -> activeFailover.kind() == ActiveFailover.Kind.AUTOMATIC_FAILOVER)
                .isPresent();
        if (automatic && record.primaryState().confirmed()) {
            failovers.add(now);
        }
        return failovers;
    }

    private static FailoverConditions confirmPrimary(FailoverConditions failoverConditions) {
        if (failoverConditions.primaryState().confirmed()) {
            return failoverConditions;
        }
        AgentReport report = failoverConditions
                .freshReportInEpoch(failoverConditions.primary())
                .orElseThrow();
        PrimaryRecord record = failoverConditions.record();
        return failoverConditions.with(record.with(failoverConditions
                        .primaryState()
                        .confirmed(report.position(), report.wal().forkedAt()))
                .withPendingReinit(
                        nodesPendingReinit(failoverConditions, report.position().timeline())));
    }

    /**
     * Returns the nodes that must be reinitialized. A promoted node takes the next timeline ID that it knows of. If an
     * earlier primary may have taken the same ID, only nodes that have shown in this epoch that they are on an older
     * timeline are safe. Neither PostgreSQL nor pg_rewind can distinguish the others from true followers.
     */
    private static Set<NodeId> nodesPendingReinit(FailoverConditions failoverConditions, int timeline) {
        Set<NodeId> next = new HashSet<>(failoverConditions.record().pendingReinit());
        next.remove(failoverConditions.primary());
        if (timeline <= failoverConditions.primaryState().previousHighestTimeline()
                && failoverConditions.rules().reinitializesAmbiguousTimelines()) {
            for (NodeId node : failoverConditions.otherNodes()) {
                boolean isSafe = failoverConditions
                        .latestReport(node)
                        .filter(failoverConditions::isDetached)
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
    private static FailoverConditions cancelFailover(FailoverConditions failoverConditions) {
        return abortFailover(failoverConditions.with(withNextEpoch(failoverConditions.record())));
    }

    private static FailoverConditions abortFailover(FailoverConditions failoverConditions) {
        Instant now = failoverConditions.snapshot().now();
        return failoverConditions.with(failoverConditions
                .record()
                .with(withStartTimeoutReset(failoverConditions))
                .withNotBefore(now.plus(failoverConditions.policy().timing().fence())));
    }

    /** In async durability, a starting server was stopped at the latest when its lease expired, and must start over. */
    private static PrimaryState withStartTimeoutReset(FailoverConditions failoverConditions) {
        PrimaryState primaryState = failoverConditions.primaryState();
        return failoverConditions.reliesOnLease()
                ? primaryState.withDownSince(primaryState
                        .downSince()
                        .map(ignored -> failoverConditions.snapshot().now()))
                : primaryState;
    }

    private static FailoverConditions finishFailover(FailoverConditions failoverConditions) {
        return failoverConditions.with(failoverConditions.record().with(Optional.<ActiveFailover>empty()));
    }
}
