package dev.holdfast.failover.objects;

import dev.holdfast.api.Condition;
import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.ObjectsApi;
import dev.holdfast.api.agent.ObjectsRequest;
import dev.holdfast.api.agent.ObjectsResponse;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.objects.RoleSpec;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeRole;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.client.CallFailures;
import dev.holdfast.platform.objects.ObjectsState;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.secret.SecretFileException;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/**
 * Sends each cluster's roles and databases to its primary, and its {@code pg_hba.conf} records to all nodes. Repeating
 * that at intervals corrects drift and delivers changed secret files. See ADR 64.
 */
@Component
public final class ObjectsReconciler implements Reconciler<ClusterId> {

    private static final String ACTOR = "failover-service";
    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** A new primary usually accepts writes within this time. */
    private static final Duration SHORT_INTERVAL = Duration.ofSeconds(1);

    /** A cluster without objects has nothing to correct, and a new declaration wakes it. */
    private static final Duration IDLE_INTERVAL = Duration.ofMinutes(10);

    private static final int SHORT_ATTEMPTS = 30;
    private static final int MAX_MESSAGES = 20;

    private final ClusterStateStore store;
    private final Supplier<ClusterState> cache;
    private final Function<AgentAddress, ObjectsApi> agents;
    private final SecretFiles secrets;

    /** Creates a reconciler whose clients for {@code agents} must send the values of secrets. */
    public ObjectsReconciler(
            ClusterStateStore store,
            Supplier<ClusterState> cache,
            Function<AgentAddress, ObjectsApi> agents,
            SecretFiles secrets) {
        this.store = store;
        this.cache = cache;
        this.agents = agents;
        this.secrets = secrets;
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions("objects", ControllerOptions.WORKER_PER_KEY);
    }

    @Override
    public void watch(Controller<ClusterId> controller, ClusterStateReplica replica) {
        controller.wakeOnClusterChange(replica, id -> id, ObjectsReconciler::isFailingOver);
    }

    /** Includes clusters that declare nothing, because they may have records to remove. */
    @Override
    public Set<ClusterId> keys() {
        return cache.get().clusters().values().stream()
                .map(ClusterSnapshot::cluster)
                .filter(cluster -> cluster.spec() instanceof PostgresClusterSpec)
                .map(cluster -> cluster.id())
                .collect(Collectors.toSet());
    }

    /** Returns whether a failover is replacing the primary, which nothing must compete with. */
    static boolean isFailingOver(ClusterSnapshot cluster) {
        return cluster.primary()
                .map(primary -> primary.record().phase())
                .filter(Set.of(
                        FailoverPhase.FENCING,
                        FailoverPhase.PROMOTING,
                        FailoverPhase.REPOINTING,
                        FailoverPhase.VERIFYING)::contains)
                .isPresent();
    }

    @Override
    public Duration reconcile(ClusterId id, ReconcileContext context) {
        Optional<ClusterSnapshot> found = store.read(view -> view.clusterSnapshot(id));
        if (found.isEmpty() || !(found.get().cluster().spec() instanceof PostgresClusterSpec spec)) {
            return IDLE_INTERVAL;
        }
        ClusterSnapshot cluster = found.get();
        if (isFailingOver(cluster) || cluster.hibernates()) {
            return INTERVAL;
        }
        Optional<ObjectsState> stored = store.read(view -> view.resource(ObjectsState.TYPE, id));
        if (stored.isEmpty() && !spec.declaresObjects()) {
            return IDLE_INTERVAL;
        }
        if (!stored.map(ObjectsState::hba).orElse(List.of()).equals(spec.hba())) {
            // Recorded first, so that records are removed again even if this replica dies after sending them.
            List<NodeId> all = cluster.nodes().stream().map(Node::id).sorted().toList();
            List<String> pending = List.of("The pg_hba.conf records are being sent to the nodes");
            stored = save(context, stored, stateOf(cluster, spec, all, List.of(), false, pending), List.of(), true);
        }
        List<String> errors = new ArrayList<>();
        Map<NodeId, ObjectsResponse> responses = send(cluster, spec, resolveRoles(spec, errors));
        List<String> changes = new ArrayList<>();
        responses.forEach((node, response) -> response.changes().forEach(change -> changes.add(node + " " + change)));
        ObjectsState state = assess(cluster, spec, stored, responses, errors);
        boolean isNeeded = spec.declaresObjects() || !state.nodesWithoutHba().isEmpty();
        save(context, stored, state, changes, isNeeded);
        if (state.pending().isEmpty()) {
            return INTERVAL;
        }
        context.backOff();
        return context.failureCount() < SHORT_ATTEMPTS ? SHORT_INTERVAL : INTERVAL;
    }

    /** An unusable secret file leaves the role's password unchanged, and does not affect other roles. */
    private Map<String, RoleSpec> resolveRoles(PostgresClusterSpec spec, List<String> errors) {
        Map<String, RoleSpec> roles = new TreeMap<>();
        spec.roles().forEach((name, role) -> {
            try {
                roles.put(name, secrets.resolve(role));
            } catch (SecretFileException e) {
                errors.add("roles[" + name + "].password: " + e.getMessage());
                roles.put(name, role.withPassword(Optional.empty()));
            }
        });
        return roles;
    }

