package dev.holdfast.gateway.forwarding;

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
import org.jspecify.annotations.Nullable;

/**
 * Lets nothing pass that a node, or a proxy in front, may understand in another way than this gateway: such a request is
 * answered with 400, and nothing more is read from its connection. Stands after the HTTP codec of one connection.
 */
final class WellFormedRequests extends ChannelInboundHandlerAdapter {

    private final RequestPath paths;
    private final LastRequests next;
    private boolean refused;

    /** @param next the handler after this one, which counts requests as they come to it */
    WellFormedRequests(RequestPath paths, LastRequests next) {
        this.paths = paths;
        this.next = next;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (refused) {
            ReferenceCountUtil.release(message);
            return;
        }
        // A request that begins here is not among them yet, one whose body goes on is.
        int before = message instanceof HttpRequest ? next.unanswered() : next.unanswered() - 1;
        if (message instanceof HttpRequest request) {
            check(request, context);
        }
        if (!(message instanceof HttpObject part) || part.decoderResult().isSuccess()) {
            context.fireChannelRead(message);
        } else if (part instanceof HttpRequest && before > 0) {
            // Answered in its turn, after those before it.
            refused = true;
            context.fireChannelRead(message);
        } else {
            breakOff(part, before > 0, context);
        }
    }

    private void check(HttpRequest request, ChannelHandlerContext context) {
        if (request.decoderResult().isFailure()) {
            return;
        }
        String fault = RequestRules.fault(request);
        String host = request.headers().get(HttpHeaderNames.HOST);
        String path = RequestRules.path(request.uri(), host);
        String target = path == null ? null : paths.normalised(RequestTarget.encoded(path));
        if (fault != null || path == null || target == null) {
            refuse(request, fault);
        } else {
            request.setUri(target);
            request.headers().remove(RequestTarget.HEADER);
            String forwarded = paths.forwarded(path, target);
            if (forwarded != null) {
                request.headers().set(RequestTarget.HEADER, forwarded);
            }
            nameHost(request, host, context);
        }
    }

    /**
     * Answers a request that can't be read, or no further. What the codec sends in place of an unreadable chunk must not get
     * on: it would pass for the end of the body, and the node would take what has come for all of it.
     *
     * @param others whether requests before it wait for their answers
     */
    private void breakOff(HttpObject part, boolean others, ChannelHandlerContext context) {
        refused = true;
        ReferenceCountUtil.release(part);
        if (others) {
            var _ = context.close();
            return;
        }
        FullHttpResponse answer = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, status(part.decoderResult().cause()));
        answer.headers().set(HttpHeaderNames.CONTENT_LENGTH, 0).set(HttpHeaderNames.CONNECTION, HttpHeaderValues.CLOSE);
        // When another answer has begun this one can't be written, and the connection is closed as well.
        var _ = context.writeAndFlush(answer).addListener(ChannelFutureListener.CLOSE);
    }

    private static HttpResponseStatus status(Throwable fault) {
        return switch (fault) {
            case TooLongHttpLineException line -> HttpResponseStatus.REQUEST_URI_TOO_LONG;
            case TooLongHttpHeaderException headers -> HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE;
            default -> HttpResponseStatus.BAD_REQUEST;
        };
    }

    private static void refuse(HttpRequest request, @Nullable String fault) {
        request.setDecoderResult(DecoderResult.failure(new MalformedRequestException(
                fault != null ? fault : "the target is no path of the request's Host that everybody reads alike")));
    }

    /** Old clients name no host, such as some that only look whether the gateway lives; nodes need one. */
    private static void nameHost(HttpRequest request, @Nullable String host, ChannelHandlerContext context) {
        if (host == null && context.channel().localAddress() instanceof InetSocketAddress own) {
            request.headers().set(HttpHeaderNames.HOST, NetUtil.toSocketAddressString(own));
        }
    }

    private static final class MalformedRequestException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        MalformedRequestException(String fault) {
            super(fault, null, false, false);
        }
    }
}
