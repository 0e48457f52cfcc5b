package dev.holdfast.failover.publication.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.failover.publication.PublicationException;
import dev.holdfast.failover.publication.PublicationLoop;
import dev.holdfast.failover.publication.PublicationMetrics;
import dev.holdfast.failover.publication.PublicationPlace;
import dev.holdfast.failover.publication.PublicationTimings;
import dev.holdfast.failover.publication.PublishedCluster;
import dev.holdfast.failover.publication.plan.Endpoints;
import dev.holdfast.failover.publication.plan.Stamp;
import dev.holdfast.failover.publication.plan.Standing;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.model.topology.Endpoint;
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

/** Services and EndpointSlices in a Kubernetes API that keeps what it is given, versions included. */
@EnableKubernetesMockClient(crud = true, https = false)
class KubernetesPlaceTest {

    private static final Publication.Kubernetes DECLARED =
            new Publication.Kubernetes("db", Optional.of("orders-rw"), Optional.of("orders-ro"), 5432);

    /** With fewer objects, for a test that tries each order of calls. */
    private static final Publication.Kubernetes PRIMARY_ONLY =
            new Publication.Kubernetes("db", Optional.of("orders-rw"), Optional.empty(), 5432);

    @SuppressWarnings("NullAway.Init") // By the extension.
    private KubernetesClient client;

    @Test
    void theServicesHaveNoSelectorAndTheirSlicesLeadToThePrimaryAndToTheStandbys() throws PublicationException {
        Endpoints endpoints = endpoints(3, 30, "10.0.0.1:5432", "10.0.0.2:5432", "10.0.0.3:6000", "[fd00::4]:5432");

        assertThat(place().replace(nothing(), endpoints)).isTrue();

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
        assertThat(place().look().content()).isEqualTo(place().content(endpoints));
        assertThat(place().look().stamp()).contains(new Stamp(3, 30));
    }

