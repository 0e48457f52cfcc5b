package dev.holdfast.model.replication;

import dev.holdfast.model.journal.Revision;

/**
 * Pauses automatic failover in all clusters, including clusters that are declared later.
 *
 * @param version the revision that created the pause
 */
public record GlobalPause(ClusterPrimary.Pause pause, Revision version) {

    public GlobalPause withVersion(Revision newVersion) {
        return new GlobalPause(pause, newVersion);
    }
}
