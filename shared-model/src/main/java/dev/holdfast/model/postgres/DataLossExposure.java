package dev.holdfast.model.postgres;

import static java.util.Objects.requireNonNullElse;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A node's report on writes that other nodes may lack, and on how long it may continue to accept writes.
 *
 * @param leaseRemaining the remaining lease time, zero if expired; empty if the node needs no lease
 * @param lastKnownLsn the last known end of the cluster's WAL: the node's own if it was the primary, otherwise as last
 *     reported by its upstream; empty if unknown
 * @param divergedWal the most recent diverged WAL ranges that were replaced on this node, oldest first
 * @param drift the most recent drift that the agent has detected since it started, oldest first
 * @param conditions conditions that health checks do not detect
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
