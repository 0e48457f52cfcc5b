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
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import java.util.List;
import java.util.Map;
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
     * @return the number of withdrawn opinions
     */
    public static int withdrawOutdated(ObserverId self, StateChange change) {
        if (change.observers().stream().anyMatch(observer -> observer.id().equals(self) && observer.live())) {
            return 0;
        }
        List<NodeId> outdated = change.opinionsOnSuspectNodes().stream()
                .filter(opinion -> opinion.observer().equals(self) && contradictsVerdict(change, opinion))
                .map(NodeOpinion::node)
                .toList();
        outdated.forEach(node -> change.withdrawOpinion(self, node));
        return outdated.size();
    }

    private static boolean contradictsVerdict(StateView view, NodeOpinion opinion) {
        HealthStatus agreeing = opinion.opinion() == Opinion.UP ? HealthStatus.HEALTHY : HealthStatus.UNHEALTHY;
        return view.health(opinion.node())
                .flatMap(NodeHealth::decided)
                .filter(decided -> decided != agreeing)
                .isPresent();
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
