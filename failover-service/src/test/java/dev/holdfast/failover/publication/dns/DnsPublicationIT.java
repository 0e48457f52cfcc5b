package dev.holdfast.failover.publication.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.publication.EndpointProvider;
import dev.holdfast.failover.publication.EndpointProviders;
import dev.holdfast.failover.publication.PublicationQueries;
import dev.holdfast.failover.publication.PublicationReconciler;
import dev.holdfast.failover.publication.PublicationTimings;
import dev.holdfast.failover.publication.PublicationView;
import dev.holdfast.failover.publication.PublishedClusterFixture;
import dev.holdfast.failover.publication.decision.DesiredEndpoints;
import dev.holdfast.failover.publication.decision.PublishedVersion;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.publication.DnsName;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.reconciler.TestControllers;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Type;

/** Tests that a cluster's names in a real BIND server follow its stored state. */
@ExtendWith(BindAvailableCondition.class)
class DnsPublicationIT {

    private static final String RW = "orders-rw.example.org.";
    private static final String RO = "orders-ro.example.org.";

    private static final PublicationTimings TIMINGS = new PublicationTimings(
            Duration.ofMillis(300), Duration.ofMillis(50), Duration.ofMillis(400), Duration.ofSeconds(10));

    @TempDir
    Path directory;

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(InstantSource.system());
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final List<AutoCloseable> running = new ArrayList<>();
    private final PublishedClusterFixture cluster = new PublishedClusterFixture(store, dns("example.org"));
    private Supplier<DnsClient> client = () -> {
        throw new IllegalStateException("not started");
    };

    @SuppressWarnings("NullAway.Init") // Initialized before each test.
    private BindServer bind;

