package dev.holdfast.model.replication;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Drift;
import dev.holdfast.model.postgres.WalPosition;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The stored consequences of {@link Drift} in a cluster.
 *
 * @param journaled for each node, {@link Drift#detectedAt()} of the last drift that is in the journal
 * @param durabilityRisks reasons why the synchronous quorum may lack acknowledged writes; empty if there are none
 * @param risksEndAt the primary's WAL position after the causes had ended; the risks end when the quorum has flushed it
 * @param rollback the evidence that the current primary was rolled back; empty if there is none
 */
@RecordBuilder
public record DriftStatus(
        Map<NodeId, Instant> journaled,
        List<String> durabilityRisks,
        Optional<WalPosition> risksEndAt,
        Optional<Rollback> rollback)
        implements DriftStatusBuilder.With {

    public static final DriftStatus NONE = new DriftStatus(Map.of(), List.of(), Optional.empty(), Optional.empty());

    public DriftStatus {
        journaled = Map.copyOf(journaled);
        durabilityRisks = List.copyOf(durabilityRisks);
    }

    /**
     * A primary that lacks WAL which it had sent to synchronous standbys. It stays fenced until it is replaced.
     *
     * @param ahead the standbys that have that WAL
     * @param followers the standbys that were seen streaming from it, and may have acknowledged new writes
     */
    public record Rollback(NodeId primary, Set<NodeId> ahead, Set<NodeId> followers) {

        public Rollback {
            ahead = Set.copyOf(ahead);
            followers = Set.copyOf(followers);
        }

        /** Returns a phrase for events and reports. */
        public String describe() {
            return primary + " was rolled back, and lacks WAL that it had sent to " + new TreeSet<>(ahead);
        }
    }
}
