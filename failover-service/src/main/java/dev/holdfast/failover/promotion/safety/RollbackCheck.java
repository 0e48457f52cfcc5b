package dev.holdfast.failover.promotion.safety;

import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.NodeProblem;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.DriftStatus.Rollback;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Keeps a primary from running on a data directory that was rolled back, for example to a disk snapshot.
 *
 * <p>A primary sends only WAL that it has flushed, so no standby can be ahead of it on its own timeline. This must be
 * checked before the primary starts: a standby that is ahead within the same WAL segment would connect and overwrite
 * its own copy of that segment. A standby that was not running then makes the comparison itself before it connects.
 */
public record RollbackCheck(FailoverConditions conditions) {

    /** Multiplies the start timeout for a standby in recovery, without which the primary could not admit clients. */
    private static final int RECOVERY_TIMEOUT_FACTOR = 10;

    /**
     * Returns whether the primary must stay down until more standbys have reported their WAL positions. It waits for
     * every standby that is starting, because any of them may be the only one that is ahead. It waits for an unreachable
     * standby only if it could not admit clients without it.
     */
    public boolean mustWait() {
        if (conditions.isDeclaredAsync()) {
            return false;
        }
        List<NodeObservation> reports = standbys().stream()
                .flatMap(node -> conditions.freshReport(node).stream())
                .toList();
        long known = reports.stream()
                .filter(report -> report.postgres() == ServerState.RUNNING)
                .count();
        boolean lacksQuorum = known < conditions.primaryState().guaranteed().required();
        // After a canceled switchover, the primary stopped on command, and writes should resume at once.
        boolean wasFenced = conditions
                .latestReport(conditions.primary())
                .filter(report -> report.postgres() == ServerState.FENCED)
                .isPresent();
        return lacksQuorum
                ? reports.size() < standbys().size() || reports.stream().anyMatch(report -> isStarting(report, true))
                : !wasFenced && reports.stream().anyMatch(report -> isStarting(report, false));
    }

    /** The wait is limited, because a standby may need the primary first, for example to finish a rewind. */
    private boolean isStarting(NodeObservation report, boolean isNeeded) {
        Duration start = conditions.policy().timing().start();
        Duration limit = switch (report.postgres()) {
            case RUNNING, ABSENT, FENCED -> Duration.ZERO;
            case STOPPED, CRASHED -> start;
            case STARTING, UP -> isNeeded ? start.multipliedBy(RECOVERY_TIMEOUT_FACTOR) : start;
        };
        return report.conditions().positionUnknownFor().compareTo(limit) < 0;
    }

    /**
     * Returns the stored and the reported evidence that the primary started although it was rolled back. Only a
     * synchronous standby counts, because any other node may have joined with data from elsewhere.
     */
    Optional<Rollback> detectedRollback() {
        NodeId primary = conditions.primary();
        Optional<Rollback> stored = conditions
                .record()
                .drift()
                .rollback()
                .filter(known -> known.primary().equals(primary));
        Set<NodeId> ahead = new HashSet<>(stored.map(Rollback::ahead).orElse(Set.of()));
        standbys().stream().filter(this::reportsBeingAhead).forEach(ahead::add);
        ahead.retainAll(conditions.otherNodes());
        ahead.removeAll(conditions.record().pendingReinit());
        if (ahead.isEmpty()) {
            return Optional.empty();
        }
        Set<NodeId> followers = new HashSet<>(stored.map(Rollback::followers).orElse(Set.of()));
        conditions.otherNodes().stream().filter(conditions::isFollowingPrimary).forEach(followers::add);
        conditions
                .freshReport(primary)
                .flatMap(NodeObservation::sender)
                .ifPresent(sender -> followers.addAll(sender.flushed().keySet()));
        followers.retainAll(conditions.otherNodes());
        followers.removeAll(ahead);
        return Optional.of(new Rollback(primary, ahead, followers));
    }

    /** Stores the evidence before a transition starts a new epoch, in which the standbys' reports no longer count. */
    public FailoverConditions withRollbackRecorded() {
        PrimaryRecord record = conditions.record();
        return conditions.rejections().staleRecordRejection().isPresent()
                ? conditions
                : conditions.with(record.with(record.drift().withRollback(detectedRollback())));
    }

    /** Until a standby is repointed in this epoch, it may have compared itself with an earlier primary. */
    private boolean reportsBeingAhead(NodeId node) {
        return conditions
                .freshReportInEpoch(node)
                .filter(report -> report.conditions().has(NodeProblem.Type.AHEAD_OF_PRIMARY)
                        && report.isConsistentStandby()
                        && report.upstream().isEmpty()
                        && report.position().timeline()
                                == conditions.primaryState().timeline())
                .isPresent();
    }

    /** Returns why an operator must choose the new primary: two histories may each have acknowledged writes. */
    Optional<Rejection> conflictingHistoriesRejection() {
        return detectedRollback()
                .filter(rollback -> !rollback.followers().isEmpty() && !conditions.isDataLossAllowed())
                .map(rollback -> new Rejection(
                        Rejection.Code.FORKED_TIMELINE,
                        rollback.describe() + ", while " + new TreeSet<>(rollback.followers())
                                + " may have acknowledged its later writes; fail over with allowDataLoss to the node"
                                + " whose writes to keep"));
    }

    /** Returns the highest position that a synchronous standby has flushed on the primary's timeline, if any. */
    public Optional<WalPosition> minimumPosition() {
        return standbys().stream()
                .flatMap(node -> conditions.freshReport(node).stream())
                .filter(NodeObservation::isConsistentStandby)
                .map(NodeObservation::position)
                .filter(position ->
                        position.timeline() == conditions.primaryState().timeline())
                .max(Comparator.comparing(WalPosition::flushed));
    }

    /**
     * Describes WAL that the quorum confirmed to the primary, but that none of the standbys detached in a failover has. One of
     * them was rolled back, so fencing by quorum proves nothing. Relies on the primary's last report to this controller.
     */
    public Optional<String> missingOnStandbys() {
        SyncQuorum guaranteed = conditions.primaryState().guaranteed();
        List<WalPosition> detached = standbys().stream()
                .map(conditions.detachedPositions()::get)
                .filter(Objects::nonNull)
                .toList();
        if (guaranteed.guaranteesNothing()
                || detached.size() < conditions.rules().requiredDetachCount(guaranteed)) {
            return Optional.empty();
        }
        return conditions
                .latestReport(conditions.primary())
                .flatMap(report -> report.conditions().confirmed())
                .filter(confirmed ->
                        confirmed.timeline() == conditions.primaryState().timeline())
                .map(WalPosition::flushed)
                .filter(confirmed -> detached.stream()
                        .allMatch(position -> position.flushed().isBefore(confirmed)))
                .map(confirmed -> "The standbys confirmed WAL up to LSN " + confirmed
                        + ", but none has it now. A standby may have been rolled back");
    }

    /** The timeline of an unconfirmed primary is unknown, and so is the history of a node that awaits a clone. */
    private List<NodeId> standbys() {
        SyncQuorum guaranteed = conditions.primaryState().confirmed()
                ? conditions.primaryState().guaranteed()
                : SyncQuorum.NONE;
        return conditions.otherNodes().stream()
                .filter(guaranteed.standbys()::contains)
                .filter(node -> !conditions.record().pendingReinit().contains(node))
                .toList();
    }
}
