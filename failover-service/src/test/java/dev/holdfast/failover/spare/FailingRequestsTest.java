package dev.holdfast.failover.spare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.api.gateway.NodeTrafficView;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.ClusterSpares;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.SpareSettings;
import dev.holdfast.model.traffic.LatencyHistogram;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.FakeGateway;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.client.ResourceAccessException;

/** Tests the activation of spares for nodes that pass their checks but fail requests, with simulated gateways. */
class FailingRequestsTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final NodeId A = new NodeId("shop-a");
    private static final NodeId B = new NodeId("shop-b");
    private static final NodeId S = new NodeId("shop-s");
    private static final NodeId T = new NodeId("shop-t");

    private volatile Instant now = Instant.parse("2026-01-02T03:04:05Z");
    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> now);
    private final ClusterStateReplica replica = new ClusterStateReplica(
            store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
    private final SimulatedGateway gateway = new SimulatedGateway();
    private final Map<String, GatewayApi> gateways = new HashMap<>(Map.of("one", gateway));
    private final Map<NodeId, Integer> errorPercent = new HashMap<>();
    private Controller<ClusterId> reconciler = newController();

    /** Forwards requests to each node that takes traffic whenever it is polled. */
    private final class SimulatedGateway extends FakeGateway {

        private final Map<NodeId, Long> responses = new HashMap<>();
        private final Map<NodeId, Long> errors = new HashMap<>();
        private final Set<NodeId> ejected = new HashSet<>();
        private final Random random = new Random(31);
        private int requestsPerPoll = 20;
        private int pollsPerRequest = 1;
        private int polls;
        private boolean down;

        @Override
        public List<NodeTrafficView> nodes(ClusterId id) {
            if (down) {
                throw new ResourceAccessException("connection refused");
            }
            ClusterState.ClusterSnapshot cluster = cluster();
            int requests = ++polls % pollsPerRequest == 0 ? requestsPerPoll : 0;
            return cluster.nodes().stream()
                    .map(node -> forward(node.id(), cluster.takesTraffic(node), requests))
                    .toList();
        }

        private NodeTrafficView forward(NodeId node, boolean takesTraffic, int requests) {
            long sent = takesTraffic && !ejected.contains(node) ? requests : 0;
            long failed = random.ints(sent, 0, 100)
                    .filter(draw -> draw < errorPercent.getOrDefault(node, 0))
                    .count();
            return new NodeTrafficView(
                    node,
                    takesTraffic,
                    0,
                    responses.merge(node, sent, Long::sum),
                    errors.merge(node, failed, Long::sum),
                    LatencyHistogram.EMPTY,
                    ejected.contains(node),
                    0L);
        }
    }

    FailingRequestsTest() {
        SpareFixtures.declareShop(store, settings -> settings);
        change(change -> change.put(SpareFixtures.node(T, true)));
        List.of(A, B, S, T).forEach(node -> setHealth(node, HealthStatus.HEALTHY));
        replica.start();
        run(60);
    }

    @AfterEach
    void stop() {
        replica.close();
    }

    @Test
    void replacesFailingNodeUntilItsRequestsSucceedAgain() {
        fail(A);
        run(24);
        assertThat(active()).containsExactly(S);

        run(900);
        errorPercent.clear();
        run(30);
        assertThat(active()).containsExactly(S);
        run(30);
        assertThat(events())
                .containsExactly(
                        EventType.NODE_REQUESTS_FAILING,
                        EventType.SPARE_ACTIVATED,
                        EventType.NODE_REQUESTS_CLEARED,
                        EventType.SPARE_RELEASED);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void replacesTheOnlyNodeAtALowRequestRate(int pollsPerRequest) {
        change(change -> change.delete(B));
        gateway.requestsPerPoll = 1;
        gateway.pollsPerRequest = pollsPerRequest;
        fail(A);

        run(20 * pollsPerRequest + 4);

        assertThat(active()).containsExactly(S);
    }

    @Test
    void ignoresBurstOfErrorsAndSingleEjection() {
        fail(A);
        run(2);
        gateway.ejected.add(A);
        run(10);
        gateway.ejected.clear();
        errorPercent.clear();
        run(60);

        assertThat(events()).isEmpty();
    }

    @Test
    void ignoresErrorRateBelowTheThreshold() {
        gateway.requestsPerPoll = 1;
        errorPercent.putAll(Map.of(A, 10, B, 10));

        run(3600);

        assertThat(events()).isEmpty();
    }

    @Test
    void replacesNodeThatMostGatewaysEjectRepeatedly() {
        SimulatedGateway other = new SimulatedGateway();
        gateways.put("other", other);
        gateway.ejected.add(A);
        run(60);
        assertThat(events()).isEmpty();

        other.ejected.add(A);
        run(60);
        assertThat(events()).as("after one long ejection").isEmpty();

        List.of(gateway, other).forEach(each -> each.ejected.clear());
        fail(A);
        run(2);
        List.of(gateway, other).forEach(each -> each.ejected.add(A));
        run(12);
        assertThat(active()).containsExactly(S);
    }

    @Test
    void triesOnlyOneSpareWhenAllNodesFail() {
        fail(A, B, S, T);
        run(1800);
        assertThat(active()).containsExactly(S);

        errorPercent.clear();
        run(60);
        assertThat(events())
                .containsExactly(
                        EventType.NODE_REQUESTS_FAILING,
                        EventType.SPARE_ACTIVATED,
                        EventType.NODE_REQUESTS_CLEARED,
                        EventType.SPARE_RELEASED);
    }

    @Test
    void replacesAllNodesWhenTheFirstSpareSucceeds() {
        fail(A, B);

        run(40);

        assertThat(active()).containsExactly(S, T);
    }

    @Test
    void triesOneSpareWhenMoreNodesFailThanAreRequired() {
        redeclare(spec -> spec.withSpares(Optional.of(new SpareSettings(Optional.of(1), Duration.ofSeconds(30)))));
        fail(A, B, S, T);

        run(120);

        assertThat(active()).containsExactly(S);
    }

    @Test
    void replacesFailingSpareAndLaterConsidersItAgain() {
        setHealth(A, HealthStatus.UNHEALTHY);
        fail(S);
        run(30);
        assertThat(active()).containsExactly(T);
        assertThat(spares().isFailing(S)).isTrue();

        run(600);
        assertThat(active()).containsExactly(T);
        assertThat(spares().failing()).isEmpty();
    }

    @Test
    void doesNotRotateSparesThatAllFail() {
        setHealth(A, HealthStatus.UNHEALTHY);
        fail(S, T);

        run(1800);

        assertThat(events()).filteredOn(EventType.SPARE_ACTIVATED::equals).hasSize(2);
        assertThat(spares().shortfall()).isOne();
    }

    @Test
    void keepsSpareWithoutEvidenceOfRecovery() {
        fail(A);
        run(24);
        errorPercent.clear();
        gateway.requestsPerPoll = 0;
        run(900);
        gateway.requestsPerPoll = 20;
        gateway.down = true;
        reconciler = newController();
        run(900);
        assertThat(active()).containsExactly(S);

        gateway.down = false;
        gateway.responses.clear();
        gateway.errors.clear();
        run(60);
        assertThat(active()).isEmpty();
    }

    @Test
    void drainingAndEnablingClearsFailingNode() {
        fail(A);
        run(24);
        errorPercent.clear();
        gateway.requestsPerPoll = 0;

        for (AdminState state : List.of(AdminState.DRAINING, AdminState.ENABLED)) {
            change(change -> change.put(change.node(A).orElseThrow().withAdminState(state)));
            run(2);
        }

        assertThat(active()).isEmpty();
    }

    @Test
    void failuresWhileUnhealthyDoNotCountAfterRecovery() {
        gateway.ejected.add(A);
        setHealth(A, HealthStatus.UNHEALTHY);
        run(60);
        gateway.ejected.clear();
        setHealth(A, HealthStatus.HEALTHY);
        run(40);

        assertThat(events()).containsExactly(EventType.SPARE_ACTIVATED, EventType.SPARE_RELEASED);
    }

    @Test
    void waitsForTheEndOfAPause() {
        change(change -> change.put(
                ClusterSpares.none(SHOP).withPaused(Optional.of(new ClusterPrimary.Pause("me", "test", now)))));
        fail(A);
        run(60);
        assertThat(events()).isEmpty();

        change(change -> change.put(change.spares(SHOP).orElseThrow().withPaused(Optional.empty())));
        run(2);
        assertThat(active()).containsExactly(S);
    }

    private void fail(NodeId... nodes) {
        List.of(nodes).forEach(node -> errorPercent.put(node, 100));
    }

    private void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            now = now.plusSeconds(1);
            SpareFixtures.awaitReplica(replica, store);
            reconciler.runOnce();
        }
    }

    private Controller<ClusterId> newController() {
        return SpareFixtures.controller(
                new ReconcilerRuntime(
                        store,
                        store,
                        "test",
                        () -> Duration.between(Instant.EPOCH, now).toNanos(),
                        new SimpleMeterRegistry()),
                replica,
                SpareFixtures.HOOK_CLIENTS,
                gateways);
    }

    private void change(Consumer<StateChange> work) {
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(SHOP));
            work.accept(change);
            return true;
        });
    }

    private void redeclare(UnaryOperator<HttpClusterSpec> customizer) {
        change(change -> {
            Cluster declared = change.cluster(SHOP).orElseThrow();
            change.put(new Cluster(SHOP, customizer.apply(StoreFixtures.httpSpec(declared)), declared.version()));
        });
    }

    private void setHealth(NodeId node, HealthStatus status) {
        change(change -> change.put(new NodeHealth(
                node,
                status,
                Optional.of(status),
                0,
                now,
                "test",
                change.health(node).map(NodeHealth::version).orElse(Revision.NONE),
                false)));
    }

    private ClusterState.ClusterSnapshot cluster() {
        return store.<Optional<ClusterState.ClusterSnapshot>>read(view -> view.clusterSnapshot(SHOP))
                .orElseThrow();
    }

    private ClusterSpares spares() {
        return cluster().spares().orElse(ClusterSpares.none(SHOP));
    }

    private List<NodeId> active() {
        return spares().active().stream().map(ClusterSpares.Activation::spare).toList();
    }

    /** Returns the events about spares, oldest first. */
    private List<EventType> events() {
        return store.<List<EventType>>read(view -> view.journal(JournalFilter.ALL, Optional.empty(), 1_000).stream()
                        .map(event -> event.entry().type())
                        .filter(type -> type.name().matches("SPARE.*|NODE_REQUESTS.*"))
                        .toList())
                .reversed();
    }
}
