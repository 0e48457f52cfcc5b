package dev.holdfast.gateway.forwarding;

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
 * Ends the answer under way on a user's connection with these trailers. Reactor Netty passes those on that the head of an
 * answer announces; gRPC, which ends each call with some, announces none.
 */
final class AnswerTrailers extends ChannelOutboundHandlerAdapter {

    private final HttpHeaders trailers;

    private AnswerTrailers(HttpHeaders trailers) {
        this.trailers = trailers;
    }

    /** Passes the trailers of the node's answer on to whoever sent the request. */
    static void passOn(HttpClientResponse answer, HttpServerRequest request) {
        // They come before the end of the body, for which the end of the user's answer waits.
        var _ = answer.trailerHeaders()
                .filter(trailers -> !trailers.isEmpty())
                .subscribe(trailers -> request.withConnection(user -> user.channel()
                        .pipeline()
                        .addBefore(NettyPipeline.HttpTrafficHandler, null, new AnswerTrailers(trailers))));
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        if (message instanceof LastHttpContent last) {
            context.pipeline().remove(this);
            var _ = context.write(ended(last), promise);
        } else {
            var _ = context.write(message, promise);
        }
    }

    @SuppressWarnings("ReferenceEquality") // That one can't be given trailers.
    private LastHttpContent ended(LastHttpContent last) {
        LastHttpContent end = last == LastHttpContent.EMPTY_LAST_CONTENT ? new DefaultLastHttpContent() : last;
        // Spring Cloud Gateway may have copied the same trailers already, and strict clients reject duplicates.
        trailers.names().forEach(end.trailingHeaders()::remove);
        trailers.forEach(trailer -> {
            if (!HopByHop.isAlways(trailer.getKey())
                    && !HttpHeaderNames.CONTENT_LENGTH.contentEqualsIgnoreCase(trailer.getKey())) {
                end.trailingHeaders().add(trailer.getKey(), trailer.getValue());
            }
        });
        return end;
    }
}
