package dev.holdfast.gateway.tcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.platform.client.Credentials;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.ConnectionProvider;

class HttpLagProbeTest {

    private final Set<SocketAddress> clients = ConcurrentHashMap.newKeySet();

    @Test
    void bothProbesReuseTheConnectionAlthoughTheBodyFollowsTheHeaders() throws Exception {
        DisposableServer server = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .handle((request, response) -> {
                    clients.add(Objects.requireNonNull(request.remoteAddress()));
                    return response.sendHeaders().sendString(Mono.just("{}").delayElement(Duration.ofMillis(5)));
                })
                .bindNow();
        ConnectionProvider pool = ConnectionProvider.create("test", 1);
        try {
            HttpClient http = HttpClient.create(pool);
            AgentAddress agent = new AgentAddress.OfNode(
                    new ClusterId("db"), new NodeId("db-1"), new Endpoint("127.0.0.1", server.port()));
            BlockingQueue<Object> results = new LinkedBlockingQueue<>();

            // The first probes can time out while classes are loaded, which closes their connections.
            await().untilAsserted(() -> {
                clients.clear();
                for (int round = 0; round < 2; round++) {
                    new HttpLagProbe(http, Credentials.NONE).probe(agent, 1, results::add);
                    assertThat(results.take()).isEqualTo(true);
                    new HttpPrimaryProbe(http, Credentials.NONE).probe(agent, results::add);
                    assertThat(results.take()).isEqualTo(PrimaryProbe.Result.READY);
                }
                assertThat(clients).hasSize(1);
            });
        } finally {
            pool.dispose();
            server.disposeNow();
        }
    }
}
