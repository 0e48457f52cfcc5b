package dev.holdfast.region.deployment;

import dev.holdfast.api.gateway.NodeTrafficView;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.client.TrafficClient;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;

/** The latest per-node traffic of clusters on all gateways. Never blocks the caller. */
@Component
final class NodeTraffic {

    /** @param reports by gateway; empty for one that did not respond */
    private record Watched(TrafficClient.Poll poll, Map<String, Optional<Map<NodeId, NodeTrafficView>>> reports) {}

    private final TrafficClient client;
    private final Map<ClusterId, Watched> clusters = new ConcurrentHashMap<>();

    NodeTraffic(TrafficClient client) {
        this.client = client;
    }

    /** Polls for these clusters unless a request is in flight, and discards the results for all others. */
    void poll(Collection<ClusterId> wanted) {
        clusters.keySet().retainAll(wanted);
        for (ClusterId cluster : wanted) {
            Watched watched = clusters.computeIfAbsent(cluster, this::watch);
            watched.reports().keySet().retainAll(client.gateways());
            watched.poll().start();
        }
    }

    private Watched watch(ClusterId cluster) {
        Map<String, Optional<Map<NodeId, NodeTrafficView>>> reports = new ConcurrentHashMap<>();
        return new Watched(
                client.newPoll(
                        gateway -> gateway.nodes(cluster).stream()
                                .collect(Collectors.toUnmodifiableMap(NodeTrafficView::node, Function.identity())),
                        reports::put),
                reports);
    }

    private Map<String, Optional<Map<NodeId, NodeTrafficView>>> reportsOf(ClusterId cluster) {
        Watched watched = clusters.get(cluster);
        return watched == null ? Map.of() : watched.reports();
    }

    /** Returns whether the first poll of each gateway has succeeded or failed. */
    boolean hasPolled(ClusterId cluster) {
        return reportsOf(cluster).keySet().containsAll(client.gateways());
    }

    /** Returns the given nodes that every gateway reports as drained. */
    Set<NodeId> drainedNodes(ClusterId cluster, Collection<NodeId> nodes) {
        return client.gateways().isEmpty()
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
        Map<String, Map<NodeId, NodeTrafficView>> reports = trafficByGateway(cluster);
        return client.areGatewaysUnknown() || !reports.keySet().containsAll(client.gateways())
                ? Set.of()
                : confirmedBy(reports.values(), nodes, condition);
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
        Map<String, Map<NodeId, NodeTrafficView>> traffic = new HashMap<>();
        reportsOf(cluster).forEach((gateway, report) -> report.ifPresent(nodes -> traffic.put(gateway, nodes)));
        traffic.keySet().retainAll(client.gateways());
        return traffic;
    }

    /** Returns the gateways whose last poll for the cluster did not succeed. */
    Set<String> silentGateways(ClusterId cluster) {
        Set<String> silent = new HashSet<>(client.gateways());
        silent.removeAll(trafficByGateway(cluster).keySet());
        return silent;
    }
}
