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
 * @param node node ID
 * @param cluster cluster ID
 * @param status current verdict. {@code UNKNOWN} without a quorum.
 * @param decided last verdict of a quorum, which routing uses while {@code status} is {@code UNKNOWN}
 * @param degraded whether the observers consider the node degraded, which reduces it to a tenth of its traffic share
 * @param incarnation incarnation number. The node must synchronize in its current incarnation before it receives
 *     traffic.
 * @param since time of the last verdict change
 * @param rule human-readable decision rule
 * @param reason human-readable result of applying the rule
 * @param quorum number of observers that must agree
 * @param nextDeadline latest time at which the verdict changes if every further check contradicts it
 * @param dampedUntil time until which a flapping node must pass every check. An upper bound if the responding observer
 *     does not check the node.
 * @param lostDependency cluster in {@code check.dependsOn} that is down. While present, only refused connections count
 *     as failed checks.
 * @param observers opinion and evidence of each observer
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
     * @param observer observer ID
     * @param location location from which the observer runs its checks
     * @param live whether the observer has sent a recent heartbeat
     * @param isolated whether the observer considers itself cut off from the network
     * @param votes whether the observer's opinions count, which requires that it is live and not isolated
     * @param opinion this observer's opinion of the node, if it has one
     * @param since time of the last opinion change
     * @param evidence check that changed the opinion
     * @param lastProbe latest check. Present only for the observer that served this request.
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
