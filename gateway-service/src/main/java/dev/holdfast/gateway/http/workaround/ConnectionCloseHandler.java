package dev.holdfast.gateway.http.workaround;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpStatusClass;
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
 * Closes a client connection after the response to a request that has {@code Connection: close} or uses HTTP/1.0, where
 * closing may be the only way to end the response. Also closes it if the request body does not end soon after an early
 * response.
 *
 * <p>Reactor Netty 1.4.1 can leave a request without a response when it decides itself to close a connection. This
 * handler, which sits between the request validator and Reactor Netty, takes over that decision.
 */
public final class ConnectionCloseHandler extends ChannelDuplexHandler {

    /** Gives a client that is still sending a discarded body time to read the response. */
    static final Duration BODY_DRAIN_TIMEOUT = Duration.ofSeconds(30);

    /** The number of requests whose responses have not ended. */
    private int pendingRequests;

    /** Whether one of them is the last request on this connection. */
    private boolean closing;

    /** Whether the newest request uses HTTP/1.0, which has no chunked encoding. */
    private boolean http10;

    private boolean ignoring;

    /** Whether the newest request is still being received. */
    private boolean receiving;

    /** Whether a read is being propagated, so that the end of the request may follow immediately. */
    private boolean reading;

    /** The timeout for the rest of a request whose response has been sent; null if there is no such request. */
    private @Nullable Future<?> deadline;

    public int pendingRequests() {
        return pendingRequests;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        reading = true;
        if (message instanceof HttpRequest request) {
            receiving = true;
            ignoring = closing;
            if (!closing) {
                pendingRequests++;
                http10 = request.protocolVersion().equals(HttpVersion.HTTP_1_0);
                closing = request.decoderResult().isSuccess() && (http10 || !HttpUtil.isKeepAlive(request));
                if (closing) {
                    removeCloseOption(request.headers());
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

    /** Preserves the other options, which name hop-by-hop headers. */
    private static void removeCloseOption(HttpHeaders headers) {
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
        boolean last = closing && pendingRequests == 1;
        if (last && message instanceof HttpResponse response && !ResponseHandler.isInterim(response)) {
            HttpUtil.setKeepAlive(response, false);
            if (http10) {
                HttpUtil.setTransferEncodingChunked(response, false);
            }
        }
        if (!(message instanceof LastHttpContent)
                || (message instanceof HttpResponse head
                        && head.status().codeClass() == HttpStatusClass.INFORMATIONAL)) {
            var _ = context.write(message, promise);
            return;
        }
        pendingRequests--;
        ChannelPromise ended = last ? promise.unvoid().addListener(ChannelFutureListener.CLOSE) : promise;
        var _ = context.write(message, ended);
        // After an immediate response, the end of the request has usually arrived too and is read next.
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
        if (receiving && pendingRequests == 0 && deadline == null) {
            deadline =
                    context.executor().schedule(() -> close(context), BODY_DRAIN_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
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

    /** Also called when the connection closes. */
    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        clearDeadline();
    }
}