    @BeforeEach
    void start() {
        bind = BindServer.start(directory);
        running.add(bind);
        client = bind::client;
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : running.reversed()) {
            one.close();
        }
    }

    @Test
    void publishesNewPrimaryOnlyAfterConfirmation() {
        startReplica();
        cluster.setPrimary(1, 1, FailoverPhase.STEADY);
        await(() -> bind.addresses(RW).equals(List.of("10.0.0.1")));
        assertThat(bind.addresses(RO)).containsExactly("10.0.0.2", "10.0.0.3");

        cluster.setHealth(1, HealthStatus.UNHEALTHY);
        cluster.setPrimary(2, 1, FailoverPhase.FENCING);
        cluster.setPrimary(2, 2, FailoverPhase.PROMOTING);
        assertThat(bind.addresses(RW)).containsExactly("10.0.0.1");

        cluster.setPrimary(2, 2, FailoverPhase.REPOINTING);
        await(() -> bind.addresses(RW).equals(List.of("10.0.0.2")));
        assertThat(bind.addresses(RO)).containsExactly("10.0.0.3");
        assertThat(bind.txtRecords("orders._holdfast.example.org."))
                .singleElement()
                .satisfies(strings -> assertThat(strings).contains("holdfast-epoch=2"));

        cluster.setHealth(3, HealthStatus.UNHEALTHY);
        await(() -> bind.addresses(RO).isEmpty());
        await(() -> cluster.publicationEvents().size() == 3);
        assertThat(cluster.publicationEvents()).containsOnly(EventType.ENDPOINTS_PUBLISHED);
        assertThat(count("published")).isEqualTo(3);
    }

    @Test
    void revertsExternalChanges() {
        startReplica();
        cluster.setPrimary(1, 1, FailoverPhase.STEADY);
        await(() -> bind.addresses(RW).equals(List.of("10.0.0.1")));

        bind.updateExternally("example.org.", RW, Type.A, null);
        await(() -> bind.addresses(RW).equals(List.of("10.0.0.1")));
        bind.updateExternally("example.org.", RO, Type.A, "192.0.2.1");
        await(() -> bind.addresses(RO).equals(List.of("10.0.0.2", "10.0.0.3")));
        bind.updateExternally("example.org.", "orders._holdfast.example.org.", Type.TXT, null);
        await(() -> !bind.txtRecords("orders._holdfast.example.org.").isEmpty());
    }

    @Test
    void reportsServerOutageOnceAndCatchesUpAfterRecovery() {
        startReplica();
        cluster.setPrimary(1, 1, FailoverPhase.STEADY);
        await(() -> bind.addresses(RW).equals(List.of("10.0.0.1")));
        bind.stop();

        cluster.setPrimary(2, 2, FailoverPhase.REPOINTING);
        await(() -> cluster.publicationEvents().contains(EventType.PUBLICATION_FAILED) && count("failed") > 5);
        assertThat(registry.get("holdfast.publication.behind").gauge().value()).isPositive();
        bind.start();

        await(() -> cluster.publicationEvents().contains(EventType.PUBLICATION_RECOVERED));
        assertThat(bind.addresses(RW)).containsExactly("10.0.0.2");
        assertThat(cluster.publicationEvents())
                .containsExactly(
                        EventType.ENDPOINTS_PUBLISHED,
                        EventType.PUBLICATION_FAILED,
                        EventType.ENDPOINTS_PUBLISHED,
                        EventType.PUBLICATION_RECOVERED);
        await(() -> registry.get("holdfast.publication.behind").gauge().value() == 0);
    }

    @Test
    void reportsRejectedKeyAndPublishesNothing() {
        client = bind::clientWithWrongSecret;
        startReplica();
        cluster.setPrimary(1, 1, FailoverPhase.STEADY);

        await(() -> cluster.publicationEvents().equals(List.of(EventType.PUBLICATION_FAILED)));
        assertThat(bind.addresses(RW)).isEmpty();
    }

    @Test
    void reportsFailureInsteadOfOverwritingNewerEpoch() throws Exception {
        DnsEndpointProvider newer = provider("example.org");
        newer.replace(
                newer.read(),
                new DesiredEndpoints(new PublishedVersion(9, 1), Endpoint.parse("10.0.0.3:5432"), List.of()));
        startReplica();

        cluster.setPrimary(8, 1, FailoverPhase.STEADY);
        await(() -> cluster.publicationEvents().contains(EventType.PUBLICATION_FAILED));
        assertThat(bind.addresses(RW)).containsExactly("10.0.0.3");

        cluster.setPrimary(9, 2, FailoverPhase.STEADY);
        await(() -> bind.addresses(RW).equals(List.of("10.0.0.2")));
    }

    @Test
    void onlyOwnerPublishesAndNewOwnerReportsRecovery() {
        Controller<PublicationReconciler.Key> first = startReplica();
        cluster.setPrimary(1, 1, FailoverPhase.STEADY);
        await(() -> bind.addresses(RW).equals(List.of("10.0.0.1")));
        bind.stop();
        await(() -> cluster.publicationEvents().contains(EventType.PUBLICATION_FAILED));
        first.stop();
        double failed = count("failed");
        cluster.setPrimary(2, 2, FailoverPhase.STEADY);
        await(() -> registry.find("holdfast.publication.behind").gauge() == null);
        bind.start();

        startReplica();
        await(() -> bind.addresses(RW).equals(List.of("10.0.0.2")));

        await(() -> cluster.publicationEvents().getLast() == EventType.PUBLICATION_RECOVERED);
        assertThat(cluster.publicationEvents()).containsOnlyOnce(EventType.PUBLICATION_FAILED);
        assertThat(count("failed")).isLessThanOrEqualTo(failed + 2);
    }

    @Test
    void withdrawsUndeclaredNames() {
        startReplica();
        cluster.setPrimary(1, 1, FailoverPhase.STEADY);
        await(() -> bind.addresses(RW).equals(List.of("10.0.0.1")));

        cluster.setPublication(Optional.of(dns("example.net")));
        await(() -> bind.addresses("orders-rw.example.net.").equals(List.of("10.0.0.1")));
        await(() -> bind.addresses(RW).isEmpty() && bind.addresses(RO).isEmpty());
        await(() -> bind.txtRecords("orders._holdfast.example.org.").isEmpty());

        cluster.delete();
        await(() -> bind.addresses("orders-rw.example.net.").isEmpty());
        await(() -> cluster.publicationEvents().size() == 4);
        assertThat(cluster.publicationEvents())
                .containsExactlyInAnyOrder(
                        EventType.ENDPOINTS_PUBLISHED,
                        EventType.ENDPOINTS_PUBLISHED,
                        EventType.ENDPOINTS_WITHDRAWN,
                        EventType.ENDPOINTS_WITHDRAWN);
    }

    @Test
    void reportsPublishedAndDesiredState() throws Exception {
        PublicationQueries queries = new PublicationQueries(store, providers());
        cluster.setPrimary(1, 1, FailoverPhase.STEADY);
        assertThat(providerStatus(queries).state()).isEqualTo(PublicationView.State.BEHIND);

        DnsEndpointProvider provider = provider("example.org");
        provider.replace(
                provider.read(),
                DesiredEndpoints.of(
                                Objects.requireNonNull(store.read(ClusterStateReplica::readAll)
                                        .clusters()
                                        .get(PublishedClusterFixture.ORDERS)),
                                Revision.NONE)
                        .orElseThrow());
        assertThat(providerStatus(queries).state()).isEqualTo(PublicationView.State.IN_EFFECT);
        assertThat(providerStatus(queries).published()).containsEntry(RW + " 5 A", new TreeSet<>(Set.of("10.0.0.1")));
        assertThat(providerStatus(queries).desired())
                .contains(providerStatus(queries).published());

        cluster.setPrimary(2, 1, FailoverPhase.FENCING);
        assertThat(providerStatus(queries).state()).isEqualTo(PublicationView.State.RETAINED);
        provider.replace(
                provider.read(),
                new DesiredEndpoints(new PublishedVersion(9, 1), Endpoint.parse("10.0.0.3:5432"), List.of()));
        cluster.setPrimary(3, 1, FailoverPhase.STEADY);
        assertThat(providerStatus(queries).state()).isEqualTo(PublicationView.State.NEWER_THAN_STORE);
        bind.stop();
        assertThat(providerStatus(queries).state()).isEqualTo(PublicationView.State.UNREACHABLE);
    }

    private static PublicationView.Provider providerStatus(PublicationQueries queries) {
        return queries.status(PublishedClusterFixture.ORDERS).providers().getFirst();
    }

    private EndpointProviders providers() {
        return clusterSnapshot -> clusterSnapshot.cluster().spec().publish().stream()
                .flatMap(publish -> publish.dns().stream())
                .<EndpointProvider>map(declared ->
                        new DnsEndpointProvider(PublishedClusterFixture.ORDERS, declared, client.get(), this::state))
                .toList();
    }

    private Controller<PublicationReconciler.Key> startReplica() {
        ClusterStateReplica replica = new ClusterStateReplica(
                store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
        Controller<PublicationReconciler.Key> controller = TestControllers.of(
                new ReconcilerRuntime(store, store, "replica-" + running.size(), System::nanoTime, registry),
                replica,
                (owner, state) ->
                        new PublicationReconciler(owner, state, providers(), TIMINGS, InstantSource.system()));
        replica.start();
        controller.start();
        running.add(replica);
        running.add(controller::stop);
        return controller;
    }

    private DnsEndpointProvider provider(String zone) {
        return new DnsEndpointProvider(
                PublishedClusterFixture.ORDERS, dns(zone).dns().orElseThrow(), bind.client(), this::state);
    }

    private ClusterState state() {
        return store.read(ClusterStateReplica::readAll);
    }

    private static Publication dns(String zone) {
        return new Publication(
                Optional.of(new Publication.Dns(
                        DnsName.parse(zone),
                        Optional.of(DnsName.parse("orders-rw." + zone)),
                        Optional.of(DnsName.parse("orders-ro." + zone)),
                        Optional.empty(),
                        Duration.ofSeconds(5))),
                Optional.empty());
    }

    private double count(String outcome) {
        return Optional.ofNullable(registry.find("holdfast.publication.updates")
                        .tags("cluster", "orders", "provider", "dns", "outcome", outcome)
                        .counter())
                .map(counter -> counter.count())
                .orElse(0.0);
    }

    private void await(BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("condition was not met; journal events: " + cluster.publicationEvents());
            }
            try {
                Thread.sleep(10);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
