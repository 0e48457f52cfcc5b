package dev.holdfast.region.topology;

import dev.holdfast.api.ClusterView;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ListenerRedirect;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.access.ClusterAccess;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.web.Caller;
import dev.holdfast.platform.web.Preconditions;
import dev.holdfast.region.declaration.BackupValidator;
import dev.holdfast.region.declaration.ClusterChangePlan;
import dev.holdfast.region.declaration.ClusterChangePlan.NodeChange;
import dev.holdfast.region.declaration.ClusterRemovals;
import dev.holdfast.region.declaration.ClusterRemovals.Outage;
import dev.holdfast.region.declaration.ClusterValidator;
import dev.holdfast.region.declaration.Confirmation;
import dev.holdfast.region.declaration.ExistingResources;
import dev.holdfast.region.declaration.NodeMapper;
import dev.holdfast.region.declaration.ObjectsValidator;
import dev.holdfast.region.declaration.PrimaryValidator;
import dev.holdfast.region.declaration.Violations;
import dev.holdfast.region.deployment.kubernetes.KubernetesLabels;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.request.DocumentProcessor;
import dev.holdfast.region.request.ResourceResponses;
import dev.holdfast.region.status.AppliedConditions;
import dev.holdfast.region.status.CurrentHealth;
import dev.holdfast.region.status.TopologyStatus;
import dev.holdfast.region.store.Workloads;
import dev.holdfast.region.team.IdHistory;
import dev.holdfast.region.team.OwnAddresses;
import dev.holdfast.region.team.TeamLimits;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;

