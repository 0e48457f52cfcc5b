package dev.holdfast.failover.spare;

import dev.holdfast.api.gateway.NodeTrafficView;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.platform.client.TrafficClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Samples the outcomes of the requests to the nodes of one cluster. A gateway that does not respond contributes nothing.
 * Never blocks the caller. Calls must not overlap.
 */
final class RequestMonitor {

    static final Duration INTERVAL = Duration.ofSeconds(2);

    /** One ejection, however long, must not suffice to replace a node that may have recovered meanwhile. */
    private static final int MAX_SAMPLES_PER_EJECTION = 5;

    private final TrafficClient client;
    private final TrafficClient.Poll poll;

    /** The responses since the last sample, by gateway. */
    private final Map<String, List<NodeTrafficView>> received = new ConcurrentHashMap<>();

    private final Map<String, Map<NodeId, NodeTrafficView>> previous = new HashMap<>();
    private Map<NodeId, RequestHistory> histories = Map.of();
    private Map<NodeId, Integer> intervalsOnlyEjected = Map.of();
    private Set<NodeId> routed = Set.of();
    private Instant nextSample = Instant.MIN;

    /** The traffic from one gateway to one node in one interval. */
    private record Traffic(long responses, long errors, boolean ejected) {}

    RequestMonitor(TrafficClient client, ClusterId cluster) {
        this.client = client;
        this.poll = client.newPoll(
                gateway -> gateway.nodes(cluster),
                (address, report) -> report.ifPresent(nodes -> received.put(address, nodes)));
    }

    Map<NodeId, RequestHistory> histories() {
        return histories;
    }

    /** Adds a sample and polls again, at most once per {@link #INTERVAL}. */
    void tick(ClusterSnapshot cluster, Instant now) {
        if (now.isBefore(nextSample)) {
            return;
        }
        nextSample = now.plus(INTERVAL);
        addSamples(cluster, takeTraffic(), now);
        previous.keySet().retainAll(client.gateways());
        poll.start();
    }

    /** Returns the traffic since the previous response of each gateway, without the gateways that had none. */
    private Map<NodeId, List<Traffic>> takeTraffic() {
        Map<NodeId, List<Traffic>> traffic = new HashMap<>();
        for (String address : List.copyOf(received.keySet())) {
            Map<NodeId, NodeTrafficView> before = previous.getOrDefault(address, Map.of());
            Map<NodeId, NodeTrafficView> latest = Objects.requireNonNull(received.remove(address)).stream()
                    .collect(Collectors.toMap(NodeTrafficView::node, Function.identity()));
            previous.put(address, latest);
            latest.forEach((node, view) -> {
                NodeTrafficView start = before.getOrDefault(node, view);
                // The counters start again when a gateway restarts.
                boolean counted = view.responses() > start.responses() && view.errors() >= start.errors();
                if (counted || view.ejected()) {
                    traffic.computeIfAbsent(node, _ -> new ArrayList<>())
                            .add(
                                    counted
                                            ? new Traffic(
                                                    view.responses() - start.responses(),
                                                    view.errors() - start.errors(),
                                                    view.ejected())
                                            : new Traffic(0, 0, true));
                }
            });
        }
        return traffic;
    }

    private void addSamples(ClusterSnapshot cluster, Map<NodeId, List<Traffic>> traffic, Instant now) {
        int failurePercent = cluster.cluster()
                .spec()
                .as(RoutedClusterSpec.class)
                .orElseThrow()
                .ejection()
                .failurePercent();
        Set<NodeId> nowRouted = cluster.nodes().stream()
                .filter(cluster::takesTraffic)
                .map(Node::id)
                .collect(Collectors.toSet());
        Map<NodeId, RequestHistory> updated = new HashMap<>();
        Map<NodeId, Integer> runs = new HashMap<>();
        for (Node node : cluster.nodes()) {
            NodeId id = node.id();
            // What a node did while it was unhealthy or an inactive spare says little about it in service.
            if (routed.contains(id) == nowRouted.contains(id)) {
                RequestHistory history = histories.getOrDefault(id, RequestHistory.EMPTY);
                List<Traffic> byGateway = traffic.get(id);
                boolean onlyEjected = byGateway != null && byGateway.stream().allMatch(each -> each.responses() == 0);
                int run = onlyEjected ? intervalsOnlyEjected.getOrDefault(id, 0) + 1 : 0;
                runs.put(id, run);
                updated.put(
                        id,
                        byGateway == null || run > MAX_SAMPLES_PER_EJECTION
                                ? history
                                : history.with(new RequestHistory.Sample(now, hasFailed(byGateway, failurePercent))));
            }
        }
        routed = nowRouted;
        intervalsOnlyEjected = runs;
        histories = Map.copyOf(updated);
    }

    /** An ejected node has no requests that could fail. An ejection by a minority may be a fault of those gateways. */
    private static boolean hasFailed(List<Traffic> byGateway, int failurePercent) {
        long ejections = byGateway.stream().filter(Traffic::ejected).count();
        long responses = byGateway.stream().mapToLong(Traffic::responses).sum();
        long errors = byGateway.stream().mapToLong(Traffic::errors).sum();
        return failurePercent > 0 && (2 * ejections > byGateway.size() || 100 * errors >= failurePercent * responses);
    }
}
