package dev.holdfast.gateway.client;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import reactor.netty.http.server.ConnectionInfo;
import reactor.netty.http.server.HttpServerRequest;

/**
 * Determines the client address of a request on the data port: the peer address or, if the peer is a trusted proxy, the
 * address that it reports. All logic that depends on the client's address must use this class.
 */
public final class ClientAddress {

    static final String X_FORWARDED_FOR = "X-Forwarded-For";

    static final String FORWARDED = "Forwarded";

    private ClientAddress() {}

    public static InetAddress of(ServerHttpRequest request) {
        InetSocketAddress client =
                Objects.requireNonNull(request.getRemoteAddress(), "the data port listens on TCP only");
        return client.getAddress();
    }

    /** Returns whether the request's peer is a trusted proxy. */
    public static boolean isFromTrustedProxy(ServerHttpRequest request, TrustedAddresses trusted) {
        HttpServerRequest received = ServerHttpRequestDecorator.getNativeRequest(request);
        return trusted.contains(received.connectionRemoteAddress());
    }

    /** Returns the addresses from the client to this gateway. */
    public static ForwardedFor proxyChain(ServerHttpRequest request, TrustedAddresses trusted) {
        InetAddress client = of(request);
        HttpServerRequest received = ServerHttpRequestDecorator.getNativeRequest(request);
        return received.connectionRemoteAddress() instanceof InetSocketAddress peer
                ? proxyChain(peer.getAddress(), received.requestHeaders(), trusted)
                : new ForwardedFor(List.of(client));
    }

    private static ForwardedFor proxyChain(InetAddress peer, HttpHeaders headers, TrustedAddresses trusted) {
        return ForwardedFor.of(peer, headers.getAll(X_FORWARDED_FOR), headers.getAll(FORWARDED), trusted);
    }

    /** Returns the handler with which the server resolves client addresses behind trusted proxies. */
    public static BiFunction<ConnectionInfo, HttpRequest, ConnectionInfo> forwardedHeaderHandler(
            TrustedAddresses trusted) {
        return (connection, request) -> {
            InetSocketAddress peer = connection.getRemoteAddress();
            if (peer == null || !trusted.contains(peer)) {
                return connection;
            }
            InetAddress client =
                    proxyChain(peer.getAddress(), request.headers(), trusted).client();
            return client.equals(peer.getAddress())
                    ? connection
                    : connection.withRemoteAddress(new InetSocketAddress(client, 0));
        };
    }
}
