package dev.holdfast.failover.publication.dns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.publication.PublicationDesk;
import dev.holdfast.failover.publication.PublicationLoop;
import dev.holdfast.failover.publication.PublicationMetrics;
import dev.holdfast.failover.publication.PublicationPlace;
import dev.holdfast.failover.publication.PublicationPlaces;
import dev.holdfast.failover.publication.PublicationTimings;
import dev.holdfast.failover.publication.PublicationView;
import dev.holdfast.failover.publication.PublishedCluster;
import dev.holdfast.failover.publication.plan.Endpoints;
import dev.holdfast.failover.publication.plan.Stamp;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.publication.DnsName;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.model.topology.Endpoint;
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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.Type;

/** What becomes of a cluster's names in a real BIND while its stored state changes. */
@ExtendWith(NamedCondition.class)
class DnsPublicationIT {

    private static final String RW = "orders-rw.example.org.";
    private static final String RO = "orders-ro.example.org.";

    private static final PublicationTimings TIMINGS = new PublicationTimings(
            Duration.ofMillis(300), Duration.ofMillis(50), Duration.ofMillis(400), Duration.ofMillis(20));

    @TempDir
    Path directory;

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(InstantSource.system());
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final List<AutoCloseable> running = new ArrayList<>();
    private final PublishedCluster cluster = new PublishedCluster(store, dns("example.org"));
    private Supplier<DnsServer> server = () -> {
        throw new IllegalStateException("not started");
    };

    @SuppressWarnings("NullAway.Init") // Before each test.
    private Named named;

