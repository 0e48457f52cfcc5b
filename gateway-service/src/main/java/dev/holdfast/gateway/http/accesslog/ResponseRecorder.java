package dev.holdfast.gateway.http.accesslog;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufHolder;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpStatusClass;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.util.AttributeKey;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import reactor.netty.NettyPipeline;

/**
 * Observes the responses on one HTTP/1.x connection or HTTP/2 stream, and queues each entry when its response has been
 * written or the channel closes. The server handles pipelined requests one at a time. Confined to the event loop.
 */
final class ResponseRecorder extends ChannelDuplexHandler {

    private static final AttributeKey<ResponseRecorder> KEY = AttributeKey.valueOf(ResponseRecorder.class, "recorder");

    private final AccessLogWriter writer;
    private final LongSupplier nanoClock;

    private @Nullable AccessLogEntry entry;
    private boolean head;
    private boolean upgraded;
    private long bytes;

    /** The length that the response declares, or -1. */
    private long contentLength;

    private ResponseRecorder(AccessLogWriter writer, LongSupplier nanoClock) {
        this.writer = writer;
        this.nanoClock = nanoClock;
    }

    /** Returns the channel's recorder. The first call adds it next to the codec, where all output passes. */
    static ResponseRecorder install(Channel channel, AccessLogWriter writer, LongSupplier nanoClock) {
        ResponseRecorder recorder = channel.attr(KEY).get();
        if (recorder == null) {
            recorder = new ResponseRecorder(writer, nanoClock);
            ChannelPipeline pipeline = channel.pipeline();
            String codec = channel instanceof Http2StreamChannel
                    ? NettyPipeline.H2ToHttp11Codec
                    : pipeline.context(HttpServerCodec.class).name();
            pipeline.addAfter(codec, "holdfast.accessLog", recorder);
            channel.attr(KEY).set(recorder);
        }
        return recorder;
    }

    /** Returns the entry of the channel's in-flight request, if any. */
    static @Nullable AccessLogEntry currentEntry(Channel channel) {
        ResponseRecorder recorder = channel.attr(KEY).get();
        return recorder == null ? null : recorder.entry;
    }

    void begin(AccessLogEntry next, boolean headRequest) {
        entry = next;
        head = headRequest;
        bytes = 0;
        contentLength = -1;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        AccessLogEntry current = entry;
        if (current == null || !observe(current, message)) {
            var _ = context.write(message, promise);
            return;
        }
        entry = null;
        long total = bytes;
        var _ = context.write(message, promise.unvoid().addListener(sent -> end(current, total, sent.isSuccess())));
    }

    /** Returns whether the message ends the response. */
    private boolean observe(AccessLogEntry current, Object message) {
        if (message instanceof HttpResponse response) {
            upgraded = response.status().equals(HttpResponseStatus.SWITCHING_PROTOCOLS);
            if (!upgraded && response.status().codeClass() == HttpStatusClass.INFORMATIONAL) {
                return false;
            }
            current.recordStatus(response.status().code(), nanoClock.getAsLong());
            contentLength = head ? 0 : response.headers().getInt(HttpHeaderNames.CONTENT_LENGTH, -1);
        }
        if (!head && message instanceof ByteBufHolder part) {
            bytes += part.content().readableBytes();
        } else if (!head && message instanceof ByteBuf part) {
            bytes += part.readableBytes();
        }
        return message instanceof LastHttpContent && !upgraded;
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        AccessLogEntry current = entry;
        if (current != null) {
            entry = null;
            // A client may close as soon as it has the declared length, before the server ends the response.
            end(current, bytes, upgraded || bytes == contentLength);
        }
        context.fireChannelInactive();
    }

    private void end(AccessLogEntry ended, long bodyBytes, boolean complete) {
        ended.recordEnd(bodyBytes, complete, nanoClock.getAsLong());
        writer.add(ended);
    }
}
