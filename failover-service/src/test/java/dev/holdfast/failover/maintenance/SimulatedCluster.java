package dev.holdfast.failover.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.AdminStateRequest;
import dev.holdfast.api.NodeProbeApi;
import dev.holdfast.api.NodesApi;
import dev.holdfast.api.gateway.GatewayNodeView;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.failover.client.HookClientFactory;
import dev.holdfast.failover.maintenance.api.OperationCommands;
import dev.holdfast.failover.maintenance.decision.OperationSpec;
import dev.holdfast.failover.maintenance.decision.OperationTimeouts;
import dev.holdfast.failover.maintenance.decision.StepKind;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.hook.RestartHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.client.CallHeaders;
import dev.holdfast.platform.client.ServiceReplicas;
import dev.holdfast.platform.operation.OperationEngine;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.FakeGateway;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationStep;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.client.ClientHttpRequest;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.mock.http.client.MockClientHttpRequest;
import org.springframework.mock.http.client.MockClientHttpResponse;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.ResourceAccessException;
import org.springframework.web.client.RestClient;

/**
 * Simulates a cluster, its services and its gateway on virtual time, using the in-memory store and fakes behind the
 * HTTP interfaces. Each part can be made unavailable. The invariants are checked on every tick.
 */
public final class SimulatedCluster {

    public static final ClusterId SHOP = new ClusterId("shop");
    public static final String GATEWAY = "http://gateway:9000";
    public static final OperationTimeouts TIMEOUTS = new OperationTimeouts(
            Duration.ofSeconds(20),
            Duration.ofSeconds(30),
            Duration.ofSeconds(40),
            Duration.ofMinutes(5),
            Duration.ofSeconds(30));

    public static final Duration RESUME_GRACE = Duration.ofSeconds(5);
    public static final OperationTimings TIMINGS = new OperationTimings(Duration.ofMillis(200), Duration.ofSeconds(1));

    static final Duration LEASE_TIME_TO_LIVE = Duration.ofSeconds(5);
    private static final Duration BOOT_TIME = Duration.ofSeconds(3);

    public final VirtualTime time = new VirtualTime();
    public final InMemoryClusterStateStore store = new InMemoryClusterStateStore(time);
    public final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final Map<NodeId, NodeProcess> processes = new TreeMap<>();
    public final List<NodeId> restarted = new ArrayList<>();
    public boolean regionServiceDown;
    public boolean healthServiceDown;
    public boolean gatewayDown;
    public boolean healthFrozen;
    public Optional<HttpStatus> hookFailureStatus = Optional.empty();
    /** The time from the hook call until the old process exits. */
    public Duration hookDelay = Duration.ZERO;

    private final Map<String, NodeId> restartsByKey = new HashMap<>();
    private Optional<Integer> maxUnavailable = Optional.empty();
    private final AtomicLong ids = new AtomicLong();
    private final OperationCommands commands = new OperationCommands(() -> new UUID(0, ids.incrementAndGet()));

    /** The process behind a node. */
    public static final class NodeProcess {
        public boolean failsToBoot;
        public boolean down;
        public int outstanding;
        public int connections;
        public Instant upFrom = Instant.MIN;
        private Optional<Instant> oldProcessExitsAt = Optional.empty();
    }