    @BeforeEach
    void start() {
        named = Named.start(directory);
        running.add(named);
        server = named::server;
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : running.reversed()) {
            one.close();
        }
    }

    @Test
    void aNewPrimaryTakesTheNameOnceItIsConfirmedAndTheOldOneKeepsItUntilThen() {
        replica(() -> true);
        cluster.primary(1, 1, FailoverPhase.STEADY);
        await(() -> named.addresses(RW).equals(List.of("10.0.0.1")));
        assertThat(named.addresses(RO)).containsExactly("10.0.0.2", "10.0.0.3");

        cluster.verdict(1, HealthStatus.UNHEALTHY);
        cluster.primary(2, 1, FailoverPhase.FENCING);
        cluster.primary(2, 2, FailoverPhase.PROMOTING);
        assertThat(named.addresses(RW)).containsExactly("10.0.0.1");

        cluster.primary(2, 2, FailoverPhase.REPOINTING);
        await(() -> named.addresses(RW).equals(List.of("10.0.0.2")));
        assertThat(named.addresses(RO)).containsExactly("10.0.0.3");
        assertThat(named.texts("orders._holdfast.example.org."))
                .singleElement()
                .asString()
                .contains("holdfast-epoch=2");

        cluster.verdict(3, HealthStatus.UNHEALTHY);
        await(() -> named.addresses(RO).isEmpty());
        await(() -> cluster.told().size() == 3);
        assertThat(cluster.told()).containsOnly(EventType.ENDPOINTS_PUBLISHED);
        assertThat(count("published")).isEqualTo(3);
    }

    @Test
    void whatSomebodyElseChangedIsRestored() {
        replica(() -> true);
        cluster.primary(1, 1, FailoverPhase.STEADY);
        await(() -> named.addresses(RW).equals(List.of("10.0.0.1")));

        named.meddle("example.org.", RW, Type.A, null);
        await(() -> named.addresses(RW).equals(List.of("10.0.0.1")));
        named.meddle("example.org.", RO, Type.A, "192.0.2.1");
        await(() -> named.addresses(RO).equals(List.of("10.0.0.2", "10.0.0.3")));
        named.meddle("example.org.", "orders._holdfast.example.org.", Type.TXT, null);
        await(() -> !named.texts("orders._holdfast.example.org.").isEmpty());
    }

    @Test
    void aServerThatIsDownIsToldOnceAndCaughtUpWithWhenItIsBack() {
        replica(() -> true);
        cluster.primary(1, 1, FailoverPhase.STEADY);
        await(() -> named.addresses(RW).equals(List.of("10.0.0.1")));
        named.stop();

        cluster.primary(2, 2, FailoverPhase.REPOINTING);
        await(() -> cluster.told().contains(EventType.PUBLICATION_FAILED) && count("failed") > 5);
        assertThat(registry.get("holdfast.publication.behind").gauge().value()).isPositive();
        named.start();

        await(() -> cluster.told().contains(EventType.PUBLICATION_RECOVERED));
        assertThat(named.addresses(RW)).containsExactly("10.0.0.2");
        assertThat(cluster.told())
                .containsExactly(
                        EventType.ENDPOINTS_PUBLISHED,
                        EventType.PUBLICATION_FAILED,
                        EventType.ENDPOINTS_PUBLISHED,
                        EventType.PUBLICATION_RECOVERED);
        await(() -> registry.get("holdfast.publication.behind").gauge().value() == 0);
    }

    @Test
    void aKeyThatTheServerRefusesIsToldAndPublishesNothing() {
        server = named::serverWithWrongSecret;
        replica(() -> true);
        cluster.primary(1, 1, FailoverPhase.STEADY);

        await(() -> cluster.told().equals(List.of(EventType.PUBLICATION_FAILED)));
        assertThat(named.addresses(RW)).isEmpty();
    }

    @Test
    void aStateOfAnOlderEpochIsRefusedAndTold() throws Exception {
        DnsPlace newer = place("example.org");
        newer.replace(newer.look(), new Endpoints(new Stamp(9, 1), Endpoint.parse("10.0.0.3:5432"), List.of()));
        replica(() -> true);

        cluster.primary(8, 1, FailoverPhase.STEADY);
        await(() -> cluster.told().contains(EventType.PUBLICATION_FAILED));
        assertThat(named.addresses(RW)).containsExactly("10.0.0.3");

        cluster.primary(9, 2, FailoverPhase.STEADY);
        await(() -> named.addresses(RW).equals(List.of("10.0.0.2")));
    }

    @Test
    void aReplicaThatDoesNotKeepTheClusterPublishesNothingAndTheOneThatTakesOverKnowsOfTheTrouble() {
        AtomicBoolean first = new AtomicBoolean(true);
        AtomicBoolean second = new AtomicBoolean();
        replica(first::get);
        replica(second::get);
        cluster.primary(1, 1, FailoverPhase.STEADY);
        await(() -> named.addresses(RW).equals(List.of("10.0.0.1")));
        named.stop();
        await(() -> cluster.told().contains(EventType.PUBLICATION_FAILED));
        first.set(false);
        double failed = count("failed");
        cluster.primary(2, 2, FailoverPhase.STEADY);
        await(() -> registry.find("holdfast.publication.behind").gauge() == null);
        named.start();

        second.set(true);
        await(() -> named.addresses(RW).equals(List.of("10.0.0.2")));

        await(() -> cluster.told().getLast() == EventType.PUBLICATION_RECOVERED);
        assertThat(cluster.told()).containsOnlyOnce(EventType.PUBLICATION_FAILED);
        assertThat(count("failed")).isLessThanOrEqualTo(failed + 2);
    }

    @Test
    void whatIsNoLongerDeclaredIsWithdrawn() {
        replica(() -> true);
        cluster.primary(1, 1, FailoverPhase.STEADY);
        await(() -> named.addresses(RW).equals(List.of("10.0.0.1")));

        cluster.publish(Optional.of(dns("example.net")));
        await(() -> named.addresses("orders-rw.example.net.").equals(List.of("10.0.0.1")));
        await(() -> named.addresses(RW).isEmpty() && named.addresses(RO).isEmpty());
        await(() -> named.texts("orders._holdfast.example.org.").isEmpty());

        cluster.delete();
        await(() -> named.addresses("orders-rw.example.net.").isEmpty());
        await(() -> cluster.told().size() == 4);
        assertThat(cluster.told())
                .containsExactlyInAnyOrder(
                        EventType.ENDPOINTS_PUBLISHED,
                        EventType.ENDPOINTS_PUBLISHED,
                        EventType.ENDPOINTS_WITHDRAWN,
                        EventType.ENDPOINTS_WITHDRAWN);
    }

    @Test
    void whoAsksIsToldWhatStandsThereAndWhatShould() throws Exception {
        PublicationDesk desk = new PublicationDesk(store, places());
        cluster.primary(1, 1, FailoverPhase.STEADY);
        assertThat(shown(desk).state()).isEqualTo(PublicationView.State.BEHIND);

        DnsPlace place = place("example.org");
        place.replace(
                place.look(),
                Endpoints.of(
                                Objects.requireNonNull(store.read(ClusterStateReplica::readAll)
                                        .clusters()
                                        .get(PublishedCluster.ORDERS)),
                                Revision.NONE)
                        .orElseThrow());
        assertThat(shown(desk).state()).isEqualTo(PublicationView.State.IN_FORCE);
        assertThat(shown(desk).published()).containsEntry(RW + " 5 A", new TreeSet<>(Set.of("10.0.0.1")));
        assertThat(shown(desk).wanted()).contains(shown(desk).published());

        cluster.primary(2, 1, FailoverPhase.FENCING);
        assertThat(shown(desk).state()).isEqualTo(PublicationView.State.KEPT);
        place.replace(place.look(), new Endpoints(new Stamp(9, 1), Endpoint.parse("10.0.0.3:5432"), List.of()));
        cluster.primary(3, 1, FailoverPhase.STEADY);
        assertThat(shown(desk).state()).isEqualTo(PublicationView.State.NEWER_THAN_STORE);
        named.stop();
        assertThat(shown(desk).state()).isEqualTo(PublicationView.State.UNREACHABLE);
    }

    private static PublicationView.Place shown(PublicationDesk desk) {
        return desk.look(PublishedCluster.ORDERS).places().getFirst();
    }

    private PublicationPlaces places() {
        return members -> members.cluster().settings().publish().stream()
                .flatMap(publish -> publish.dns().stream())
                .<PublicationPlace>map(
                        declared -> new DnsPlace(PublishedCluster.ORDERS, declared, server.get(), this::state))
                .toList();
    }

    private void replica(BooleanSupplier keeps) {
        ClusterStateReplica replica = new ClusterStateReplica(
                store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
        running.add(new PublicationLoop(
                new PublicationLoop.SharedState(store, replica, any -> keeps.getAsBoolean()),
                places(),
                TIMINGS,
                InstantSource.system(),
                System::nanoTime,
                new PublicationMetrics(registry)));
        replica.start();
        running.add(replica);
    }

    private DnsPlace place(String zone) {
        return new DnsPlace(PublishedCluster.ORDERS, dns(zone).dns().orElseThrow(), named.server(), this::state);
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
                        Duration.ofSeconds(5))),
                Optional.empty());
    }

    private double count(String outcome) {
        return Optional.ofNullable(registry.find("holdfast.publication.updates")
                        .tags("cluster", "orders", "place", "dns", "outcome", outcome)
                        .counter())
                .map(counter -> counter.count())
                .orElse(0.0);
    }

    private void await(BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("did not come about; the journal tells " + cluster.told());
            }
            try {
                Thread.sleep(10);
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }
}
