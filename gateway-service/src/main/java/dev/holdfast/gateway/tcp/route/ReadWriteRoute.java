package dev.holdfast.gateway.tcp.route;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.FeedNode;
import dev.holdfast.api.feed.PostgresPrimary;
import dev.holdfast.api.feed.PostgresPrimary.PrimaryAvailability;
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
        long epoch, Optional<TcpTarget> primary, PrimaryAvailability availability, Optional<AgentAddress> agent)
        implements TcpRoute {

    /** The route without a known primary: it admits no new connections and closes no existing ones. */
    public static final ReadWriteRoute UNKNOWN =
            new ReadWriteRoute(0, Optional.empty(), PrimaryAvailability.UNCONFIRMED, Optional.empty());

    public static ReadWriteRoute of(FeedCluster cluster, TrackedPrimary tracked) {
        return tracked.record().map(record -> of(cluster, record)).orElse(UNKNOWN);
    }

    private static ReadWriteRoute of(FeedCluster cluster, PostgresPrimary record) {

        Optional<FeedNode> node = cluster.nodes().stream()
                .filter(member -> member.id().equals(record.node()))
                .findFirst();
        return new ReadWriteRoute(
                record.fencingToken().epoch(),
                node.map(TcpTarget::of),
                record.availability(),
                node.flatMap(primary ->
                        primary.agent().map(agent -> new AgentAddress.OfNode(cluster.id(), primary.id(), agent))));
    }

    /** Returns a route that keeps existing connections, and lets new ones wait. */
    public ReadWriteRoute held() {
        return new ReadWriteRoute(epoch, primary, PrimaryAvailability.UNCONFIRMED, agent);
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
