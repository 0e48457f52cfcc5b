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
 * @param primary the stored state; empty until the cluster is bootstrapped
 * @param phaseDescription description of the current phase
 * @param verdict the observers' verdict on the primary
 * @param next the steps that would be taken now, each with its reason
 * @param commands the commands that would be sent now
 * @param blockedReason why the primary is not being replaced despite a problem
 * @param automaticFailoverBlockedReason why no automatic failover would start if the primary failed now; empty if one would
 * @param unreachable the error for each node whose agent is unreachable
 * @param nodes the report of each agent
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
