package dev.holdfast.health.watch;

import static java.util.Objects.requireNonNull;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The stored state from which a starting observer resumes, so that its restart changes no verdict. */
public record RestoredState(List<LocalOpinion> opinions, boolean isolated) {

    public static final RestoredState NONE = new RestoredState(List.of(), false);

    public RestoredState {
        opinions = List.copyOf(opinions);
    }

    public static RestoredState of(ObserverId self, StateView view) {
        return new RestoredState(
                opinionsOf(self, view.nodes(), view.opinions()),
                view.observers().stream().anyMatch(observer -> observer.id().equals(self) && observer.isolated()));
    }

    /**
     * Withdraws the opinions of an expired observer that contradict verdicts reached without it. Otherwise, they would
     * count until its first checks complete. Call this before the observer sends a heartbeat again.
     *
     * <p>After the loss of a region there are thousands of them, so they are searched without the revision lock.
     */
    public static void withdrawOutdated(ObserverId self, ClusterStateStore store) {
        List<NodeId> outdated = store.read(view -> findOutdated(self, view));
        if (!outdated.isEmpty()) {
            store.change(change -> {
                change.withdrawOpinions(self, outdated);
                return outdated;
            });
        }
    }

    private static List<NodeId> findOutdated(ObserverId self, StateView view) {
        if (view.observers().stream().anyMatch(observer -> observer.id().equals(self) && observer.live())) {
            return List.of();
        }
        Map<NodeId, Optional<HealthStatus>> verdicts =
                view.health().stream().collect(Collectors.toMap(NodeHealth::node, NodeHealth::decided));
        return view.opinionsOnSuspectNodes().stream()
                .filter(opinion -> opinion.observer().equals(self)
                        && contradicts(opinion, verdicts.getOrDefault(opinion.node(), Optional.empty())))
                .map(NodeOpinion::node)
                .toList();
    }

    private static boolean contradicts(NodeOpinion opinion, Optional<HealthStatus> verdict) {
        HealthStatus agreeing = opinion.opinion() == Opinion.UP ? HealthStatus.HEALTHY : HealthStatus.UNHEALTHY;
        return verdict.filter(decided -> decided != agreeing).isPresent();
    }

    /** Returns this observer's opinions. They are deleted with their node, so they refer to its current address. */
    public static List<LocalOpinion> opinionsOf(ObserverId self, List<Node> nodes, List<NodeOpinion> opinions) {
        Map<NodeId, Endpoint> addresses = nodes.stream().collect(Collectors.toMap(Node::id, Node::address));
        return opinions.stream()
                .filter(opinion -> opinion.observer().equals(self))
                .map(opinion -> new LocalOpinion(opinion, requireNonNull(addresses.get(opinion.node()))))
                .toList();
    }
}
