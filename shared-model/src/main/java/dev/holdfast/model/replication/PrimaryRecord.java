package dev.holdfast.model.replication;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The stored failover state of a cluster. Updated by compare-and-set on its {@link #fencingToken()}.
 *
 * @param since when the phase was entered
 * @param blocked why no action is taken; present if and only if the phase is {@code BLOCKED}
 * @param pendingReinit nodes that may be on a different timeline with the same ID as the primary's; they must be cloned
 *     before they count as standbys
 * @param failovers the start times of the most recent automatic failovers, oldest first
 * @param notBefore the earliest time for an automatic failover after one was aborted
 * @param maintenanceTasks pending maintenance tasks for individual nodes
 * @param pendingDataLossChecks former primaries that must return before their data loss can be measured, oldest first
 * @param drift the consequences of changes to the nodes that Holdfast did not make
 * @param failoverSlots the logical replication slots that a promotion must keep, and those that one has lost
 */
@RecordBuilder
public record PrimaryRecord(
        FencingToken fencingToken,
        FailoverPhase phase,
        Instant since,
        PrimaryState primaryState,
        Optional<ActiveFailover> activeFailover,
        Optional<Rejection> blocked,
        Set<NodeId> pendingReinit,
        List<Instant> failovers,
        Instant notBefore,
        MaintenanceTasks maintenanceTasks,
        List<PendingDataLossCheck> pendingDataLossChecks,
        DriftStatus drift,
        FailoverSlots failoverSlots)
        implements PrimaryRecordBuilder.With {

    public PrimaryRecord {
        pendingDataLossChecks = List.copyOf(pendingDataLossChecks);
        failoverSlots = Objects.requireNonNullElse(failoverSlots, FailoverSlots.NONE);
        pendingReinit = Set.copyOf(pendingReinit);
        failovers = List.copyOf(failovers);
        if (blocked.isPresent() != (phase == FailoverPhase.BLOCKED)) {
            throw new IllegalArgumentException(
                    "a blocked reason must be present if and only if the phase is BLOCKED (got " + phase + ", "
                            + blocked + ")");
        }
    }

    /** Returns the record of a cluster whose primary runs with the desired quorum, which is not yet guaranteed. */
    public static PrimaryRecord initial(NodeId primary, int timeline, SyncQuorum desired, Instant now) {
        return new PrimaryRecord(
                new FencingToken(1, 1),
                FailoverPhase.STEADY,
                now,
                new PrimaryState(
                        primary,
                        true,
                        List.of(new PrimaryState.TimelineStart(timeline, Lsn.ZERO)),
                        timeline,
                        timeline,
                        SyncQuorum.NONE,
                        desired,
                        1,
                        Optional.empty(),
                        Optional.empty(),
                        Set.of()),
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                List.of(),
                Instant.EPOCH,
                MaintenanceTasks.NONE,
                List.of(),
                DriftStatus.NONE,
                FailoverSlots.NONE);
    }

    public PrimaryRecord transitionTo(FailoverPhase next, Instant now, Optional<Rejection> reason) {
        return with().phase(next).since(now).blocked(reason).build();
    }

    public PrimaryRecord with(PrimaryState next) {
        return withPrimaryState(next);
    }

    public PrimaryRecord with(Optional<ActiveFailover> next) {
        return withActiveFailover(next);
    }

    public PrimaryRecord with(MaintenanceTasks next) {
        return withMaintenanceTasks(next);
    }

    /** Returns the pending checks in which acknowledged writes may have been lost. */
    public List<PendingDataLossCheck> possibleDataLosses() {
        return pendingDataLossChecks.stream()
                .filter(loss -> !loss.provenLossless())
                .toList();
    }

    public PrimaryRecord with(DriftStatus next) {
        return withDrift(next);
    }

    /** Returns whether a switchover has yet to pause poolers. Until then, the primary runs and gets new connections. */
    public boolean awaitsPoolers() {
        return phase == FailoverPhase.FENCING
                && activeFailover.flatMap(ActiveFailover::awaitingPoolers).orElse(false);
    }
}
