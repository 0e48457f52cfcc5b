package dev.holdfast.failover.promotion;

import dev.holdfast.failover.promotion.model.AgentReport;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.SyncQuorum;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Keeps a primary from starting on a data directory that was rolled back, for example to a disk snapshot.
 *
 * <p>A primary sends only WAL that it has flushed, so no standby can be ahead of it on its own timeline. This must be
 * checked before the primary starts: a standby that is ahead within the same WAL segment would connect and overwrite
 * its own copy of that segment.
 */
record RollbackCheck(FailoverConditions conditions) {

    /**
     * Returns whether the primary must stay down until more standbys have reported their WAL positions. It could not
     * admit clients without them anyway.
     */
    boolean mustWait() {
        List<Optional<AgentReport>> possible = standbys().stream()
                .map(conditions::freshReport)
                .filter(report -> report.map(this::mayReportPosition).orElse(true))
                .toList();
        long known = possible.stream()
                .flatMap(Optional::stream)
                .filter(report -> report.postgres() == AgentReport.Postgres.RUNNING)
                .count();
        return !conditions.isDeclaredAsync()
                && known < Math.min(conditions.primaryState().guaranteed().required(), possible.size());
    }

    /**
     * A standby whose agent has just started gets time to start its server. Any other standby that is not running may
     * need the primary first, for example to finish a rewind, so waiting for it could deadlock.
     */
    private boolean mayReportPosition(AgentReport report) {
        return switch (report.postgres()) {
            case RUNNING -> true;
            case ABSENT, FENCED -> false;
            case STOPPED, CRASHED, STARTING, UP ->
                report.clock().reading().compareTo(conditions.policy().timing().start()) < 0;
        };
    }

    /** Returns the highest position that a synchronous standby has flushed on the primary's timeline, if any. */
    Optional<WalPosition> minimumPosition() {
        return standbys().stream()
                .flatMap(node -> conditions.freshReport(node).stream())
                .filter(AgentReport::isConsistentStandby)
                .map(AgentReport::position)
                .filter(position ->
                        position.timeline() == conditions.primaryState().timeline())
                .max(Comparator.comparing(WalPosition::flushed));
    }

    /**
     * Describes WAL that the quorum confirmed to the primary, but that none of the standbys detached in a failover has. One of
     * them was rolled back, so fencing by quorum proves nothing. Relies on the primary's last report to this controller.
     */
    Optional<String> missingOnStandbys() {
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
