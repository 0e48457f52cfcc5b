package dev.holdfast.model.postgres;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A node's report on writes that other nodes may lack, and on how long it may continue to accept writes.
 *
 * @param leaseRemaining remaining lease time. Absent if the node needs no lease.
 * @param lastKnownLsn last known end of the cluster's WAL: the node's own if it was the primary, otherwise as last
 *     reported by its upstream. Absent if unknown.
 * @param divergedWal recent ranges of diverged WAL, oldest first
 * @param drift recent changes to the node that Holdfast did not make, oldest first. Covers only the time since the
 *     agent started.
 * @param conditions conditions that affect failover and that health checks do not see
 */
public record DataLossExposure(
        Optional<Duration> leaseRemaining,
        Optional<Lsn> lastKnownLsn,
        List<DivergedWal> divergedWal,
        List<Drift> drift,
        NodeConditions conditions) {

    public static final DataLossExposure NONE = new DataLossExposure(Optional.empty(), Optional.empty(), List.of());

    public DataLossExposure {
        divergedWal = List.copyOf(requireNonNullElse(divergedWal, List.of()));
        drift = List.copyOf(requireNonNullElse(drift, List.of()));
        conditions = requireNonNullElse(conditions, NodeConditions.NONE);
    }

    /** Creates the exposure of a node without drift or conditions. */
    public DataLossExposure(Optional<Duration> lease, Optional<Lsn> lastKnownLsn, List<DivergedWal> divergedWal) {
        this(lease, lastKnownLsn, divergedWal, List.of(), NodeConditions.NONE);
    }
}
