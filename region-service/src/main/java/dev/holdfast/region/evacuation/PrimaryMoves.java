package dev.holdfast.region.evacuation;

import dev.holdfast.api.PrimariesApi;
import dev.holdfast.client.CallFailures;
import dev.holdfast.client.Replicas;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.client.RestClientException;

/** Asks failover-service to hand primaries over to other regions. Its user never waits for that. */
final class PrimaryMoves {

    private static final Logger log = LoggerFactory.getLogger(PrimaryMoves.class);

    /** Longer than a switchover takes: what was asked for is given time. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private final Replicas<PrimariesApi> failover;
    private final Executor calls;
    private final LongSupplier nanoClock;
    private final Map<ClusterId, Long> asked = new ConcurrentHashMap<>();
    private final Map<ClusterId, Integer> tries = new ConcurrentHashMap<>();

    PrimaryMoves(Replicas<PrimariesApi> failover, Executor calls, LongSupplier nanoClock) {
        this.failover = failover;
        this.calls = calls;
        this.nanoClock = nanoClock;
    }

    /** Those who could be primary outside of the region, the preferred ones first. */
    static List<NodeId> candidates(ClusterState.Members members, RegionId leaving) {
        return members.nodes().stream()
                .filter(node -> !node.region().equals(leaving) && !members.isOff(node))
                .filter(node -> node.adminState() == AdminState.ENABLED
                        && !node.failover().nofailover())
                .filter(node ->
                        members.healthOf(node.id()).filter(NodeHealth::routable).isPresent())
                .sorted(Comparator.comparingInt((Node node) -> node.failover().priority())
                        .reversed()
                        .thenComparing(Node::id))
                .map(Node::id)
                .toList();
    }

    /** Asks for one of the candidates, another one each time, unless it was asked a moment ago. */
    void ask(ClusterId cluster, List<NodeId> candidates, String reason) {
        long now = nanoClock.getAsLong();
        Long before = asked.get(cluster);
        if (candidates.isEmpty() || (before != null && now - before < PATIENCE.toNanos())) {
            return;
        }
        asked.put(cluster, now);
        NodeId target = candidates.get((tries.merge(cluster, 1, Integer::sum) - 1) % candidates.size());
        calls.execute(() -> {
            try {
                failover.call(api -> api.switchover(cluster, new PrimariesApi.SwitchoverOrder(target, reason)));
                log.info("the primary of {} is handed over to {}: {}", cluster, target, reason);
            } catch (RestClientException e) {
                log.warn("the primary of {} can't be handed over to {} now: {}", cluster, target, CallFailures.told(e));
            }
        });
    }
}
