package dev.holdfast.gateway.forwarding;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import io.netty.channel.Channel;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.util.AttributeKey;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.resources.ConnectionProvider;

/**
 * Upstream connections that belong to one client connection, and are closed with it.
 *
 * <p>NTLM and Negotiate authenticate a connection, not a request (RFC 4559, section 6). After a client has sent such
 * credentials, its requests stay on one node and never share a connection or a cached response with another client.
 * Thread-safe.
 */
public final class PrivateConnections {

    private static final AttributeKey<PrivateConnections> ATTRIBUTE =
            AttributeKey.valueOf(PrivateConnections.class, "instance");

    /** Per node. An HTTP/1.1 client needs one; this bounds the concurrent streams of an HTTP/2 client. */
    private static final int MAX_CONNECTIONS = 100;

    private final ConnectionProvider pool = ConnectionProvider.builder("private")
            .maxConnections(MAX_CONNECTIONS)
            .lifo()
            .build();

    private final Map<ClusterId, NodeId> nodes = new ConcurrentHashMap<>();

    private PrivateConnections() {}

    /** Returns whether the response to this request may depend on the identity of the client's connection. */
    public static boolean areNeededBy(ServerHttpRequest request) {
        AtomicReference<@Nullable PrivateConnections> found = new AtomicReference<>();
        HttpServerRequest received = ServerHttpRequestDecorator.getNativeRequest(request);
        received.withConnection(client -> found.set(of(client.channel(), request.getHeaders())));
        return found.get() != null;
    }

    /** Returns null if the client's connection has not used connection-based authentication. */
    static @Nullable PrivateConnections of(Channel channel, HttpHeaders headers) {
        Channel connection = channel instanceof Http2StreamChannel ? channel.parent() : channel;
        PrivateConnections existing = connection.attr(ATTRIBUTE).get();
        if (existing != null
                || !headers.containsHeader(HttpHeaders.AUTHORIZATION)
                || headers.getOrEmpty(HttpHeaders.AUTHORIZATION).stream()
                        .noneMatch(PrivateConnections::isConnectionBased)) {
            return existing;
        }
        PrivateConnections created = new PrivateConnections();
        connection.attr(ATTRIBUTE).set(created);
        var _ = connection.closeFuture().addListener(closed -> created.pool.dispose());
        return created;
    }

    private static boolean isConnectionBased(String credentials) {
        return credentials.regionMatches(true, 0, "NTLM", 0, 4)
                || credentials.regionMatches(true, 0, "Negotiate", 0, 9);
    }

    ConnectionProvider pool() {
        return pool;
    }

    /** Returns the node that last served this client; null before the first response. */
    @Nullable
    NodeId boundNode(ClusterId cluster) {
        return nodes.get(cluster);
    }

    void bind(ClusterId cluster, NodeId node) {
        nodes.put(cluster, node);
    }
}
