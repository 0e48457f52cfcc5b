package dev.holdfast.gateway.http.transport;

import dev.holdfast.gateway.http.PathNormalizer;
import dev.holdfast.gateway.http.RequestRules;
import dev.holdfast.gateway.http.RequestTarget;
import dev.holdfast.gateway.http.accesslog.MalformedRequestEvent;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValidationUtil;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http2.DefaultHttp2ResetFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2FrameStreamException;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP/2 counterpart of {@link Http1RequestValidator}. Rejects requests that would become ambiguous when translated
 * to HTTP/1.1, beyond what Netty's codec rejects. Installed between the codec and the stream channels.
 */
final class Http2RequestValidator extends ChannelInboundHandlerAdapter {

    private static final Logger log = LoggerFactory.getLogger(Http2RequestValidator.class);

    private final PathNormalizer paths;

    /** The stream IDs of a client only increase. */
    private int highestStreamId;

    Http2RequestValidator(PathNormalizer paths) {
        this.paths = paths;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof Http2HeadersFrame head
                && registerStream(head.stream().id())
                && !validateAndNormalize(head.headers())) {
            context.pipeline().fireUserEventTriggered(new MalformedRequestEvent(head.headers()));
            var _ = context.writeAndFlush(new DefaultHttp2ResetFrame(Http2Error.PROTOCOL_ERROR).stream(head.stream()));
            return;
        }
        context.fireChannelRead(message);
    }

    /** Records the stream ID, and returns whether the stream is new, in which case its headers are not trailers. */
    private boolean registerStream(int stream) {
        boolean isNew = stream > highestStreamId;
        highestStreamId = Math.max(highestStreamId, stream);
        return isNew;
    }

    /** A connection-level protocol error is the client's fault, and Netty has already reported it to the client. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof Http2FrameStreamException stream) {
            // If it were passed on, the request would fail as a server error, and the stream would be reset with CANCEL
            // or not at all.
            log.debug("Protocol error on stream {} of {}", stream.stream(), context.channel(), cause);
            var _ = context.writeAndFlush(new DefaultHttp2ResetFrame(stream.error()).stream(stream.stream()));
        } else if (cause instanceof Http2Exception) {
            log.debug("HTTP/2 connection error on {}", context.channel(), cause);
        } else {
            context.fireExceptionCaught(cause);
        }
    }

    /** Normalizes the host and path. Returns false for an invalid scheme, method, host or path, or a proxy request. */
    private boolean validateAndNormalize(Http2Headers head) {
        String authority = authority(head);
        String path = head.path() == null ? "" : head.path().toString();
        if (head.scheme() == null
                || !isMethod(head.method())
                || authority == null
                || !RequestRules.isHost(authority)
                || !path.startsWith("/")) {
            return false;
        }
        String normalized = paths.normalize(RequestTarget.percentEncode(path));
        if (normalized == null) {
            return false;
        }
        head.path(normalized);
        head.remove(RequestTarget.HEADER);
        String forwarded = paths.forwardedTarget(path, normalized);
        if (forwarded != null) {
            head.set(RequestTarget.HEADER, forwarded);
        }
        head.authority(authority);
        head.remove(HttpHeaderNames.HOST);
        return true;
    }

    /** Returns whether the method can be forwarded. Netty's codec leaks memory if a method is not a valid token. */
    private static boolean isMethod(@Nullable CharSequence name) {
        return name != null
                && !name.isEmpty()
                && HttpHeaderValidationUtil.validateToken(name) < 0
                && !HttpMethod.CONNECT.asciiName().contentEquals(name);
    }

    /** Returns null if the authority is missing or ambiguous. */
    private static @Nullable String authority(Http2Headers head) {
        List<CharSequence> hosts = head.getAll(HttpHeaderNames.HOST);
        CharSequence authority = head.authority();
        if (authority == null) {
            return hosts.size() == 1 ? hosts.getFirst().toString() : null;
        }
        boolean consistent = hosts.stream().allMatch(host -> host.toString().contentEquals(authority));
        return consistent ? authority.toString() : null;
    }
}
