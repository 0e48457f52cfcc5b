package dev.holdfast.failover.spare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.failover.availability.AvailabilityRecorder;
import dev.holdfast.failover.client.HookClientFactory;
import dev.holdfast.failover.primary.FailoverClients;
import dev.holdfast.failover.primary.PrimaryTimings;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.SpareSettings;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.client.HttpClients;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.reconciler.TestControllers;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.FakeGateway;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.memory.InMemoryAvailabilityHistory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.springframework.web.client.RestClient;

/** Creates spare reconcilers on the in-memory store. They make each call synchronously on the calling thread. */
final class SpareFixtures {

    static final PrimaryTimings TIMINGS =
            new PrimaryTimings(Duration.ofMillis(200), Duration.ofSeconds(2), Duration.ofSeconds(1));

    static final HookClientFactory HOOK_CLIENTS = new HookClientFactory(
            new HttpClients(RestClient.builder(), Duration.ofSeconds(1), Credentials.NONE)::unauthenticatedClient,
            SecretFiles.NONE);

    private SpareFixtures() {}

    static Controller<ClusterId> controller(
            ReconcilerRuntime runtime, ClusterStateReplica replica, HookClientFactory clients) {
        return controller(runtime, replica, clients, Map.of());
    }

    static Controller<ClusterId> controller(
            ReconcilerRuntime runtime,
            ClusterStateReplica replica,
            HookClientFactory clients,
            Map<String, GatewayApi> gateways) {
        return TestControllers.of(
                runtime,
                replica,
                (owner, state) -> new SpareReconciler(
                        owner,
                        state,
                        new FailoverClients(
                                address -> {
                                    throw new IllegalStateException("spares have no agents");
                                },
                                clients,
                                Runnable::run),
                        FakeGateway.clientOf(() -> gateways),
                        TIMINGS,
                        new FailoverMetrics(
                                runtime.meters(),
                                runtime.store(),
                                new AvailabilityRecorder(new InMemoryAvailabilityHistory()))));
    }

    /** Declares the N+1 cluster shop, in which shop-a and shop-b serve and shop-s is the spare. */
    static void declareShop(ClusterStateStore store, Function<HttpClusterSpec, ClusterSpec> customizer) {
        ClusterId shop = new ClusterId("shop");
        HttpClusterSpec settings = StoreFixtures.httpSpec(StoreFixtures.cluster(shop.value()))
                .with()
                .routes(List.of())
                .spares(Optional.of(new SpareSettings(Optional.empty(), Duration.ofSeconds(30))))
                .build();
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(shop));
            change.put(StoreFixtures.region("eu", "a"));
            change.put(new Cluster(shop, customizer.apply(settings), Revision.NONE));
            change.put(node(new NodeId("shop-a"), false));
            change.put(node(new NodeId("shop-b"), false));
            return change.put(node(new NodeId("shop-s"), true));
        });
    }

    static Node node(NodeId id, boolean spare) {
        return new Node(
                id,
                new ClusterId("shop"),
                new RegionId("eu"),
                new ZoneId("a"),
                new Endpoint(id.value(), 80),
                1,
                new FailoverTraits(Optional.empty(), 100, false, spare, 0),
                Map.of(),
                AdminState.ENABLED,
                Optional.of(0L),
                Revision.NONE);
    }

    /** Waits until the replica has caught up with the store. */
    static void awaitReplica(ClusterStateReplica replica, ClusterStateStore store) {
        Revision latest = store.read(StateView::revision);
        long deadline = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (replica.state().revision().compareTo(latest) < 0) {
            assertThat(System.nanoTime() - deadline)
                    .as("replica catches up before the timeout")
                    .isNegative();
            Thread.onSpinWait();
        }
    }
}
