package dev.holdfast.api;

import dev.holdfast.api.replication.PrimaryView;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import java.util.List;
import java.util.Optional;

/**
 * The API representation of a cluster.
 *
 * @param id cluster ID
 * @param declaration declaration, in the form that PUT accepts
 * @param nodes current state of each node
 * @param primary primary state. Absent unless the cluster has a primary.
 * @param version revision of the last change to this resource
 */
public record ClusterView(
        ClusterId id,
        ClusterDeclaration declaration,
        List<NodeView> nodes,
        Optional<PrimaryView> primary,
        Revision version) {}
