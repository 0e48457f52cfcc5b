package dev.holdfast.failover.maintenance.decision;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.operation.OperationRules;
import dev.holdfast.platform.operation.StepGraph;
import dev.holdfast.platform.operation.StepHandler;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rules of drain, maintenance, enable and restart operations for one decision. */
public final class NodeOperationRules implements OperationRules<Action> {

    private final OperationSnapshot snapshot;
    private final StepGraph graph;
    private final OperationParameters parameters;
    private final Map<NodeId, Node> nodes = new HashMap<>();
    private final Set<NodeId> inService = new HashSet<>();
    private final long trafficNodeCount;

    /** The ID of each node's first step, in plan order. Steps are removed from the head once they have started. */
    private final Deque<String> firstSteps = new ArrayDeque<>();

    public NodeOperationRules(OperationSnapshot snapshot, StepGraph graph) {
        this.snapshot = snapshot;
        this.graph = graph;
        this.parameters = OperationParameters.of(graph.operation().parameters());
        this.trafficNodeCount =
                snapshot.cluster().map(ServingCapacity::trafficNodeCount).orElse(0L);
        for (Node node : snapshot.cluster().map(ClusterSnapshot::nodes).orElse(List.of())) {
            nodes.put(node.id(), node);
            if (snapshot.cluster().orElseThrow().takesTraffic(node)) {
                inService.add(node.id());
            }
        }
        graph.steps().stream().filter(StepKind::isFirstStepOfNode).forEach(step -> firstSteps.add(step.id()));
    }

    @Override
    public StepHandler<Action> handler(OperationStep step) {
        return new NodeStep(this, step, StepKind.of(step));
    }

    @Override
    public String describeSuccess() {
        return OperationMessages.describeSuccess(this);
    }

    @Override
    public String describeSubject() {
        return OperationMessages.describeNodes(this);
    }

    OperationSnapshot snapshot() {
        return snapshot;
    }

    StepGraph graph() {
        return graph;
    }

    OperationType type() {
        return OperationType.valueOf(graph.operation().type());
    }

    OperationParameters parameters() {
        return parameters;
    }

    Optional<Node> node(NodeId id) {
        return Optional.ofNullable(nodes.get(id));
    }

    /** Nodes start in order, up to {@code maxUnavailable} at a time within one zone. */
    boolean canStartNode(OperationStep firstStep, Node node) {
        while (graph.step(firstSteps.getFirst()).orElseThrow().state() != StepState.PENDING) {
            firstSteps.removeFirst();
        }
        return firstSteps.getFirst().equals(firstStep.id())
                && graph.running().size() < parameters.maxUnavailable().orElse(1)
                && nodesInProgress()
                        .flatMap(other -> node(other).stream())
                        .allMatch(other -> RestartOrder.inSameZone(node, other));
    }

    /** A node in progress has exactly one running step, because its next step starts as soon as one finishes. */
    private Stream<NodeId> nodesInProgress() {
        return graph.running().stream().flatMap(step -> step.node().stream());
    }

    /** Returns how many nodes other than {@code node} serve traffic and are not being taken out of service. */
    long peersInService(NodeId node) {
        long leaving = nodesInProgress()
                .filter(other -> !other.equals(node) && inService.contains(other))
                .count();
        boolean hasFallback = snapshot.cluster()
                .filter(cluster -> cluster.hasFallback(
                        Stream.concat(Stream.of(node), nodesInProgress()).collect(Collectors.toSet())))
                .isPresent();
        return Math.max(inService.size() - leaving - (inService.contains(node) ? 1 : 0), hasFallback ? 1 : 0);
    }

    /** Returns how many other nodes must serve traffic before {@code node} may be taken out of service. */
    long peersNeeded(NodeId node) {
        return nodes.containsKey(node)
                ? ServingCapacity.peersNeeded(inService.contains(node), trafficNodeCount, parameters)
                : 0;
    }
}
