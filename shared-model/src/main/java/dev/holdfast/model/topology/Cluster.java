package dev.holdfast.model.topology;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * A group of interchangeable nodes behind common routes.
 *
 * @param version the revision that last changed the cluster's settings or the declaration of one of its nodes
 */
@RecordBuilder
public record Cluster(ClusterId id, ClusterSettings settings, Revision version) implements ClusterBuilder.With {}
