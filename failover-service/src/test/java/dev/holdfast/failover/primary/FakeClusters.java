package dev.holdfast.failover.primary;

import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.failover.agent.ClusterAgentClient;
import dev.holdfast.failover.client.HookClientFactory;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.hook.FailoverHook;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.objects.RoleSpec;
import dev.holdfast.model.policy.ConsistencyCheck;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.policy.WebhookSettings;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.model.topology.SpareSettings;
import dev.holdfast.model.topology.WebhookClusterSpec;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import org.springframework.web.client.RestClient;

/** Clusters of three nodes, a to c, with an in-memory store and fake agents. */
public final class FakeClusters {

    private static final FailoverPolicy POLICY = new FailoverPolicy(
            FailoverPolicy.Durability.QUORUM,
            1,
            FailoverPolicy.OnCrash.FAIL_OVER,
            0L,
            new FailoverPolicy.Timing(
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(1),
                    Duration.ofSeconds(1),
                    Duration.ofMillis(100),
                    FailoverPolicy.Timing.DEFAULT.start()),
            FailoverPolicy.Flapping.DEFAULT,
            List.of(),
            FailoverPolicy.Verification.NONE,
            FailoverPolicy.OnStandbyLoss.WAIT,
            FailoverPolicy.FailureDomain.NODE);

    private static final HttpClusterSpec HTTP =
            StoreFixtures.httpSpec(StoreFixtures.cluster("any")).withRoutes(List.of());

    private static final PostgresClusterSpec POSTGRES = PostgresClusterSpec.DEFAULT
            .with()
            .failover(POLICY)
            .check(HTTP.check())
            .drainTimeout(HTTP.drainTimeout())
            .build();

    private volatile Duration clockOffset = Duration.ZERO;
    public final InMemoryClusterStateStore store = new InMemoryClusterStateStore(this::now);
    private final Map<NodeId, FakeAgent> agents = new ConcurrentHashMap<>();
    public final HookClientFactory web = new HookClientFactory(
            new HttpClients(RestClient.builder(), Duration.ofSeconds(1), Credentials.NONE)::unauthenticatedClient,
            SecretFiles.NONE);
    public final AgentClientFactory agentClients =
            address -> agent(new NodeId(address.endpoint().host()));

    /** Returns the store's time: the system time plus the offset. */
    public Instant now() {
        return InstantSource.system().instant().plus(clockOffset);
    }

    /** Moves the store's clock forward. */
    public void advanceClock(Duration time) {
        clockOffset = clockOffset.plus(time);
    }

    /** Declares a cluster whose nodes are healthy and have no data. */
    public ClusterId declare(String name) {
        ClusterId cluster = new ClusterId(name);
        List<NodeId> nodes = nodes(cluster);
        Map<NodeId, FakeAgent> peers = new HashMap<>();

        nodes.forEach(node -> peers.put(node, new FakeAgent(cluster, node, peers, this::now)));
        agents.putAll(peers);
        declare(cluster, POSTGRES);
        putHealthyNodes(cluster);
        return cluster;
    }

    /** Declares a deleted cluster again. Its databases have kept running. */
    public void redeclare(ClusterId cluster) {
        declareParameters(cluster, Map.of());
        putHealthyNodes(cluster);
    }

    /** Declares a webhook cluster whose nodes are healthy. */
    public ClusterId declareWebhookCluster(String name, WebhookSettings webhook) {
        ClusterId cluster = new ClusterId(name);
        declare(cluster, StoreFixtures.withWebhook(HTTP, webhook));
        putHealthyNodes(cluster);
        return cluster;
    }

