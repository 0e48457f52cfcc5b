package dev.holdfast.gateway.routing.feed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.holdfast.api.feed.RoutingPoll;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.client.Credentials;
import dev.holdfast.platform.feed.RoutingFeedServer;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RoutingFeedClientTest {

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(InstantSource.system());
    private final List<RoutingFeedServer> servers =
            List.of(new RoutingFeedServer(store), new RoutingFeedServer(store), new RoutingFeedServer(store));
    private final List<URI> addresses = List.of(
            servers.get(0).address(),
            servers.get(1).address(),
            URI.create("http://localhost:" + servers.get(2).address().getPort()));
    private final RoutingFeedClient client = newClient(addresses);
    private final List<Long> applied = new CopyOnWriteArrayList<>();

    @BeforeEach
    void start() {
        declare("shop");
        client.onChange(state -> applied.add(state.revision().value()));
        client.start();
        await().until(() -> servers.stream()
                        .filter(server -> server.acknowledged().value() == 1)
                        .count()
                >= 2);
    }

    @AfterEach
    void stop() {
        client.close();
        servers.forEach(RoutingFeedServer::close);
    }

    private static RoutingFeedClient newClient(List<URI> addresses) {
        return new RoutingFeedClient(
                "gateway 1",
                new FeedTransport(() -> addresses, Credentials.NONE, true),
                RoutingState.EMPTY,
                Thread.ofPlatform().daemon().factory(),
                System::nanoTime);
    }

    private void declare(String cluster) {
        store.change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "declared")
                    .about(new ClusterId(cluster)));
            return change.put(StoreFixtures.cluster(cluster));
        });
    }

    @Test
    void followsReplicasOnDifferentHosts() {
        assertThat(servers.get(2).acknowledged().value()).isOne();
    }

    @Test
    void replacesKilledAndFrozenSources() {
        servers.get(0).freeze();
        servers.get(2).close();

        declare("blog");

        await().until(() -> servers.get(1).acknowledged().value() == 2);
        assertThat(applied).containsExactly(1L, 2L);
        assertThat(client.state().clusters()).hasSize(2);
    }

    @Test
    void staysOnOneRequestWhileIdleAndStillNoticesFrozenSources() {
        await().until(() -> servers.stream()
                        .filter(server -> server.updatesWithoutRequest() > 0)
                        .count()
                >= 2);

        servers.forEach(RoutingFeedServer::freeze);

        await().until(() -> !client.isConnected());
    }

    @Test
    void keepsASourceForTheReplicaThatReportsAStoreOutage() throws IOException {
        HttpServer hanging = startHangingReplica();
        String base = "http://127.0.0.1:" + hanging.getAddress().getPort();
        try (RoutingFeedServer running = new RoutingFeedServer(store);
                RoutingFeedClient other =
                        newClient(List.of(running.address(), URI.create(base + "/a"), URI.create(base + "/b")))) {
            store.startOutage();
            other.start();
            await().until(() -> running.requests() > 1);
            store.endOutage();

            await().until(other::isConnected);
        } finally {
            hanging.stop(0);
        }
    }

    /** Starts a server that never completes an update, but sends enough to prevent a read timeout. */
    private static HttpServer startHangingReplica() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(Thread::startVirtualThread);
        server.createContext("/", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            while (true) {
                exchange.getResponseBody().write(' ');
                exchange.getResponseBody().flush();
                LockSupport.parkNanos(RoutingPoll.HOLD.toNanos() / 4);
            }
        });
        server.start();
        return server;
    }

    @Test
    void keepsStateWhileStoreIsUnreachable() {
        store.startOutage();
        await().until(() -> !client.isConnected());
        assertThat(client.state().clusters()).hasSize(1);

        store.endOutage();
        await().until(client::isConnected);
        assertThat(applied).containsExactly(1L);
    }
}