    /** Creates the nodes {@code node-1}, {@code node-2}, … and assigns them to zones in equal consecutive groups. */
    public SimulatedCluster(int nodes, int zones, boolean hook) {
        List<ZoneId> zoneIds = new ArrayList<>();
        for (int zone = 0; zone < zones; zone++) {
            zoneIds.add(new ZoneId("zone-" + (char) ('a' + zone)));
        }
        RegionId region = new RegionId("eu");
        store.change(change -> {
            change.record(JournalEntry.of(EventType.REGION_DECLARED, "test", "declared")
                    .about(region));
            change.put(new Region(region, "eu", zoneIds, Map.of(), Revision.NONE));
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "declared")
                    .about(SHOP));
            change.put(new Cluster(SHOP, settings(hook), Revision.NONE));
            for (int index = 0; index < nodes; index++) {
                NodeId id = node(index + 1);
                processes.put(id, new NodeProcess());
                change.put(new Node(
                        id,
                        SHOP,
                        region,
                        zoneIds.get(index * zones / nodes),
                        new Endpoint("127.0.0.1", 8081 + index),
                        1,
                        FailoverTraits.DEFAULT,
                        Map.of(),
                        AdminState.ENABLED,
                        Optional.of(0L),
                        Revision.NONE));
            }
            return true;
        });
        updateVerdicts();
    }

    public static NodeId node(int number) {
        return new NodeId("node-" + number);
    }

    public NodeProcess process(int number) {
        return process(node(number));
    }

    private NodeProcess process(NodeId id) {
        return Objects.requireNonNull(processes.get(id));
    }

    public static HttpClusterSpec settings(boolean hook) {
        return HttpClusterSpec.DEFAULT
                .with()
                .drainTimeout(Duration.ofSeconds(10))
                .restart(
                        hook
                                ? Optional.of(
                                        new RestartHook("http://hook/{node}", Duration.ofSeconds(2), Optional.empty()))
                                : Optional.empty())
                .build();
    }

    public Controller<OperationId> newReconciler(String holder) {
        ActionExecutor actions = new ActionExecutor(
                new ActionExecutor.Clients(
                        new AdminStateClient(new ServiceReplicas<NodesApi>(
                                () -> Map.of("region", new FakeRegionService()),
                                ServiceReplicas.newSelector("test", new SimpleMeterRegistry()))),
                        new NodeProbeClient(timeout -> new ServiceReplicas<NodeProbeApi>(
                                () -> Map.of("health", this::probe),
                                ServiceReplicas.newSelector("test", new SimpleMeterRegistry()))),
                        () -> Map.of(GATEWAY, FakeGateway.ofNode(this::queryGateway)),
                        new RestartHookClient(new HookClientFactory(
                                timeout -> RestClient.builder()
                                        .requestFactory(this::hookRequest)
                                        .build(),
                                SecretFiles.NONE)),
                        (cluster, request) -> Optional.empty()),
                TIMINGS,
                Runnable::run,
                meters);
        ReconcilerRuntime runtime = new ReconcilerRuntime(store, store, holder, time::nanos, meters);
        return runtime.newController(
                new ControllerOptions("operations", 1, LEASE_TIME_TO_LIVE, TIMINGS.retryDelay()),
                new OperationEngine(
                        runtime,
                        () -> store.read(StateView::revision),
                        new OperationEngine.Options(
                                new ControllerOptions("operations", 1),
                                "failover-service",
                                TIMINGS.tickInterval(),
                                RESUME_GRACE),
                        actions.handlers(TIMEOUTS)));
    }

    /** Starts the operation as the API does. */
    public OperationId start(OperationSpec spec) {
        maxUnavailable = spec.parameters().maxUnavailable();
        return store.change(change -> commands.start(change, SHOP, spec, "alice"))
                .id();
    }

    /** Cancels as the API does. Has no effect if the operation does not accept the request. */
    public void cancel(OperationId id, String operator) {
        request(change -> Operations.cancel(change, id, operator));
    }

    /** Confirms as the API does. Has no effect if the operation does not accept the request. */
    public void confirm(OperationId id, String operator, Optional<NodeId> node) {
        request(change -> Operations.confirm(change, id, node.map(StepKind.RESTART::stepId), operator));
    }

    private void request(Function<StateChange, Operation> command) {
        try {
            store.change(command);
        } catch (ProblemException rejected) {
            assertThat(rejected.code()).isEqualTo(ProblemCode.OPERATION_NOT_WAITING);
        }
    }

    /** Replaces the operation's steps, as another version of this service might. */
    public void replaceSteps(OperationId id, List<OperationStep> steps) {
        store.change(change -> {
            Operation now = change.operation(id).orElseThrow();
            change.record(JournalEntry.of(EventType.OPERATION_STEP_STARTED, "test", "other steps")
                    .about(SHOP));
            return change.put(now.with(now.state(), steps));
        });
    }

    public Operation operation(OperationId id) {
        return store.read(view -> view.operation(id)).orElseThrow();
    }

    public Node storedNode(int number) {
        return store.read(view -> view.node(node(number))).orElseThrow();
    }

    public AdminState adminState(int number) {
        return storedNode(number).adminState();
    }

    public List<JournalEvent> journal() {
        return store.read(view -> view.journal(JournalFilter.ALL, Optional.empty(), 10_000))
                .reversed();
    }

    /** Advances time by one tick, during which processes exit or boot and verdicts are updated. */
    public void tick() {
        time.advance(TIMINGS.tickInterval());
        stopOldProcesses();
        updateVerdicts();
        requireInvariants();
    }

    /** Runs until the operation finishes, and fails if that takes longer than {@code timeout}. */
    public Operation runUntilFinished(Controller<OperationId> reconciler, OperationId id, Duration timeout) {
        for (Duration elapsed = Duration.ZERO;
                elapsed.compareTo(timeout) <= 0;
                elapsed = elapsed.plus(TIMINGS.tickInterval())) {
            reconciler.runOnce();
            Operation now = operation(id);
            if (now.state().isFinal()) {
                return now;
            }
            tick();
        }
        throw new AssertionError("operation did not finish within " + timeout + ": " + operation(id));
    }

    public void setAdminState(NodeId id, AdminState state) {
        store.change(change -> applyAdminState(change, id, state));
    }

    private static Node applyAdminState(StateChange change, NodeId id, AdminState state) {
        Node node = change.node(id).orElseThrow();
        if (node.adminState() == state) {
            return node;
        }
        change.record(JournalEntry.of(EventType.NODE_ADMIN_STATE_CHANGED, "region-service", "set " + state)
                .about(SHOP, id));
        return change.put(node.transitionTo(state));
    }

    /** Checks that at most the allowed number of nodes are out of service, all in one zone. */
    private void requireInvariants() {
        ClusterState.ClusterSnapshot clusterSnapshot =
                store.read(view -> view.clusterSnapshot(SHOP)).orElseThrow();
        List<Node> out = clusterSnapshot.nodes().stream()
                .filter(node -> node.adminState() != AdminState.ENABLED)
                .toList();
        if (out.size() > maxUnavailable.orElse(1)) {
            throw new AssertionError("too many nodes are out of service: " + out);
        }
        if (out.stream().map(Node::zone).distinct().count() > 1) {
            throw new AssertionError("nodes in more than one zone are out of service: " + out);
        }
    }

    /** Checks that taking the node out of service leaves enough other nodes serving. */
    private void requireEnoughPeers(ClusterState.ClusterSnapshot clusterSnapshot, Node node) {
        if (!clusterSnapshot.takesTraffic(node)) {
            return;
        }
        long others = clusterSnapshot.nodes().stream()
                        .filter(clusterSnapshot::takesTraffic)
                        .count()
                - 1;
        int needed =
                maxUnavailable.map(max -> clusterSnapshot.nodes().size() - max).orElse(1);
        if (others < Math.max(1, needed)) {
            throw new AssertionError(
                    "taking " + node.id() + " out of service leaves " + others + " of " + needed + " required nodes");
        }
    }

    private boolean isResponding(NodeId id) {
        NodeProcess process = processes.get(id);
        return process != null && !process.down && !time.instant().isBefore(process.upFrom);
    }

    /** Simulates the observers, with verdicts that reflect the actual state immediately. */
    public void updateVerdicts() {
        if (healthFrozen) {
            return;
        }
        store.change(change -> {
            for (Node node : change.nodesOf(SHOP)) {
                Optional<NodeHealth> current = change.health(node.id());
                HealthStatus status = isResponding(node.id()) ? HealthStatus.HEALTHY : HealthStatus.UNHEALTHY;
                if (current.isEmpty() || current.get().status() != status) {
                    change.record(JournalEntry.of(EventType.NODE_BECAME_HEALTHY, "health-service", status.name())
                            .about(SHOP, node.id()));
                    change.put(new NodeHealth(
                            node.id(),
                            status,
                            Optional.of(status),
                            current.map(NodeHealth::incarnation).orElse(0L),
                            change.now(),
                            "simulated",
                            current.map(NodeHealth::version).orElse(Revision.NONE),
                            false));
                }
                if (status == HealthStatus.HEALTHY && node.synchronizedIn().isEmpty()) {
                    change.record(JournalEntry.of(EventType.NODE_SYNCHRONIZED, "region-service", "synchronized")
                            .about(SHOP, node.id()));
                    change.put(change.node(node.id()).orElseThrow().withSynchronizedIn(Optional.of(0L)));
                }
            }
            return true;
        });
    }

    /** Simulates the admin state API of region-service. A request based on a stale version changes nothing. */
    private final class FakeRegionService implements NodesApi {

        @Override
        public UpdatedNode setAdminState(NodeId id, boolean force, AdminStateRequest request) {
            requireReachable(!regionServiceDown);
            return store.change(change -> {
                Node node = change.node(id).orElseThrow();
                String current = "\"" + node.version() + "\"";
                if (!current.equals(CallHeaders.current().get(HttpHeaders.IF_MATCH))) {
                    throw new HttpClientErrorException(HttpStatus.PRECONDITION_FAILED);
                }
                ClusterState.ClusterSnapshot clusterSnapshot =
                        change.clusterSnapshot(SHOP).orElseThrow();
                if (request.adminState() != AdminState.ENABLED && !force) {
                    requireEnoughPeers(clusterSnapshot, node);
                    if (clusterSnapshot.isLastInService(node)) {
                        throw new HttpClientErrorException(HttpStatus.CONFLICT);
                    }
                }
                Node changed = applyAdminState(change, id, request.adminState());
                return new UpdatedNode(changed.version());
            });
        }
    }

    private ProbeResult probe(NodeId id) {
        requireReachable(!healthServiceDown);
        return isResponding(id)
                ? new ProbeResult(ProbeOutcome.SUCCESS, time.instant(), Duration.ofMillis(1), "200")
                : new ProbeResult(ProbeOutcome.REFUSED, time.instant(), Duration.ofMillis(1), "connection refused");
    }

    private GatewayNodeView queryGateway(NodeId id) {
        requireReachable(!gatewayDown);
        return store.read(view -> new GatewayNodeView(
                id,
                view.revision(),
                true,
                view.node(id)
                        .map(node -> node.takesTraffic(settings(true), view.health(id)))
                        .orElse(false),
                processes.getOrDefault(id, new NodeProcess()).outstanding,
                processes.getOrDefault(id, new NodeProcess()).connections,
                Optional.empty()));
    }

    /**
     * Simulates a deployer that stops the old process after a delay, and reports the progress to calls with the same
     * key.
     */
    private ClientHttpRequest hookRequest(URI uri, HttpMethod method) {
        NodeId id = new NodeId(uri.getPath().substring(1));
        MockClientHttpRequest request = new MockClientHttpRequest(method, uri) {
            @Override
            protected ClientHttpResponse executeInternal() {
                String key = getHeaders().getFirst("Idempotency-Key");
                return new MockClientHttpResponse(new byte[0], hookFailureStatus.orElseGet(() -> restart(id, key)));
            }
        };
        return request;
    }

    private HttpStatus restart(NodeId id, @Nullable String key) {
        if (restartsByKey.putIfAbsent(Objects.requireNonNull(key), id) == null) {
            restarted.add(id);
            process(id).oldProcessExitsAt = Optional.of(time.instant().plus(hookDelay));
        }
        stopOldProcesses();
        return process(id).oldProcessExitsAt.isPresent() ? HttpStatus.ACCEPTED : HttpStatus.OK;
    }

    private void stopOldProcesses() {
        processes.forEach((id, process) -> {
            if (process.oldProcessExitsAt
                    .filter(end -> !time.instant().isBefore(end))
                    .isPresent()) {
                if (adminState(id) != AdminState.MAINTENANCE || process.outstanding > 0) {
                    throw new AssertionError(id + " was restarted while it may have had requests");
                }
                process.oldProcessExitsAt = Optional.empty();
                process.upFrom =
                        process.failsToBoot ? Instant.MAX : time.instant().plus(BOOT_TIME);
            }
        });
    }

    private AdminState adminState(NodeId id) {
        return store.read(view -> view.node(id)).orElseThrow().adminState();
    }

    private static void requireReachable(boolean reachable) {
        if (!reachable) {
            throw new ResourceAccessException("connection refused");
        }
    }
}
