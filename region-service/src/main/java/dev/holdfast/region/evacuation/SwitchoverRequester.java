package dev.holdfast.region.evacuation;

import dev.holdfast.api.replication.PrimariesApi;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.client.ServiceReplicas;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/** Asks failover-service to switch primaries over to other regions. Never blocks the caller. */
@Component
final class SwitchoverRequester {

    private static final Logger log = LoggerFactory.getLogger(SwitchoverRequester.class);

    /** Longer than a switchover takes, so that the previous request has time to complete. */
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);

    private final ServiceReplicas<PrimariesApi> failover;
    private final Executor executor;
    private final LongSupplier nanoClock;

    private final Map<RegionId, Map<ClusterId, Attempt>> attempts = new ConcurrentHashMap<>();

    /** The last request for a cluster, numbered from zero. */
    private record Attempt(int number, long requestedAtNanos) {}

    SwitchoverRequester(ServiceReplicas<PrimariesApi> failover, Executor executor, LongSupplier nanoClock) {
        this.failover = failover;
        this.executor = executor;
        this.nanoClock = nanoClock;
    }

    /** Returns the eligible candidates outside the region, highest priority first. */
    static List<NodeId> candidates(ClusterSnapshot cluster, RegionId evacuatedRegion) {
        return cluster.nodes().stream()
                .filter(node -> !node.region().equals(evacuatedRegion) && !cluster.isInDisabledRegion(node))
                .filter(node -> node.adminState() == AdminState.ENABLED
                        && !node.failover().nofailover())
                .filter(node ->
                        cluster.healthOf(node.id()).filter(NodeHealth::routable).isPresent())
                .sorted(Comparator.comparingInt((Node node) -> node.failover().priority())
                        .reversed()
                        .thenComparing(Node::id))
                .map(Node::id)
                .toList();
    }

    /** Requests a switchover to the next candidate, unless the last request was within the retry interval. */
    void requestSwitchover(RegionId region, ClusterId cluster, List<NodeId> candidates) {
        long now = nanoClock.getAsLong();
        Map<ClusterId, Attempt> inRegion = attempts.computeIfAbsent(region, _ -> new ConcurrentHashMap<>());
        Attempt before = inRegion.get(cluster);
        if (candidates.isEmpty() || (before != null && now - before.requestedAtNanos() < RETRY_INTERVAL.toNanos())) {
            return;
        }
        int number = before == null ? 0 : before.number() + 1;
        inRegion.put(cluster, new Attempt(number, now));
        String reason = "evacuation of region " + region;
        NodeId target = candidates.get(number % candidates.size());
        executor.execute(() -> {
            try {
                failover.call(api -> api.switchover(cluster, new PrimariesApi.SwitchoverCommand(target, reason)));
                log.info("requested a switchover of cluster {} to {}: {}", cluster, target, reason);
            } catch (RestClientException e) {
                log.warn(
                        "switchover request for cluster {} to {} failed: {}",
                        cluster,
                        target,
                        CallFailures.describe(e));
            }
        });
    }

    /** Discards the request history of an evacuation. */
    void clearAttempts(RegionId region) {
        attempts.remove(region);
    }
}