    /** Declares an N+1 cluster with healthy nodes, of which c is the spare. */
    public ClusterId declareWithSpare(String name) {
        ClusterId cluster = new ClusterId(name);
        declare(cluster, HTTP.withSpares(Optional.of(SpareSettings.DEFAULT)));
        putHealthyNodes(cluster);
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.NODE_DECLARED).about(cluster));
            Node base = change.node(node(cluster, "c")).orElseThrow();
            return change.put(new Node(
                    base.id(),
                    cluster,
                    base.region(),
                    base.zone(),
                    base.address(),
                    base.weight(),
                    new FailoverTraits(Optional.empty(), 100, false, true, 0),
                    base.labels(),
                    base.adminState(),
                    base.synchronizedIn(),
                    base.version()));
        });
        return cluster;
    }

    private void putHealthyNodes(ClusterId cluster) {
        List<NodeId> nodes = nodes(cluster);
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.NODE_DECLARED).about(cluster));
            nodes.forEach(node -> change.put(node(cluster, node)));
            return change.revision();
        });
        nodes.forEach(node -> setVerdict(cluster, node, HealthStatus.HEALTHY));
    }

    /** Sets the cluster's failover hooks. */
    public void setHooks(ClusterId cluster, List<FailoverHook> hooks) {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(cluster));
            Cluster declared = change.cluster(cluster).orElseThrow();
            return change.put(declared.withSpec(
                    switch (declared.spec()) {
                        case PostgresClusterSpec spec ->
                            spec.withFailover(spec.failover().withHooks(hooks));
                        case WebhookClusterSpec spec -> spec.withWebhook(withHooks(spec.webhook(), hooks));
                        case HttpClusterSpec _ -> throw new IllegalArgumentException(cluster + " cannot have hooks");
                    }));
        });
    }

    /** Sets the cluster's PostgreSQL parameters. */
    public void declareParameters(ClusterId cluster, Map<String, String> parameters) {
        declare(cluster, POSTGRES.withParameters(parameters));
    }

    public void declareParameters(
            ClusterId cluster, Map<String, String> parameters, PostgresClusterSpec.PrimaryUpdateStrategy strategy) {
        declare(cluster, POSTGRES.withParameters(parameters).withPrimaryUpdateStrategy(strategy));
    }

    /** Sets the cluster's roles and its {@code pg_hba.conf} records. */
    public void declareObjects(ClusterId cluster, Map<String, RoleSpec> roles, List<String> hba) {
        declare(cluster, POSTGRES.withRoles(roles).withHba(hba));
    }

    /** Sets the cluster's backups and how it gets its first database. */
    public void declareBackups(
            ClusterId cluster, Optional<BackupSettings> backup, PostgresClusterSpec.Bootstrap bootstrap) {
        declare(cluster, POSTGRES.withBackup(backup).withBootstrap(bootstrap));
    }

    /** Switches the cluster to async durability, in which the primary acknowledges writes under a lease. */
    public void declareAsync(ClusterId cluster) {
        FailoverPolicy policy = new FailoverPolicy(
                FailoverPolicy.Durability.ASYNC,
                POLICY.synchronousStandbys(),
                POLICY.onCrash(),
                POLICY.maximumLagOnFailover(),
                POLICY.timing(),
                POLICY.flapping(),
                List.of(),
                FailoverPolicy.Verification.NONE,
                FailoverPolicy.OnStandbyLoss.WAIT,
                FailoverPolicy.FailureDomain.NODE);
        declare(cluster, POSTGRES.withFailover(policy));
    }

    /** Sets the timeouts for fencing, promotion and verification, which are 1 s by default. */
    public void setPhaseTimeouts(ClusterId cluster, Duration timeout) {
        FailoverPolicy.Timing base = POLICY.timing();
        FailoverPolicy policy = POLICY.withTiming(new FailoverPolicy.Timing(
                base.freshness(),
                timeout,
                timeout,
                timeout,
                base.recover(),
                base.lease(),
                base.leaseMargin(),
                FailoverPolicy.Timing.DEFAULT.start()));
        declare(cluster, POSTGRES.withFailover(policy));
    }

    /** Sets the consistency checks that run after a failover. */
    public void declareChecks(ClusterId cluster, List<ConsistencyCheck> checks) {
        FailoverPolicy policy = new FailoverPolicy(
                POLICY.durability(),
                POLICY.synchronousStandbys(),
                POLICY.onCrash(),
                POLICY.maximumLagOnFailover(),
                POLICY.timing(),
                POLICY.flapping(),
                List.of(),
                new FailoverPolicy.Verification(checks, Duration.ofSeconds(1)),
                FailoverPolicy.OnStandbyLoss.WAIT,
                FailoverPolicy.FailureDomain.NODE);
        declare(cluster, POSTGRES.withFailover(policy));
    }

    public void setAdminState(NodeId node, AdminState state) {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.NODE_ADMIN_STATE_CHANGED)
                    .about(change.node(node).orElseThrow().cluster(), node));
            return change.put(change.node(node).orElseThrow().withAdminState(state));
        });
    }

    public void delete(ClusterId cluster) {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DELETED).about(cluster));
            change.delete(cluster);
            return change.revision();
        });
    }

    /** Declares an active-active cluster without nodes. */
    public ClusterId declareActiveActive(String name) {
        ClusterId cluster = new ClusterId(name);
        declare(cluster, HTTP);
        return cluster;
    }

    private void declare(ClusterId cluster, ClusterSpec spec) {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(cluster));
            if (change.region(new RegionId("eu")).isEmpty()) {
                change.put(StoreFixtures.region("eu", "a"));
            }
            return change.put(new Cluster(
                    cluster, spec, change.cluster(cluster).map(Cluster::version).orElse(Revision.NONE)));
        });
    }

    public static List<NodeId> nodes(ClusterId cluster) {
        return List.of(node(cluster, "a"), node(cluster, "b"), node(cluster, "c"));
    }

    public static NodeId node(ClusterId cluster, String letter) {
        return new NodeId(cluster + "-" + letter);
    }

    private static Node node(ClusterId cluster, NodeId id) {
        return new Node(
                id,
                cluster,
                new RegionId("eu"),
                new ZoneId("a"),
                new Endpoint(id.value(), 5432),
                1,
                new FailoverTraits(Optional.of(new Endpoint(id.value(), 8008)), 100, false),
                Map.of(),
                AdminState.ENABLED,
                Optional.of(0L),
                Revision.NONE);
    }

    public FakeAgent agent(NodeId node) {
        return Objects.requireNonNull(agents.get(node));
    }

    public FakeAgent agent(ClusterId cluster, String letter) {
        return agent(node(cluster, letter));
    }

    public void setVerdict(ClusterId cluster, NodeId node, HealthStatus status) {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.NODE_BECAME_HEALTHY).about(cluster, node));
            return change.put(new NodeHealth(
                    node,
                    status,
                    Optional.of(status),
                    0,
                    change.now(),
                    "test",
                    change.health(node).map(NodeHealth::version).orElse(Revision.NONE),
                    false));
        });
    }

    public Optional<ClusterPrimary> findPrimary(ClusterId cluster) {
        return store.read(view -> view.primary(cluster));
    }

    public ClusterPrimary primary(ClusterId cluster) {
        return findPrimary(cluster).orElseThrow();
    }

    public FailoverPhase phase(ClusterId cluster) {
        return primary(cluster).record().phase();
    }

    /** Queries every agent and then submits an operator request. */
    public FailoverCommands.Outcome request(ClusterId cluster, LongFunction<OperatorRequest> request) {
        FailoverCommands commands = new FailoverCommands(store, new ClusterAgentClient(agentClients, System::nanoTime));
        ClusterAgentClient.StatusResponses responses = commands.queryAgents(cluster);
        return store.change(change -> commands.applyRequest(
                change, cluster, responses, new FailoverCommands.RequestTemplate(Optional.empty(), request)));
    }

    public long epoch(ClusterId cluster) {
        return primary(cluster).record().fencingToken().epoch();
    }

    /** Returns whether the cluster is steady and both standbys are in the guaranteed quorum. */
    public boolean isFullyRecovered(ClusterId cluster) {
        return findPrimary(cluster)
                .filter(requirePrimary -> requirePrimary.record().phase() == FailoverPhase.STEADY
                        && requirePrimary
                                        .record()
                                        .primaryState()
                                        .guaranteed()
                                        .standbys()
                                        .size()
                                == 2)
                .isPresent();
    }

    /** Returns the cluster's events, oldest first. */
    public List<JournalEvent> events(ClusterId cluster) {
        JournalFilter all = JournalFilter.ALL;
        JournalFilter filter = new JournalFilter(
                all.types(), all.region(), Optional.of(cluster), all.node(), all.actor(), all.from(), all.to());
        return store.<List<JournalEvent>>read(view -> view.journal(filter, Optional.empty(), 10_000))
                .reversed();
    }

    public List<EventType> eventTypes(ClusterId cluster) {
        return events(cluster).stream().map(event -> event.entry().type()).toList();
    }

    public void await(ClusterId cluster, BooleanSupplier condition) {
        long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError(
                        "Timed out; primary state: " + findPrimary(cluster) + ", events: " + eventTypes(cluster));
            }
            try {
                Thread.sleep(10);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static WebhookSettings withHooks(WebhookSettings old, List<FailoverHook> hooks) {
        return new WebhookSettings(
                old.fence(),
                old.promote(),
                old.verify(),
                old.rejoin(),
                old.primary(),
                old.timeout(),
                old.authorization(),
                old.timing(),
                old.flapping(),
                hooks);
    }
}
