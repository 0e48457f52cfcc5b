package dev.holdfast.gateway.http.transport;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.handler.codec.http2.Http2ResetFrame;

/**
 * Detects that a node refused an HTTP/2 stream without processing it (RFC 9113, section 8.7), because it is closing the
 * connection gracefully or has too many streams. Installed on the stream's channel.
 */
public final class RefusedStreamDetector extends ChannelInboundHandlerAdapter {

    private final Runnable onRefused;

    /** @param onRefused runs before the request fails */
    public RefusedStreamDetector(Runnable onRefused) {
        this.onRefused = onRefused;
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        // Only the streams that the node has not processed receive the GOAWAY event.
        if (event instanceof Http2GoAwayFrame
                || (event instanceof Http2ResetFrame reset && reset.errorCode() == Http2Error.REFUSED_STREAM.code())) {
            onRefused.run();
        }
        context.fireUserEventTriggered(event);
    }
}
