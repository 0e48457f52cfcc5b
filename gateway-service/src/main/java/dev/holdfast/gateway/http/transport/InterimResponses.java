package dev.holdfast.gateway.http.transport;

import dev.holdfast.gateway.http.HopByHopHeaders;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import reactor.netty.NettyPipeline;
import reactor.netty.channel.ChannelOperations;
import reactor.netty.http.server.HttpServerRequest;

/** Forwards 1xx responses, such as 103 Early Hints, to the client (RFC 9110, section 15.2). */
public final class InterimResponses {

    private InterimResponses() {}

    /**
     * Sends {@code interim} unless the client uses HTTP/1.0, is not reading, or has been sent the final response. May
     * be called from any thread.
     */
    public static void forward(HttpResponse interim, HttpServerRequest request) {
        if (request.version().equals(HttpVersion.HTTP_1_0)) {
            return;
        }
        FullHttpResponse copy = new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, interim.status());
        HopByHopHeaders hopByHop = HopByHopHeaders.of(interim.headers().getAll(HttpHeaderNames.CONNECTION));
        interim.headers().forEach(header -> {
            if (!hopByHop.contains(header.getKey())) {
                copy.headers().add(header.getKey(), header.getValue());
            }
        });
        request.withConnection(client -> {
            Channel channel = client.channel();
            if (!channel.isRegistered()) {
                return;
            }
            if (channel.eventLoop().inEventLoop()) {
                write(copy, channel, request);
            } else {
                channel.eventLoop().execute(() -> write(copy, channel, request));
            }
        });
    }

    private static void write(FullHttpResponse interim, Channel channel, HttpServerRequest request) {
        // Written behind Reactor Netty's handler, which would take it for the end of the exchange.
        ChannelHandlerContext context = channel.pipeline().context(NettyPipeline.HttpTrafficHandler);
        IdleTimeoutHandler responses = channel.pipeline().get(IdleTimeoutHandler.class);
        boolean pending =
                request.equals(ChannelOperations.get(channel)) && responses != null && !responses.isResponding();
        if (pending && context != null && channel.isWritable()) {
            var _ = context.writeAndFlush(interim);
        }
    }
}
