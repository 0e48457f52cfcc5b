package dev.holdfast.gateway.tcp.route;

import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Leads to the primary of the newest epoch.
 *
 * @param epoch 0 while no primary is known
 * @param primary who alone may be primary in this epoch; empty when it is unknown or not one of the nodes
 * @param standing whether clients are led there
 * @param agent the primary's
 */
public record ReadWriteRoute(long epoch, Optional<TcpTarget> primary, Standing standing, Optional<Endpoint> agent)
        implements TcpRoute {

    /** How far the primary is. */
    public enum Standing {
        /** It has been seen as primary, and no other one is being made. */
        LEADS,
        /** It is being promoted: as soon as it takes clients it leads. */
        COMES,
        /** It may be replaced, or nobody knows whether it is one. */
        DOUBTFUL
    }

    /** Nothing is known, so nothing new is let through, and nothing that is open is closed. */
    public static final ReadWriteRoute UNKNOWN =
            new ReadWriteRoute(0, Optional.empty(), Standing.DOUBTFUL, Optional.empty());

    public static ReadWriteRoute of(ClusterState.Members members, FollowedPrimary followed) {
        return followed.record().map(record -> of(members, record)).orElse(UNKNOWN);
    }

    private static ReadWriteRoute of(ClusterState.Members members, PrimaryRecord record) {
        NodeId primary = record.reign().primary();
        Optional<Node> node = members.nodes().stream()
                .filter((Node member) -> member.id().equals(primary))
                .findFirst();
        return new ReadWriteRoute(
                record.number().epoch(),
                node.map(TcpTarget::of),
                standing(record),
                node.flatMap(known -> known.failover().agent()));
    }

    private static Standing standing(PrimaryRecord record) {
        Standing known = record.reign().confirmed() ? Standing.LEADS : Standing.DOUBTFUL;
        return switch (record.phase()) {
            case FENCING -> Standing.DOUBTFUL;
            case PROMOTING -> Standing.COMES;
            case STEADY, SUSPECTED, REPOINTING, VERIFYING, RECOVERING, BLOCKED -> known;
        };
    }

    /** While the old primary is being fenced it is still the only one, and sessions on it may end as its agent ends them. */
    @Override
    public boolean keeps(TcpTarget target) {
        return epoch == 0 || primary.filter(target::equals).isPresent();
    }

    @Override
    public boolean admits(TcpTarget target) {
        return standing == Standing.LEADS && primary.filter(target::equals).isPresent();
    }

    @Override
    public Optional<TcpTarget> choose(Set<TcpTarget> tried, ToIntFunction<TcpTarget> open, int turn) {
        return standing == Standing.LEADS ? primary.filter(target -> !tried.contains(target)) : Optional.empty();
    }

    @Override
    public Optional<TcpRoute> onceTaken() {
        return standing == Standing.COMES
                ? Optional.of(new ReadWriteRoute(epoch, primary, Standing.LEADS, agent))
                : Optional.empty();
    }

    @Override
    public String explanation() {
        return "the primary of epoch " + epoch + " is "
                + primary.map(target -> target.node().value()).orElse("none of the nodes");
    }
}
