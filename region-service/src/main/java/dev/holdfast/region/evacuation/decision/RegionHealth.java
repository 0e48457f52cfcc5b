package dev.holdfast.region.evacuation.decision;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.region.load.TrafficRates;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The health of a region, derived from node verdicts and from the opinions of observers in other regions.
 *
 * @param nodes the number of nodes that are expected to serve
 * @param down how many of those nodes are down
 * @param failure empty while the region is healthy
 * @param responseRates the response rates of this region and of the others
 */
public record RegionHealth(
        RegionId region, int nodes, int down, Optional<Failure> failure, RegionResponseRates responseRates) {

    /** A single down node is a cluster problem, however small the region is. */
    private static final int MIN_DOWN_NODES = 2;

    /**
     * The reason why a region counts as failed.
     *
     * @param since when the failure started; empty if it is inferred from the current error rate
     */
    public record Failure(String reason, Optional<Instant> since) {}

    /**
     * The observations about all regions.
     *
     * @param opinions the opinions on every node that at least one observer reports as DOWN
     */
    public record Evidence(
            ClusterState state, List<Observer> observers, List<NodeOpinion> opinions, TrafficRates traffic) {}

    /**
     * The thresholds at which a region counts as failed.
     *
     * @param downPercent percentage of nodes that are down
     * @param errorPercent percentage of error responses; applies only if other regions do better
     */
    public record Thresholds(int downPercent, int errorPercent) {}

    public boolean isHealthy() {
        return failure.isEmpty();
    }

    /** Returns whether the region is healthy and has at least one node that is up. */
    public boolean canServe() {
        return isHealthy() && nodes > down;
    }

    public static RegionHealth of(RegionId region, Evidence evidence, Thresholds thresholds) {
        RemoteObservers observers = new RemoteObservers(region, evidence);
        List<Node> nodes = evidence.state().clusters().values().stream()
                .flatMap(cluster -> cluster.nodes().stream().filter(node -> isExpectedToServe(cluster, node)))
                .filter(node -> node.region().equals(region))
                .toList();
        List<Instant> down = nodes.stream()
                .flatMap(node -> downSince(node, evidence.state(), observers).stream())
                .sorted()
                .toList();
        int downThreshold = Math.max(MIN_DOWN_NODES, Math.ceilDiv(nodes.size() * thresholds.downPercent(), 100));
        RegionResponseRates responseRates = RegionResponseRates.of(region, evidence.state(), evidence.traffic());
        Optional<Failure> failure = down.size() >= downThreshold && observers.hasQuorum()
                ? Optional.of(new Failure(
                        "%d of its %d nodes are down".formatted(down.size(), nodes.size()),
                        Optional.of(down.get(downThreshold - 1))))
                : errorRateFailure(responseRates, thresholds);
        return new RegionHealth(region, nodes.size(), down.size(), failure, responseRates);
    }

    /** A node that is still starting and has never synchronized does not count as lost. */
    static boolean isExpectedToServe(ClusterSnapshot cluster, Node node) {
        return node.adminState() == AdminState.ENABLED
                && node.synchronizedIn().isPresent()
                && !cluster.isInactiveSpare(node);
    }

    private static Optional<Instant> downSince(Node node, ClusterState state, RemoteObservers observers) {
        return Optional.ofNullable(state.clusters().get(node.cluster()))
                .flatMap(cluster -> cluster.healthOf(node.id()))
                .filter(health ->
                        health.decided().filter(HealthStatus.UNHEALTHY::equals).isPresent())
                .map(NodeHealth::since)
                .or(() -> observers.majorityDownSince(node.id()));
    }

    private static Optional<Failure> errorRateFailure(RegionResponseRates responseRates, Thresholds thresholds) {
        // Errors that occur everywhere are not caused by this region, and no other region would do better.
        boolean failed = responseRates.hasEnoughTraffic()
                && responseRates.own().errorPercent() >= thresholds.errorPercent()
                && responseRates.others().errorPercent() < thresholds.errorPercent() / 2.0;
        return failed
                ? Optional.of(new Failure(
                        "at least %d%% of its responses are errors".formatted(thresholds.errorPercent()),
                        Optional.empty()))
                : Optional.empty();
    }

    /** The observers that monitor a region from other regions. */
    private static final class RemoteObservers {

        private final Set<ObserverId> voting;
        private final int declared;
        private final Map<NodeId, List<NodeOpinion>> opinions;

        RemoteObservers(RegionId region, Evidence evidence) {
            this.voting = evidence.observers().stream()
                    .filter(observer -> observer.canVote() && !isIn(region, observer))
                    .map(Observer::id)
                    .collect(Collectors.toSet());
            this.declared = evidence.observers().stream()
                    .filter(Observer::live)
                    .mapToInt(Observer::declaredObservers)
                    .max()
                    .orElse(Integer.MAX_VALUE);
            this.opinions = evidence.opinions().stream()
                    .filter(opinion -> voting.contains(opinion.observer()))
                    .collect(Collectors.groupingBy(NodeOpinion::node));
        }

        /** Locations have the form {@code eu/zone-a}. */
        private static boolean isIn(RegionId region, Observer observer) {
            return observer.location().equals(region.value())
                    || observer.location().startsWith(region.value() + "/");
        }

        /** A majority of all observers must be outside the region; otherwise they might be the partitioned side. */
        boolean hasQuorum() {
            return 2 * voting.size() > declared;
        }

        /** Returns when a majority of the node's observers first reported it as DOWN, if they have. */
        Optional<Instant> majorityDownSince(NodeId node) {
            List<NodeOpinion> known = opinions.getOrDefault(node, List.of());
            List<Instant> down = known.stream()
                    .filter(opinion -> opinion.opinion() == Opinion.DOWN)
                    .map(NodeOpinion::since)
                    .sorted()
                    .toList();
            return 2 * down.size() > known.size() ? Optional.of(down.get(known.size() / 2)) : Optional.empty();
        }
    }
}
