package dev.holdfast.region.evacuation.plan;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.load.Traffic;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Whether a region still serves, by the word of observers in other regions and the verdicts on its nodes.
 *
 * @param nodes that are meant to serve there
 * @param down of them
 * @param failure empty while the region is fit
 * @param answers what its users get, beside those of the other regions
 */
public record RegionHealth(RegionId region, int nodes, int down, Optional<Failure> failure, Answers answers) {

    /** One node that is down is its cluster's matter, however small the region is. */
    private static final int FEWEST_DOWN = 2;

    /** @param since when it came to this; empty where only the present answers tell */
    public record Failure(String reason, Optional<Instant> since) {}

    /**
     * What is known of all regions.
     *
     * @param opinions on every node that some observer holds DOWN
     */
    public record Evidence(ClusterState state, List<Observer> observers, List<NodeOpinion> opinions, Traffic traffic) {}

    /**
     * From when on a region counts as failed.
     *
     * @param down percent of its nodes
     * @param errors percent of its answers, if other regions answer better
     */
    public record Limits(int down, int errors) {}

    public boolean isFit() {
        return failure.isEmpty();
    }

    /** Whether it is fit, and has a node to serve with. */
    public boolean couldServe() {
        return isFit() && nodes > down;
    }

    public static RegionHealth of(RegionId region, Evidence evidence, Limits limits) {
        Outside outside = new Outside(region, evidence);
        List<Node> nodes = evidence.state().clusters().values().stream()
                .flatMap(members -> members.nodes().stream().filter(node -> isMeantToServe(members, node)))
                .filter(node -> node.region().equals(region))
                .toList();
        List<Instant> down = nodes.stream()
                .flatMap(node -> downSince(node, evidence.state(), outside).stream())
                .sorted()
                .toList();
        int enough = Math.max(FEWEST_DOWN, Math.ceilDiv(nodes.size() * limits.down(), 100));
        Answers answers = Answers.of(region, evidence.state(), evidence.traffic());
        Optional<Failure> failure = down.size() >= enough && outside.isQuorum()
                ? Optional.of(new Failure(
                        "%d of its %d nodes are down".formatted(down.size(), nodes.size()),
                        Optional.of(down.get(enough - 1))))
                : errors(answers, limits);
        return new RegionHealth(region, nodes.size(), down.size(), failure, answers);
    }

    /** A node that has never joined, as it still starts, is nobody's loss. */
    static boolean isMeantToServe(ClusterState.Members members, Node node) {
        return node.adminState() == AdminState.ENABLED
                && node.synchronisedIn().isPresent()
                && !members.isSpareAtRest(node);
    }

    private static Optional<Instant> downSince(Node node, ClusterState state, Outside outside) {
        return Optional.ofNullable(state.clusters().get(node.cluster()))
                .flatMap(members -> members.healthOf(node.id()))
                .filter(health ->
                        health.decided().filter(HealthStatus.UNHEALTHY::equals).isPresent())
                .map(NodeHealth::since)
                .or(() -> outside.holdsDownSince(node.id()));
    }

    private static Optional<Failure> errors(Answers answers, Limits limits) {
        // What fails everywhere is no region's fault, and no other region would do better.
        boolean failed = answers.areMany()
                && answers.own().errorPercent() >= limits.errors()
                && answers.others().errorPercent() < limits.errors() / 2.0;
        return failed
                ? Optional.of(new Failure(
                        "more than %d %% of its answers are errors".formatted(limits.errors()), Optional.empty()))
                : Optional.empty();
    }

    /** The observers that watch a region from elsewhere. */
    private static final class Outside {

        private final Set<ObserverId> voting;
        private final int declared;
        private final Map<NodeId, List<NodeOpinion>> opinions;

        Outside(RegionId region, Evidence evidence) {
            this.voting = evidence.observers().stream()
                    .filter(observer -> observer.votes() && !isIn(region, observer))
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

        /** Locations are such as {@code eu/zone-a}. */
        private static boolean isIn(RegionId region, Observer observer) {
            return observer.location().equals(region.value())
                    || observer.location().startsWith(region.value() + "/");
        }

        /** More than half of all observers there are have to be elsewhere, or it could be them who are cut off. */
        boolean isQuorum() {
            return 2 * voting.size() > declared;
        }

        /** When most of those that watch the node came to hold it DOWN; empty when most don't. */
        Optional<Instant> holdsDownSince(NodeId node) {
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
