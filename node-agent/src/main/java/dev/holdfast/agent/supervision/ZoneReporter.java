package dev.holdfast.agent.supervision;

import dev.holdfast.agent.postgres.config.ProblemRegistry;
import dev.holdfast.api.NodeZoneRequest;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.DnsLabel;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.ZoneId;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClientException;
import org.springframework.web.service.annotation.PutExchange;

/**
 * Reports the zone of the node to region-service. Until the zone is accepted, the node has a problem, because failover
 * would rely on a zone that may be wrong. Not thread-safe.
 */
public final class ZoneReporter {

    private static final Logger log = LoggerFactory.getLogger(ZoneReporter.class);

    private static final String TASK = "report its zone";
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(5);

    /** The report is repeated, because the cluster can be declared again or imported from a snapshot. */
    private static final Duration REPEAT_INTERVAL = Duration.ofMinutes(1);

    /** The part of the topology API that is used. */
    public interface TopologyApi {

        /** Moves the node to the zone. Throws {@link RestClientException} on failure. */
        @PutExchange(url = "/api/v1/clusters/{cluster}/nodes/{node}/zone", contentType = "application/json")
        void reportZone(@PathVariable ClusterId cluster, @PathVariable NodeId node, @RequestBody NodeZoneRequest zone);
    }

    private final TopologyApi topology;
    private final ClusterId cluster;
    private final NodeId node;
    private final String zone;
    private final ProblemRegistry problems;
    private boolean accepted;

    /** @param zone the zone as the platform names it; empty if it is unknown */
    public ZoneReporter(TopologyApi topology, ClusterId cluster, NodeId node, String zone, ProblemRegistry problems) {
        this.topology = topology;
        this.cluster = cluster;
        this.node = node;
        this.zone = zone;
        this.problems = problems;
    }

    /** Sends the report once. A failure is recorded as a problem of the node, and is not thrown. */
    public void report() {
        if (!zone.matches(DnsLabel.PATTERN)) {
            problems.recordFailure(
                    TASK,
                    "holdfast.agent.zone.id must be a zone ID (got \"" + zone + "\"). Kubernetes provides it from"
                            + " version 1.35 on; otherwise declare the zone of each node");
            return;
        }
        try {
            topology.reportZone(cluster, node, new NodeZoneRequest(new ZoneId(zone)));
            accepted = true;
            problems.clear(TASK);
        } catch (RestClientException e) {
            if (accepted && !(e instanceof HttpClientErrorException)) {
                // An outage of the control plane does not make the stored zone wrong.
                log.info("Could not confirm zone {}: {}", zone, e.getMessage());
                return;
            }
            accepted = false;
            problems.recordFailure(TASK, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the time until the next report is due. */
    public Duration interval() {
        return accepted ? REPEAT_INTERVAL : RETRY_INTERVAL;
    }
}
