package dev.holdfast.health.probe;

import dev.holdfast.model.check.HttpCheck;
import dev.holdfast.model.id.NodeId;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpResponseDecoder;
import java.time.Duration;
import java.util.Optional;
import reactor.core.publisher.Mono;

/**
 * Requests a path over HTTP/1.1, with or without TLS. Does not follow redirects.
 *
 * <p>Keep-alive connections are reused, which costs a fraction of opening a new one. A failure on a reused connection
 * says nothing about the node, which may close it at any time, so the check is then retried on a new connection.
 */
record HttpProbe(SocketConnector connector, IdleConnections pool) implements ProtocolProbe {

    /** Bounds the time to detect a node that responds on existing connections but accepts no new ones. */
    private static final Duration MAX_CONNECTION_AGE = Duration.ofSeconds(20);

    /** Accepts a bare LF in the response head (RFC 9112, section 2.2), as gateways do. */
    private static final HttpDecoderConfig DECODER_CONFIG =
            new HttpDecoderConfig().setMaxHeaderSize(NettyProber.HEADER_LIMIT).setStrictLineParsing(false);

    @Override
    public Mono<ProbeOutput> execute(CheckTarget target, ConnectionState state) {
        return Mono.defer(() -> {
            Optional<ProbeConnection> pooled = pool.take(target.node());
            if (pooled.isEmpty()
                    || state.requiresNewConnection()
                    || !pooled.get().isFor(target)) {
                pooled.ifPresent(ProbeConnection::close);
                return executeOnNewConnection(target, state);
            }
            return connector.isAddressCurrent(target, pooled.get().channel()).flatMap(current -> {
                if (!current) {
                    pooled.get().close();
                    return executeOnNewConnection(target, state);
                }
                state.inheritFrom(pooled.get().state());
                return pooled.get().execute(state).onErrorResume(broken -> executeOnNewConnection(target, state));
            });
        });
    }

    private Mono<ProbeOutput> executeOnNewConnection(CheckTarget target, ConnectionState state) {
        return connector.openChannel(target, state).flatMap(channel -> {
            ProbeConnection connection =
                    new ProbeConnection(target, channel, state, connectionLifetime(target.node()), pool);
            channel.pipeline().addLast(new ResponseDecoder(target), connection);
            return connection.execute(state);
        });
    }

    /** Varies by node, so that nodes that were discovered together do not keep reconnecting at the same time. */
    private static Duration connectionLifetime(NodeId node) {
        long atLeast = MAX_CONNECTION_AGE.toMillis() / 2;
        return Duration.ofMillis(atLeast + Math.floorMod(node.hashCode(), atLeast));
    }

    /** Treats the response to {@code HEAD} as having no body, regardless of its declared length. */
    private static final class ResponseDecoder extends HttpResponseDecoder {

        private final boolean hasNoBody;

        ResponseDecoder(CheckTarget target) {
            super(DECODER_CONFIG);
            this.hasNoBody = target.check()
                    .http()
                    .filter(http -> http.method() == HttpCheck.Method.HEAD)
                    .isPresent();
        }

        @Override
        protected boolean isContentAlwaysEmpty(HttpMessage response) {
            return hasNoBody || super.isContentAlwaysEmpty(response);
        }
    }
}
