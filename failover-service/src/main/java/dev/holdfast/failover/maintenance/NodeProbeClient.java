package dev.holdfast.failover.maintenance;

import dev.holdfast.api.NodeProbeApi;
import dev.holdfast.failover.maintenance.decision.Action;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.platform.client.ServiceReplicas;
import java.time.Duration;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import org.springframework.web.client.RestClientException;

/** Requests node health checks from any available health-service replica. */
public final class NodeProbeClient {

    private final Function<Duration, ServiceReplicas<NodeProbeApi>> healthService;
    private final ConcurrentMap<Duration, ServiceReplicas<NodeProbeApi>> byCheckTimeout = new ConcurrentHashMap<>();

    public NodeProbeClient(Function<Duration, ServiceReplicas<NodeProbeApi>> healthService) {
        this.healthService = healthService;
    }

    /**
     * Checks the node once.
     *
     * @throws RestClientException if no replica performed the check
     */
    public ProbeResult check(Action.CheckNode action) {
        return byCheckTimeout.computeIfAbsent(action.timeout(), healthService).call(api -> api.probe(action.node()));
    }
}
