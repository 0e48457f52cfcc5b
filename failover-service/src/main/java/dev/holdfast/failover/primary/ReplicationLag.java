package dev.holdfast.failover.primary;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import java.util.HashMap;
import java.util.Map;

/** Computes the replication lag of standbys. */
public final class ReplicationLag {

    private ReplicationLag() {}

    /**
     * Returns the bytes of the primary's WAL that each standby has not flushed; empty if the primary's LSN is unknown.
     *
     * @param flushed the flush LSN of each node that has reported one
     */
    public static Map<NodeId, Long> bytesByStandby(Map<NodeId, Lsn> flushed, NodeId primary) {
        Map<NodeId, Long> lags = new HashMap<>();
        Lsn primaryLsn = flushed.get(primary);
        if (primaryLsn != null) {
            flushed.forEach((node, lsn) -> lags.put(node, Math.max(0, primaryLsn.bytesAheadOf(lsn))));
            lags.remove(primary);
        }
        return lags;
    }
}
