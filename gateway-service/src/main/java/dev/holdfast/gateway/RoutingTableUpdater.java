package dev.holdfast.gateway;

import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.gateway.balancing.activity.GatewayMeters;
import dev.holdfast.gateway.balancing.activity.NodeStatsRegistry;
import dev.holdfast.gateway.balancing.ejection.OutlierDetector;
import dev.holdfast.gateway.balancing.hints.HintSender;
import dev.holdfast.gateway.forwarding.ClusterForwardingRegistry;
import dev.holdfast.gateway.routing.ClusterNodes;
import dev.holdfast.gateway.routing.RoutingTable;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.gateway.routing.snapshot.SnapshotFile.Snapshot;
import dev.holdfast.gateway.settings.RoleSettings;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Applies each routing state to the routing table, and notifies the holders of per-node or per-routing state. */
final class RoutingTableUpdater implements Consumer<RoutingState> {

    private static final Logger log = LoggerFactory.getLogger(RoutingTableUpdater.class);

    private final UnaryOperator<RoutingState> routingState;
    private final RoutingTableHolder table;
    private final OutlierDetector outlierDetector;
    private final NodeStatsRegistry nodes;
    private final ClusterForwardingRegistry registry;
    private final GatewayMeters meters;
    private final HintSender hints;

    /** @param role selects how to map the received state to the state that this gateway uses for routing */
    RoutingTableUpdater(
            RoleSettings role,
            RoutingTableHolder table,
            OutlierDetector outlierDetector,
            NodeStatsRegistry nodes,
            ClusterForwardingRegistry registry,
            GatewayMeters meters,
            HintSender hints) {
        this.routingState = role::routingState;
        this.table = table;
        this.outlierDetector = outlierDetector;
        this.nodes = nodes;
        this.registry = registry;
        this.meters = meters;
        this.hints = hints;
    }

    /** Applies the snapshot, if there is one, and returns the initial state. */
    RoutingState startFrom(Optional<Snapshot> snapshot) {
        snapshot.ifPresent(stored -> {
            log.info(
                    "Routing by the snapshot written at {} (revision {}) until a control service responds",
                    stored.writtenAt(),
                    stored.state().revision());
            accept(stored.state());
        });
        return snapshot.map(Snapshot::state).orElse(RoutingState.EMPTY);
    }

    @Override
    public void accept(RoutingState state) {
        RoutingTable before = table.update(routingState.apply(state));
        RoutingTable now = table.get();
        outlierDetector.onTableChanged(before, now);
        nodes.onTableChanged(now).forEach(removed -> {
            meters.remove(removed);
            hints.remove(removed);
        });
        registry.onTableChanged(now);
        before.clusters().stream()
                .map(ClusterNodes::id)
                .filter(cluster -> now.nodesOf(cluster) == null)
                .forEach(meters::remove);
    }
}
