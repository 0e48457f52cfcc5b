package dev.holdfast.gateway.http.workaround;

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
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.netty.Connection;
import reactor.netty.NettyPipeline;

/**
 * The HTTP/1.1 codec for upstream connections, which different clients may share.
 *
 * <p>A node may send extra bytes after its response: a body after {@code HEAD} or 304, or a smuggled response. Netty's
 * codec would treat them as the start of the next response, whereas this one closes the connection. Bytes that arrive
 * after the next request was sent cannot be distinguished from its response.
 *
 * <p>Lines of the response head may end with a bare LF (RFC 9112, section 2.2), which Reactor Netty has no option for.
 * The framing of a chunked body, including its trailer section, requires CRLF.
 */
public final class NodeConnectionCodec extends CombinedChannelDuplexHandler<HttpResponseDecoder, HttpRequestEncoder> {

    private static final Logger log = LoggerFactory.getLogger(NodeConnectionCodec.class);

    /** The method of the request whose response is pending or being read; null if there is none. */
    private @Nullable HttpMethod pendingMethod;

    private NodeConnectionCodec(HttpDecoderConfig config) {
        init(new ResponseDecoder(config), new HttpRequestEncoder());
    }

    /** Replaces Netty's codec, if the new connection uses HTTP/1.1. */
    public static void install(ChannelPipeline connection, DataPlaneLimits limits) {
        if (connection.get(HttpClientCodec.class) != null) {
            HttpDecoderConfig config = new HttpDecoderConfig()
                    .setMaxInitialLineLength((int) limits.requestLine().toBytes())
                    .setMaxHeaderSize((int) limits.headers().toBytes())
                    .setStrictLineParsing(false)
                    // Identical values are merged (RFC 9110, section 8.6); different ones are still rejected.
                    .setAllowDuplicateContentLengths(true);
            connection.replace(HttpClientCodec.class, NettyPipeline.HttpCodec, new NodeConnectionCodec(config));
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

        /** The head of the response whose body is being read. */
        private @Nullable HttpResponse head;

        ResponseDecoder(HttpDecoderConfig config) {
            super(config);
        }

        @Override
        protected boolean isContentAlwaysEmpty(HttpMessage response) {
            return HttpMethod.HEAD.equals(pendingMethod) || super.isContentAlwaysEmpty(response);
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf bytes, List<Object> parts) throws Exception {
            if (pendingMethod == null) {
                abort(context, bytes, "data outside a response");
                return;
            }
            int start = bytes.readerIndex();
            super.decode(context, bytes, parts);
            if (head != null && hasNoData(parts) && hasBareLineFeed(bytes, start, bytes.readerIndex())) {
                parts.clear();
                abort(context, bytes, "a bare LF in the trailer section");
                return;
            }
            if (!parts.isEmpty() && parts.getFirst() instanceof HttpResponse received) {
                head = received;
            }
            if (head != null && !parts.isEmpty() && parts.getLast() instanceof LastHttpContent) {
                endResponse(head, context, bytes);
            }
        }

        private void endResponse(HttpResponse response, ChannelHandlerContext context, ByteBuf rest) {
            head = null;
            if (ResponseHandler.isInterim(response)) {
                return;
            }
            // The bytes that follow a 101 response belong to the new protocol.
            boolean upgraded = response.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS);
            if (!upgraded) {
                pendingMethod = null;
            }
            if (upgraded || rest.isReadable()) {
                // Do this before the end of the response is propagated, which returns the connection to the pool.
                Connection.from(context.channel()).markPersistent(false);
            }
        }

        private void abort(ChannelHandlerContext context, ByteBuf bytes, String received) {
            log.debug("Closing {}: the node sent {}", context.channel(), received);
            pendingMethod = null;
            bytes.skipBytes(bytes.readableBytes());
            var _ = context.close();
        }

        /** Returns whether a step of the decoder within a body has consumed only framing. */
        private static boolean hasNoData(List<Object> parts) {
            return parts.isEmpty()
                    || (parts.getFirst() instanceof LastHttpContent last
                            && !last.content().isReadable()
                            && last.decoderResult().isSuccess());
        }

        /** Netty always requires CRLF around chunks, but treats the trailer section like the head. */
        private static boolean hasBareLineFeed(ByteBuf bytes, int from, int to) {
            for (int i = from; i < to; i++) {
                if (bytes.getByte(i) == '\n' && (i == from || bytes.getByte(i - 1) != '\r')) {
                    return true;
                }
            }
            return false;
        }
    }
}
