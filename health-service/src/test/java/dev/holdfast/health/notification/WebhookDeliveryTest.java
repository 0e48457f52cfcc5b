package dev.holdfast.health.notification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import dev.holdfast.api.JournalEventView;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.health.notification.NotificationSettings.Webhook;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Region;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.LeaseLostException;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class WebhookDeliveryTest {

    private static final String SECRET = "a shared secret";

    private static final Duration LEASE_DURATION = Duration.ofSeconds(15);

    private record Received(JournalEventView event, String signature, String body) {}

    private final AtomicLong seconds = new AtomicLong(1_000);
    private final InMemoryClusterStateStore store =
            new InMemoryClusterStateStore(() -> Instant.ofEpochSecond(seconds.get()));
    private final List<Received> received = new CopyOnWriteArrayList<>();
    private final AtomicInteger status = new AtomicInteger(200);
    private final AtomicReference<Headers> headers = new AtomicReference<>(new Headers());
    private final CountDownLatch testFinished = new CountDownLatch(1);
    private volatile boolean stalls;
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private HttpServer server;
    private Webhook webhook;

    @BeforeEach
    void listen() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 50);
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            String signature = exchange.getRequestHeaders().getFirst(WebhookSender.SIGNATURE_HEADER);
            if (status.get() == 200) {
                received.add(new Received(
                        HoldfastJson.jsonMapper().readValue(body, JournalEventView.class),
                        String.valueOf(signature),
                        new String(body, StandardCharsets.UTF_8)));
            }
            headers.set(exchange.getRequestHeaders());
            exchange.sendResponseHeaders(status.get(), stalls ? 100 : -1);
            if (stalls) {
                exchange.getResponseBody().flush();
                awaitTestFinished();
            }
            exchange.close();
        });
        server.start();
        webhook = webhook(server.getAddress().getPort());
    }

    @AfterEach
    void stop() {
        testFinished.countDown();
        server.stop(0);
        threads.shutdownNow();
    }

    @Test
    void startsAtLatestEventAndDeliversSignedEventsInOrder() throws Exception {
        recordEvent(EventType.NODE_BECAME_UNHEALTHY, "before registration");
        CursorDelivery delivery = delivery(webhook);
        Lease lease = lease("a");
        assertThat(deliverPending(delivery, lease)).isEmpty();
        recordEvent(EventType.NODE_BECAME_UNHEALTHY, "one");
        recordEvent(EventType.CLUSTER_DECLARED, "filtered out");
        recordEvent(EventType.NODE_BECAME_HEALTHY, "two");
        assertThat(deliverPending(delivery, lease)).isEmpty();
        assertThat(received).extracting(request -> request.event().message()).containsExactly("one", "two");
        assertThat(received)
                .allSatisfy(request -> assertThat(request.signature())
                        .isEqualTo("sha256="
                                + WebhookSender.sign(SECRET, request.body().getBytes(StandardCharsets.UTF_8))));
        assertThat(store.<Revision>read(view -> view.cursor(webhook.consumerId())))
                .isEqualTo(new Revision(4));
    }

    @Test
    void deliversFirstEventOfEmptyJournal() throws Exception {
        CursorDelivery delivery = delivery(webhook);
        Lease lease = lease("a");
        deliverPending(delivery, lease);
        recordEvent(EventType.NODE_BECAME_UNHEALTHY, "the very first");
        deliverPending(delivery, lease);
        assertThat(received).hasSize(1);
    }

    @Test
    void retriesWithBackoffAndBlocksLaterEvents() throws Exception {
        CursorDelivery delivery = delivery(webhook);
        Lease lease = lease("a");
        deliverPending(delivery, lease);
        recordEvent(EventType.NODE_BECAME_UNHEALTHY, "one");
        recordEvent(EventType.NODE_BECAME_HEALTHY, "two");
        status.set(503);
        assertThat(deliverPending(delivery, lease)).contains(Duration.ofMillis(500));
        assertThat(deliverPending(delivery, lease)).contains(Duration.ofSeconds(1));
        assertThat(deliverPending(delivery, lease)).contains(Duration.ofSeconds(2));
        status.set(200);
        assertThat(deliverPending(delivery, lease)).isEmpty();
        assertThat(received).extracting(request -> request.event().message()).containsExactly("one", "two");
    }

    @Test
    void dropsEventAfterMaxRetryDurationAndContinues() throws Exception {
        CursorDelivery delivery = delivery(webhook);
        Lease lease = lease("a");
        deliverPending(delivery, lease);
        recordEvent(EventType.NODE_BECAME_UNHEALTHY, "one");
        status.set(500);
        deliverPending(delivery, lease);
        seconds.addAndGet(3_600);
        assertThat(deliverPending(delivery, lease("a"))).isEmpty();
        status.set(200);
        recordEvent(EventType.NODE_BECAME_HEALTHY, "two");
        deliverPending(delivery, lease("a"));
        assertThat(received).extracting(request -> request.event().message()).containsExactly("two");
        assertThat(meters.get("holdfast.notifications")
                        .tag("result", "aborted")
                        .counter()
                        .count())
                .isEqualTo(1);
    }

    @Test
    void newLeaseHolderResumesAndFormerCannotAdvanceCursor() throws Exception {
        CursorDelivery first = delivery(webhook);
        Lease firstLease = lease("a");
        deliverPending(first, firstLease);
        recordEvent(EventType.NODE_BECAME_UNHEALTHY, "one");
        deliverPending(first, firstLease);

        seconds.addAndGet(60);
        Lease secondLease = lease("b");
        recordEvent(EventType.NODE_BECAME_HEALTHY, "two");
        assertThatThrownBy(() -> deliverPending(first, firstLease)).isInstanceOf(LeaseLostException.class);
        assertThat(store.<Revision>read(view -> view.cursor(webhook.consumerId())))
                .isEqualTo(new Revision(1));
        CursorDelivery second = delivery(webhook);
        deliverPending(second, secondLease);
        assertThat(received).extracting(request -> request.event().message()).containsExactly("one", "two", "two");
    }

    @Test
    void doesNotWaitForResponseBody() throws Exception {
        stalls = true;
        CursorDelivery delivery = delivery(webhook);
        Lease lease = lease("a");
        deliverPending(delivery, lease);
        recordEvent(EventType.NODE_BECAME_UNHEALTHY, "one");
        recordEvent(EventType.NODE_BECAME_HEALTHY, "two");
        assertThat(deliverPending(delivery, lease)).isEmpty();
        assertThat(received).extracting(request -> request.event().message()).containsExactly("one", "two");
    }

    @Test
    void retriesAfterResponseTimeout() throws Exception {
        try (ServerSocket unresponsive = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            CursorDelivery delivery = delivery(webhook(unresponsive.getLocalPort()), Duration.ofMillis(200));
            Lease lease = lease("a");
            deliverPending(delivery, lease);
            recordEvent(EventType.NODE_BECAME_UNHEALTHY, "one");
            assertThat(deliverPending(delivery, lease)).contains(Duration.ofMillis(500));
        }
    }

    @Test
    void sendsUrlCredentialsAndOmitsThemFromMetrics() throws Exception {
        Webhook withCredentials = new Webhook(
                URI.create(
                        "http://me:pass%20word@127.0.0.1:" + server.getAddress().getPort() + "/hook"),
                Optional.empty(),
                Set.of("OBSERVER_LOST"),
                Set.of());
        CursorDelivery delivery = delivery(withCredentials);
        Lease lease = lease("a");
        deliverPending(delivery, lease);
        recordEvent(EventType.OBSERVER_LOST, "lost");
        deliverPending(delivery, lease);
        assertThat(headers.get().getFirst("Authorization")).isEqualTo("Basic bWU6cGFzcyB3b3Jk");
        assertThat(meters.getMeters())
                .isNotEmpty()
                .noneMatch(meter -> meter.getId().toString().contains("pass"));
    }

    @Test
    void makesOneAttemptPerCall() throws Exception {
        CursorDelivery delivery = delivery(webhook);
        Lease lease = lease("a");
        deliverOnce(delivery, lease);
        recordEvent(EventType.NODE_BECAME_UNHEALTHY, "one");
        recordEvent(EventType.NODE_BECAME_HEALTHY, "two");

        assertThat(deliverOnce(delivery, lease)).contains(Duration.ZERO);

        assertThat(received).extracting(request -> request.event().message()).containsExactly("one");
    }

    @Test
    void unresponsiveReceiverDoesNotBlockOthers() throws Exception {
        try (ServerSocket unresponsive = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            JournalSubscriber stuck = subscriber(webhook(unresponsive.getLocalPort()), Duration.ofMinutes(10));
            Controller<String> controller = new ReconcilerRuntime(store, store, "health-1", System::nanoTime, meters)
                    .newController(NotificationConfiguration.newDelivery(
                            store, List.of(stuck, subscriber(webhook, Duration.ofSeconds(5))), LEASE_DURATION));
            controller.start();
            try {
                await().untilAsserted(() -> {
                    recordEvent(EventType.OBSERVER_LOST, "lost");
                    assertThat(received).hasSizeGreaterThan(3);
                });
            } finally {
                controller.stop();
            }
        }
    }

    @Test
    void regionFilterMatchesItsNodesAndEventsWithoutRegion() throws Exception {
        RegionId eu = new RegionId("eu");
        ClusterId shop = new ClusterId("shop");
        store.change(change -> {
            Revision declared = change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "declared"));
            List.of("eu", "us")
                    .forEach(region -> change.put(new Region(
                            new RegionId(region), region, List.of(new ZoneId("a")), Map.of(), Revision.NONE)));
            change.put(new Cluster(shop, HttpClusterSpec.DEFAULT, Revision.NONE));
            change.putNodes(List.of(
                    StoreFixtures.node("eu-1", "shop", "eu", "a"), StoreFixtures.node("us-1", "shop", "us", "a")));
            return declared;
        });
        CursorDelivery delivery = delivery(webhook(server.getAddress().getPort(), eu));
        Lease lease = lease("a");
        deliverPending(delivery, lease);
        for (String node : List.of("us-1", "eu-1", "removed")) {
            store.change(change -> change.record(JournalEntry.of(EventType.NODE_BECAME_UNHEALTHY, "test", node)
                    .about(shop, new NodeId(node))));
        }
        store.change(change -> change.record(
                JournalEntry.of(EventType.OBSERVER_LOST, "test", "in us").about(new RegionId("us"))));
        recordEvent(EventType.OBSERVER_LOST, "anywhere");
        deliverPending(delivery, lease);
        assertThat(received)
                .extracting(request -> request.event().message())
                .containsExactly("eu-1", "removed", "anywhere");
    }

    /** Test case 2 of RFC 4231. */
    @Test
    void signsWithHmacSha256() {
        assertThat(WebhookSender.sign("Jefe", "what do ya want for nothing?".getBytes(StandardCharsets.US_ASCII)))
                .isEqualTo("5bdcc146bf60754e6a042426089575c75a003f089d2739839dec58b964ec3843");
    }

    private CursorDelivery delivery(Webhook to) {
        return delivery(to, Duration.ofSeconds(5));
    }

    private CursorDelivery delivery(Webhook to, Duration timeout) {
        return new CursorDelivery(
                new ControllerOptions("delivery", 1), store, List.of(subscriber(to, timeout)), Duration.ofMillis(100));
    }

    private JournalSubscriber subscriber(Webhook to, Duration timeout) {
        WebhookSender sender = new WebhookSender(HttpClient.newHttpClient(), HoldfastJson.jsonMapper(), timeout);
        return new JournalSubscriber(
                to, store, sender, Duration.ofHours(1), () -> seconds.get() * 1_000_000_000L, meters);
    }

    private static Webhook webhook(int port, RegionId... regions) {
        return new Webhook(
                URI.create("http://127.0.0.1:" + port + "/hook"),
                Optional.of(SECRET),
                Set.of("NODE_BECAME_HEALTHY", "NODE_BECAME_UNHEALTHY", "OBSERVER_LOST"),
                Set.of(regions));
    }

    private void awaitTestFinished() {
        try {
            testFinished.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Lease lease(String holder) {
        return store.acquire("webhook", holder, LEASE_DURATION).orElseThrow();
    }

    private void recordEvent(EventType type, String message) {
        store.change(change -> change.record(JournalEntry.of(type, "test", message)));
    }

    /** Returns the delay before the next attempt, or empty if all events were delivered. */
    private static Optional<Duration> deliverOnce(CursorDelivery delivery, Lease lease) throws InterruptedException {
        Subscriber.Outcome outcome = delivery.deliver(delivery.keys().iterator().next(), lease);
        if (outcome instanceof Subscriber.Pending(Duration delay)) {
            return Optional.of(delay);
        }
        assertThat(outcome).isInstanceOf(Subscriber.CaughtUp.class);
        return Optional.empty();
    }

    /** Delivers events until none are left or an attempt fails. */
    private static Optional<Duration> deliverPending(CursorDelivery delivery, Lease lease) throws InterruptedException {
        Optional<Duration> delay;
        do {
            delay = deliverOnce(delivery, lease);
        } while (delay.filter(Duration::isZero).isPresent());
        return delay;
    }
}
