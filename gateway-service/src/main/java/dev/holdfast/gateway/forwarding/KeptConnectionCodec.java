package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.DataPlaneLimits;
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
 * HTTP/1.1 on a connection to a node that is kept for later requests, which may be other users'. A node may send more than its
 * answer: a body after {@code HEAD} or 304, or what somebody has talked it into. Netty's own codec would keep that, and begin the
 * next answer with it. Here such a connection is closed instead. What comes only when the next request is on its way is that one's
 * answer, as far as anybody can tell.
 */
final class KeptConnectionCodec extends CombinedChannelDuplexHandler<HttpResponseDecoder, HttpRequestEncoder> {

    private static final Logger log = LoggerFactory.getLogger(KeptConnectionCodec.class);

    /** By the request whose answer is awaited or comes; null when there is none. */
    private @Nullable HttpMethod asked;

    private KeptConnectionCodec(HttpDecoderConfig sizes) {
        init(new Answers(sizes), new HttpRequestEncoder());
    }

    /** Puts one in the place of Netty's own, where a new connection speaks HTTP/1.1. */
    static void use(ChannelPipeline connection, DataPlaneLimits limits) {
        if (connection.get(HttpClientCodec.class) != null) {
            HttpDecoderConfig sizes = new HttpDecoderConfig()
                    .setMaxInitialLineLength((int) limits.requestLine().toBytes())
                    .setMaxHeaderSize((int) limits.headers().toBytes())
                    // Identical values are merged (RFC 9110, section 8.6); different ones are still rejected.
                    .setAllowDuplicateContentLengths(true);
            connection.replace(HttpClientCodec.class, NettyPipeline.HttpCodec, new KeptConnectionCodec(sizes));
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) throws Exception {
        if (message instanceof HttpRequest request) {
            asked = request.method();
        }
        super.write(context, message, promise);
    }

    private final class Answers extends HttpResponseDecoder {

        Answers(HttpDecoderConfig sizes) {
            super(sizes);
        }

        @Override
        protected boolean isContentAlwaysEmpty(HttpMessage answer) {
            return HttpMethod.HEAD.equals(asked) || super.isContentAlwaysEmpty(answer);
        }

        @Override
        protected void decode(ChannelHandlerContext context, ByteBuf bytes, List<Object> parts) throws Exception {
            if (asked == null) {
                log.debug("{} was sent more than answers; closing it", context.channel());
                bytes.skipBytes(bytes.readableBytes());
                var _ = context.close();
                return;
            }
            super.decode(context, bytes, parts);
            if (isEnd(parts)) {
                asked = null;
                if (bytes.isReadable()) {
                    // Before the end is handed on, with which the connection would go to whoever waits for one.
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
