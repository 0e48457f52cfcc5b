package dev.holdfast.model.replication;

import static java.util.Objects.requireNonNullElse;

import dev.holdfast.model.topology.NodeId;
import java.time.Instant;
import java.util.List;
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
 */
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
        DriftStatus drift) {

    public PrimaryRecord {
        // Absent in JSON written by an older version.
        maintenanceTasks = requireNonNullElse(maintenanceTasks, MaintenanceTasks.NONE);
        pendingDataLossChecks = List.copyOf(requireNonNullElse(pendingDataLossChecks, List.of()));
        drift = requireNonNullElse(drift, DriftStatus.NONE);
        pendingReinit = Set.copyOf(pendingReinit);
        failovers = List.copyOf(failovers);
        if (blocked.isPresent() != (phase == FailoverPhase.BLOCKED)) {
            throw new IllegalArgumentException(
                    "a blocked reason must be present if and only if the phase is BLOCKED (got " + phase + ", "
                            + blocked + ")");
        }
    }

    /** Creates a record without maintenance tasks or pending data loss checks. */
    public PrimaryRecord(
            FencingToken token,
            FailoverPhase phase,
            Instant since,
            PrimaryState primaryState,
            Optional<ActiveFailover> activeFailover,
            Optional<Rejection> blocked,
            Set<NodeId> pendingReinit,
            List<Instant> failovers,
            Instant notBefore) {
        this(
                token,
                phase,
                since,
                primaryState,
                activeFailover,
                blocked,
                pendingReinit,
                failovers,
                notBefore,
                MaintenanceTasks.NONE,
                List.of(),
                DriftStatus.NONE);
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
                        Optional.empty()),
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                List.of(),
                Instant.EPOCH,
                MaintenanceTasks.NONE,
                List.of(),
                DriftStatus.NONE);
    }

    public PrimaryRecord withFencingToken(FencingToken next) {
        return new PrimaryRecord(
                next,
                phase,
                since,
                primaryState,
                activeFailover,
                blocked,
                pendingReinit,
                failovers,
                notBefore,
                maintenanceTasks,
                pendingDataLossChecks,
                drift);
    }

    public PrimaryRecord transitionTo(FailoverPhase next, Instant now, Optional<Rejection> reason) {
        return new PrimaryRecord(
                fencingToken,
                next,
                now,
                primaryState,
                activeFailover,
                reason,
                pendingReinit,
                failovers,
                notBefore,
                maintenanceTasks,
                pendingDataLossChecks,
                drift);
    }

    public PrimaryRecord with(PrimaryState next) {
        return new PrimaryRecord(
                fencingToken,
                phase,
                since,
                next,
                activeFailover,
                blocked,
                pendingReinit,
                failovers,
                notBefore,
                maintenanceTasks,
                pendingDataLossChecks,
                drift);
    }

    public PrimaryRecord with(Optional<ActiveFailover> next) {
        return new PrimaryRecord(
                fencingToken,
                phase,
                since,
                primaryState,
                next,
                blocked,
                pendingReinit,
                failovers,
                notBefore,
                maintenanceTasks,
                pendingDataLossChecks,
                drift);
    }

    public PrimaryRecord withPendingReinit(Set<NodeId> next) {
        return new PrimaryRecord(
                fencingToken,
                phase,
                since,
                primaryState,
                activeFailover,
                blocked,
                next,
                failovers,
                notBefore,
                maintenanceTasks,
                pendingDataLossChecks,
                drift);
    }

    public PrimaryRecord withFailovers(List<Instant> next) {
        return new PrimaryRecord(
                fencingToken,
                phase,
                since,
                primaryState,
                activeFailover,
                blocked,
                pendingReinit,
                next,
                notBefore,
                maintenanceTasks,
                pendingDataLossChecks,
                drift);
    }

    public PrimaryRecord withNotBefore(Instant next) {
        return new PrimaryRecord(
                fencingToken,
                phase,
                since,
                primaryState,
                activeFailover,
                blocked,
                pendingReinit,
                failovers,
                next,
                maintenanceTasks,
                pendingDataLossChecks,
                drift);
    }

    public PrimaryRecord with(MaintenanceTasks next) {
        return new PrimaryRecord(
                fencingToken,
                phase,
                since,
                primaryState,
                activeFailover,
                blocked,
                pendingReinit,
                failovers,
                notBefore,
                next,
                pendingDataLossChecks,
                drift);
    }

    /** Returns the pending checks in which acknowledged writes may have been lost. */
    public List<PendingDataLossCheck> possibleDataLosses() {
        return pendingDataLossChecks.stream()
                .filter(loss -> !loss.provenLossless())
                .toList();
    }

    public PrimaryRecord withPendingDataLossChecks(List<PendingDataLossCheck> next) {
        return new PrimaryRecord(
                fencingToken,
                phase,
                since,
                primaryState,
                activeFailover,
                blocked,
                pendingReinit,
                failovers,
                notBefore,
                maintenanceTasks,
                next,
                drift);
    }

    public PrimaryRecord with(DriftStatus next) {
        return new PrimaryRecord(
                fencingToken,
                phase,
                since,
                primaryState,
                activeFailover,
                blocked,
                pendingReinit,
                failovers,
                notBefore,
                maintenanceTasks,
                pendingDataLossChecks,
                next);
    }
}
