package dev.holdfast.model.replication;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Drift;
import dev.holdfast.model.postgres.WalPosition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The stored consequences of {@link Drift} in a cluster.
 *
 * @param journaled for each node, {@link Drift#detectedAt()} of the last drift that is in the journal
 * @param durabilityRisks reasons why the synchronous quorum may lack acknowledged writes; empty if there are none
 * @param risksEndAt the primary's WAL position after the causes had ended; the risks end when the quorum has flushed it
 */
public record DriftStatus(
        Map<NodeId, Instant> journaled, List<String> durabilityRisks, Optional<WalPosition> risksEndAt) {

    public static final DriftStatus NONE = new DriftStatus(Map.of(), List.of(), Optional.empty());

    public DriftStatus {
        journaled = Map.copyOf(journaled);
        durabilityRisks = List.copyOf(durabilityRisks);
    }
}
