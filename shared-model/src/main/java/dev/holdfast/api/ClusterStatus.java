package dev.holdfast.api;

import dev.holdfast.api.replication.PrimaryView;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.Redundancy;
import java.util.List;
import java.util.Optional;

/**
 * The observed state of a cluster.
 *
 * @param observedVersion the version from which this status was computed; gateways and agents apply it later
 * @param conditions {@code READY}: whether a healthy node receives traffic, which in an active-passive cluster must be
 *     the primary. {@code HEALTHY}: whether every enabled node is healthy. {@code PARAMETERS_APPLIED}: whether the
 *     declared PostgreSQL parameters have taken effect on every node. {@code BACKUPS_APPLIED}: whether each declared
 *     repository receives WAL and has a backup. {@code ROUTES_APPLIED}: whether a node serves the routes, or none is
 *     about to
 * @param redundancy how the cluster survives the loss of a node, which follows from its type and its spares
 * @param nodes all nodes, including those that an application or Kubernetes discovery manages
 * @param primary the primary of an active-passive cluster, once it is known
 */
public record ClusterStatus(
        Revision observedVersion,
        List<Condition> conditions,
        Redundancy redundancy,
        List<NodeView> nodes,
        Optional<PrimaryView> primary) {}
