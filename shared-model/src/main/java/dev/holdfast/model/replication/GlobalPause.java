package dev.holdfast.model.replication;

import dev.holdfast.model.id.Revision;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * Pauses automatic failover in all clusters, including clusters that are declared later.
 *
 * @param version the revision that created the pause
 */
@RecordBuilder
public record GlobalPause(ClusterPrimary.Pause pause, Revision version) implements GlobalPauseBuilder.With {}
