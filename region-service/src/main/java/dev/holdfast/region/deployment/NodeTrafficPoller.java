package dev.holdfast.region.deployment;

import dev.holdfast.api.gateway.GatewayTrafficApi;
import dev.holdfast.api.gateway.NodeTrafficView;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.client.CallFailures;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.client.RestClientException;

/** Polls all gateways for the per-node traffic of clusters and caches the results. Never blocks the caller. */
final class NodeTrafficPoller {

    private static final Logger log = LoggerFactory.getLogger(NodeTrafficPoller.class);

    private final Supplier<Map<String, GatewayTrafficApi>> gateways;
    private final boolean gatewaysExpected;
    private final Executor executor;
    private final Map<PollKey, PollResult> results = new ConcurrentHashMap<>();
    private final Set<PollKey> inFlight = ConcurrentHashMap.newKeySet();

    /**
     * @param gateways supplies the current gateways by address
     * @param gatewaysExpected whether an empty map means that they are unknown; false for an installation without any
     */
    NodeTrafficPoller(Supplier<Map<String, GatewayTrafficApi>> gateways, boolean gatewaysExpected, Executor executor) {
        this.gateways = gateways;
        this.gatewaysExpected = gatewaysExpected;
        this.executor = executor;
    }

    private record PollKey(String gateway, ClusterId cluster) {}

    /** The result of one poll; {@code nodes} is empty if the gateway did not respond. */
    private record PollResult(Map<NodeId, NodeTrafficView> nodes, boolean succeeded) {

        static final PollResult NONE = new PollResult(Map.of(), false);
    }

    /** Polls for these clusters unless a request is in flight, and discards the results for all others. */
    void poll(Collection<ClusterId> clusters) {
        Map<String, GatewayTrafficApi> current = gateways.get();
        results.keySet().removeIf(key -> !clusters.contains(key.cluster()) || !current.containsKey(key.gateway()));
        for (ClusterId cluster : clusters) {
            current.forEach((address, gateway) -> {
                PollKey key = new PollKey(address, cluster);
                if (inFlight.add(key)) {
                    executor.execute(() -> poll(key, gateway));
                }
            });
        }
    }

    private void poll(PollKey key, GatewayTrafficApi gateway) {
        try {
            Map<NodeId, NodeTrafficView> nodes = gateway.nodes(key.cluster()).stream()
                    .collect(Collectors.toUnmodifiableMap(NodeTrafficView::node, Function.identity()));
            results.put(key, new PollResult(nodes, true));
        } catch (RestClientException e) {
            if (!PollResult.NONE.equals(results.put(key, PollResult.NONE))) {
                log.warn(
                        "gateway {} does not report on cluster {}, so its draining instances keep running: {}",
                        key.gateway(),
                        key.cluster(),
                        CallFailures.describe(e));
            }
        } finally {
            inFlight.remove(key);
        }
    }

    /** Returns whether the first poll of each gateway has succeeded or failed. */
    boolean hasPolled(ClusterId cluster) {
        return gateways.get().keySet().stream().allMatch(gateway -> results.containsKey(new PollKey(gateway, cluster)));
    }

    /** Returns the given nodes that every gateway reports as drained. */
    Set<NodeId> drainedNodes(ClusterId cluster, Collection<NodeId> nodes) {
        return gateways.get().isEmpty()
                ? Set.of()
                : confirmedByAll(cluster, nodes, node -> !node.takesTraffic() && node.inFlight() == 0);
    }

    /** Returns the given nodes to which no gateway sends new requests, as each of them has confirmed. */
    Set<NodeId> unroutedNodes(ClusterId cluster, Collection<NodeId> nodes) {
        return confirmedByAll(cluster, nodes, node -> !node.takesTraffic());
    }

    /** Returns the given nodes to which no responding gateway sends new requests; none unless a gateway responds. */
    Set<NodeId> unroutedByRespondingGateways(ClusterId cluster, Collection<NodeId> nodes) {
        Collection<Map<NodeId, NodeTrafficView>> reports =
                trafficByGateway(cluster).values();
        return reports.isEmpty() ? Set.of() : confirmedBy(reports, nodes, node -> !node.takesTraffic());
    }

    private Set<NodeId> confirmedByAll(
            ClusterId cluster, Collection<NodeId> nodes, Predicate<NodeTrafficView> condition) {
        List<PollResult> all = gateways.get().keySet().stream()
                .map(gateway -> resultFor(gateway, cluster))
                .toList();
        if ((all.isEmpty() && gatewaysExpected) || !all.stream().allMatch(PollResult::succeeded)) {
            return Set.of();
        }
        return confirmedBy(all.stream().map(PollResult::nodes).toList(), nodes, condition);
    }

    /** A gateway that responds without the node confirms any condition. */
    private static Set<NodeId> confirmedBy(
            Collection<Map<NodeId, NodeTrafficView>> reports,
            Collection<NodeId> nodes,
            Predicate<NodeTrafficView> condition) {
        return nodes.stream()
                .filter(node -> reports.stream()
                        .flatMap(report -> Stream.ofNullable(report.get(node)))
                        .allMatch(condition))
                .collect(Collectors.toSet());
    }

    /** Returns the traffic counters of the nodes of the cluster by gateway. Omits gateways that did not respond. */
    Map<String, Map<NodeId, NodeTrafficView>> trafficByGateway(ClusterId cluster) {
        return gateways.get().keySet().stream()
                .filter(gateway -> resultFor(gateway, cluster).succeeded())
                .collect(Collectors.toUnmodifiableMap(
                        Function.identity(),
                        gateway -> resultFor(gateway, cluster).nodes()));
    }

    /** Returns the gateways whose last poll for the cluster did not succeed. */
    Set<String> silentGateways(ClusterId cluster) {
        return gateways.get().keySet().stream()
                .filter(gateway -> !resultFor(gateway, cluster).succeeded())
                .collect(Collectors.toSet());
    }

    private PollResult resultFor(String gateway, ClusterId cluster) {
        return results.getOrDefault(new PollKey(gateway, cluster), PollResult.NONE);
    }
}
