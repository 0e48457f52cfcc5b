package dev.holdfast.region.evacuation.decision;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.region.load.ResponseRate;
import dev.holdfast.region.load.TrafficRates;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The health of a region, derived from node verdicts and from the opinions of observers in other regions.
 *
 * <p>A region fails only if its totals and enough of its clusters show the failure. The totals alone can be dominated
 * by one large cluster, which {@link ClusterFailoverDecider} handles instead.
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

    /** Unless the region hosts no other, a single failing cluster says nothing about the region. */
    private static final int MIN_FAILING_CLUSTERS = 2;

    /** Below this request rate, a few coincidental errors would make a cluster count toward a region failure. */
    private static final double MIN_CLUSTER_REQUESTS_PER_SECOND = 1;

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
     * @param downPercent percentage of nodes that are down, and of clusters that fail
     * @param errorPercent percentage of error responses; applies only if other regions do better
     */
    public record Thresholds(int downPercent, int errorPercent) {

        /** Returns how many of {@code total} nodes or clusters reach {@code downPercent}. */
        int downCount(int total) {
            return Math.ceilDiv(total * downPercent, 100);
        }

        boolean isFailing(ResponseRate rate) {
            return rate.errorPercent() >= errorPercent;
        }

        /** Returns whether the error rate is clearly below the threshold, which includes having no responses. */
        boolean isAcceptable(ResponseRate rate) {
            return rate.errorPercent() < errorPercent / 2.0;
        }
    }

    public boolean isHealthy() {
        return failure.isEmpty();
    }

    /** Returns whether the region is healthy and has at least one node that is up. */
    public boolean canServe() {
        return isHealthy() && nodes > down;
    }

    public static RegionHealth of(RegionId region, Evidence evidence, Thresholds thresholds) {
        RemoteObservers observers = new RemoteObservers(region, evidence);
        List<ClusterInRegion> clusters = evidence.state().clusters().values().stream()
                .map(cluster -> ClusterInRegion.of(cluster, region, observers))
                .filter(cluster -> cluster.nodes() > 0)
                .toList();
        int nodes = clusters.stream().mapToInt(ClusterInRegion::nodes).sum();
        List<Instant> down = clusters.stream()
                .flatMap(cluster -> cluster.down().stream())
                .sorted()
                .toList();
        RegionResponseRates responseRates = RegionResponseRates.of(region, evidence.state(), evidence.traffic());
        Optional<Failure> failure = Optional.empty();
        if (observers.hasQuorum()) {
            failure = reachedAt(down, Math.max(MIN_DOWN_NODES, thresholds.downCount(nodes)))
                    .flatMap(nodesSince -> clustersDownSince(region, clusters, evidence, thresholds)
                            .map(clustersSince -> clustersSince.isAfter(nodesSince) ? clustersSince : nodesSince))
                    .map(since -> new Failure(
                            "%d of its %d nodes are down".formatted(down.size(), nodes), Optional.of(since)));
        }
        if (failure.isEmpty() && haveClustersErrors(region, clusters, evidence.traffic(), thresholds)) {
            failure = errorRateFailure(responseRates, thresholds);
        }
        return new RegionHealth(region, nodes, down.size(), failure, responseRates);
    }

    /**
     * The part of a cluster that is in the region.
     *
     * @param nodes the number of nodes that are expected to serve
     * @param down since when each down node has been down, in ascending order
     */
    private record ClusterInRegion(ClusterId id, int nodes, List<Instant> down) {

        static ClusterInRegion of(ClusterSnapshot cluster, RegionId region, RemoteObservers observers) {
            List<Node> nodes = cluster.nodes().stream()
                    .filter(node -> node.region().equals(region) && isExpectedToServe(cluster, node))
                    .toList();
            return new ClusterInRegion(
                    cluster.cluster().id(),
                    nodes.size(),
                    nodes.stream()
                            .flatMap(node -> downSince(node, cluster, observers).stream())
                            .sorted()
                            .toList());
        }
    }

    /** Returns when the number of ascending {@code times} reached {@code count}, if it has. */
    static Optional<Instant> reachedAt(List<Instant> times, int count) {
        return count > 0 && times.size() >= count ? Optional.of(times.get(count - 1)) : Optional.empty();
    }

    /** Returns how many of a region's clusters must fail for the region to fail. */
    private static int clusterThreshold(int clusters, Thresholds thresholds) {
        return Math.min(clusters, Math.max(MIN_FAILING_CLUSTERS, thresholds.downCount(clusters)));
    }

    /** Returns since when enough clusters have had enough nodes down, if they have. */
    private static Optional<Instant> clustersDownSince(
            RegionId region, List<ClusterInRegion> clusters, Evidence evidence, Thresholds thresholds) {
        boolean hasLiveObserver = evidence.observers().stream()
                .anyMatch(observer -> observer.live() && RemoteObservers.isIn(region, observer));
        List<Instant> down = new ArrayList<>();
        int counted = 0;
        for (ClusterInRegion cluster : clusters) {
            Optional<Instant> since = reachedAt(cluster.down(), thresholds.downCount(cluster.nodes()));
            since.ifPresent(down::add);
            // Failed checks are ignored while a dependency is unavailable, so the verdicts do not show that the cluster
            // is up. A live observer still shows that the region is.
            if (since.isPresent()
                    || hasLiveObserver
                    || evidence.state().unavailableDependencyOf(cluster.id()).isEmpty()) {
                counted++;
            }
        }
        return reachedAt(down.stream().sorted().toList(), clusterThreshold(counted, thresholds));
    }

    /** Returns whether enough clusters return errors in this region and not in the others. */
    private static boolean haveClustersErrors(
            RegionId region, List<ClusterInRegion> clusters, TrafficRates traffic, Thresholds thresholds) {
        List<RegionResponseRates> measured = clusters.stream()
                .map(cluster -> RegionResponseRates.of(region, cluster.id(), traffic))
                .filter(rates -> rates.own().perSecond() >= MIN_CLUSTER_REQUESTS_PER_SECOND)
                .toList();
        long failing = measured.stream()
                .filter(rates -> thresholds.isFailing(rates.own()) && thresholds.isAcceptable(rates.others()))
                .count();
        // Databases and idle clusters have no error rate, so they are no evidence that the region works.
        return failing
                >= Math.max(
                        Math.min(clusters.size(), MIN_FAILING_CLUSTERS), clusterThreshold(measured.size(), thresholds));
    }

    /** A node that is still starting and has never synchronized does not count as lost. */
    static boolean isExpectedToServe(ClusterSnapshot cluster, Node node) {
        return node.adminState() == AdminState.ENABLED
                && node.synchronizedIn().isPresent()
                && !cluster.isInactiveSpare(node)
                && !cluster.hibernates();
    }

    private static Optional<Instant> downSince(Node node, ClusterSnapshot cluster, RemoteObservers observers) {
        return cluster.healthOf(node.id())
                .filter(health ->
                        health.decided().filter(HealthStatus.UNHEALTHY::equals).isPresent())
                .map(NodeHealth::since)
                .or(() -> observers.majorityDownSince(node.id()));
    }

    private static Optional<Failure> errorRateFailure(RegionResponseRates responseRates, Thresholds thresholds) {
        // Errors that occur everywhere are not caused by this region, and no other region would do better.
        boolean failed = responseRates.hasEnoughTraffic()
                && thresholds.isFailing(responseRates.own())
                && thresholds.isAcceptable(responseRates.others());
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
