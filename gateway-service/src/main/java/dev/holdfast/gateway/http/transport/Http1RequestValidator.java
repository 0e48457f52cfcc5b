package dev.holdfast.gateway.http.transport;

import dev.holdfast.gateway.http.PathNormalizer;
import dev.holdfast.gateway.http.RequestRules;
import dev.holdfast.gateway.http.RequestTarget;
import dev.holdfast.gateway.http.accesslog.MalformedRequestEvent;
import dev.holdfast.gateway.http.workaround.ConnectionCloseHandler;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.DecoderResult;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.NetUtil;
import io.netty.util.ReferenceCountUtil;
import java.net.InetSocketAddress;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Rejects HTTP/1.x requests that a node or a downstream proxy could interpret differently from the gateway. Responds
 * with 400 and reads nothing more from the connection. Installed after the HTTP codec of each connection.
 */
final class Http1RequestValidator extends ChannelInboundHandlerAdapter {

    private final PathNormalizer paths;
    private final ConnectionCloseHandler closeHandler;
    private boolean rejected;

    /** @param closeHandler the following handler, which counts the requests that reach it */
    Http1RequestValidator(PathNormalizer paths, ConnectionCloseHandler closeHandler) {
        this.paths = paths;
        this.closeHandler = closeHandler;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (rejected) {
            ReferenceCountUtil.release(message);
            return;
        }
        // A new request is not yet counted as pending, but one whose body is being read is.
        int pendingBefore =
                message instanceof HttpRequest ? closeHandler.pendingRequests() : closeHandler.pendingRequests() - 1;
        if (message instanceof HttpRequest request) {
            validate(request, context);
        }
        if (!(message instanceof HttpObject part) || part.decoderResult().isSuccess()) {
            context.fireChannelRead(message);
        } else if (part instanceof HttpRequest && pendingBefore > 0) {
            // The error response is sent in order, after the responses to earlier requests.
            rejected = true;
            context.fireChannelRead(message);
        } else {
            rejectAndClose(part, pendingBefore > 0, context);
        }
    }

    private void validate(HttpRequest request, ChannelHandlerContext context) {
        if (request.decoderResult().isFailure()) {
            return;
        }
        String violation = RequestRules.findViolation(request);
        String host = request.headers().get(HttpHeaderNames.HOST);
        String path = RequestRules.extractPath(request.uri(), host);
        String target = path == null ? null : paths.normalize(RequestTarget.percentEncode(path));
        if (violation != null || path == null || target == null) {
            String reason = Objects.requireNonNullElse(
                    violation, "the request target must be an unambiguous path on the request's Host");
            request.setDecoderResult(DecoderResult.failure(new MalformedRequestException(reason)));
        } else {
            request.setUri(target);
            request.headers().remove(RequestTarget.HEADER);
            String forwarded = paths.forwardedTarget(path, target);
            if (forwarded != null) {
                request.headers().set(RequestTarget.HEADER, forwarded);
            }
            addDefaultHost(request, host, context);
        }
    }

    /**
     * Rejects a request that cannot be parsed any further. The codec's placeholder for a malformed chunk must not be
     * propagated: it would look like the end of the body, and the node would treat the truncated body as complete.
     *
     * @param hasPendingRequests whether earlier requests are waiting for their responses
     */
    private void rejectAndClose(HttpObject part, boolean hasPendingRequests, ChannelHandlerContext context) {
        rejected = true;
        ReferenceCountUtil.release(part);
        if (hasPendingRequests) {
            var _ = context.close();
            return;
        }
        FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, statusFor(part.decoderResult().cause()));
        response.headers()
                .set(HttpHeaderNames.CONTENT_LENGTH, 0)
                .set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        if (part instanceof HttpRequest request) {
            context.pipeline().fireUserEventTriggered(new MalformedRequestEvent(request, response.status()));
        }
        // If another response has started, this write fails, and the connection is closed in that case too.
        var _ = context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }

    private static HttpResponseStatus statusFor(Throwable violation) {
        return switch (violation) {
            case TooLongHttpLineException line -> HttpResponseStatus.REQUEST_URI_TOO_LONG;
            case TooLongHttpHeaderException headers -> HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE;
            default -> HttpResponseStatus.BAD_REQUEST;
        };
    }

    /** Nodes require a Host header, which old clients, such as some health checkers, do not send. */
    private static void addDefaultHost(HttpRequest request, @Nullable String host, ChannelHandlerContext context) {
        if (host == null && context.channel().localAddress() instanceof InetSocketAddress local) {
            request.headers().set(HttpHeaderNames.HOST, NetUtil.toSocketAddressString(local));
        }
    }

    private static final class MalformedRequestException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        MalformedRequestException(String violation) {
            super(violation, null, false, false);
        }
    }
}
