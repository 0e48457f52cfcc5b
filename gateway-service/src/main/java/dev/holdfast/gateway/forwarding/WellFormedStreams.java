package dev.holdfast.gateway.forwarding;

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
 * What {@link WellFormedRequests} is for HTTP/1.1, for HTTP/2, where nothing is ambiguous until it is put into the words of the
 * other. Netty's codec has refused more before. Stands between that and the channels of the single requests.
 */
final class WellFormedStreams extends ChannelInboundHandlerAdapter {

    private static final Logger log = LoggerFactory.getLogger(WellFormedStreams.class);

    private final RequestPath paths;

    /** The number of the newest stream; those of a client only grow. */
    private int newest;

    WellFormedStreams(RequestPath paths) {
        this.paths = paths;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (message instanceof Http2HeadersFrame head && begins(head.stream().id()) && !correct(head.headers())) {
            var _ = context.writeAndFlush(new DefaultHttp2ResetFrame(Http2Error.PROTOCOL_ERROR).stream(head.stream()));
            return;
        }
        context.fireChannelRead(message);
    }

    /** Whether this is a new stream, so that headers on it are no trailers. */
    private boolean begins(int stream) {
        boolean begins = stream > newest;
        newest = Math.max(newest, stream);
        return begins;
    }

    /** What a client does wrong to the whole connection is its own fault, and Netty has told it so. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (cause instanceof Http2FrameStreamException stream) {
            // If it were passed on, the request would fail as a server error, and the stream would be reset with CANCEL
            // or not at all.
            log.debug("Protocol error on stream {} of {}", stream.stream(), context.channel(), cause);
            var _ = context.writeAndFlush(new DefaultHttp2ResetFrame(stream.error()).stream(stream.stream()));
        } else if (cause instanceof Http2Exception) {
            log.debug("{} is no HTTP/2 any more", context.channel(), cause);
        } else {
            context.fireExceptionCaught(cause);
        }
    }

    /** Puts host and path as every node understands them; false when the request has none, or no method, or is for a proxy. */
    private boolean correct(Http2Headers head) {
        String authority = authority(head);
        String path = head.path() == null ? "" : head.path().toString();
        if (head.scheme() == null
                || !isMethod(head.method())
                || authority == null
                || !RequestRules.isHost(authority)
                || !path.startsWith("/")) {
            return false;
        }
        String normalised = paths.normalised(RequestTarget.encoded(path));
        if (normalised == null) {
            return false;
        }
        head.path(normalised);
        head.remove(RequestTarget.HEADER);
        String forwarded = paths.forwarded(path, normalised);
        if (forwarded != null) {
            head.set(RequestTarget.HEADER, forwarded);
        }
        head.authority(authority);
        head.remove(HttpHeaderNames.HOST);
        return true;
    }

    /** Whether a node can be asked so. Netty's own codec leaks memory for each request whose method is no word. */
    private static boolean isMethod(@Nullable CharSequence name) {
        return name != null
                && !name.isEmpty()
                && HttpHeaderValidationUtil.validateToken(name) < 0
                && !HttpMethod.CONNECT.asciiName().contentEquals(name);
    }

    /** Null when there is none, or more than one. */
    private static @Nullable String authority(Http2Headers head) {
        List<CharSequence> hosts = head.getAll(HttpHeaderNames.HOST);
        CharSequence authority = head.authority();
        if (authority == null) {
            return hosts.size() == 1 ? hosts.getFirst().toString() : null;
        }
        boolean agreed = hosts.stream().allMatch(host -> host.toString().contentEquals(authority));
        return agreed ? authority.toString() : null;
    }
}
