package dev.holdfast.failover.publication.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.failover.publication.EndpointProvider;
import dev.holdfast.failover.publication.PublicationException;
import dev.holdfast.failover.publication.PublicationReconciler;
import dev.holdfast.failover.publication.PublicationTimings;
import dev.holdfast.failover.publication.PublishedClusterFixture;
import dev.holdfast.failover.publication.decision.DesiredEndpoints;
import dev.holdfast.failover.publication.decision.PublishedState;
import dev.holdfast.failover.publication.decision.PublishedVersion;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.reconciler.TestControllers;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests against a mock Kubernetes API that stores objects and resource versions. */
@EnableKubernetesMockClient(crud = true, https = false)
class KubernetesEndpointProviderTest {

    private static final Publication.Kubernetes DECLARED =
            new Publication.Kubernetes("db", Optional.of("orders-rw"), Optional.of("orders-ro"), 5432);

    /** Has fewer objects, for the test that tries every interleaving of calls. */
    private static final Publication.Kubernetes PRIMARY_ONLY =
            new Publication.Kubernetes("db", Optional.of("orders-rw"), Optional.empty(), 5432);

    @SuppressWarnings("NullAway.Init") // Injected by the extension.
    private KubernetesClient client;

    @Test
    void publishesSelectorlessServicesWithPrimaryAndStandbySlices() throws PublicationException {
        DesiredEndpoints endpoints =
                endpoints(3, 30, "10.0.0.1:5432", "10.0.0.2:5432", "10.0.0.3:6000", "[fd00::4]:5432");

        assertThat(provider().replace(emptyState(), endpoints)).isTrue();

        assertThat(client.services()
                        .inNamespace("db")
                        .withName("orders-rw")
                        .get()
                        .getSpec())
                .satisfies(
                        spec -> assertThat(spec.getPorts().getFirst().getPort()).isEqualTo(5432))
                .satisfies(spec -> assertThat(spec.getSelector()).isEmpty());
        EndpointSlice primary = slice("orders-rw-ipv4-5432");
        assertThat(primary.getAddressType()).isEqualTo("IPv4");
        assertThat(primary.getMetadata().getLabels())
                .containsEntry("kubernetes.io/service-name", "orders-rw")
                .containsEntry("endpointslice.kubernetes.io/managed-by", "holdfast.dev")
                .containsEntry("app.kubernetes.io/managed-by", "holdfast")
                .containsEntry("holdfast.dev/cluster", "orders");
        assertThat(primary.getMetadata().getAnnotations())
                .containsEntry("holdfast.dev/epoch", "3")
                .containsEntry("holdfast.dev/revision", "30");
        assertThat(addresses("orders-rw-ipv4-5432")).containsExactly("10.0.0.1");
        assertThat(addresses("orders-ro-ipv4-5432")).containsExactly("10.0.0.2");
        assertThat(addresses("orders-ro-ipv4-6000")).containsExactly("10.0.0.3");
        assertThat(slice("orders-ro-ipv4-6000").getPorts().getFirst().getPort()).isEqualTo(6000);
        assertThat(addresses("orders-ro-ipv6-5432")).containsExactly("fd00:0:0:0:0:0:0:4");
        assertThat(provider().read().content()).isEqualTo(provider().toContent(endpoints));
        assertThat(provider().read().version()).contains(new PublishedVersion(3, 30));
    }

