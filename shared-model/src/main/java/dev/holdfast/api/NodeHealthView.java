package dev.holdfast.api;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The health verdict on a node and the evidence for it.
 *
 * @param decided the last quorum decision, which routing uses while the status is UNKNOWN
 * @param degraded whether a quorum considers the node degraded; gateways then give it 10% of its share
 * @param rule a description of the rule, such as "2 of 3 observers agree; DOWN after 3 consecutive failures"
 * @param reason the result of evaluating the rule
 * @param quorum the number of observers that must agree
 * @param nextDeadline the latest time at which the verdict changes if every check fails from now on (or succeeds, if
 *     the node is unhealthy)
 * @param dampedUntil the time until which a flapping node must pass every check; an upper bound if the responding
 *     observer does not check the node
 * @param lostDependency an unavailable cluster on which the node's cluster depends; while it is set, only refused
 *     connections count as failed checks
 * @param observers the opinion and evidence of each observer
 */
public record NodeHealthView(
        NodeId node,
        ClusterId cluster,
        HealthStatus status,
        Optional<HealthStatus> decided,
        boolean degraded,
        long incarnation,
        Optional<Instant> since,
        String rule,
        String reason,
        int quorum,
        Optional<Instant> nextDeadline,
        Optional<Instant> dampedUntil,
        Optional<ClusterId> lostDependency,
        List<ObserverEvidence> observers) {

    /**
     * The opinion and evidence of one observer.
     *
     * @param votes whether the opinion counts, which requires a live observer that is not isolated
     * @param since when the opinion last changed
     * @param evidence the check that changed the opinion
     * @param lastProbe the latest check; available only for the responding observer
     */
    public record ObserverEvidence(
            ObserverId observer,
            String location,
            boolean live,
            boolean isolated,
            boolean votes,
            Optional<Opinion> opinion,
            Optional<Instant> since,
            Optional<ProbeResult> evidence,
            Optional<ProbeResult> lastProbe) {}
}
