package dev.holdfast.failover.agent;

import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.failover.driver.ClusterDriver;
import dev.holdfast.failover.driver.ClusterDriver.CompletionListener;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.failover.promotion.model.NodeObservation.Freshness;
import dev.holdfast.failover.promotion.model.NodeObservation.Sender;
import dev.holdfast.failover.promotion.model.NodeObservation.WalEnd;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.DataLossExposure;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.WalPosition;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.Promotable;
import dev.holdfast.model.replication.ServerRole;
import dev.holdfast.model.replication.ServerState;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.ClusterSpec;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Simulates PostgreSQL nodes that execute the commands of a failover at once. It contacts no agent. Not thread-safe. */
public final class WarmUpDriver implements ClusterDriver {

    private static final Lsn END = new Lsn(1);

    private final ClusterSnapshot cluster;
    private final Consumer<AgentCommand> encoder;
    private final Map<NodeId, NodeObservation> reports = new HashMap<>();

    /**
     * Creates a cluster in which the first node is the primary, and the others follow it.
     *
     * @param encoder receives each command as it would be sent
     */
    public WarmUpDriver(ClusterSnapshot cluster, Consumer<AgentCommand> encoder) {
        this.cluster = cluster;
        this.encoder = encoder;
        NodeId primary = cluster.nodes().getFirst().id();
        cluster.nodes().forEach(node -> reports.put(node.id(), standby(node.id(), primary)));
        reports.put(primary, asPrimary(standby(primary, primary), SyncQuorum.NONE));
    }

    private static NodeObservation standby(NodeId node, NodeId upstream) {
        return new NodeObservation(
                node,
                new FencingToken(1, 1),
                ServerState.RUNNING,
                ServerRole.STANDBY,
                Promotable.NO,
                walOn(1),
                Optional.of(upstream),
                Optional.empty(),
                new NodeObservation.Clock("warm-up", Duration.ZERO),
                DataLossExposure.NONE,
                NodeObservation.MaintenanceState.NONE,
                new Freshness(Duration.ZERO, false));
    }

    private static WalEnd walOn(int timeline) {
        return new WalEnd(false, new WalPosition(timeline, END), timeline > 1 ? END : Lsn.ZERO, Optional.of(END));
    }

    private NodeObservation asPrimary(NodeObservation node, SyncQuorum quorum) {
        Map<NodeId, Lsn> flushed = reports.keySet().stream()
                .filter(other -> !other.equals(node.node()))
                .collect(Collectors.toMap(standby -> standby, _ -> END));
        return node.withRole(ServerRole.PRIMARY)
                .withPromotable(Promotable.NO)
                .withUpstream(Optional.empty())
                .withSender(Optional.of(new Sender(quorum, Lsn.ZERO, flushed)));
    }

    /** Makes the primary stop responding, and ends the WAL streams from it. */
    public void losePrimary() {
        reports.replaceAll((_, node) -> node.isPrimary()
                ? node.with(new Freshness(Freshness.MIN_RESPONSE_TIMEOUT, true))
                : node.withUpstream(Optional.empty()));
    }

    @Override
    public void dispatch(NodeCommand command, CompletionListener listener) {
        AgentApiMapper.toAction(command, NodeAddresses.of(cluster.nodes())::postgresOf)
                .map(action -> new AgentCommand(cluster.cluster().id(), command.node(), command.fencingToken(), action))
                .ifPresent(encoder);
        NodeObservation node = Objects.requireNonNull(reports.get(command.node()));
        if (!node.freshness().overdue()) {
            reports.put(node.node(), execute(command, node).withAcceptedToken(command.fencingToken()));
            listener.onCompleted(true, "simulated");
        }
    }

    private NodeObservation execute(NodeCommand command, NodeObservation node) {
        return switch (command) {
            case NodeCommand.Detach _ -> node.withPromotable(Promotable.DETACHED);
            case NodeCommand.Promote promote -> asPrimary(node.withWal(walOn(2)), promote.syncQuorum());
            case NodeCommand.Synchronize synchronize -> asPrimary(node, synchronize.syncQuorum());
            case NodeCommand.Follow follow ->
                node.withPromotable(Promotable.NO).withWal(walOn(2)).withUpstream(Optional.of(follow.upstream()));
            default -> node;
        };
    }

    @Override
    public boolean supports(ClusterSpec settings) {
        return settings.hasAgents();
    }

    @Override
    public void track(ClusterSnapshot snapshot, Optional<PrimaryRecord> record) {}

    @Override
    public Map<NodeId, NodeObservation> reports(ClusterSnapshot snapshot, Optional<PrimaryRecord> record) {
        return Map.copyOf(reports);
    }

    @Override
    public boolean hasPolledAllNodes() {
        return true;
    }

    @Override
    public void close() {}
}
