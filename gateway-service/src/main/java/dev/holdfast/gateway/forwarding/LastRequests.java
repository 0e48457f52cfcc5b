package dev.holdfast.gateway.forwarding;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Closes a connection after the answer to the request that asks for it, or that is in HTTP/1.0, where this may be the only end of
 * an answer. Reactor Netty (1.3.9) would leave such a request waiting for ever when it comes before the one ahead of it has ended,
 * so it gets to see the wish nowhere. Closes it also when the body of a request that was answered early doesn't end soon. Stands
 * between {@link WellFormedRequests} and that.
 */
final class LastRequests extends ChannelDuplexHandler {

    /** In which a client that sends a body that nobody reads any more can see its answer. */
    static final Duration LONGEST_REST = Duration.ofSeconds(30);

    /** Requests whose answers have not ended. */
    private int unanswered;

    /** One of them is the last. */
    private boolean closing;

    /** The newest request is in HTTP/1.0, which knows no chunks. */
    private boolean chunkless;

    private boolean ignoring;

    /** The last one that came has not ended. */
    private boolean receiving;

    /** What has come is being handed on, and the end of a request may be next. */
    private boolean reading;

    /** By which the rest of an answered request has to have come; null when none is awaited. */
    private @Nullable Future<?> deadline;

    int unanswered() {
        return unanswered;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        reading = true;
        if (message instanceof HttpRequest request) {
            receiving = true;
            ignoring = closing;
            if (!closing) {
                unanswered++;
                chunkless = request.protocolVersion().equals(HttpVersion.HTTP_1_0);
                closing = request.decoderResult().isSuccess() && (chunkless || !HttpUtil.isKeepAlive(request));
                if (closing) {
                    hideWish(request.headers());
                }
            }
        }
        if (message instanceof LastHttpContent) {
            receiving = false;
            clearDeadline();
        }
        if (ignoring) {
            ReferenceCountUtil.release(message);
        } else {
            context.fireChannelRead(message);
        }
    }

    /** Leaves the rest of the header, which names others that are for this connection only. */
    private static void hideWish(HttpHeaders headers) {
        String others = Stream.concat(
                        headers.getAll(HttpHeaderNames.CONNECTION).stream()
                                .flatMap(line -> Stream.of(line.split(",", -1)))
                                .map(String::strip)
                                .filter(option -> !HttpHeaderValues.CLOSE.contentEqualsIgnoreCase(option)),
                        Stream.of(HttpHeaderValues.KEEP_ALIVE))
                .collect(Collectors.joining(","));
        headers.set(HttpHeaderNames.CONNECTION, others);
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        boolean last = closing && unanswered == 1;
        if (last && message instanceof HttpResponse response && !ResponseHandler.isInterim(response)) {
            HttpUtil.setKeepAlive(response, false);
            if (chunkless) {
                HttpUtil.setTransferEncodingChunked(response, false);
            }
        }
        if (!(message instanceof LastHttpContent end) || StalledAnswers.isInformational(end)) {
            var _ = context.write(message, promise);
            return;
        }
        unanswered--;
        ChannelPromise ended = last ? promise.unvoid().addListener(ChannelFutureListener.CLOSE) : promise;
        var _ = context.write(message, ended);
        // The end of a request that is answered at once has mostly come as well, and is read next.
        if (!reading) {
            setDeadline(context);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        reading = false;
        setDeadline(context);
        context.fireChannelReadComplete();
    }

    private void setDeadline(ChannelHandlerContext context) {
        if (receiving && unanswered == 0 && deadline == null) {
            deadline = context.executor().schedule(() -> close(context), LONGEST_REST.toSeconds(), TimeUnit.SECONDS);
        }
    }

    private static void close(ChannelHandlerContext context) {
        var _ = context.close();
    }

    private void clearDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
            deadline = null;
        }
    }

    /** Also when the connection is closed. */
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        clearDeadline();
    }
}
