package dev.holdfast.gateway.workaround;

import dev.holdfast.gateway.http.HopByHopHeaders;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.LastHttpContent;
import reactor.netty.NettyPipeline;
import reactor.netty.http.client.HttpClientResponse;
import reactor.netty.http.server.HttpServerRequest;

/**
 * Appends trailers to the in-flight response on a client's connection. Reactor Netty forwards only the trailers that
 * the response headers announce, and gRPC, which ends every call with trailers, announces none.
 */
public final class ResponseTrailersHandler extends ChannelOutboundHandlerAdapter {

    private final HttpHeaders trailers;

    private ResponseTrailersHandler(HttpHeaders trailers) {
        this.trailers = trailers;
    }

    /** Forwards the trailers of the node's response to the client. */
    public static void forward(HttpClientResponse response, HttpServerRequest request) {
        // The trailers arrive before the end of the body, which the end of the client's response waits for.
        var _ = response.trailerHeaders()
                .filter(trailers -> !trailers.isEmpty())
                .subscribe(trailers -> request.withConnection(client -> client.channel()
                        .pipeline()
                        .addBefore(NettyPipeline.HttpTrafficHandler, null, new ResponseTrailersHandler(trailers))));
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof LastHttpContent last) {
            context.pipeline().remove(this);
            var _ = context.write(withTrailers(last), promise);
        } else {
            var _ = context.write(message, promise);
        }
    }

    @SuppressWarnings("ReferenceEquality") // The shared empty instance cannot hold trailers.
    private LastHttpContent withTrailers(LastHttpContent last) {
        LastHttpContent end = last == LastHttpContent.EMPTY_LAST_CONTENT ? new DefaultLastHttpContent() : last;
        // Spring Cloud Gateway may have copied the same trailers already, and strict clients reject duplicates.
        trailers.names().forEach(end.trailingHeaders()::remove);
        trailers.forEach(trailer -> {
            if (!HopByHopHeaders.isAlwaysHopByHop(trailer.getKey())
                    && !HttpHeaderNames.CONTENT_LENGTH.contentEqualsIgnoreCase(trailer.getKey())) {
                end.trailingHeaders().add(trailer.getKey(), trailer.getValue());
            }
        });
        return end;
    }
}
