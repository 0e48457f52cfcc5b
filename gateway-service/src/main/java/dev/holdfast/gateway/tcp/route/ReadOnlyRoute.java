package dev.holdfast.gateway.tcp.route;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.FeedNode;
import dev.holdfast.api.feed.PostgresPrimary;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Routes to standbys, and never to the primary.
 *
 * @param epoch 0 if the primary, and therefore the set of standbys, is unknown
 * @param standbys the healthy standbys whose history matches that of the primary, sorted by ID
 */
public record ReadOnlyRoute(long epoch, List<Standby> standbys) implements TcpRoute {

    /** The route without a known primary: it admits no new connections and closes no existing ones. */
    public static final ReadOnlyRoute UNKNOWN = new ReadOnlyRoute(0, List.of());

    /**
     * A standby on which existing connections may continue.
     *
     * @param weight the relative share of new connections; positive if it accepts them
     * @param acceptsNew whether it is in service and within the lag limit
     */
    public record Standby(TcpTarget target, int weight, boolean acceptsNew) {}

    public ReadOnlyRoute {
        standbys = List.copyOf(standbys);
    }

    /**
     * Builds the route. Standbys in regions that are off accept new connections only if no other standby can.
     *
     * @param withinLag nodes whose agents report that they are within the lag limit
     */
    public static ReadOnlyRoute of(FeedCluster cluster, TrackedPrimary tracked, Set<NodeId> withinLag) {
        if (tracked.record().isEmpty()) {
            return UNKNOWN;
        }
        PostgresPrimary record = tracked.record().get();
        List<FeedNode> eligible = eligibleStandbys(cluster, record);
        List<FeedNode> ready = eligible.stream()
                .filter(node -> node.traffic().couldTakeTraffic() && withinLag.contains(node.id()))
                .toList();
        boolean allOff = ready.stream().allMatch(cluster::isInDisabledRegion);
        List<Standby> standbys = eligible.stream()
                .map(node -> new Standby(
                        TcpTarget.of(node),
                        node.traffic().effectiveWeight(),
                        ready.contains(node) && (allOff || !cluster.isInDisabledRegion(node))))
                .toList();
        return new ReadOnlyRoute(record.fencingToken().epoch(), standbys);
    }

    /** Returns the standbys that would accept new connections if their agents report an acceptable lag. */
    public static List<FeedNode> standbysToProbe(FeedCluster cluster, TrackedPrimary tracked) {
        return tracked.record().stream()
                .flatMap(record -> eligibleStandbys(cluster, record).stream())
                .filter(node ->
                        node.traffic().couldTakeTraffic() && node.agent().isPresent())
                .toList();
    }

    private static List<FeedNode> eligibleStandbys(FeedCluster cluster, PostgresPrimary record) {
        return cluster.nodes().stream()
                .filter(node -> !node.id().equals(record.node())
                        && !record.pendingReinit().contains(node.id())
                        && node.healthy())
                .toList();
    }

    /** Returns the addresses of all other standbys that may have sessions. */
    public List<Endpoint> addressesExcept(TcpTarget target) {
        return standbys.stream()
                .map(Standby::target)
                .filter(other -> !other.equals(target))
                .map(TcpTarget::address)
                .toList();
    }

    @Override
    public boolean allowsExisting(TcpTarget target) {
        return epoch == 0 || allowsNew(target);
    }

    @Override
    public boolean allowsNew(TcpTarget target) {
        return standbys.stream().anyMatch(standby -> standby.target().equals(target));
    }

    /** Selects the standby with the fewest connections relative to its weight. */
    @Override
    public Optional<TcpTarget> choose(Set<TcpTarget> tried, ToIntFunction<TcpTarget> open, int turn) {
        Optional<Standby> best = Optional.empty();
        long bestOpen = 0;
        for (int i = 0; i < standbys.size(); i++) {
            Standby standby = standbys.get((int) ((Integer.toUnsignedLong(turn) + i) % standbys.size()));
            if (!standby.acceptsNew() || tried.contains(standby.target())) {
                continue;
            }
            long withThis = open.applyAsInt(standby.target()) + 1L;
            // withThis / weight < bestOpen / best.weight, without a division.
            if (best.isEmpty() || withThis * best.get().weight() < bestOpen * standby.weight()) {
                best = Optional.of(standby);
                bestOpen = withThis;
            }
        }
        return best.map(Standby::target);
    }

    /** No readiness probe is needed, because the lag probe fails for a standby that does not accept clients. */
    @Override
    public Optional<AgentAddress> agent() {
        return Optional.empty();
    }

    @Override
    public Optional<TcpRoute> afterPromotion() {
        return Optional.empty();
    }

    @Override
    public String explanation() {
        return "their nodes are no longer healthy standbys in epoch " + epoch;
    }
}
