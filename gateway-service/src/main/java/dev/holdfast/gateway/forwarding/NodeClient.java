package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.forwarding.ProtocolClients.Clients;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import java.io.IOException;
import java.time.Duration;
import org.reactivestreams.Publisher;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.NettyDataBufferFactory;
import org.springframework.http.server.reactive.ServerHttpRequest;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.NettyOutbound;
import reactor.netty.channel.AbortedException;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.client.HttpClientRequest;

/** Sends tries to their nodes, in the protocol that the cluster declares. */
final class NodeClient {

    /** The body is sent anyway after this time, because some servers ignore {@code Expect} (RFC 9110, section 10.1.1). */
    private static final Duration CONTINUE_TIMEOUT = Duration.ofSeconds(1);

    private final ProtocolClients clients;
    private final RequestHeaders headers;

    NodeClient(ProtocolClients clients, RequestHeaders headers) {
        this.clients = clients;
        this.headers = headers;
    }

    /** Ends when the head of the node's answer is there. */
    Mono<Void> send(ForwardedRequest request, Try attempt) {
        Clients known = clients.of(request.cluster().settings());
        return send(
                request,
                attempt,
                select(request, request.isRepeatable() ? known.forRepeatable() : known.forUnrepeatable()));
    }

    /** Sends the same try once more, on a connection that is opened for it, or over HTTP/2 was used a moment ago. */
    Mono<Void> sendOnNewConnection(ForwardedRequest request, Try attempt) {
        attempt.beginsAnew();
        return send(
                request,
                attempt,
                select(request, clients.of(request.cluster().settings()).onNewOnes()));
    }

    /** Returns {@code shared} unless the request needs a connection of its own. */
    private HttpClient select(ForwardedRequest request, HttpClient shared) {
        if (request.isUpgrade()) {
            return clients.forUpgrades(request.cluster().settings());
        }
        PrivateConnections own = request.privateConnections();
        return own == null ? shared : clients.forPrivate(request.cluster().settings(), own);
    }

    private Mono<Void> send(ForwardedRequest request, Try attempt, HttpClient client) {
        String method = request.exchange().getRequest().getMethod().name();
        return client.request(HttpMethod.valueOf(method))
                // Reactor Netty 1.3.9 rejects host names with underscores in uri(URI), but not in uri(String).
                .uri(attempt.origin()
                        + RequestTarget.forwarded(request.exchange().getRequest()))
                .send((head, body) -> write(request, attempt, head, body))
                .responseConnection((answer, connection) -> {
                    attempt.isAnswered(answer, connection);
                    return Mono.empty();
                })
                .then()
                .contextWrite(context -> context.put(Try.class, attempt));
    }

    private Publisher<Void> write(
            ForwardedRequest request, Try attempt, HttpClientRequest head, NettyOutbound outbound) {
        ServerHttpRequest received = request.exchange().getRequest();
        HttpHeaders told = head.requestHeaders();
        // The client has put some of its own there, which the user didn't send.
        told.clear();
        headers.filter(received.getHeaders(), request.exchange()).forEach(told::set);
        // Also when the user names it among the headers for this connection only.
        told.set(HttpHeaderNames.HOST, received.getHeaders().getFirst(HttpHeaderNames.HOST.toString()));
        if (request.isUpgrade()) {
            told.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE);
            told.set(HttpHeaderNames.UPGRADE, received.getHeaders().getUpgrade());
        }
        if (!request.hasBody()) {
            outbound.withConnection(
                    connection -> attempt.isConnected(connection.channel().isActive()));
            return outbound;
        }
        if (!told.contains(HttpHeaderNames.CONTENT_LENGTH)) {
            told.set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        }
        attempt.isConnected(false);
        Flux<DataBuffer> body = request.consumeBody();
        if (request.expectsContinue()) {
            told.set(HttpHeaderNames.EXPECT, HttpHeaderValues.CONTINUE);
            // Subscribing to the body sends 100 Continue to the client.
            body = attempt.continued().or(request.delay(CONTINUE_TIMEOUT)).thenMany(body);
        }
        // A node may respond before it has read the body.
        outbound.withConnection(connection -> connection.channel().read());
        return outbound.send(attempt.sending(body).map(NettyDataBufferFactory::toByteBuf))
                .then()
                // If the node has closed the connection, its response or the end of the input ends the attempt.
                .onErrorResume(
                        e -> request.clientFault() == null
                                && (e instanceof IOException || e instanceof AbortedException),
                        e -> Mono.never());
    }
}
