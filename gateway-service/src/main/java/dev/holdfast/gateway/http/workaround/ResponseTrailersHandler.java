package dev.holdfast.gateway.http.workaround;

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
 * Appends trailers to the in-flight response on a client's connection. Reactor Netty 1.4.1 rejects trailers with names
 * such as {@code retry-after} or {@code date}, which are valid gRPC metadata. It then omits the remaining trailers as
 * well, which can include the status of the call.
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
        trailers.forEach(trailer -> {
            if (isForwarded(trailer.getKey())) {
                end.trailingHeaders().add(trailer.getKey(), trailer.getValue());
            }
        });
        return end;
    }

    /** Netty rejects {@code Content-Length} and {@code Trailer}, which an HTTP/2 node can send as trailers. */
    private static boolean isForwarded(String name) {
        return !HopByHopHeaders.isAlwaysHopByHop(name)
                && !HttpHeaderNames.CONTENT_LENGTH.contentEqualsIgnoreCase(name)
                && !HttpHeaderNames.TRAILER.contentEqualsIgnoreCase(name);
    }
}
