package dev.holdfast.region.topology;

import dev.holdfast.api.AdminStateRequest;
import dev.holdfast.api.NodeView;
import dev.holdfast.api.NodeZoneRequest;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.routing.DisabledRegions;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeSpec;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
import dev.holdfast.region.declaration.BalancingValidator;
import dev.holdfast.region.declaration.ClusterRemovals;
import dev.holdfast.region.declaration.DocumentDiff;
import dev.holdfast.region.declaration.ExistingResources;
import dev.holdfast.region.declaration.NodeMapper;
import dev.holdfast.region.declaration.NodeValidator;
import dev.holdfast.region.declaration.PostgresValidator;
import dev.holdfast.region.declaration.PrimaryValidator;
import dev.holdfast.region.declaration.PublicationValidator;
import dev.holdfast.region.declaration.SpareValidator;
import dev.holdfast.region.declaration.TextValidator;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.request.DocumentProcessor;
import dev.holdfast.region.request.ResourceResponses;
import dev.holdfast.region.status.CurrentHealth;
import dev.holdfast.region.status.TopologyStatus;
import dev.holdfast.region.team.IdHistory;
import dev.holdfast.region.team.OwnAddresses;
import dev.holdfast.region.team.TeamLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Reads and modifies individual nodes within a store transaction. */
@Component
record NodeService(DocumentProcessor documents, TopologyChangeDescriber describer, OwnAddresses ownAddresses) {

    static Node require(StateView view, NodeId id) {
        return view.node(id)
                .orElseThrow(() -> new ProblemException(ProblemCode.NODE_NOT_FOUND, "Node " + id + " does not exist."));
    }

    static NodeView toView(StateView view, Node node) {
        Cluster cluster = ClusterService.require(view, node.cluster());
        ClusterSnapshot snapshot = ClusterSnapshot.of(
                        cluster, List.of(node), view.health(node.id()).stream().toList(), view.primary(cluster.id()))
                .with(view.spares(cluster.id()))
                .withDisabledRegions(DisabledRegions.of(view.routingControls()).forCluster(cluster.id()));
        return TopologyStatus.nodeView(node, CurrentHealth.of(view).apply(snapshot));
    }

    /** If the address changes, the health of the node is evaluated from scratch. */
    static Node replace(StateChange change, Node before, Node after) {
        if (NodeMapper.hasAddressChanged(before, after)) {
            change.delete(before.id());
            return change.put(after.withVersion(Revision.NONE));
        }
        return change.put(after);
    }

    /** Examines the hosts of a team's declaration. Resolves names, so call it outside the transaction. */
    OwnAddresses.Found findOwnAddresses(NodeSpec declared) {
        return ClusterAccess.current().isLimited()
                ? ownAddresses.findOn(Stream.concat(Stream.ofNullable(declared.address()), declared.agent().stream())
                        .map(Endpoint::host))
                : OwnAddresses.Found.NONE;
    }

    /** Like {@link #findOwnAddresses(NodeSpec)}, for the result of a patch. */
    OwnAddresses.Found findOwnAddresses(ClusterStateStore store, NodeId id, JsonNode patch) {
        if (!ClusterAccess.current().isLimited()) {
            return OwnAddresses.Found.NONE;
        }
        NodeSpec current = NodeMapper.toDeclaration(store.read(view -> require(view, id)));
        return findOwnAddresses(documents.applyPatch(current, patch, NodeSpec.class));
    }

