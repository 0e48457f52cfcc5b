package dev.holdfast.failover.primary.api;

import dev.holdfast.api.agent.AgentReport;
import dev.holdfast.api.replication.PrimaryView;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.Rejection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What Holdfast would do about a cluster's primary now, and why.
 *
 * @param primary stored primary state. Absent before bootstrap.
 * @param phaseDescription guarantee that holds in the current phase
 * @param verdict observers' verdict on the primary
 * @param next transitions that would happen now, with reasons
 * @param commands commands that would be sent now
 * @param blockedReason reason that the primary is not being replaced despite a fault
 * @param automaticFailoverBlockedReason reason that automatic failover would not start if the primary failed now.
 *     Absent if it would.
 * @param unreachable error for each unreachable agent, by node ID
 * @param nodes report of each agent, by node ID
 */
public record ExplanationView(
        Optional<PrimaryView> primary,
        String phaseDescription,
        HealthStatus verdict,
        List<String> next,
        List<String> commands,
        Optional<Rejection> blockedReason,
        Optional<Rejection> automaticFailoverBlockedReason,
        Map<NodeId, String> unreachable,
        Map<NodeId, AgentReport> nodes) {}
