package dev.holdfast.failover.publication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.publication.decision.DesiredEndpoints;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.publication.DnsName;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.reconciler.TestControllers;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests publishing under unexpected failures. */
class PublicationReconcilerTest {

    private static final Publication DNS_PUBLICATION = new Publication(
            Optional.of(new Publication.Dns(
                    DnsName.parse("example.org"),
                    Optional.of(DnsName.parse("orders.example.org")),
                    Optional.empty(),
                    Optional.empty(),
                    Duration.ofSeconds(5))),
            Optional.empty());

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(InstantSource.system());
    private final PublishedClusterFixture cluster = new PublishedClusterFixture(store, DNS_PUBLICATION);
    private final FailingStore failingStore = new FailingStore(store);
    private final FakeEndpointProvider provider = new FakeEndpointProvider();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final ClusterStateReplica replica = new ClusterStateReplica(
            store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
    private final Controller<PublicationReconciler.Key> reconciler = TestControllers.of(
            new ReconcilerRuntime(failingStore, store, "test", System::nanoTime, registry),
            replica,
            (owner, state) -> new PublicationReconciler(
                    owner,
                    state,
                    clusterSnapshot -> List.of(provider),
                    new PublicationTimings(
                            Duration.ofMillis(100),
                            Duration.ofMillis(10),
                            Duration.ofMillis(50),
                            Duration.ofSeconds(10)),
                    InstantSource.system()));

    /** Behaves like PostgreSQL after a privilege was revoked: it is reachable, but every call fails. */
    private static final class FailingStore implements ClusterStateStore {

        private final ClusterStateStore store;
        private volatile boolean failing;
        private final AtomicInteger failures = new AtomicInteger();

        FailingStore(ClusterStateStore store) {
            this.store = store;
        }

        private ClusterStateStore delegate() {
            if (failing) {
                failures.incrementAndGet();
                throw new IllegalStateException("permission denied for table journal");
            }
            return store;
        }

        @Override
        public <T> T read(Function<? super StateView, ? extends T> query) {
            return delegate().read(query);
        }

        @Override
        public <T> T change(Function<? super StateChange, ? extends T> work) {
            return delegate().change(work);
        }

        @Override
        public <T> T dryRun(Function<? super StateChange, ? extends T> work) {
            return delegate().dryRun(work);
        }

        @Override
        public Revision awaitChangeAfter(Revision held, Duration atMost) throws InterruptedException {
            return delegate().awaitChangeAfter(held, atMost);
        }

        @Override
        public long connectionCount() {
            return store.connectionCount();
        }
    }

    @BeforeEach
    void start() {
        replica.start();
        reconciler.start();
    }

    @AfterEach
    void stop() {
        reconciler.stop();
        replica.close();
    }

    @Test
    void continuesPublishingAndBuffersEventsWhileStoreFails() {
        failingStore.failing = true;
        cluster.setPrimary(1, 1, FailoverPhase.STEADY);
        await(() -> provider.hasPrimary("10.0.0.1") && failingStore.failures.get() > 3);

        cluster.setPrimary(2, 2, FailoverPhase.STEADY);
        await(() -> provider.hasPrimary("10.0.0.2"));
        assertThat(registry.find("holdfast.publication.behind").gauge()).isNotNull();

        failingStore.failing = false;
        await(() -> cluster.publicationEvents()
                .equals(List.of(EventType.ENDPOINTS_PUBLISHED, EventType.ENDPOINTS_PUBLISHED)));
    }

    @Test
    void continuesPublishingAfterError() {
        cluster.setPrimary(1, 1, FailoverPhase.STEADY);
        await(() -> provider.hasPrimary("10.0.0.1"));
        provider.failOnceWith(new NoClassDefFoundError("injected by the test"));
        await(provider::hasFailed);

        cluster.setPrimary(2, 2, FailoverPhase.STEADY);
        await(() -> provider.hasPrimary("10.0.0.2"));
    }

    /** Simulates restoring the store from a backup taken before the cluster was declared. */
    @Test
    void doesNotWithdrawNewerStateAfterStoreRestore() {
        cluster.setPrimary(1, 1, FailoverPhase.STEADY);
        await(() -> provider.hasPrimary("10.0.0.1"));
        DesiredEndpoints later =
                DesiredEndpoints.of(cluster.snapshot(), new Revision(1_000_000)).orElseThrow();
        provider.replace(provider.read(), later);

        cluster.delete();

        await(() -> cluster.publicationEvents().contains(EventType.PUBLICATION_FAILED));
        assertThat(provider.hasPrimary("10.0.0.1")).isTrue();
    }

    @Test
    void nextLeaseHolderCompletesPendingWithdrawal() {
        Controller<PublicationReconciler.Key> next = TestControllers.of(
                new ReconcilerRuntime(store, store, "next", System::nanoTime, new SimpleMeterRegistry()),
                replica,
                (owner, state) -> new PublicationReconciler(
                        owner,
                        state,
                        clusterSnapshot -> List.of(provider),
                        new PublicationTimings(
                                Duration.ofMillis(100),
                                Duration.ofMillis(10),
                                Duration.ofMillis(50),
                                Duration.ofSeconds(10)),
                        InstantSource.system()));
        cluster.setPrimary(1, 1, FailoverPhase.STEADY);
        await(() -> provider.hasPrimary("10.0.0.1"));
        next.runOnce();
        reconciler.stop();
        cluster.delete();
        await(() -> replica.state().clusters().isEmpty());

        await(() -> {
            next.runOnce();
            return cluster.publicationEvents().contains(EventType.ENDPOINTS_WITHDRAWN);
        });

        assertThat(provider.hasPrimary("10.0.0.1")).isFalse();
    }

    private static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - end)
                    .as("condition is met before the timeout")
                    .isNegative();
            LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
        }
    }
}
