package dev.holdfast.gateway;

import dev.holdfast.model.network.Endpoint;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;
import reactor.netty.DisposableServer;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.resources.LoopResources;

/** An HTTP node on a real socket, with configurable behavior. */
public final class TestNode implements AutoCloseable {

    /** Handles the node's requests. */
    public interface Behavior extends BiFunction<HttpServerRequest, HttpServerResponse, Publisher<Void>> {}

    /** Dedicated threads, because stopping a gateway disposes of the event loops that the whole JVM shares. */
    private static final LoopResources THREADS = LoopResources.create("test-node", 2, true);

    /** Larger than the gateway's limit. */
    private static final int MAX_HEAD_BYTES = 256 * 1024;

    private final String name;
    private final int port;
    private final AtomicInteger requestCount = new AtomicInteger();
    /** Holds channels, because Reactor Netty's connections lose their channel when a request ends. */
    private final List<Channel> connections = new CopyOnWriteArrayList<>();

    private final List<Closeable> sockets = new CopyOnWriteArrayList<>();

    private volatile Behavior behavior;
    private volatile DisposableServer server;

    public TestNode(String name) {
        this.name = name;
        this.behavior = responding();
        this.server = listen(0);
        this.port = server.port();
    }

    private DisposableServer listen(int onPort) {
        return HttpServer.create()
                .runOn(THREADS)
                .host("127.0.0.1")
                .port(onPort)
                .protocol(HttpProtocol.HTTP11, HttpProtocol.H2C)
                .httpRequestDecoder(
                        decoder -> decoder.maxInitialLineLength(MAX_HEAD_BYTES).maxHeaderSize(MAX_HEAD_BYTES))
                .doOnConnection(connection -> connections.add(connection.channel()))
                .handle((request, response) -> {
                    if (!isProbe(request)) {
                        requestCount.incrementAndGet();
                    }
                    return behavior.apply(request, response);
                })
                .bindNow(Duration.ofSeconds(5));
    }

    /** Returns whether the gateway sent this request to find out if the node is responsive. */
    static boolean isProbe(HttpServerRequest request) {
        return "holdfast-probe".equals(request.requestHeaders().get("User-Agent"));
    }

    public String name() {
        return name;
    }

    Endpoint address() {
        return new Endpoint("127.0.0.1", port);
    }

    int requestCount() {
        return requestCount.get();
    }

    /** Returns the total number of requests that the nodes have received. */
    public static int requestCount(List<TestNode> nodes) {
        return nodes.stream().mapToInt(TestNode::requestCount).sum();
    }

    public void setBehavior(Behavior newBehavior) {
        behavior = newBehavior;
    }

    Behavior responding() {
        return (request, response) -> response.header("x-served-by", name)
                .sendString(Mono.just(name + " " + request.method() + " " + request.uri()));
    }

    static Behavior status(int status) {
        return (request, response) -> response.status(status).sendString(Mono.just("status " + status));
    }

    public static Behavior hanging() {
        return (request, response) -> Mono.never();
    }

    /** Reads the request, then resets the connection. */
    static Behavior resetting() {
        return (request, response) -> request.receive().then(resetConnection(request));
    }

    /** Declares a length of 1000 bytes, sends 4 and closes the connection. */
    static Behavior truncating() {
        return (request, response) -> response.header("content-length", "1000")
                .send(
                        Flux.concat(
                                Mono.fromSupplier(
                                        () -> response.alloc().buffer().writeBytes(new byte[4])),
                                Mono.fromRunnable(() -> request.withConnection(TestNode::close))),
                        part -> true);
    }

    /** Closes the connection, with a reset if the operating system allows it. */
    static Mono<Void> resetConnection(HttpServerRequest request) {
        return Mono.fromRunnable(() -> request.withConnection(connection -> {
            connection.channel().config().setOption(ChannelOption.SO_LINGER, 0);
            close(connection);
        }));
    }

    private static void close(Connection connection) {
        var _ = connection.channel().close();
    }

    /** Simulates a crash: stops listening and closes all connections. */
    void kill() {
        server.disposeNow(Duration.ofSeconds(5));
        connections.forEach(channel -> channel.close().syncUninterruptibly());
        connections.clear();
        for (Closeable socket : sockets) {
            try {
                socket.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        sockets.clear();
    }

    /** Simulates a lost host for new connections: the kernel drops a SYN while the accept queue is full. */
    void unplug() throws IOException {
        kill();
        ServerSocket full = new ServerSocket();
        sockets.add(full);
        full.setReuseAddress(true);
        full.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1);
        while (true) {
            Socket filler = new Socket();
            sockets.add(filler);
            try {
                filler.connect(full.getLocalSocketAddress(), 100);
            } catch (SocketTimeoutException _) {
                return;
            }
        }
    }

    void restart() {
        server = listen(port);
    }

    @Override
    public void close() {
        kill();
    }
}