    @Test
    @Tag("system")
    void removesObsoleteSlicesAndPreservesForeignAnnotations() throws PublicationException {
        provider().replace(emptyState(), endpoints(1, 10, "10.0.0.1:5432", "10.0.0.2:5432"));
        client.services()
                .inNamespace("db")
                .withName("orders-rw")
                .edit(service -> new ServiceBuilder(service)
                        .editMetadata()
                        .addToAnnotations("example.org/owner", "team-a")
                        .endMetadata()
                        .build());

        assertThat(provider().replace(provider().read(), endpoints(2, 20, "10.0.0.2:5432")))
                .isTrue();

        assertThat(addresses("orders-rw-ipv4-5432")).containsExactly("10.0.0.2");
        assertThat(client.discovery()
                        .v1()
                        .endpointSlices()
                        .inNamespace("db")
                        .list()
                        .getItems())
                .hasSize(1);
        assertThat(client.services()
                        .inNamespace("db")
                        .withName("orders-rw")
                        .get()
                        .getMetadata()
                        .getAnnotations())
                .containsEntry("example.org/owner", "team-a")
                .containsEntry("holdfast.dev/epoch", "2");
    }

    @Test
    void rejectsUpdateBasedOnStaleState() throws PublicationException {
        provider().replace(emptyState(), endpoints(7, 70, "10.0.0.7:5432"));
        PublishedState observed = provider().read();
        provider().replace(observed, endpoints(8, 80, "10.0.0.8:5432"));

        assertThat(provider().replace(emptyState(), endpoints(6, 60, "10.0.0.6:5432")))
                .isFalse();
        assertThat(provider().replace(observed, endpoints(7, 71, "10.0.0.7:5432")))
                .isFalse();
        assertThat(provider().withdraw(observed)).isFalse();

        assertThat(addresses("orders-rw-ipv4-5432")).containsExactly("10.0.0.8");
    }

    @Test
    @Tag("system")
    void preservesNewerStateWrittenBetweenReadAndUpdate() throws PublicationException {
        provider().replace(emptyState(), endpoints(7, 70, "10.0.0.7:5432"));
        PublishedState observed = provider().read();
        AtomicInteger calls = new AtomicInteger();
        // The third call of an update is its first write. Another writer updates the same slice just before it.
        KubernetesEndpointProvider slow =
                new KubernetesEndpointProvider(PublishedClusterFixture.ORDERS, DECLARED, () -> {
                    if (calls.incrementAndGet() == 3) {
                        publishNewerState();
                    }
                    return client;
                });

        assertThat(slow.replace(observed, endpoints(7, 71, "10.0.0.6:5432"))).isFalse();

        assertThat(addresses("orders-rw-ipv4-5432")).containsExactly("10.0.0.8");
    }