/** Validates declarations, and reads and modifies clusters within a store transaction. */
@Component
record ClusterService(
        DocumentProcessor documents, TopologyChangeDescriber describer, SecretFiles files, OwnAddresses own) {

    static Cluster require(StateView view, ClusterId id) {
        return view.cluster(id)
                .orElseThrow(() ->
                        new ProblemException(ProblemCode.CLUSTER_NOT_FOUND, "Cluster " + id + " does not exist."));
    }

    static ClusterView toView(StateView view, Cluster cluster) {
        ClusterSnapshot snapshot = CurrentHealth.of(view).apply(view.clusterSnapshot(cluster));
        List<Node> nodes = snapshot.nodes();
        return new ClusterView(
                cluster.id(),
                cluster.version(),
                toDeclaration(cluster, declaredNodes(nodes, dynamicNodeIds(view, cluster.id(), nodes))),
                TopologyStatus.ofCluster(snapshot, view.globalPause(), AppliedConditions.of(view, snapshot)));
    }

    /**
     * The destructive changes that a request allows.
     *
     * @param forceReason the reason for cutting off clients; present only if the caller is authorized to force this
     */
    record Overrides(Optional<String> forceReason, Confirmation confirmation) {}

    /** A declaration with its errors that do not depend on the stored state. */
    record Validated(ClusterSpec declaration, List<FieldError> errors, OwnAddresses.Found own) {}

    /** Runs the checks that need no stored state. They take long for many routes, so call it outside the transaction. */
    Validated validate(ClusterSpec declaration) {
        Violations violations = documents.validate(declaration);
        ClusterValidator.checkRouteSettings(declaration, violations);
        boolean isTeam = ClusterAccess.current().isLimited() && violations.all().isEmpty();
        return new Validated(declaration, violations.all(), isTeam ? own.findIn(declaration) : OwnAddresses.Found.NONE);
    }

    /** Creates or replaces a cluster. A masked secret in the declaration refers to the stored one. */
    ResponseEntity<ClusterView> declare(
            StateChange change, Preconditions preconditions, ClusterId id, Validated submitted, Overrides overrides) {
        Optional<Cluster> existing = change.cluster(id);
        existing.ifPresent(_ -> ClusterAccess.current().require(change, id));
        preconditions.require("cluster " + id, existing.map(Cluster::version));
        Violations violations = new Violations();
        submitted.errors().forEach(error -> violations.add(error.field(), error.message()));
        if (id.equals(ClusterId.STORE)) {
            violations.add("id", "is reserved for Holdfast's own store; choose another");
        }
        Optional<ClusterSnapshot> before = existing.map(cluster -> change.clusterSnapshot(cluster));
        ClusterSpec declared = documents.keepSecrets(
                NodeMapper.keepDiscoveredZones(
                        submitted.declaration(),
                        before.map(ClusterSnapshot::nodes).orElse(List.of())),
                existing.map(cluster -> toDeclaration(cluster, List.of())),
                violations);
        ClusterAccess access = ClusterAccess.current();
        if (access.isLimited()) {
            // The later checks describe the other clusters that a declaration conflicts with.
            violations.throwIfAny();
            Optional<ClusterSpec> stored = before.map(snapshot -> toDeclaration(snapshot.cluster(), snapshot.nodes()));
            TeamLimits.checkCluster(access.selection(), change, id, declared, stored, submitted.own());
        }
        IdHistory history = IdHistory.of(change, id);
        List<String> takeover = history.check(access.selection(), declared);
        Set<NodeId> dynamicNodes =
                dynamicNodeIds(change, id, before.map(ClusterSnapshot::nodes).orElse(List.of()));
        ClusterValidator.check(
                id, declared, existingResources(change, declared).withDynamicNodes(dynamicNodes), violations);
        before.map(snapshot -> snapshot.withNodes(declaredNodes(snapshot.nodes(), dynamicNodes)))
                .ifPresent(snapshot -> PrimaryValidator.check(snapshot, declared, violations));
        before.ifPresent(snapshot -> ObjectsValidator.checkLocale(snapshot, declared, violations));
        declared.backup().ifPresent(backup -> {
            BackupValidator.checkUnshared(new BackupLocation(id, backup), change.clusters(), violations);
            existing.flatMap(cluster -> cluster.spec().backup())
                    .ifPresent(stored ->
                            BackupValidator.checkEncryptionKeys(backup, stored, files::haveSameValue, violations));
        });
        violations.throwIfAny();
        rejectDynamicNodes(dynamicNodes, declared, violations);
        violations.throwIfAny();
        ClusterChangePlan plan = ClusterChangePlan.of(id, declared, before, dynamicNodes);
        Map<String, Object> overridden = checkOverrides(id, before, plan, takeover, overrides);
        if (!plan.isNoOp()) {
            Map<String, Object> details = new LinkedHashMap<>(describer.eventDetails(id, plan));
            details.putAll(overridden);
            change.record(JournalEntry.of(
                            EventType.CLUSTER_DECLARED, Caller.current().name(), describer.eventMessage(id, plan))
                    .about(id)
                    .with(details));
            applyPlan(change, id, plan, existing.map(Cluster::version).orElse(Revision.NONE));
            history.recordChange(change, access.selection(), declared);
        }
        Cluster stored = require(change, id);
        return ResourceResponses.createdOrUpdated(existing, toView(change, stored), stored.version());
    }

    /**
     * Returns the event details that record which protections the request overrides.
     *
     * @throws ProblemException if the plan needs an override that the request lacks
     */
    private static Map<String, Object> checkOverrides(
            ClusterId id,
            Optional<ClusterSnapshot> before,
            ClusterChangePlan plan,
            List<String> takeover,
            Overrides overrides) {
        List<Outage> outages =
                before.map(snapshot -> ClusterRemovals.outages(snapshot, plan)).orElse(List.of());
        List<String> losses = new ArrayList<>(takeover);
        before.ifPresent(snapshot -> losses.addAll(ClusterRemovals.backupLosses(snapshot, plan.settings())));
        Violations violations = new Violations();
        if (overrides.forceReason().isEmpty()) {
            outages.forEach(outage -> outage.reject(violations));
        }
        overrides.confirmation().check(id, losses, violations);
        violations.throwIfAny();

        Map<String, Object> details = new LinkedHashMap<>();
        if (!outages.isEmpty()) {
            details.put("forced", outages.stream().map(Outage::effect).collect(Collectors.joining("; ")));
            details.put("reason", overrides.forceReason().orElseThrow());
        }
        if (!losses.isEmpty()) {
            details.put("confirmed", String.join("; ", losses));
        }
        return details;
    }

    /** The validated result of applying a patch to {@code base}. */
    record Patched(ClusterSpec base, Validated result) {}

    /** Returns the stored declaration, or empty if the cluster does not exist. */
    static Optional<ClusterSpec> findDeclaration(StateView view, ClusterId id) {
        return view.cluster(id).map(cluster -> declarationOf(view, cluster));
    }

    private static ClusterSpec declarationOf(StateView view, Cluster cluster) {
        List<Node> nodes = view.nodesOf(cluster.id());
        return toDeclaration(cluster, declaredNodes(nodes, dynamicNodeIds(view, cluster.id(), nodes)));
    }

    /** @throws ProblemException if the result is not a declaration */
    Patched applyPatch(ClusterSpec base, JsonNode patch) {
        return new Patched(base, validate(documents.applyPatch(base, patch, ClusterSpec.class)));
    }

    /** @param prepared computed outside the transaction; used unless the declaration has changed since */
    ResponseEntity<ClusterView> patch(
            StateChange change,
            Preconditions preconditions,
            ClusterId id,
            JsonNode patch,
            Optional<Patched> prepared,
            Overrides overrides) {
        ClusterSpec current = declarationOf(change, require(change, id));
        Patched patched =
                prepared.filter(earlier -> earlier.base().equals(current)).orElseGet(() -> applyPatch(current, patch));
        return declare(change, preconditions, id, patched.result(), overrides);
    }

    ResponseEntity<?> delete(StateChange change, Preconditions preconditions, ClusterId id, Confirmation confirmation) {
        Cluster cluster = require(change, id);
        preconditions.require("cluster " + id, Optional.of(cluster.version()));
        SafetyRuleService.requireUnreferenced(
                change, control -> control.cluster().equals(Optional.of(id)));
        ClusterSnapshot snapshot = change.clusterSnapshot(cluster);
        List<String> effects = new ArrayList<>(ClusterRemovals.deletionEffects(snapshot));
        Workloads.runningInstancesByRegion(change, id)
                .forEach((region, count) ->
                        effects.add("stops %d instances of application %s in region %s".formatted(count, id, region)));
        confirmation.require(id, effects);
        List<Node> nodes = snapshot.nodes();
        String message = "Cluster " + id + " and its " + nodes.size() + " nodes were deleted";
        change.record(
                JournalEntry.of(EventType.CLUSTER_DELETED, Caller.current().name(), message)
                        .about(id)
                        .with(Map.of("removed", TopologyChangeDescriber.abbreviatedIds(nodes))));
        change.delete(id);
        IdHistory.of(change, id).recordDeletion(change, cluster);
        // A cluster that is declared under the same ID later must not receive the clients of an upgraded one.
        for (ClusterPrimary upgraded : change.primaries()) {
            if (upgraded.redirect().map(ListenerRedirect::to).equals(Optional.of(id))) {
                change.record(JournalEntry.of(
                                EventType.REPLICATION_CHANGED,
                                Caller.current().name(),
                                "The listeners of cluster " + upgraded.cluster()
                                        + " no longer lead to the deleted cluster " + id)
                        .about(upgraded.cluster()));
                change.put(upgraded.withRedirect(Optional.empty()));
            }
        }
        return ResourceResponses.noContent();
    }

    private static void applyPlan(StateChange change, ClusterId id, ClusterChangePlan plan, Revision version) {
        // A node whose address changes is deleted together with its verdict, and created again.
        change.deleteNodes(Stream.concat(
                        plan.removed().stream(),
                        plan.changed().stream()
                                .filter(NodeChange::isAddressChange)
                                .map(NodeChange::before))
                .map(Node::id)
                .toList());
        change.put(new Cluster(id, plan.settings(), version));
        Stream<Node> changed = plan.changed().stream()
                .map(node -> node.isAddressChange() ? node.after().withVersion(Revision.NONE) : node.after());
        change.putNodes(Stream.of(plan.added().stream(), changed, plan.assumedSynchronized().stream())
                .flatMap(nodes -> nodes)
                .toList());
    }

    /** Returns the nodes that users have declared. */
    private static List<Node> declaredNodes(List<Node> nodes, Set<NodeId> dynamicNodes) {
        return nodes.stream().filter(node -> !dynamicNodes.contains(node.id())).toList();
    }

    /** Returns the nodes that the application of the cluster or Kubernetes discovery manages. */
    private static Set<NodeId> dynamicNodeIds(StateView view, ClusterId id, List<Node> nodes) {
        return Stream.concat(
                        Workloads.instancesOf(view, id).stream().map(Instance::node),
                        nodes.stream().filter(KubernetesLabels::isDiscovered).map(Node::id))
                .collect(Collectors.toSet());
    }

    private static void rejectDynamicNodes(Set<NodeId> dynamicNodes, ClusterSpec declared, Violations violations) {
        for (int i = 0; i < declared.nodes().size(); i++) {
            Optional<NodeId> id = declared.nodes().get(i).id().filter(dynamicNodes::contains);
            if (id.isPresent()) {
                violations.add(
                        "nodes[" + i + "].id",
                        "node " + id.get()
                                + " is managed by the application or by Kubernetes "
                                + "discovery; remove it from the declaration");
            }
        }
    }

    private static ExistingResources existingResources(StateView view, ClusterSpec declared) {
        List<NodeId> ids = declared.nodes().stream()
                .filter(Objects::nonNull)
                .flatMap(node -> node.id().stream())
                .toList();
        return ExistingResources.of(view.regions(), view.clusters(), view.nodes(ids))
                .withUpgrades(view.primaries());
    }

    private static ClusterSpec toDeclaration(Cluster cluster, List<Node> nodes) {
        return cluster.spec()
                .withIdAndNodes(
                        Optional.of(cluster.id()),
                        nodes.stream().map(NodeMapper::toNestedDeclaration).toList());
    }
}
