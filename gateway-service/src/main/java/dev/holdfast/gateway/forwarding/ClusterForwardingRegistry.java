package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.balancing.ClusterLoadBalancer;
import dev.holdfast.gateway.balancing.ClusterLoadBalancer.BalancerContext;
import dev.holdfast.gateway.balancing.retry.HedgeDelayEstimator;
import dev.holdfast.gateway.balancing.retry.RetryBudget;
import dev.holdfast.gateway.forwarding.overload.AdmissionController;
import dev.holdfast.gateway.routing.RoutedCluster;
import dev.holdfast.gateway.routing.RoutingTable;
import dev.holdfast.model.id.ClusterId;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Holds the load balancer, retry budget, hedge delay and admission controller of each cluster. Thread-safe. */
public final class ClusterForwardingRegistry {

    private final Map<ClusterId, ClusterForwardingState> clusters = new ConcurrentHashMap<>();
    private final BalancerContext context;

    public ClusterForwardingRegistry(BalancerContext context) {
        this.context = context;
    }

    ClusterForwardingState of(ClusterId cluster) {
        ClusterForwardingState existing = clusters.get(cluster);
        return existing != null ? existing : clusters.computeIfAbsent(cluster, this::create);
    }

    private ClusterForwardingState create(ClusterId cluster) {
        return new ClusterForwardingState(
                new ClusterLoadBalancer(cluster, context),
                new RetryBudget(context.nanoClock()),
                new HedgeDelayEstimator(),
                new AdmissionController(),
                new ConcurrentHashMap<>());
    }

    /** Returns whether so few of the cluster's nodes are available that their health checks are ignored. */
    public boolean isInPanic(ClusterId cluster) {
        return context.table().get().cluster(cluster) != null
                && of(cluster).balancer().isInPanic();
    }

    /** Removes the state of deleted clusters and routes. */
    public void onTableChanged(RoutingTable now) {
        clusters.keySet().removeIf(cluster -> now.cluster(cluster) == null);
        clusters.forEach((id, state) -> {
            RoutedCluster cluster = now.cluster(id);
            state.stallDetectors()
                    .keySet()
                    .removeIf(labels -> cluster != null
                            && !labels.isEmpty()
                            && cluster.settings().routes().stream()
                                    .noneMatch(route -> route.nodes().equals(labels)));
        });
    }
}