    private void publishNewerState() {
        try {
            provider().replace(provider().read(), endpoints(8, 80, "10.0.0.8:5432"));
        } catch (PublicationException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * A replica pauses before any of its calls. It resumes during or after any call of another replica, which publishes
     * a newer state on a port that has no slice yet. In every interleaving, only the newer address remains published.
     */
    @Test
    @Tag("system")
    void delayedOlderStateNeverRemainsPublished() throws Exception {
        DesiredEndpoints older = endpoints(7, 70, "10.0.0.6:5432");
        DesiredEndpoints newer = endpoints(8, 80, "10.0.0.8:6000");
        int callsOfOlder = countCalls(provider -> provider.replace(emptyState(), older));
        int callsOfNewer = countCalls(provider -> publish(provider, newer));
        for (int pauseCall = 1; pauseCall <= callsOfOlder; pauseCall++) {
            for (int resumeCall = 1; resumeCall <= callsOfNewer + 1; resumeCall++) {
                removeAll();
                CountDownLatch stopped = new CountDownLatch(1);
                CountDownLatch resume = new CountDownLatch(1);
                PublishedState observed = provider(PRIMARY_ONLY).read();
                int pauseAt = pauseCall;
                AtomicInteger calls = new AtomicInteger();
                KubernetesEndpointProvider frozen =
                        new KubernetesEndpointProvider(PublishedClusterFixture.ORDERS, PRIMARY_ONLY, () -> {
                            if (calls.incrementAndGet() == pauseAt) {
                                stopped.countDown();
                                awaitLatch(resume);
                            }
                            return client;
                        });
                FutureTask<Boolean> late = new FutureTask<>(() -> frozen.replace(observed, older));
                Thread.ofVirtual().start(late);
                awaitLatch(stopped);

                int resumeAt = resumeCall;
                AtomicInteger callsOfOther = new AtomicInteger();
                publish(
                        new KubernetesEndpointProvider(PublishedClusterFixture.ORDERS, PRIMARY_ONLY, () -> {
                            if (callsOfOther.incrementAndGet() == resumeAt) {
                                resume.countDown();
                                awaitTask(late);
                            }
                            return client;
                        }),
                        newer);
                resume.countDown();
                awaitTask(late);

                assertThat(primaryAddresses())
                        .as("paused before call %d, resumed at call %d of the other replica", pauseCall, resumeCall)
                        .containsExactly("10.0.0.8");
            }
        }
    }

    /** Retries as a publisher does, until a read shows the desired state. */
    private static void publish(KubernetesEndpointProvider provider, DesiredEndpoints endpoints)
            throws PublicationException {
        for (int attempt = 0; attempt < 4; attempt++) {
            PublishedState published = provider.read();
            if (published.content().equals(provider.toContent(endpoints))) {
                return;
            }
            provider.replace(published, endpoints);
        }
        throw new AssertionError("not published after four attempts");
    }

    private interface Publishing {
        void run(KubernetesEndpointProvider provider) throws PublicationException;
    }

    /** Counts the API calls made when nothing is published yet. */
    private int countCalls(Publishing publishing) throws PublicationException {
        removeAll();
        AtomicInteger calls = new AtomicInteger();
        publishing.run(new KubernetesEndpointProvider(PublishedClusterFixture.ORDERS, PRIMARY_ONLY, () -> {
            calls.incrementAndGet();
            return client;
        }));
        return calls.get();
    }

    private void removeAll() {
        client.discovery().v1().endpointSlices().inNamespace("db").delete();
        client.services().inNamespace("db").delete();
    }

    /** The addresses of all slices that belong to the primary's Service. */
    private List<String> primaryAddresses() {
        return client
                .discovery()
                .v1()
                .endpointSlices()
                .inNamespace("db")
                .withLabel("kubernetes.io/service-name", "orders-rw")
                .list()
                .getItems()
                .stream()
                .flatMap(slice -> slice.getEndpoints().stream())
                .flatMap(endpoint -> endpoint.getAddresses().stream())
                .toList();
    }

    private static void awaitLatch(CountDownLatch latch) {
        try {
            assertThat(latch.await(20, TimeUnit.SECONDS))
                    .as("latch is released before the timeout")
                    .isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void awaitTask(FutureTask<Boolean> task) {
        try {
            task.get(20, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void rejectsForeignService() {
        client.resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace("db")
                        .withName("orders-ro")
                        .endMetadata()
                        .withNewSpec()
                        .endSpec()
                        .build())
                .create();

        assertThatThrownBy(provider()::read)
                .isInstanceOf(PublicationException.class)
                .hasMessageContaining("orders-ro")
                .hasMessageContaining("does not own");
    }

    @Test
    void failsWhenApiIsUnreachable() throws IOException {
        int port;
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        Config nowhere = new ConfigBuilder(Config.empty())
                .withMasterUrl("http://127.0.0.1:" + port)
                .withRequestRetryBackoffLimit(0)
                .build();
        try (KubernetesClient refused =
                new KubernetesClientBuilder().withConfig(nowhere).build()) {
            KubernetesEndpointProvider provider =
                    new KubernetesEndpointProvider(PublishedClusterFixture.ORDERS, DECLARED, () -> refused);

            assertThatThrownBy(provider::read)
                    .isInstanceOf(PublicationException.class)
                    .hasMessageContaining("Kubernetes API request failed");
        }
    }

    @Test
    void servicesFollowPrimaryAreRestoredAndAreDeletedWithCluster() {
        InMemoryClusterStateStore store = new InMemoryClusterStateStore(InstantSource.system());
        PublishedClusterFixture cluster =
                new PublishedClusterFixture(store, new Publication(Optional.empty(), Optional.of(DECLARED)));
        ClusterStateReplica replica = new ClusterStateReplica(
                store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
        Controller<PublicationReconciler.Key> controller = TestControllers.of(
                new ReconcilerRuntime(store, store, "test", System::nanoTime, new SimpleMeterRegistry()),
                replica,
                (owner, state) -> new PublicationReconciler(
                        owner,
                        state,
                        clusterSnapshot -> clusterSnapshot.cluster().spec().publish().stream()
                                .flatMap(publish -> publish.kubernetes().stream())
                                .<EndpointProvider>map(this::provider)
                                .toList(),
                        new PublicationTimings(
                                Duration.ofMillis(100),
                                Duration.ofMillis(50),
                                Duration.ofMillis(200),
                                Duration.ofSeconds(10)),
                        InstantSource.system()));
        try (replica) {
            controller.start();
            replica.start();
            cluster.setPrimary(1, 1, FailoverPhase.STEADY);
            await(() -> addresses("orders-ro-ipv4-5432").equals(List.of("10.0.0.2", "10.0.0.3")));

            cluster.setPrimary(2, 2, FailoverPhase.REPOINTING);
            await(() -> addresses("orders-rw-ipv4-5432").equals(List.of("10.0.0.2")));
            client.services().inNamespace("db").withName("orders-rw").delete();
            await(() ->
                    client.services().inNamespace("db").withName("orders-rw").get() != null);

            cluster.delete();
            await(() -> client.services().inNamespace("db").list().getItems().isEmpty());
            await(() -> cluster.publicationEvents().contains(EventType.ENDPOINTS_WITHDRAWN));
            assertThat(cluster.publicationEvents()).doesNotContain(EventType.PUBLICATION_FAILED);
        } finally {
            controller.stop();
        }
    }

    @Test
    void createsClientLazily() {
        AtomicInteger created = new AtomicInteger();
        try (LazyKubernetesClient lazy = new LazyKubernetesClient(() -> {
            created.incrementAndGet();
            return client;
        })) {
            KubernetesEndpointProvider provider =
                    new KubernetesEndpointProvider(PublishedClusterFixture.ORDERS, DECLARED, lazy);
            assertThat(provider.name()).isEqualTo("Kubernetes namespace db");
            assertThat(provider.toContent(endpoints(1, 1, "10.0.0.1:5432"))).isNotEmpty();
            assertThat(created).hasValue(0);
            assertThat(lazy.get()).isSameAs(lazy.get());
            assertThat(created).hasValue(1);
        }
    }

    private KubernetesEndpointProvider provider() {
        return provider(DECLARED);
    }

    private KubernetesEndpointProvider provider(Publication.Kubernetes declared) {
        return new KubernetesEndpointProvider(PublishedClusterFixture.ORDERS, declared, () -> client);
    }

    private EndpointSlice slice(String name) {
        return client.discovery()
                .v1()
                .endpointSlices()
                .inNamespace("db")
                .withName(name)
                .get();
    }

    private List<String> addresses(String slice) {
        return Optional.ofNullable(slice(slice)).stream()
                .flatMap(found -> found.getEndpoints().stream())
                .flatMap(endpoint -> endpoint.getAddresses().stream())
                .toList();
    }

    private static DesiredEndpoints endpoints(long epoch, long revision, String primary, String... standbys) {
        return new DesiredEndpoints(
                new PublishedVersion(epoch, revision),
                Endpoint.parse(primary),
                List.of(standbys).stream().map(Endpoint::parse).toList());
    }

    private static PublishedState emptyState() {
        return new PublishedState(Optional.empty(), new TreeMap<>(), Map.of());
    }

    private static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - end)
                    .as("condition is met before the timeout")
                    .isNegative();
            try {
                Thread.sleep(10);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
