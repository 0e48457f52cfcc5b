package dev.holdfast.gateway.tcp.route;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Routes to the primary of the latest epoch.
 *
 * @param epoch 0 if no primary is known
 * @param primary the only node that may be primary in this epoch; empty if it is unknown or not a cluster member
 * @param availability whether new connections are routed to the primary
 * @param agent the agent of the primary
 */
public record ReadWriteRoute(
        long epoch, Optional<TcpTarget> primary, PrimaryAvailability availability, Optional<Endpoint> agent)
        implements TcpRoute {

    /** Whether the primary can receive new connections. */
    public enum PrimaryAvailability {
        /** The node is confirmed as primary, and is not being replaced. */
        CONFIRMED,
        /** The node is being promoted, and receives connections as soon as it accepts clients. */
        PROMOTING,
        /** The node may be replaced, or is not confirmed as primary. */
        UNCONFIRMED
    }

    /** The route without a known primary: it admits no new connections and closes no existing ones. */
    public static final ReadWriteRoute UNKNOWN =
            new ReadWriteRoute(0, Optional.empty(), PrimaryAvailability.UNCONFIRMED, Optional.empty());

    public static ReadWriteRoute of(ClusterSnapshot snapshot, TrackedPrimary tracked) {
        return tracked.record().map(record -> of(snapshot, record)).orElse(UNKNOWN);
    }

    private static ReadWriteRoute of(ClusterSnapshot snapshot, PrimaryRecord record) {
        NodeId primary = record.primaryState().primary();
        Optional<Node> node = snapshot.nodes().stream()
                .filter(member -> member.id().equals(primary))
                .findFirst();
        return new ReadWriteRoute(
                record.fencingToken().epoch(),
                node.map(TcpTarget::of),
                availability(record),
                node.flatMap(known -> known.failover().agent()));
    }

    private static PrimaryAvailability availability(PrimaryRecord record) {
        PrimaryAvailability known =
                record.primaryState().confirmed() ? PrimaryAvailability.CONFIRMED : PrimaryAvailability.UNCONFIRMED;
        return switch (record.phase()) {
            // PgBouncer would count a held connection as a failed login when it is paused.
            case FENCING -> record.awaitsPoolers() ? known : PrimaryAvailability.UNCONFIRMED;
            case PROMOTING -> PrimaryAvailability.PROMOTING;
            case STEADY, SUSPECTED, REPOINTING, VERIFYING, RECOVERING, BLOCKED -> known;
        };
    }

    /** During fencing, the old primary is still the only primary, and its agent is left to terminate its sessions. */
    @Override
    public boolean allowsExisting(TcpTarget target) {
        return epoch == 0 || primary.filter(target::equals).isPresent();
    }

    @Override
    public boolean allowsNew(TcpTarget target) {
        return availability == PrimaryAvailability.CONFIRMED
                && primary.filter(target::equals).isPresent();
    }

    @Override
    public Optional<TcpTarget> choose(Set<TcpTarget> tried, ToIntFunction<TcpTarget> open, int turn) {
        return availability == PrimaryAvailability.CONFIRMED
                ? primary.filter(target -> !tried.contains(target))
                : Optional.empty();
    }

    @Override
    public Optional<TcpRoute> afterPromotion() {
        return availability == PrimaryAvailability.PROMOTING
                ? Optional.of(new ReadWriteRoute(epoch, primary, PrimaryAvailability.CONFIRMED, agent))
                : Optional.empty();
    }

    @Override
    public String explanation() {
        return "the primary of epoch " + epoch + " is "
                + primary.map(target -> target.node().value()).orElse("not a cluster member");
    }
}
