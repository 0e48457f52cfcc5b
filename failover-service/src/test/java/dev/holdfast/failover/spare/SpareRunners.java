package dev.holdfast.failover.spare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.client.HttpClients;
import dev.holdfast.failover.client.WebCalls;
import dev.holdfast.failover.primary.PrimaryRunner;
import dev.holdfast.failover.primary.PrimaryTimings;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.ClusterSettings;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.Redundancy;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.model.topology.SpareSettings;
import dev.holdfast.model.topology.ZoneId;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.springframework.web.client.RestClient;

/** Makes runners of spares over the store's twin. They make each call at once, and on their own thread. */
final class SpareRunners {

    static final PrimaryTimings TIMINGS =
            new PrimaryTimings(Duration.ofMillis(200), Duration.ofSeconds(2), Duration.ofSeconds(1));

    static final WebCalls WEB = new HttpClients(RestClient.builder(), Duration.ofSeconds(1), Optional.empty())::plain;

    private SpareRunners() {}

    static SpareRunner of(InMemoryClusterStateStore store, ClusterStateReplica replica, MeterRegistry registry) {
        return of(
                new PrimaryRunner.SharedState(store, store, replica),
                WEB,
                new PrimaryRunner.Self("test", System::nanoTime, new FailoverMetrics(registry, store)),
                registry);
    }

    static SpareRunner of(
            PrimaryRunner.SharedState shared, WebCalls web, PrimaryRunner.Self self, MeterRegistry registry) {
        return new SpareRunner(
                shared,
                new PrimaryRunner.Reach(
                        address -> {
                            throw new IllegalStateException("spares have no agents");
                        },
                        web,
                        Runnable::run),
                TIMINGS,
                self,
                new SpareMetrics(registry));
    }

    /** Declares the N+1 cluster shop, in which shop-a and shop-b serve and shop-s is the spare. */
    static void declareShop(ClusterStateStore store, UnaryOperator<ClusterSettings.Builder> more) {
        ClusterId shop = new ClusterId("shop");
        ClusterSettings.Builder settings = StoreFixtures.cluster(shop.value())
                .settings()
                .change()
                .redundancy(Redundancy.N_PLUS_ONE)
                .routes(List.of())
                .spares(Optional.of(new SpareSettings(Optional.empty(), Duration.ofSeconds(30))));
        store.change(change -> {
            change.record(StoreFixtures.entry(EventType.CLUSTER_DECLARED).about(shop));
            change.put(StoreFixtures.region("eu", "a"));
            change.put(new Cluster(shop, more.apply(settings).build(), Revision.NONE));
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
                new FailoverTraits(Optional.empty(), 100, false, spare),
                Map.of(),
                AdminState.ENABLED,
                Optional.of(0L),
                Revision.NONE);
    }

    /** Waits until the copy has all that the store has. */
    static void await(ClusterStateReplica copy, ClusterStateStore store) {
        Revision newest = store.read(StateView::revision);
        long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (copy.state().revision().compareTo(newest) < 0) {
            assertThat(System.nanoTime() - end).as("the copy follows").isNegative();
            Thread.onSpinWait();
        }
    }
}
