package dev.holdfast.region.matrix;

import dev.holdfast.api.RegionMatrixView;
import dev.holdfast.api.ReplicationApi;
import dev.holdfast.api.ReplicationView;
import dev.holdfast.client.CallFailures;
import dev.holdfast.client.Replicas;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.Region;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.load.TrafficDesk;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.web.client.RestClientException;

/** Puts together what gateways, observers and agents say of regions. */
final class RegionMatrix {

    private static final Logger log = LoggerFactory.getLogger(RegionMatrix.class);

    private final ClusterStateStore store;
    private final Supplier<ClusterState> state;
    private final TrafficDesk traffic;
    private final Replicas<ReplicationApi> failover;

    /** @param state a copy of the store's, which may be a moment old */
    RegionMatrix(
            ClusterStateStore store,
            Supplier<ClusterState> state,
            TrafficDesk traffic,
            Replicas<ReplicationApi> failover) {
        this.store = store;
        this.state = state;
        this.traffic = traffic;
        this.failover = failover;
    }

    RegionMatrixView look() {
        ClusterState known = state.get();
        return new RegionMatrixView(
                traffic.links(),
                store.read(view -> sights(known, view.observers(), view.opinionsOnDoubtful())),
                replication(known));
    }

    /** @param opinions on every node that some observer holds DOWN */
    static List<RegionMatrixView.Sight> sights(
            ClusterState state, List<Observer> observers, List<NodeOpinion> opinions) {
        Map<NodeId, RegionId> regions = state.clusters().values().stream()
                .flatMap(members -> members.nodes().stream())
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
                    return new RegionMatrixView.Sight(
                            observer.id(),
                            observer.location(),
                            observer.votes(),
                            region,
                            Math.toIntExact(nodes.getOrDefault(region, 0L)),
                            Math.toIntExact(down));
                }))
                .toList();
    }

    /** One database after the other is asked about; those that can't tell are left out. */
    private List<ReplicationView> replication(ClusterState known) {
        return known.clusters().values().stream()
                .filter(members -> members.cluster().settings().postgresql().isPresent())
                .filter(members ->
                        members.nodes().stream().map(Node::region).distinct().count() > 1)
                .map(members -> members.cluster().id())
                .sorted()
                .flatMap(cluster -> replication(cluster).stream())
                .toList();
    }

    private Optional<ReplicationView> replication(ClusterId cluster) {
        try {
            return Optional.of(failover.call(api -> api.replication(cluster)));
        } catch (RestClientException e) {
            log.debug("the replication of {} can't be told: {}", cluster, CallFailures.told(e));
            return Optional.empty();
        }
    }
}
