package dev.holdfast.benchmarks.soak;

import dev.holdfast.model.network.Endpoint;
import dev.holdfast.testing.FreePort;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.resources.LoopResources;

/**
 * A backend that can be killed and restarted. The path selects the response: {@code large}, {@code slow},
 * {@code socket}, or otherwise a small page.
 */
final class SoakNode implements AutoCloseable {

    private static final LoopResources THREADS = LoopResources.create("node", 1, true);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final Duration SLOW_RESPONSE_DELAY = Duration.ofMillis(300);

    private static final int LARGE_RESPONSE_CHUNKS = 64;

    private static final byte[] CHUNK = "x".repeat(16 * 1024).getBytes(StandardCharsets.US_ASCII);

    private static final byte[] PAGE = "x".repeat(1000).getBytes(StandardCharsets.US_ASCII);

    private final int port = FreePort.find();
    private final Set<Channel> connections = ConcurrentHashMap.newKeySet();
    private @Nullable DisposableServer server;

    Endpoint address() {
        return new Endpoint("127.0.0.1", port);
    }

    void start() {
        server = HttpServer.create()
                .runOn(THREADS)
                .host("127.0.0.1")
                .port(port)
                .protocol(HttpProtocol.HTTP11, HttpProtocol.H2C)
                .doOnChannelInit((observer, channel, remote) -> {
                    connections.add(channel);
                    channel.closeFuture().addListener(closed -> connections.remove(channel));
                })
                .handle(SoakNode::handle)
                .bindNow(TIMEOUT);
    }

    private static Publisher<Void> handle(HttpServerRequest request, HttpServerResponse response) {
        String path = request.path();
        if (path.endsWith("/socket")) {
            return response.sendWebsocket(
                    (in, out) -> out.sendObject(in.receiveFrames().map(frame -> frame.retain())));
        }
        // Consume the request body, or the connection cannot be reused.
        Mono<Void> received = request.receive().then();
        if (path.endsWith("/large")) {
            return received.thenMany(response.send(Flux.fromStream(
                    () -> IntStream.range(0, LARGE_RESPONSE_CHUNKS).mapToObj(part -> Unpooled.wrappedBuffer(CHUNK)))));
        }
        response.header("cache-control", "max-age=2");
        Mono<Void> page = Mono.defer(() ->
                Mono.from(response.sendObject(Unpooled.wrappedBuffer(PAGE)).then()));
        return path.endsWith("/slow")
                ? received.then(Mono.delay(SLOW_RESPONSE_DELAY)).then(page)
                : received.then(page);
    }

    /** Closes the listener and all connections. */
    void kill() {
        if (server != null) {
            server.disposeNow(TIMEOUT);
            server = null;
        }
        connections.forEach(channel -> channel.close().syncUninterruptibly());
    }

    @Override
    public void close() {
        kill();
    }
}
