package dev.holdfast.gateway.http.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.NettyPipeline;

/**
 * Relays bytes between a client and a node after a 101 response (RFC 9110, section 7.8).
 *
 * <p>The gateway does not parse the new protocol, so WebSocket extensions, close codes and messages of any size pass
 * unchanged. Each side reads again only after its last read was written to the other, which bounds memory. Thread-safe.
 */
public final class Tunnel {

    private static final Logger log = LoggerFactory.getLogger(Tunnel.class);

    /** Time for one side to receive the remaining bytes and close, after the other side has closed. */
    private static final long LINGER_SECONDS = 30;

    private final Side node;

    /** Takes over the node's connection. Bytes that arrive before {@link #open} are retained. */
    public Tunnel(ChannelHandlerContext responseHandler) {
        ChannelPipeline pipeline = responseHandler.pipeline();
        // Writing from the codec's context bypasses its encoder. Its decoder passes bytes through after a 101.
        node = new Side(pipeline.context(NettyPipeline.HttpCodec));
        pipeline.addAfter(responseHandler.name(), null, node);
    }

    /**
     * Sends the 101 response and starts relaying. Completes when the client's connection has closed.
     *
     * @param headers of the response, including {@code Upgrade}
     */
    public Mono<Void> open(Channel client, HttpHeaders headers) {
        FullHttpResponse response =
                new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.SWITCHING_PROTOCOLS);
        response.headers()
                .set(headers)
                .remove(HttpHeaderNames.TRANSFER_ENCODING)
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.UPGRADE);
        Sinks.Empty<Void> closed = Sinks.empty();
        var _ = client.closeFuture().addListener(future -> closed.tryEmitEmpty());
        client.eventLoop().execute(() -> attach(client, response));
        return closed.asMono();
    }

    private void attach(Channel client, FullHttpResponse response) {
        ChannelPipeline pipeline = client.pipeline();
        ChannelHandlerContext idleTimeout = pipeline.context(IdleTimeoutHandler.class);
        if (!client.isActive() || idleTimeout == null) {
            close();
            return;
        }
        ChannelInboundHandlerAdapter anchor = new ChannelInboundHandlerAdapter();
        pipeline.addAfter(idleTimeout.name(), null, anchor);
        ChannelHandlerContext output = pipeline.context(anchor);
        Side side = new Side(output);
        pipeline.addAfter(output.name(), null, side);
        var _ = output.writeAndFlush(response);
        pipeline.remove(HttpServerCodec.class);
        side.relayTo(node);
        node.output.executor().execute(() -> node.relayTo(side));
    }

    /** Closes the node's connection, unless the relay has started and will close it. */
    public void close() {
        node.output.executor().execute(node::discardUnlessRelaying);
    }

    /** One connection. Its fields are confined to that connection's event loop. */
    private static final class Side extends ChannelInboundHandlerAdapter {

        private final ChannelHandlerContext output;

        private final List<ByteBuf> received = new ArrayList<>();

        private @Nullable Side peer;

        Side(ChannelHandlerContext output) {
            this.output = output;
            output.channel().config().setAutoRead(false);
            // A failed write must not close the connection while its last bytes are still unread.
            output.channel().config().setOption(ChannelOption.AUTO_CLOSE, false);
        }

        void relayTo(Side other) {
            peer = other;
            forward();
        }

        void discardUnlessRelaying() {
            if (peer == null) {
                received.forEach(ByteBuf::release);
                received.clear();
                close();
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof ByteBuf bytes) {
                received.add(bytes);
            } else if (message instanceof HttpResponse) {
                context.fireChannelRead(message);
            } else {
                // The end of the 101 response, on which Reactor Netty would close the connection.
                ReferenceCountUtil.release(message);
            }
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext context) {
            forward();
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            forward();
            context.fireChannelInactive();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            log.debug("Tunnel connection {} failed", context.channel(), cause);
            var _ = context.close();
        }

        private void forward() {
            Side destination = peer;
            if (destination == null) {
                return;
            }
            List<ByteBuf> batch = List.copyOf(received);
            received.clear();
            boolean last = !output.channel().isActive();
            destination.output.executor().execute(() -> {
                Future<Void> written = destination.write(batch);
                if (last) {
                    destination.closeAfter(written);
                } else {
                    var _ = written.addListener(future -> output.read());
                }
            });
        }

        private void close() {
            var _ = output.close();
        }

        private Future<Void> write(List<ByteBuf> batch) {
            for (ByteBuf bytes : batch) {
                var _ = output.write(bytes);
            }
            return output.writeAndFlush(Unpooled.EMPTY_BUFFER);
        }

        /** Half-closes first: closing a socket with unread input sends a reset, which discards undelivered output. */
        private void closeAfter(Future<Void> written) {
            Channel channel = output.channel();
            Future<?> timeout = output.executor().schedule(this::close, LINGER_SECONDS, TimeUnit.SECONDS);
            var _ = channel.closeFuture().addListener(closed -> timeout.cancel(false));
            var _ = written.addListener(future -> {
                SslHandler tls = channel.pipeline().get(SslHandler.class);
                Future<Void> notified = tls == null ? written : tls.closeOutbound();
                var _ = notified.addListener(sent -> {
                    var _ = ((DuplexChannel) channel).shutdownOutput();
                });
            });
        }
    }
}