    /** Calls the primary first, so that an unresponsive standby does not delay a password. */
    private Map<NodeId, ObjectsResponse> send(
            ClusterSnapshot cluster, PostgresClusterSpec spec, Map<String, RoleSpec> roles) {
        Map<NodeId, ObjectsResponse> responses = new LinkedHashMap<>();
        List<Node> nodes = cluster.nodes().stream()
                .sorted(Comparator.<Node, Boolean>comparing(node -> !isPrimary(cluster, node.id()))
                        .thenComparing(Node::id))
                .toList();
        for (Node node : nodes) {
            boolean primary = isPrimary(cluster, node.id());
            ObjectsRequest request = new ObjectsRequest(
                    cluster.cluster().id(),
                    node.id(),
                    spec.hba(),
                    primary ? roles : Map.of(),
                    primary ? spec.databases() : Map.of(),
                    spec.initdb());
            try {
                responses.put(
                        node.id(), agents.apply(new AgentAddress.OfNode(node)).apply(request));
            } catch (RestClientException e) {
                responses.put(
                        node.id(), ObjectsResponse.notYet("the call to its agent failed: " + CallFailures.describe(e)));
            }
        }
        return responses;
    }

    /** A standby that is unavailable matters only until it has confirmed the current {@code pg_hba.conf} records. */
    private static ObjectsState assess(
            ClusterSnapshot cluster,
            PostgresClusterSpec spec,
            Optional<ObjectsState> stored,
            Map<NodeId, ObjectsResponse> responses,
            List<String> secretErrors) {
        List<NodeId> unconfirmed = stored.map(ObjectsState::nodesWithoutHba).orElse(List.of());
        List<NodeId> nodesWithoutHba = new ArrayList<>();
        Map<String, List<String>> nodesByError = new LinkedHashMap<>();
        List<String> pending = new ArrayList<>();
        if (cluster.primary().isEmpty()) {
            pending.add("The cluster has no primary");
        }
        responses.forEach((node, response) -> {
            response.errors()
                    .forEach(error -> nodesByError
                            .computeIfAbsent(error, _ -> new ArrayList<>())
                            .add(node.value()));
            boolean lacksHba = response.errors().stream().anyMatch(error -> error.startsWith(ObjectsResponse.HBA))
                    || (response.pending().isPresent() && unconfirmed.contains(node));
            if (lacksHba) {
                nodesWithoutHba.add(node);
            }
            if (cluster.primary().isPresent() && (lacksHba || isPrimary(cluster, node))) {
                response.pending().ifPresent(reason -> pending.add("Waiting for " + node + ": " + reason));
            }
        });
        List<String> errors = new ArrayList<>(secretErrors);
        nodesByError.forEach((error, nodes) -> errors.add(error + " (on " + String.join(", ", nodes) + ")"));
        boolean rejected = responses.values().stream().anyMatch(ObjectsResponse::rejected);
        return stateOf(cluster, spec, nodesWithoutHba.stream().sorted().toList(), errors, rejected, pending);
    }

    private static boolean isPrimary(ClusterSnapshot cluster, NodeId node) {
        return cluster.roleOf(node) == NodeRole.PRIMARY;
    }

    private static ObjectsState stateOf(
            ClusterSnapshot cluster,
            PostgresClusterSpec spec,
            List<NodeId> nodesWithoutHba,
            List<String> errors,
            boolean rejected,
            List<String> pending) {
        return new ObjectsState(
                cluster.cluster().id(),
                cluster.cluster().version(),
                ObjectsState.epochOf(cluster),
                spec.hba(),
                nodesWithoutHba,
                errors.stream().limit(MAX_MESSAGES).toList(),
                rejected,
                pending.stream().limit(MAX_MESSAGES).toList(),
                Revision.NONE);
    }

    /** Journals the changes, stores or deletes the state, and returns what is stored. Writes nothing if nothing is new. */
    private static Optional<ObjectsState> save(
            ReconcileContext context,
            Optional<ObjectsState> stored,
            ObjectsState state,
            List<String> changes,
            boolean isNeeded) {
        ObjectsState next = state.withVersion(stored.map(ObjectsState::version).orElse(Revision.NONE));
        boolean isUnchanged = isNeeded && stored.equals(Optional.of(next));
        if (isUnchanged && changes.isEmpty()) {
            return stored;
        }
        return context.<Optional<ObjectsState>>changeStore(change -> {
            if (change.cluster(state.cluster()).isEmpty()) {
                return Optional.empty();
            }
            if (!changes.isEmpty()) {
                change.record(JournalEntry.of(ObjectsEvent.OBJECTS_CHANGED, ACTOR, summarize(changes))
                        .about(state.cluster()));
            }
            if (isUnchanged) {
                return stored;
            }
            recordCondition(change, state);
            if (isNeeded) {
                return Optional.of(change.put(ObjectsState.TYPE, next));
            }
            change.delete(ObjectsState.TYPE, state.cluster());
            return Optional.empty();
        });
    }

    private static String summarize(List<String> changes) {
        return changes.stream().limit(MAX_MESSAGES).collect(Collectors.joining("; "))
                + (changes.size() > MAX_MESSAGES ? "; and " + (changes.size() - MAX_MESSAGES) + " more changes" : "");
    }

    private static void recordCondition(StateChange change, ObjectsState state) {
        Condition condition = state.condition();
        ObjectsEvent type = switch (condition.status()) {
            case TRUE -> ObjectsEvent.OBJECTS_APPLIED;
            case FALSE -> ObjectsEvent.OBJECTS_FAILED;
            case UNKNOWN -> ObjectsEvent.OBJECTS_PENDING;
        };
        change.record(JournalEntry.of(type, ACTOR, condition.message()).about(state.cluster()));
    }
}