    @Test
    @Tag("system")
    void whatIsNoMoreIsTakenAwayAndWhatOthersHaveAddedStays() throws PublicationException {
        place().replace(nothing(), endpoints(1, 10, "10.0.0.1:5432", "10.0.0.2:5432"));
        client.services()
                .inNamespace("db")
                .withName("orders-rw")
                .edit(service -> new ServiceBuilder(service)
                        .editMetadata()
                        .addToAnnotations("example.org/owner", "team-a")
                        .endMetadata()
                        .build());

        assertThat(place().replace(place().look(), endpoints(2, 20, "10.0.0.2:5432")))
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
    void whoeverHasNotSeenWhatStandsThereChangesNothing() throws PublicationException {
        place().replace(nothing(), endpoints(7, 70, "10.0.0.7:5432"));
        Standing seen = place().look();
        place().replace(seen, endpoints(8, 80, "10.0.0.8:5432"));

        assertThat(place().replace(nothing(), endpoints(6, 60, "10.0.0.6:5432")))
                .isFalse();
        assertThat(place().replace(seen, endpoints(7, 71, "10.0.0.7:5432"))).isFalse();
        assertThat(place().withdraw(seen)).isFalse();

        assertThat(addresses("orders-rw-ipv4-5432")).containsExactly("10.0.0.8");
    }

    @Test
    @Tag("system")
    void aNewerStateThatComesBetweenTheLookAndTheChangeStays() throws PublicationException {
        place().replace(nothing(), endpoints(7, 70, "10.0.0.7:5432"));
        Standing seen = place().look();
        AtomicInteger calls = new AtomicInteger();
        // The third call of a change is its first write; before it, somebody else writes the same slice.
        KubernetesPlace slow = new KubernetesPlace(PublishedCluster.ORDERS, DECLARED, () -> {
            if (calls.incrementAndGet() == 3) {
                newer();
            }
            return client;
        });

        assertThat(slow.replace(seen, endpoints(7, 71, "10.0.0.6:5432"))).isFalse();

        assertThat(addresses("orders-rw-ipv4-5432")).containsExactly("10.0.0.8");
    }

    private void newer() {
        try {
            place().replace(place().look(), endpoints(8, 80, "10.0.0.8:5432"));
        } catch (PublicationException e) {
            throw new IllegalStateException(e);
        }
    }

    /**
     * A replica stops before any of its calls, and goes on during any call of another one that publishes a newer state, at a port
     * for which there is no slice yet, or after it. Whatever it makes then, nobody is led to where it leads.
     */
    @Test
    @Tag("system")
    void whenAnOlderStateComesLateNobodyIsLedThere() throws Exception {
        Endpoints older = endpoints(7, 70, "10.0.0.6:5432");
        Endpoints newer = endpoints(8, 80, "10.0.0.8:6000");
        int callsOfOlder = calls(place -> place.replace(nothing(), older));
        int callsOfNewer = calls(place -> publish(place, newer));
        for (int stops = 1; stops <= callsOfOlder; stops++) {
            for (int goesOn = 1; goesOn <= callsOfNewer + 1; goesOn++) {
                removeAll();
                CountDownLatch stopped = new CountDownLatch(1);
                CountDownLatch newerIsThere = new CountDownLatch(1);
                Standing seen = place(PRIMARY_ONLY).look();
                int stopsBefore = stops;
                AtomicInteger calls = new AtomicInteger();
                KubernetesPlace frozen = new KubernetesPlace(PublishedCluster.ORDERS, PRIMARY_ONLY, () -> {
                    if (calls.incrementAndGet() == stopsBefore) {
                        stopped.countDown();
                        awaitDown(newerIsThere);
                    }
                    return client;
                });
                FutureTask<Boolean> late = new FutureTask<>(() -> frozen.replace(seen, older));
                Thread.ofVirtual().start(late);
                awaitDown(stopped);

                int goesOnAt = goesOn;
                AtomicInteger callsOfOther = new AtomicInteger();
                publish(
                        new KubernetesPlace(PublishedCluster.ORDERS, PRIMARY_ONLY, () -> {
                            if (callsOfOther.incrementAndGet() == goesOnAt) {
                                newerIsThere.countDown();
                                awaitEnd(late);
                            }
                            return client;
                        }),
                        newer);
                newerIsThere.countDown();
                awaitEnd(late);

                assertThat(whereClientsAreLed())
                        .as("stopped before call %d, went on at call %d of the other", stops, goesOn)
                        .containsExactly("10.0.0.8");
            }
        }
    }

    /** As a publisher does: until a look shows that it stands there. */
    private static void publish(KubernetesPlace place, Endpoints endpoints) throws PublicationException {
        for (int attempt = 0; attempt < 4; attempt++) {
            Standing standing = place.look();
            if (standing.content().equals(place.content(endpoints))) {
                return;
            }
            place.replace(standing, endpoints);
        }
        throw new AssertionError("is not published after four attempts");
    }

    private interface Publishing {
        void at(KubernetesPlace place) throws PublicationException;
    }

    /** How many calls it takes where nothing stands. */
    private int calls(Publishing publishing) throws PublicationException {
        removeAll();
        AtomicInteger calls = new AtomicInteger();
        publishing.at(new KubernetesPlace(PublishedCluster.ORDERS, PRIMARY_ONLY, () -> {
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
    private List<String> whereClientsAreLed() {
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

    private static void awaitDown(CountDownLatch latch) {
        try {
            assertThat(latch.await(20, TimeUnit.SECONDS))
                    .as("comes about in time")
                    .isTrue();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void awaitEnd(FutureTask<Boolean> task) {
        try {
            task.get(20, TimeUnit.SECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void aServiceOfSomebodyElseIsLeftAlone() {
        client.resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withNamespace("db")
                        .withName("orders-ro")
                        .endMetadata()
                        .withNewSpec()
                        .endSpec()
                        .build())
                .create();

        assertThatThrownBy(place()::look)
                .isInstanceOf(PublicationException.class)
                .hasMessageContaining("orders-ro")
                .hasMessageContaining("does not own");
    }

    @Test
    void anApiThatDoesNotAnswerIsAFailure() throws IOException {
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
            KubernetesPlace place = new KubernetesPlace(PublishedCluster.ORDERS, DECLARED, () -> refused);

            assertThatThrownBy(place::look)
                    .isInstanceOf(PublicationException.class)
                    .hasMessageContaining("the Kubernetes API");
        }
    }

    @Test
    void theServicesFollowThePrimaryAreRestoredAndGoWithTheCluster() {
        InMemoryClusterStateStore store = new InMemoryClusterStateStore(InstantSource.system());
        PublishedCluster cluster =
                new PublishedCluster(store, new Publication(Optional.empty(), Optional.of(DECLARED)));
        try (ClusterStateReplica replica = new ClusterStateReplica(
                        store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
                PublicationLoop loop = new PublicationLoop(
                        new PublicationLoop.SharedState(store, replica, any -> true),
                        members -> members.cluster().settings().publish().stream()
                                .flatMap(publish -> publish.kubernetes().stream())
                                .<PublicationPlace>map(this::place)
                                .toList(),
                        new PublicationTimings(
                                Duration.ofMillis(100),
                                Duration.ofMillis(50),
                                Duration.ofMillis(200),
                                Duration.ofMillis(20)),
                        InstantSource.system(),
                        System::nanoTime,
                        new PublicationMetrics(new SimpleMeterRegistry()))) {
            assertThat(loop).isNotNull();
            replica.start();
            cluster.primary(1, 1, FailoverPhase.STEADY);
            await(() -> addresses("orders-ro-ipv4-5432").equals(List.of("10.0.0.2", "10.0.0.3")));

            cluster.primary(2, 2, FailoverPhase.REPOINTING);
            await(() -> addresses("orders-rw-ipv4-5432").equals(List.of("10.0.0.2")));
            client.services().inNamespace("db").withName("orders-rw").delete();
            await(() ->
                    client.services().inNamespace("db").withName("orders-rw").get() != null);

            cluster.delete();
            await(() -> client.services().inNamespace("db").list().getItems().isEmpty());
            await(() -> cluster.told().contains(EventType.ENDPOINTS_WITHDRAWN));
            assertThat(cluster.told()).doesNotContain(EventType.PUBLICATION_FAILED);
        }
    }

    @Test
    void noClientIsMadeBeforeItIsNeeded() {
        AtomicInteger made = new AtomicInteger();
        try (LazyClient lazy = new LazyClient(() -> {
            made.incrementAndGet();
            return client;
        })) {
            KubernetesPlace place = new KubernetesPlace(PublishedCluster.ORDERS, DECLARED, lazy);
            assertThat(place.name()).isEqualTo("Kubernetes namespace db");
            assertThat(place.content(endpoints(1, 1, "10.0.0.1:5432"))).isNotEmpty();
            assertThat(made).hasValue(0);
            assertThat(lazy.get()).isSameAs(lazy.get());
            assertThat(made).hasValue(1);
        }
    }

    private KubernetesPlace place() {
        return place(DECLARED);
    }

    private KubernetesPlace place(Publication.Kubernetes declared) {
        return new KubernetesPlace(PublishedCluster.ORDERS, declared, () -> client);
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

    private static Endpoints endpoints(long epoch, long revision, String primary, String... standbys) {
        return new Endpoints(
                new Stamp(epoch, revision),
                Endpoint.parse(primary),
                List.of(standbys).stream().map(Endpoint::parse).toList());
    }

    private static Standing nothing() {
        return new Standing(Optional.empty(), new TreeMap<>(), Map.of());
    }

    private static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - end).as("comes about in time").isNegative();
            try {
                Thread.sleep(10);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
