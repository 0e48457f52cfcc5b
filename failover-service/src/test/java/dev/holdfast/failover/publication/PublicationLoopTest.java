package dev.holdfast.failover.publication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.publication.plan.Endpoints;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.publication.DnsName;
import dev.holdfast.model.publication.Publication;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.state.ClusterState;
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

/** What becomes of publishing when something fails that nobody expects to. */
class PublicationLoopTest {

    private static final Publication SOMEWHERE = new Publication(
            Optional.of(new Publication.Dns(
                    DnsName.parse("example.org"),
                    Optional.of(DnsName.parse("orders.example.org")),
                    Optional.empty(),
                    Duration.ofSeconds(5))),
            Optional.empty());

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(InstantSource.system());
    private final PublishedCluster cluster = new PublishedCluster(store, SOMEWHERE);
    private final RefusingStore told = new RefusingStore(store);
    private final PretendedPlace place = new PretendedPlace();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final ClusterStateReplica replica = new ClusterStateReplica(
            store, ClusterState.EMPTY, Thread.ofPlatform().daemon().factory());
    private final PublicationLoop loop = new PublicationLoop(
            new PublicationLoop.SharedState(told, replica, any -> true),
            members -> List.of(place),
            new PublicationTimings(
                    Duration.ofMillis(100), Duration.ofMillis(10), Duration.ofMillis(50), Duration.ofMillis(10)),
            InstantSource.system(),
            System::nanoTime,
            new PublicationMetrics(registry));

    /** Answers as PostgreSQL does to a user who has lost a right: it is there, and does nothing. */
    private static final class RefusingStore implements ClusterStateStore {

        private final ClusterStateStore store;
        private volatile boolean refuses;
        private final AtomicInteger refused = new AtomicInteger();

        RefusingStore(ClusterStateStore store) {
            this.store = store;
        }

        private ClusterStateStore allowed() {
            if (refuses) {
                refused.incrementAndGet();
                throw new IllegalStateException("permission denied for table journal");
            }
            return store;
        }

        @Override
        public <T> T read(Function<? super StateView, ? extends T> query) {
            return allowed().read(query);
        }

        @Override
        public <T> T change(Function<? super StateChange, ? extends T> work) {
            return allowed().change(work);
        }

        @Override
        public <T> T rehearse(Function<? super StateChange, ? extends T> work) {
            return allowed().rehearse(work);
        }

        @Override
        public Revision awaitChangeAfter(Revision held, Duration atMost) throws InterruptedException {
            return allowed().awaitChangeAfter(held, atMost);
        }

        @Override
        public long contacts() {
            return store.contacts();
        }
    }

    @BeforeEach
    void start() {
        replica.start();
    }

    @AfterEach
    void stop() {
        loop.close();
        replica.close();
    }

    @Test
    void aStoreThatRefusesTheJournalEndsNoPublishingAndIsToldEverythingLater() {
        told.refuses = true;
        cluster.primary(1, 1, FailoverPhase.STEADY);
        await(() -> place.leadsTo("10.0.0.1") && told.refused.get() > 3);

        cluster.primary(2, 2, FailoverPhase.STEADY);
        await(() -> place.leadsTo("10.0.0.2"));
        assertThat(registry.find("holdfast.publication.behind").gauge()).isNotNull();

        told.refuses = false;
        await(() -> cluster.told().equals(List.of(EventType.ENDPOINTS_PUBLISHED, EventType.ENDPOINTS_PUBLISHED)));
    }

    @Test
    void aPublisherThatAnErrorHasEndedIsReplacedWithTheNextChange() {
        cluster.primary(1, 1, FailoverPhase.STEADY);
        await(() -> place.leadsTo("10.0.0.1"));
        place.failOnceWith(new NoClassDefFoundError("as the test says"));
        await(() -> place.hasFailed()
                && registry.find("holdfast.publication.behind").gauge() == null);

        cluster.primary(2, 2, FailoverPhase.STEADY);
        await(() -> place.leadsTo("10.0.0.2"));
    }

    /** As after its restore from a backup that was made before the cluster was declared. */
    @Test
    void aStoreThatWentBackInTimeTakesNothingAway() {
        cluster.primary(1, 1, FailoverPhase.STEADY);
        await(() -> place.leadsTo("10.0.0.1"));
        Endpoints later =
                Endpoints.of(cluster.members(), new Revision(1_000_000)).orElseThrow();
        place.replace(place.look(), later);

        cluster.delete();

        await(() -> cluster.told().contains(EventType.PUBLICATION_FAILED));
        assertThat(place.leadsTo("10.0.0.1")).isTrue();
    }

    private static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - end).as("comes about in time").isNegative();
            LockSupport.parkNanos(Duration.ofMillis(5).toNanos());
        }
    }
}
