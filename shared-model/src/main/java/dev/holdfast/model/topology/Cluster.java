package dev.holdfast.model.topology;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import io.soabase.recordbuilder.core.RecordBuilder;

/**
 * A group of interchangeable nodes behind common routes.
 *
 * @param spec the declaration without the ID and the nodes, which are resources of their own
 * @param version the revision that last changed the cluster's spec or the declaration of one of its nodes
 */
@RecordBuilder
public record Cluster(ClusterId id, ClusterSpec spec, Revision version) implements ClusterBuilder.With {

    public Cluster {
        if (spec.id().isPresent() || !spec.nodes().isEmpty()) {
            throw new IllegalArgumentException("the spec of a stored cluster must have no id and no nodes");
        }
    }
}
