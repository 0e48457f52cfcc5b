package dev.holdfast.benchmarks.hotpath;

import dev.holdfast.benchmarks.routes.ManyClusters;
import dev.holdfast.gateway.activity.NodeRecords;
import dev.holdfast.gateway.balancing.ClusterLoadBalancer;
import dev.holdfast.gateway.balancing.NodeRequest;
import dev.holdfast.gateway.balancing.Tried;
import dev.holdfast.gateway.ejection.Ejections;
import dev.holdfast.gateway.routing.CurrentTable;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Balancing;
import dev.holdfast.model.topology.BalancingPolicy;
import dev.holdfast.model.topology.Cluster;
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

/** The node of a request, out of 20 that are all well, by each policy. */
@State(Scope.Thread)
public class NodeChoice {

    private static final int NODES = 20;

    private final ClusterLoadBalancer inTurn = balancer(BalancingPolicy.WEIGHTED_ROUND_ROBIN);
    private final ClusterLoadBalancer byLoad = balancer(BalancingPolicy.LEAST_REQUEST);
    private final ClusterLoadBalancer byKey = balancer(BalancingPolicy.CONSISTENT_HASH);
    private long user;

    private static ClusterLoadBalancer balancer(BalancingPolicy policy) {
        ClusterState.Members whole = new ManyClusters(1, 80).cluster(0);
        Cluster cluster = new Cluster(
                whole.cluster().id(),
                whole.cluster()
                        .settings()
                        .change()
                        .balancing(new Balancing(policy, Optional.empty(), 50))
                        .build(),
                Revision.NONE);
        ClusterState.Members members =
                new ClusterState.Members(cluster, whole.nodes().subList(0, NODES), whole.health(), Optional.empty());
        CurrentTable table = new CurrentTable();
        table.update(new ClusterState(new Revision(1), List.of(), Map.of(cluster.id(), members)));
        Ejections ejections = new Ejections(Clock.systemUTC(), System::nanoTime);
        NodeRecords nodes = new NodeRecords(table, ejections, node -> 0);
        return new ClusterLoadBalancer(
                cluster.id(),
                new ClusterLoadBalancer.Surroundings(
                        table,
                        ejections,
                        nodes::of,
                        ThreadLocalRandom::current,
                        System::nanoTime,
                        Optional.empty(),
                        List::of));
    }

    @Benchmark
    public @Nullable Response<ServiceInstance> weightedRoundRobin() {
        return choose(inTurn);
    }

    @Benchmark
    public @Nullable Response<ServiceInstance> leastRequest() {
        return choose(byLoad);
    }

    @Benchmark
    public @Nullable Response<ServiceInstance> consistentHash() {
        return choose(byKey);
    }

    private @Nullable Response<ServiceInstance> choose(ClusterLoadBalancer balancer) {
        user++;
        return balancer.choose(
                        new DefaultRequest<>(new NodeRequest(user, Tried.NONE, Map.of(), null, true, null, null)))
                .block();
    }
}
