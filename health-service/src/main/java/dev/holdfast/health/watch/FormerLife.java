package dev.holdfast.health.watch;

import static java.util.Objects.requireNonNull;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What the store has of an observer that starts: it goes on from there, so that its restart changes no verdict.
 *
 * @param opinions what it held of each node
 * @param isolated whether it held itself for cut off
 */
public record FormerLife(List<HeldOpinion> opinions, boolean isolated) {

    public static final FormerLife NONE = new FormerLife(List.of(), false);

    public FormerLife {
        opinions = List.copyOf(opinions);
    }

    public static FormerLife of(ObserverId self, StateView view) {
        return new FormerLife(
                opinionsOf(self, view.nodes(), view.opinions()),
                view.observers().stream().anyMatch(observer -> observer.id().equals(self) && observer.isolated()));
    }

    /**
     * To be done before an observer shows life again that the store has given up. Others may have decided without it since; what it
     * held against that is withdrawn, or it would count until the first checks are made.
     *
     * @return how many opinions that were
     */
    public static int withdrawOutdated(ObserverId self, StateChange change) {
        if (change.observers().stream().anyMatch(observer -> observer.id().equals(self) && observer.live())) {
            return 0;
        }
        List<NodeId> outdated = change.opinionsOnDoubtful().stream()
                .filter(opinion -> opinion.observer().equals(self) && isDecidedOtherwise(change, opinion))
                .map(NodeOpinion::node)
                .toList();
        outdated.forEach(node -> change.withdrawOpinion(self, node));
        return outdated.size();
    }

    private static boolean isDecidedOtherwise(StateView view, NodeOpinion opinion) {
        HealthStatus agreeing = opinion.opinion() == Opinion.UP ? HealthStatus.HEALTHY : HealthStatus.UNHEALTHY;
        return view.health(opinion.node())
                .flatMap(NodeHealth::decided)
                .filter(decided -> decided != agreeing)
                .isPresent();
    }

    /**
     * Those of this observer.
     *
     * @param nodes as the store has them
     * @param opinions what it has on these nodes. They go with their node, so they are on its present address.
     */
    public static List<HeldOpinion> opinionsOf(ObserverId self, List<Node> nodes, List<NodeOpinion> opinions) {
        Map<NodeId, Endpoint> addresses = nodes.stream().collect(Collectors.toMap(Node::id, Node::address));
        return opinions.stream()
                .filter(opinion -> opinion.observer().equals(self))
                .map(opinion -> new HeldOpinion(opinion, requireNonNull(addresses.get(opinion.node()))))
                .toList();
    }
}
