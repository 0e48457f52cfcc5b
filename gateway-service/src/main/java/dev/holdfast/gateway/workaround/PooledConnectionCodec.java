package dev.holdfast.gateway.workaround;

import dev.holdfast.gateway.settings.DataPlaneLimits;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.CombinedChannelDuplexHandler;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpRequestEncoder;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.netty.Connection;
import reactor.netty.NettyPipeline;

/**
 * The HTTP/1.1 codec for pooled upstream connections, which different clients share.
 *
 * <p>A node may send extra bytes after its response: a body after {@code HEAD} or 304, or a smuggled response. Netty's
 * codec would treat them as the start of the next response, whereas this one closes the connection. Bytes that arrive
 * after the next request was sent cannot be distinguished from its response.
 */
public final class PooledConnectionCodec extends CombinedChannelDuplexHandler<HttpResponseDecoder, HttpRequestEncoder> {

    private static final Logger log = LoggerFactory.getLogger(PooledConnectionCodec.class);

    /** The method of the request whose response is pending or being read; null if there is none. */
    private @Nullable HttpMethod pendingMethod;

    private PooledConnectionCodec(HttpDecoderConfig sizes) {
        init(new ResponseDecoder(sizes), new HttpRequestEncoder());
    }

    /** Replaces Netty's codec, if the new connection uses HTTP/1.1. */
    public static void install(ChannelPipeline connection, DataPlaneLimits limits) {
        if (connection.get(HttpClientCodec.class) != null) {
            HttpDecoderConfig sizes = new HttpDecoderConfig()
                    .setMaxInitialLineLength((int) limits.requestLine().toBytes())
                    .setMaxHeaderSize((int) limits.headers().toBytes())
                    // Identical values are merged (RFC 9110, section 8.6); different ones are still rejected.
                    .setAllowDuplicateContentLengths(true);
            connection.replace(HttpClientCodec.class, NettyPipeline.HttpCodec, new PooledConnectionCodec(sizes));
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) throws Exception {
        if (message instanceof HttpRequest request) {
            pendingMethod = request.method();
        }
        super.write(context, message, promise);
    }

    private final class ResponseDecoder extends HttpResponseDecoder {

        ResponseDecoder(HttpDecoderConfig sizes) {
            super(sizes);
        }

        @Override
        protected boolean isContentAlwaysEmpty(HttpMessage response) {
            return HttpMethod.HEAD.equals(pendingMethod) || super.isContentAlwaysEmpty(response);
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf bytes, List<Object> parts) throws Exception {
            if (pendingMethod == null) {
                log.debug("Closing {}: the node sent data outside a response", context.channel());
                bytes.skipBytes(bytes.readableBytes());
                var _ = context.close();
                return;
            }
            super.decode(context, bytes, parts);
            if (isEnd(parts)) {
                pendingMethod = null;
                if (bytes.isReadable()) {
                    // Do this before the end of the response is propagated, which returns the connection to the pool.
                    Connection.from(context.channel()).markPersistent(false);
                }
            }
        }

        private static boolean isEnd(List<Object> parts) {
            return !parts.isEmpty()
                    && parts.getLast() instanceof LastHttpContent
                    && !(parts.getFirst() instanceof HttpResponse head && ResponseHandler.isInterim(head));
        }
    }
}
