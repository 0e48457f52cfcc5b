package dev.holdfast.health.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.health.notification.NotificationSettings.Webhook;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.postgres.PostgresForTests;
import dev.holdfast.platform.postgres.PostgresStoreFixture;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.Leases;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs two replicas against a real store and a real receiver. */
@Timeout(120)
@Tag("system")
class NotificationReplicasIT {

    private static final Duration LEASE_DURATION = Duration.ofSeconds(3);

    private final List<Long> received = new CopyOnWriteArrayList<>();
    private final List<Controller<String>> replicas = new ArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private PostgresStoreFixture postgres;
    private HttpServer receiver;
    private Webhook webhook;

    @BeforeEach
    void open() throws IOException {
        postgres = PostgresStoreFixture.open(PostgresForTests.freshDatabase());
        recordEvents(1);
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        receiver.setExecutor(threads);
        receiver.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            received.add(Long.parseLong(exchange.getRequestHeaders().getFirst(WebhookSender.REVISION_HEADER)));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        webhook = new Webhook(
                URI.create("http://127.0.0.1:" + receiver.getAddress().getPort() + "/hook"),
                Optional.empty(),
                Set.of("OBSERVER_LOST"),
                Set.of());
    }

    @AfterEach
    void close() {
        replicas.forEach(Controller::stop);
        receiver.stop(0);
        threads.shutdownNow();
        postgres.close();
    }

    /** Blocks lease acquisition to simulate a frozen replica. */
    private static final class FreezableLeases implements Leases {

        private final Leases leases;
        private final CountDownLatch thawed = new CountDownLatch(1);
        private volatile boolean frozen;
        private volatile boolean granted;

        FreezableLeases(Leases leases) {
            this.leases = leases;
        }

        @Override
        public Optional<Lease> acquire(String name, String holder, Duration timeToLive) {
            if (frozen) {
                try {
                    thawed.await();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            }
            Optional<Lease> lease = leases.acquire(name, holder, timeToLive);
            granted = lease.isPresent();
            return lease;
        }

        @Override
        public List<Lease> acquireAll(Collection<String> names, String holder, Duration timeToLive) {
            return names.stream()
                    .flatMap(name -> acquire(name, holder, timeToLive).stream())
                    .toList();
        }

        @Override
        public void releaseAll(Collection<Lease> released) {
            released.forEach(this::release);
        }

        @Override
        public void release(Lease lease) {
            leases.release(lease);
        }

        @Override
        public void expireEarly(Collection<String> names, Duration remaining) {
            leases.expireEarly(names, remaining);
        }

        @Override
        public List<String> listHeld(String prefix) {
            return leases.listHeld(prefix);
        }
    }

    @Test
    void deliversEachEventOnceInOrder() {
        startReplica("health-1", postgres.leases());
        startReplica("health-2", postgres.leases());
        awaitAllDelivered();
        List<Long> sent = recordEvents(30);
        awaitAllDelivered();
        assertThat(received).isEqualTo(sent);
    }

    @Test
    void secondReplicaTakesOverFromFrozenOneWithoutDuplicates() {
        FreezableLeases freezable = new FreezableLeases(postgres.leases());
        startReplica("health-1", freezable);
        awaitAllDelivered();
        FreezableLeases second = new FreezableLeases(postgres.leases());
        startReplica("health-2", second);
        List<Long> sent = new ArrayList<>(recordEvents(10));
        awaitAllDelivered();
        freezable.frozen = true;
        await().until(() -> second.granted);
        sent.addAll(recordEvents(10));
        awaitAllDelivered();

        freezable.frozen = false;
        freezable.thawed.countDown();
        await().until(() -> !freezable.granted);
        sent.addAll(recordEvents(10));
        awaitAllDelivered();
        assertThat(received).as("no event is lost").containsAll(sent);
        assertThat(received)
                .as("a replica that froze between two events sends no duplicate")
                .isEqualTo(sent);
    }

    @Test
    void secondReplicaTakesOverWhenFirstStops() {
        Controller<String> first = startReplica("health-1", postgres.leases());
        awaitAllDelivered();
        List<Long> sent = new ArrayList<>(recordEvents(10));
        awaitAllDelivered();
        startReplica("health-2", postgres.leases());
        first.stop();
        sent.addAll(recordEvents(10));
        awaitAllDelivered();
        assertThat(received).isEqualTo(sent);
    }

    private Controller<String> startReplica(String holder, Leases leases) {
        ClusterStateStore store = postgres.store();
        WebhookSender sender =
                new WebhookSender(HttpClient.newHttpClient(), HoldfastJson.jsonMapper(), Duration.ofSeconds(1));
        JournalSubscriber delivery = new JournalSubscriber(
                webhook, store, sender, Duration.ofHours(1), System::nanoTime, new SimpleMeterRegistry());
        Controller<String> replica = new ReconcilerRuntime(
                        store, leases, holder, System::nanoTime, new SimpleMeterRegistry())
                .newController(NotificationConfiguration.newDelivery(store, List.of(delivery), LEASE_DURATION));
        replicas.add(replica);
        replica.start();
        return replica;
    }

    private List<Long> recordEvents(int events) {
        List<Long> revisions = new ArrayList<>();
        for (int i = 0; i < events; i++) {
            Revision revision = postgres.store()
                    .change(change -> change.record(JournalEntry.of(EventType.OBSERVER_LOST, "test", "lost")));
            revisions.add(revision.value());
        }
        return revisions;
    }

    /** Also waits until the webhook is registered in the store, because a new webhook receives only later events. */
    private void awaitAllDelivered() {
        Revision latest = postgres.store().read(view -> view.revision());
        await().atMost(Duration.ofSeconds(60))
                .until(() -> postgres.store()
                        .<Revision>read(view -> view.cursor(webhook.consumerId()))
                        .equals(latest));
    }
}