    /**
     * Creates or replaces a node.
     *
     * @param forceReason the reason for taking even the last serving node out of service; present only if the caller is
     *     authorized to force this
     */
    ResponseEntity<NodeView> declare(
            StateChange change,
            Preconditions preconditions,
            NodeId id,
            NodeSpec declared,
            OwnAddresses.Found own,
            Optional<String> forceReason) {
        Optional<Node> existing = change.node(id);
        ClusterAccess access = ClusterAccess.current();
        existing.ifPresent(node -> access.require(change, node.cluster()));
        declared.cluster().ifPresent(owner -> access.require(change, owner));
        preconditions.require("node " + id, existing.map(Node::version));
        Violations violations = documents.validate(declared);
        Optional<Cluster> cluster = declared.cluster().flatMap(change::cluster);
        if (access.isLimited() && cluster.isPresent()) {
            violations.throwIfAny();
            Optional<NodeSpec> stored = existing.map(NodeMapper::toDeclaration);
            TeamLimits.checkNode(access.selection(), change, cluster.get(), declared, stored, own);
        }
        if (cluster.isEmpty() && declared.cluster().isPresent()) {
            violations.add("cluster", "cluster " + declared.cluster().get() + " is not declared; declare it first");
        }
        Optional<ClusterSnapshot> snapshot = cluster.map(known -> change.clusterSnapshot(known));
        List<Node> peers = snapshot.map(ClusterSnapshot::nodes).orElse(List.of());
        ExistingResources existingResources = ExistingResources.of(
                change.regions(), List.of(), existing.stream().toList());
        NodeValidator.check(id, declared, peers, existingResources, violations);
        snapshot.ifPresent(known -> {
            PostgresValidator.check(id, declared, known, violations);
            PublicationValidator.check(declared, known.cluster(), violations);
            SpareValidator.check(id, declared, known, violations);
            PrimaryValidator.check(known, id, declared, violations);
            BalancingValidator.check(declared, known.cluster().spec(), violations);
        });
        violations.throwIfAny();

        Node desired = NodeMapper.fromDeclaration(id, cluster.orElseThrow().id(), declared, existing);
        if (existing.filter(desired::equals).isPresent()) {
            return toResponse(change, existing, desired);
        }
        Map<String, Object> changes = describer.nodeChanges(existing, desired);
        Map<String, Object> details = new LinkedHashMap<>(changes);
        existing.ifPresent(node ->
                details.putAll(checkLastServingNode(snapshot.orElseThrow(), node, Optional.of(desired), forceReason)));
        String message = existing.isEmpty()
                ? "Node " + id + " at " + desired.address() + " was added to cluster " + desired.cluster()
                : "Node " + id + " was updated: " + DocumentDiff.describe(changes);
        change.record(JournalEntry.of(EventType.NODE_DECLARED, Caller.current().name(), message)
                .about(desired.region())
                .about(desired.cluster(), id)
                .with(details));
        change.put(cluster.get());
        IdHistory.of(change, desired.cluster())
                .recordChange(change, access.selection(), cluster.get().spec());
        Node stored = existing.isEmpty() ? change.put(desired) : replace(change, existing.get(), desired);
        return toResponse(change, existing, stored);
    }

    ResponseEntity<NodeView> patch(
            StateChange change,
            Preconditions preconditions,
            NodeId id,
            JsonNode patch,
            OwnAddresses.Found own,
            Optional<String> forceReason) {
        NodeSpec current = NodeMapper.toDeclaration(require(change, id));
        NodeSpec patched = documents.applyPatch(current, patch, NodeSpec.class);
        return declare(change, preconditions, id, patched, own, forceReason);
    }

    ResponseEntity<?> delete(StateChange change, Preconditions preconditions, NodeId id, Optional<String> forceReason) {
        Node node = require(change, id);
        preconditions.require("node " + id, Optional.of(node.version()));
        ClusterId cluster = node.cluster();
        ClusterSnapshot snapshot = clusterOf(change, node);
        PrimaryValidator.requireDeletable(snapshot, node);
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("address", node.address().toString());
        details.put("adminState", node.adminState().name());
        details.putAll(checkLastServingNode(snapshot, node, Optional.empty(), forceReason));
        String message = "Node " + id + " was deleted from cluster " + cluster;
        change.record(JournalEntry.of(EventType.NODE_DELETED, Caller.current().name(), message)
                .about(node.region())
                .about(cluster, id)
                .with(details));
        change.put(ClusterService.require(change, cluster));
        change.delete(id);
        return ResourceResponses.noContent();
    }

