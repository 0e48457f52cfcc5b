package dev.holdfast.region.matrix;

import dev.holdfast.api.RegionMatrixView;
import dev.holdfast.api.replication.ReplicationApi;
import dev.holdfast.api.replication.ReplicationView;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.client.ServiceReplicas;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.region.load.RegionTraffic;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/** Builds the region matrix from the reports of gateways, observers and agents. */
@Component
final class RegionMatrixService {

    private static final Logger log = LoggerFactory.getLogger(RegionMatrixService.class);

    private final ClusterStateStore store;
    private final Supplier<ClusterState> state;
    private final RegionTraffic traffic;
    private final ServiceReplicas<ReplicationApi> failover;

    /** @param state supplies the replicated cluster state, which can be slightly stale */
    RegionMatrixService(
            ClusterStateStore store,
            Supplier<ClusterState> state,
            RegionTraffic traffic,
            ServiceReplicas<ReplicationApi> failover) {
        this.store = store;
        this.state = state;
        this.traffic = traffic;
        this.failover = failover;
    }

    RegionMatrixView currentMatrix() {
        ClusterState current = state.get();
        return new RegionMatrixView(
                traffic.links(),
                store.read(view -> reachability(current, view.observers(), view.opinionsOnSuspectNodes())),
                queryReplication(current));
    }

    /**
     * Counts, for each observer and region, the nodes that the observer reports as DOWN.
     *
     * @param opinions the opinions on every node that at least one observer reports as DOWN
     */
    static List<RegionMatrixView.Reachability> reachability(
            ClusterState state, List<Observer> observers, List<NodeOpinion> opinions) {
        Map<NodeId, RegionId> regions = state.clusters().values().stream()
                .flatMap(cluster -> cluster.nodes().stream())
                .collect(Collectors.toMap(Node::id, Node::region));
        Map<RegionId, Long> nodes =
                regions.values().stream().collect(Collectors.groupingBy(region -> region, Collectors.counting()));
        return observers.stream()
                .sorted(Comparator.comparing(Observer::id))
                .flatMap(observer -> state.regions().stream().map(Region::id).map(region -> {
                    long down = opinions.stream()
                            .filter(opinion -> opinion.observer().equals(observer.id())
                                    && opinion.opinion() == Opinion.DOWN
                                    && region.equals(regions.get(opinion.node())))
                            .count();
                    return new RegionMatrixView.Reachability(
                            observer.id(),
                            observer.location(),
                            observer.canVote(),
                            region,
                            Math.toIntExact(nodes.getOrDefault(region, 0L)),
                            Math.toIntExact(down));
                }))
                .toList();
    }

    /** Queries the multi-region PostgreSQL clusters sequentially, and omits those for which the query fails. */
    private List<ReplicationView> queryReplication(ClusterState current) {
        return current.clusters().values().stream()
                .filter(cluster -> cluster.cluster().spec().hasAgents())
                .filter(cluster ->
                        cluster.nodes().stream().map(Node::region).distinct().count() > 1)
                .map(cluster -> cluster.cluster().id())
                .sorted()
                .flatMap(cluster -> queryReplication(cluster).stream())
                .toList();
    }

    private Optional<ReplicationView> queryReplication(ClusterId cluster) {
        try {
            return Optional.of(failover.call(api -> api.replication(cluster)));
        } catch (RestClientException e) {
            log.debug("failed to get the replication status of cluster {}: {}", cluster, CallFailures.describe(e));
            return Optional.empty();
        }
    }
}
