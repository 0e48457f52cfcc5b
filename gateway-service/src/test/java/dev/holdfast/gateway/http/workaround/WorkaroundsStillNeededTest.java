package dev.holdfast.gateway.http.workaround;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.gateway.TestNode;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.http.HttpClientCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.mock.http.server.reactive.MockServerHttpResponse;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.Connection;
import reactor.netty.DisposableServer;
import reactor.netty.http.HttpProtocol;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;
import reactor.netty.resources.ConnectionProvider;
import reactor.netty.resources.LoopResources;
import reactor.netty.tcp.TcpServer;

/** Runs the libraries without the workarounds. If a test fails after an upgrade, remove the workaround that it names. */
class WorkaroundsStillNeededTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final LoopResources THREADS = LoopResources.create("plain-library", 1, true);

    private final List<DisposableServer> servers = new ArrayList<>();

    @AfterEach
    void stopServers() {
        servers.forEach(DisposableServer::disposeNow);
    }

    @Test
    void clientTakesEarlyHintsForTheFinalResponse() {
        HttpClient client = clientOfRawServer("HTTP/1.1 103 Early Hints\r\n\r\nHTTP/1.1 204 No Content\r\n\r\n");

        assertThat(client.get()
                        .response()
                        .map(response -> response.status().code())
                        .block(TIMEOUT))
                .as("remove the filtering of interim responses from ResponseHandler")
                .isEqualTo(103);
    }

    @Test
    void clientReportsMalformedBodyWithParserException() {
        HttpClient client =
                clientOfRawServer("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\nsize\r\n");

        assertThatThrownBy(() ->
                        client.get().responseContent().aggregate().asString().block(TIMEOUT))
                .as("remove the check for malformed content from ResponseHandler")
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void springWithholdsHeadersUntilTheFirstChunk() {
        AtomicBoolean committed = new AtomicBoolean();
        MockServerHttpResponse response = new MockServerHttpResponse();
        response.beforeCommit(() -> Mono.fromRunnable(() -> committed.set(true)));

        response.writeWith(Flux.never()).subscribe().dispose();

        assertThat(committed).as("remove the empty chunk from ResponseHandler").isFalse();
    }

    @Test
    void serverOmitsTrailersNamedLikeStandardHeaders() {
        HttpClient client = clientOfHttp2Server(
                HttpClient.create(ConnectionProvider.create("trailers")),
                (request, response) -> response.trailerHeaders(
                                trailers -> trailers.set("x-first", "1").set("retry-after", "5"))
                        .sendString(Flux.just("a", "b")));

        Flux<String> names = client.get()
                .response((head, body) -> body.then(head.trailerHeaders()))
                .flatMapIterable(trailers -> trailers.names());

        assertThat(names.collectList().block(TIMEOUT))
                .as("remove ResponseTrailersHandler, and drop hop-by-hop trailers in a TrailerHeadersFilter")
                .contains("x-first")
                .doesNotContain("retry-after");
    }

    @Test
    void codecAcceptsDataOnAnIdleConnection() {
        EmbeddedChannel connection = new EmbeddedChannel(new HttpClientCodec());

        connection.writeInbound(Unpooled.copiedBuffer("surplus", US_ASCII));

        assertThat(connection.isOpen() && connection.inboundMessages().isEmpty())
                .as("remove NodeConnectionCodec")
                .isTrue();
        connection.finishAndReleaseAll();
    }

    @Test
    void http2PoolReusesNonPersistentConnection() {
        CompletableFuture<Channel> socket = new CompletableFuture<>();
        HttpClient pooled = HttpClient.create(ConnectionProvider.create("persistence", 1))
                .doOnChannelInit((observer, channel, address) -> socket.complete(channel));
        Mono<String> clientAddress = clientOfHttp2Server(
                        pooled,
                        (request, response) -> response.sendString(Mono.just(String.valueOf(request.remoteAddress()))))
                .get()
                .responseContent()
                .aggregate()
                .asString();
        String first = clientAddress.block(TIMEOUT);

        Connection.from(socket.join()).markPersistent(false);

        assertThat(clientAddress.block(TIMEOUT)).as("remove PoolEviction").isEqualTo(first);
    }

    /** The defect leaves a request without a response, so it is tied to the version instead of being reproduced. */
    @Test
    void connectionCloseWasReviewedForThisVersion() {
        assertThat(HttpServer.class.getPackage().getImplementationVersion())
                .as("run HttpComplianceIT and HttpFuzzIT without ConnectionCloseHandler.removeCloseOption")
                .isEqualTo("1.4.1");
    }

    private HttpClient clientOfHttp2Server(HttpClient client, TestNode.Behavior behavior) {
        servers.add(HttpServer.create()
                .runOn(THREADS)
                .host("127.0.0.1")
                .protocol(HttpProtocol.H2C)
                .handle(behavior)
                .bindNow());
        return client.runOn(THREADS).protocol(HttpProtocol.H2C).remoteAddress(servers.getLast()::address);
    }

    private HttpClient clientOfRawServer(String response) {
        servers.add(TcpServer.create()
                .runOn(THREADS)
                .host("127.0.0.1")
                .handle((in, out) -> in.receive().concatMap(request -> out.sendString(Mono.just(response))))
                .bindNow());
        return HttpClient.newConnection().runOn(THREADS).remoteAddress(servers.getLast()::address);
    }
}
