package dev.holdfast.api;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.NodePhase;
import dev.holdfast.model.topology.NodeRole;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The observed state of a node.
 *
 * @param observedVersion the version from which this status was computed; gateways apply it later
 * @param conditions {@code READY}: whether the node is healthy and receives traffic, and otherwise why not
 * @param role the current role in the cluster
 * @param adminState the state that an operator or an operation last set
 * @param phase {@code SYNCHRONIZING} until the node may receive traffic
 * @param health the verdict of the observers
 * @param degraded whether the observers consider the node degraded; gateways then give it 10% of its share
 * @param healthSince when the verdict last changed; absent if there is no verdict
 * @param takesTraffic whether traffic is routed to the node, which follows the last decided verdict even while the
 *     health is {@code UNKNOWN}; a gateway may have ejected it
 */
public record NodeStatus(
        Revision observedVersion,
        List<Condition> conditions,
        NodeRole role,
        AdminState adminState,
        NodePhase phase,
        HealthStatus health,
        boolean degraded,
        Optional<Instant> healthSince,
        boolean takesTraffic) {}