    /** {@code force} takes even the last serving node out of service; the caller must already be authorized. */
    ResponseEntity<NodeView> setAdminState(
            StateChange change, Preconditions preconditions, NodeId id, AdminStateRequest request, boolean force) {
        Node node = require(change, id);
        preconditions.require("node " + id, Optional.of(node.version()));
        Violations violations = documents.validate(request);
        request.reason().ifPresent(reason -> TextValidator.check("reason", reason, violations));
        violations.throwIfAny();
        Node desired = node.transitionTo(request.adminState());
        if (desired.equals(node)) {
            return toResponse(change, Optional.of(node), node);
        }
        ClusterSnapshot snapshot = clusterOf(change, node);
        PrimaryValidator.check(snapshot, node, desired.adminState(), violations);
        violations.throwIfAny();
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("from", node.adminState().name());
        details.put("to", desired.adminState().name());
        request.reason().ifPresent(reason -> details.put("reason", reason));
        details.putAll(checkLastServingNode(
                snapshot, node, Optional.of(desired), force ? request.reason() : Optional.empty()));
        String message = "Admin state of node " + id + " changed from " + node.adminState() + " to "
                + desired.adminState()
                + request.reason().map(reason -> ": " + reason).orElse("");
        change.record(JournalEntry.of(
                        EventType.NODE_ADMIN_STATE_CHANGED, Caller.current().name(), message)
                .about(node.region())
                .about(node.cluster(), id)
                .with(details));
        return toResponse(change, Optional.of(node), change.put(desired));
    }

    /** Records where a node runs. That is a fact, so it is accepted even if it violates the cluster's failure domain. */
    ResponseEntity<?> setZone(
            StateChange change, Preconditions preconditions, ClusterId clusterId, NodeId id, NodeZoneRequest request) {
        Cluster cluster = ClusterService.require(change, clusterId);
        Node node = change.node(id)
                .filter(found -> found.cluster().equals(clusterId))
                .orElseThrow(() -> new ProblemException(
                        ProblemCode.NODE_NOT_FOUND, "Cluster " + clusterId + " has no node " + id + "."));
        preconditions.require("node " + id, Optional.of(node.version()));
        Violations violations = documents.validate(request);
        violations.throwIfAny();
        ZoneId zone = request.zone();
        if (zone.equals(node.zone())) {
            return ResourceResponses.noContent();
        }
        if (!NodeMapper.discoversZones(cluster.spec())) {
            violations.add(
                    "zone",
                    "must be the declared zone %s (got %s); correct the declaration, or set discoverZones in cluster %s"
                            .formatted(node.zone(), zone, clusterId));
        } else if (!change.region(node.region()).orElseThrow().zones().contains(zone)) {
            violations.add("zone", "region " + node.region() + " has no zone " + zone + "; add it to the region");
        }
        violations.throwIfAny();
        Node moved = node.withZone(zone);
        String message = "Node " + id + " runs in zone " + zone + " instead of " + node.zone();
        change.record(JournalEntry.of(EventType.NODE_DECLARED, Caller.current().name(), message)
                .about(node.region())
                .about(clusterId, id)
                .with(describer.nodeChanges(Optional.of(node), moved)));
        change.put(cluster);
        change.put(moved);
        return ResourceResponses.noContent();
    }

    /**
     * Checks whether replacing {@code node} with {@code after} leaves no serving node, or none at all. If so,
     * returns additional event details when the change is forced, and throws a {@code ProblemException} otherwise.
     */
    private static Map<String, Object> checkLastServingNode(
            ClusterSnapshot snapshot, Node node, Optional<Node> after, Optional<String> forceReason) {
        boolean endsService =
                snapshot.isLastInService(node) && after.filter(snapshot::serves).isEmpty();
        boolean emptiesCluster = after.isEmpty() && snapshot.nodes().size() == 1 && ClusterRemovals.isInService(node);
        if (!endsService && !emptiesCluster) {
            return Map.of();
        }
        String reason = forceReason.orElseThrow(() -> new ProblemException(
                ProblemCode.LAST_HEALTHY_NODE,
                ("Node %s is the last serving node of cluster %s. Bring another node into service "
                                + "first, or have an administrator retry with force=true and a reason.")
                        .formatted(node.id(), node.cluster())));
        return Map.of("forced", "no other node of the cluster is serving traffic", "reason", reason);
    }

    private static ClusterSnapshot clusterOf(StateView view, Node node) {
        // The store guarantees that the cluster of a node exists.
        return view.clusterSnapshot(node.cluster()).orElseThrow();
    }

    private static ResponseEntity<NodeView> toResponse(StateView view, Optional<Node> before, Node node) {
        return ResourceResponses.createdOrUpdated(before, toView(view, node), node.version());
    }
}
