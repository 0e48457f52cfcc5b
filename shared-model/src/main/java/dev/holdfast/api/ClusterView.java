package dev.holdfast.api;

import dev.holdfast.api.replication.PrimaryView;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import java.util.List;
import java.util.Optional;

/**
 * The API representation of a cluster.
 *
 * @param declaration the declaration, in the form that {@code PUT} accepts
 * @param nodes the current state of the nodes
 * @param primary the primary of a PostgreSQL cluster, once it is known
 */
public record ClusterView(
        ClusterId id,
        ClusterDeclaration declaration,
        List<NodeView> nodes,
        Optional<PrimaryView> primary,
        Revision version) {}
