package dev.holdfast.gateway.control;

import dev.holdfast.api.gateway.GatewayNodeView;
import dev.holdfast.api.gateway.GatewayTrafficView;
import dev.holdfast.api.gateway.NodeTrafficView;
import dev.holdfast.api.gateway.RequestOutcomesView.FailingNodeView;
import dev.holdfast.gateway.balancing.activity.NodeActivity;
import dev.holdfast.gateway.balancing.activity.NodeActivity.ObservedFailure;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Node activity that is set by the test. By default, a node accepts traffic and has no in-flight requests. */
public final class FakeNodeActivity implements NodeActivity {

    private final Map<NodeId, GatewayNodeView> views = new ConcurrentHashMap<>();

    public void setNodeState(String node, boolean takesTraffic, int outstanding, Optional<Instant> ejectedUntil) {
        NodeId id = new NodeId(node);
        views.put(id, new GatewayNodeView(id, tableRevision(), true, takesTraffic, outstanding, 0, ejectedUntil));
    }

    public void reset() {
        views.clear();
    }

    @Override
    public Revision tableRevision() {
        return new Revision(7);
    }

    @Override
    public GatewayNodeView nodeView(NodeId node) {
        return views.getOrDefault(node, new GatewayNodeView(node, tableRevision(), true, true, 0, 0, Optional.empty()));
    }

    @Override
    public List<NodeTrafficView> trafficByNode(ClusterId cluster) {
        return List.of();
    }

    @Override
    public List<GatewayTrafficView.Forwarded> trafficByRegion() {
        return List.of();
    }

    @Override
    public Optional<ObservedFailure> lastFailure(NodeId node) {
        return Optional.empty();
    }

    @Override
    public List<FailingNodeView> failingNodes(Instant now, Instant since) {
        return List.of();
    }
}
