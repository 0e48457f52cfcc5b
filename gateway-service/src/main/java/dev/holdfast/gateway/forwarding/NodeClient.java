package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.forwarding.ProtocolClients.Clients;
import dev.holdfast.gateway.http.RequestTarget;
import dev.holdfast.model.network.Endpoint;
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
import org.springframework.http.support.Netty4HeadersAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.netty.NettyOutbound;
import reactor.netty.channel.AbortedException;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.client.HttpClientRequest;
import reactor.netty.transport.AddressUtils;

/** Sends attempts to nodes, using the cluster's protocol. */
public final class NodeClient {

    /** The body is sent after this time, because some servers ignore {@code Expect} (RFC 9110, section 10.1.1). */
    private static final Duration CONTINUE_TIMEOUT = Duration.ofSeconds(1);

    private final ProtocolClients clients;
    private final RequestHeadersFilter headers;

    public NodeClient(ProtocolClients clients, RequestHeadersFilter headers) {
        this.clients = clients;
        this.headers = headers;
    }

    /** Sends the attempt. Completes when the response headers have arrived. */
    Mono<Void> send(ForwardedRequest request, Attempt attempt) {
        Clients available = clients.of(request.settings());
        HttpClient shared = request.isRetryable() ? available.forRetryable() : available.forNonRetryable();
        return send(request, attempt, selectClient(request, shared));
    }

    /** Resends the attempt on a new connection or, for HTTP/2, on a recently used one. */
    Mono<Void> sendOnNewConnection(ForwardedRequest request, Attempt attempt) {
        attempt.resetConnectionState();
        request.logAttempt(attempt);
        return send(
                request,
                attempt,
                selectClient(request, clients.of(request.settings()).unpooled()));
    }

    /** Returns {@code shared} unless the request needs a connection of its own. */
    private HttpClient selectClient(ForwardedRequest request, HttpClient shared) {
        if (request.isUpgrade()) {
            return clients.forUpgrades(request.settings());
        }
        PrivateConnections privateConnections = request.privateConnections();
        return privateConnections == null ? shared : clients.forPrivate(request.settings(), privateConnections);
    }

    private Mono<Void> send(ForwardedRequest request, Attempt attempt, HttpClient client) {
        String method = request.exchange().getRequest().getMethod().name();
        Endpoint node = attempt.target().address();
        // An absolute URI would be parsed with a regular expression on every request.
        return client.remoteAddress(() -> AddressUtils.createUnresolved(node.host(), node.port()))
                .request(HttpMethod.valueOf(method))
                .uri(RequestTarget.forwardedTarget(request.exchange().getRequest()))
                .send((head, body) -> write(request, attempt, head, body))
                .responseConnection((response, connection) -> {
                    attempt.recordResponse(response, connection);
                    return Mono.empty();
                })
                .then()
                .contextWrite(context -> context.put(Attempt.class, attempt));
    }

    private Publisher<Void> write(
            ForwardedRequest request, Attempt attempt, HttpClientRequest head, NettyOutbound outbound) {
        ServerHttpRequest received = request.exchange().getRequest();
        HttpHeaders upstreamHeaders = head.requestHeaders();
        // Remove the HTTP client's default headers, which the original request did not contain.
        upstreamHeaders.clear();
        headers.write(request, new org.springframework.http.HttpHeaders(new Netty4HeadersAdapter(upstreamHeaders)));
        // Forward Host even if the client lists it as a hop-by-hop header.
        upstreamHeaders.set(HttpHeaderNames.HOST, received.getHeaders().getFirst(HttpHeaderNames.HOST.toString()));
        if (request.isUpgrade()) {
            upstreamHeaders.set(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE);
            upstreamHeaders.set(HttpHeaderNames.UPGRADE, received.getHeaders().getUpgrade());
        }
        if (!request.hasBody()) {
            outbound.withConnection(
                    connection -> attempt.markConnected(connection.channel().isActive()));
            return outbound;
        }
        if (!upstreamHeaders.contains(HttpHeaderNames.CONTENT_LENGTH)) {
            upstreamHeaders.set(HttpHeaderNames.TRANSFER_ENCODING, HttpHeaderValues.CHUNKED);
        }
        attempt.markConnected(false);
        Flux<DataBuffer> body = request.consumeBody();
        if (request.expectsContinue()) {
            upstreamHeaders.set(HttpHeaderNames.EXPECT, HttpHeaderValues.CONTINUE);
            // Subscribing to the body sends 100 Continue to the client.
            body = attempt.awaitContinue().or(request.delay(CONTINUE_TIMEOUT)).thenMany(body);
        }
        // A node may respond before it has read the body.
        outbound.withConnection(connection -> connection.channel().read());
        return outbound.send(attempt.trackSending(body).map(NettyDataBufferFactory::toByteBuf))
                .then()
                // If the node has closed the connection, its response or the end of the input ends the attempt.
                .onErrorResume(
                        e -> request.clientError() == null
                                && (e instanceof IOException || e instanceof AbortedException),
                        e -> Mono.never());
    }
}
