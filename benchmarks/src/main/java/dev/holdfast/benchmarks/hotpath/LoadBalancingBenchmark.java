package dev.holdfast.benchmarks.hotpath;

import dev.holdfast.benchmarks.routes.SyntheticClusters;
import dev.holdfast.gateway.activity.NodeStatsRegistry;
import dev.holdfast.gateway.balancing.AttemptedNodes;
import dev.holdfast.gateway.balancing.ClusterLoadBalancer;
import dev.holdfast.gateway.balancing.NodeRequest;
import dev.holdfast.gateway.ejection.OutlierDetector;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.traffic.Balancing;
import dev.holdfast.model.traffic.BalancingPolicy;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.Response;

/** Measures choosing one of 20 healthy nodes with each load balancing policy. */
@State(Scope.Thread)
public class LoadBalancingBenchmark {

    private static final int NODES = 20;

    private final ClusterLoadBalancer roundRobinBalancer = balancer(BalancingPolicy.WEIGHTED_ROUND_ROBIN);
    private final ClusterLoadBalancer leastRequestBalancer = balancer(BalancingPolicy.LEAST_REQUEST);
    private final ClusterLoadBalancer consistentHashBalancer = balancer(BalancingPolicy.CONSISTENT_HASH);
    private long hashKey;

    private static ClusterLoadBalancer balancer(BalancingPolicy policy) {
        ClusterState.ClusterSnapshot fullCluster = new SyntheticClusters(1, 80).cluster(0);
        Cluster cluster = new Cluster(
                fullCluster.cluster().id(),
                fullCluster.cluster().settings().toBuilder()
                        .balancing(new Balancing(policy, Optional.empty(), 50))
                        .build(),
                Revision.NONE);
        ClusterState.ClusterSnapshot clusterSnapshot = new ClusterState.ClusterSnapshot(
                cluster, fullCluster.nodes().subList(0, NODES), fullCluster.health(), Optional.empty());
        RoutingTableHolder table = new RoutingTableHolder();
        table.update(new ClusterState(new Revision(1), List.of(), Map.of(cluster.id(), clusterSnapshot)));
        OutlierDetector outlierDetector = new OutlierDetector(Clock.systemUTC(), System::nanoTime);
        NodeStatsRegistry nodes = new NodeStatsRegistry(table, outlierDetector, node -> 0);
        return new ClusterLoadBalancer(
                cluster.id(),
                new ClusterLoadBalancer.BalancerContext(
                        table,
                        outlierDetector,
                        nodes::of,
                        ThreadLocalRandom::current,
                        System::nanoTime,
                        Optional.empty(),
                        List::of));
    }

    @Benchmark
    public @Nullable Response<ServiceInstance> weightedRoundRobin() {
        return choose(roundRobinBalancer);
    }

    @Benchmark
    public @Nullable Response<ServiceInstance> leastRequest() {
        return choose(leastRequestBalancer);
    }

    @Benchmark
    public @Nullable Response<ServiceInstance> consistentHash() {
        return choose(consistentHashBalancer);
    }

    private @Nullable Response<ServiceInstance> choose(ClusterLoadBalancer balancer) {
        hashKey++;
        return balancer.choose(new DefaultRequest<>(
                        new NodeRequest(hashKey, AttemptedNodes.NONE, Map.of(), null, true, null, null)))
                .block();
    }
}
