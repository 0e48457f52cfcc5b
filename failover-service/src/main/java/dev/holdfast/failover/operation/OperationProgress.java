package dev.holdfast.failover.operation;

import dev.holdfast.model.operation.Operation;
import dev.holdfast.model.operation.OperationState;
import dev.holdfast.model.operation.OperationStep;
import dev.holdfast.model.operation.StepState;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The mutable state of an operation during a decision. The aggregates that guards need are indexed, so that a
 * transition costs the same regardless of size: a rolling restart may have 5,000 nodes with 8 steps each.
 */
final class OperationProgress {

    private final OperationSnapshot snapshot;
    private final OperationParameters parameters;
    private final Map<NodeId, Node> nodes = new HashMap<>();
    private final Set<NodeId> inService = new HashSet<>();
    private final long trafficNodeCount;

    private final List<OperationStep> steps;
    private final Map<NodeId, List<Integer>> stepIndexesByNode = new LinkedHashMap<>();
    /** The sorted indexes of unfinished steps, for each node that has any. */
    private final Map<NodeId, TreeSet<Integer>> unfinishedStepsByNode = new LinkedHashMap<>();

    /** The indexes of the first steps of nodes that have not started. */
    private final TreeSet<Integer> pendingFirstSteps = new TreeSet<>();

    private final Set<NodeId> startedNodes = new HashSet<>();
    private final Set<NodeId> inProgressNodes = new LinkedHashSet<>();
    private final Set<NodeId> failedNodes = new HashSet<>();
    private Operation operation;

    OperationProgress(OperationSnapshot snapshot) {
        this.snapshot = snapshot;
        this.operation = snapshot.operation();
        this.parameters = OperationParameters.of(operation.parameters());
        this.steps = new ArrayList<>(operation.steps().size());
        List<Node> members =
                snapshot.cluster().map(ClusterState.ClusterSnapshot::nodes).orElse(List.of());
        for (Node node : members) {
            nodes.put(node.id(), node);
            if (snapshot.cluster().orElseThrow().takesTraffic(node)) {
                inService.add(node.id());
            }
        }
        this.trafficNodeCount =
                snapshot.cluster().map(ServingCapacity::trafficNodeCount).orElse(0L);
        operation.steps().forEach(this::add);
    }

    OperationSnapshot snapshot() {
        return snapshot;
    }

    OperationParameters parameters() {
        return parameters;
    }

    OperationState state() {
        return operation.state();
    }

    /** Returns the operation with all changes so far. */
    Operation operation() {
        return operation.steps().equals(steps) ? operation : OperationCopies.withSteps(operation, steps);
    }

    List<OperationStep> steps() {
        return Collections.unmodifiableList(steps);
    }

    List<OperationStep> stepsOf(NodeId node) {
        return stepIndexesByNode.getOrDefault(node, List.of()).stream()
                .map(steps::get)
                .toList();
    }

    /** Returns the nodes with an unfinished step, in plan order. */
    Collection<NodeId> unfinishedNodes() {
        return List.copyOf(unfinishedStepsByNode.keySet());
    }

    /** Returns the index of the node's first unfinished step, which is the only one that can advance. */
    Optional<Integer> firstUnfinishedStep(NodeId node) {
        return Optional.ofNullable(unfinishedStepsByNode.get(node)).map(TreeSet::getFirst);
    }

    OperationStep step(int index) {
        return steps.get(index);
    }

    boolean hasFinished() {
        return unfinishedStepsByNode.isEmpty();
    }

    boolean hasFailed() {
        return !failedNodes.isEmpty();
    }

    boolean hasFailed(NodeId node) {
        return failedNodes.contains(node);
    }

    Optional<Node> node(NodeId id) {
        return Optional.ofNullable(nodes.get(id));
    }

    /** Returns the nodes that have both a started step and an unfinished step. */
    Set<NodeId> nodesInProgress() {
        return Collections.unmodifiableSet(inProgressNodes);
    }

    /** Returns whether all earlier nodes in the plan have started. */
    boolean isNextToStart(OperationStep step) {
        return !pendingFirstSteps.isEmpty()
                && steps.get(pendingFirstSteps.first()).equals(step);
    }

    /** Returns how many nodes other than {@code node} serve traffic and are not being taken out of service. */
    long peersInService(NodeId node) {
        long leaving = inProgressNodes.stream()
                .filter(other -> !other.equals(node) && inService.contains(other))
                .count();
        return inService.size() - leaving - (inService.contains(node) ? 1 : 0);
    }

    /** Returns how many other nodes must serve traffic before {@code node} may be taken out of service. */
    long peersNeeded(NodeId node) {
        return nodes.containsKey(node)
                ? ServingCapacity.peersNeeded(inService.contains(node), trafficNodeCount, parameters)
                : 0;
    }

    /** Replaces the step at the given index. */
    void update(int index, OperationStep after) {
        OperationStep before = steps.set(index, after);
        before.node().ifPresent(node -> updateIndexes(index, node));
    }

    void update(OperationState to) {
        operation = OperationCopies.withState(operation(), to);
    }

    void finish(OperationState state, Instant at, String outcome) {
        operation = OperationCopies.ended(operation(), state, at, outcome);
    }

    void add(OperationStep step) {
        int index = steps.size();
        steps.add(step);
        step.node().ifPresent(node -> {
            stepIndexesByNode.computeIfAbsent(node, any -> new ArrayList<>()).add(index);
            updateIndexes(index, node);
        });
    }

    private void updateIndexes(int index, NodeId node) {
        OperationStep step = steps.get(index);
        TreeSet<Integer> unfinished = unfinishedStepsByNode.computeIfAbsent(node, any -> new TreeSet<>());
        if (StepContext.isFinished(step.state())) {
            unfinished.remove(index);
        } else {
            unfinished.add(index);
        }
        if (unfinished.isEmpty()) {
            unfinishedStepsByNode.remove(node);
        }
        if (step.state() == StepState.PENDING && StepKind.of(step).isFirstStepOfNode()) {
            pendingFirstSteps.add(index);
        } else {
            pendingFirstSteps.remove(index);
        }
        if (step.startedAt().isPresent()) {
            startedNodes.add(node);
        }
        if (step.state() == StepState.FAILED) {
            failedNodes.add(node);
        }
        if (startedNodes.contains(node) && unfinishedStepsByNode.containsKey(node)) {
            inProgressNodes.add(node);
        } else {
            inProgressNodes.remove(node);
        }
    }
}
