package dev.holdfast.failover.agent;

import dev.holdfast.failover.driver.ClusterDriver;
import dev.holdfast.failover.promotion.model.NodeCommand;
import dev.holdfast.failover.promotion.model.NodeObservation;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.ClusterSpec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Controls PostgreSQL servers through their node agents. */
public final class PostgresDriver implements ClusterDriver {

    private final AgentStatusPoller statusPoller;
    private final AgentCommandDispatcher dispatcher;
    private NodeAddresses addresses = NodeAddresses.of(List.of());
    private Optional<NodeId> candidate = Optional.empty();

    public PostgresDriver(AgentStatusPoller statusPoller, AgentCommandDispatcher dispatcher) {
        this.statusPoller = statusPoller;
        this.dispatcher = dispatcher;
    }

    @Override
    public boolean supports(ClusterSpec settings) {
        return settings.hasAgents();
    }

    @Override
    public void track(ClusterSnapshot snapshot, Optional<PrimaryRecord> record) {
        addresses = NodeAddresses.of(snapshot.nodes());
        candidate = record.filter(known -> known.phase() == FailoverPhase.PROMOTING)
                .map(known -> known.primaryState().primary());
        statusPoller.track(
                addresses.agents(),
                record.map(known -> known.fencingToken().epoch()).orElse(0L));
    }

    @Override
    public Map<NodeId, NodeObservation> reports(ClusterSnapshot snapshot, Optional<PrimaryRecord> record) {
        return statusPoller.reports();
    }

    /** After a takeover, the promotion may have timed out, and only the candidate can report that it has succeeded. */
    @Override
    public boolean hasPolledAllNodes() {
        return statusPoller.hasPolledAllNodes()
                && candidate.filter(statusPoller::isAwaitingFirstResponse).isEmpty();
    }

    @Override
    public void dispatch(NodeCommand command, CompletionListener listener) {
        dispatcher.dispatch(command, addresses, listener);
    }

    @Override
    public Duration untilNextTrack(Duration limit) {
        return statusPoller.untilNextTrack(limit);
    }

    @Override
    public void idleFor(Duration period) {
        statusPoller.idleFor(period);
    }

    @Override
    public void close() {
        statusPoller.close();
    }
}
