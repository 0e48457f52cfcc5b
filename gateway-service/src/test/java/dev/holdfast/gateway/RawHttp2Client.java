package dev.holdfast.gateway;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2ResetFrame;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrame;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** An HTTP/2 client that can send invalid requests. */
final class RawHttp2Client implements AutoCloseable {

    /** The outcome of a request whose connection was closed. */
    static final String CLOSED = "closed";

    private static final int TIMEOUT_SECONDS = 10;

    private static final EventLoopGroup THREAD = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("raw-http2-client", true), NioIoHandler.newFactory());

    /** The contents of a GOAWAY frame. */
    record GoAway(long errorCode, int lastStreamId) {}

    private final CompletableFuture<GoAway> goAway = new CompletableFuture<>();
    private final Channel connection;

    RawHttp2Client(TestGateway gateway) {
        connection = new Bootstrap()
                .group(THREAD)
                .channel(NioSocketChannel.class)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline()
                                .addLast(
                                        Http2FrameCodecBuilder.forClient()
                                                .validateHeaders(false)
                                                .build(),
                                        new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()),
                                        new GoAwayListener());
                    }
                })
                .connect("127.0.0.1", gateway.process().dataPort())
                .syncUninterruptibly()
                .channel();
    }

    /** Returns the required pseudo-headers of a GET request, without validation. */
    static Http2Headers get(String authority, String path) {
        return new DefaultHttp2Headers(false)
                .method("GET")
                .scheme("http")
                .authority(authority)
                .path(path);
    }

    /**
     * Sends a request.
     *
     * @param rest the frames after the headers; the last one must end the stream
     * @return the response status, the error code of a stream reset, {@link #CLOSED}, or "no response" after 10 s
     */
    String send(Http2Headers head, Http2StreamFrame... rest) {
        CompletableFuture<String> outcome = new CompletableFuture<>();
        Channel request = new Http2StreamChannelBootstrap(connection)
                .handler(new OutcomeHandler(outcome))
                .open()
                .syncUninterruptibly()
                .getNow();
        var _ = request.write(new DefaultHttp2HeadersFrame(head, rest.length == 0));
        for (Http2StreamFrame frame : rest) {
            var _ = request.write(frame);
        }
        request.flush();
        return outcome.completeOnTimeout("no response", TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    /** Completes with the first GOAWAY frame that the server sends. */
    CompletableFuture<GoAway> goAway() {
        return goAway;
    }

    private final class GoAwayListener extends SimpleChannelInboundHandler<Http2GoAwayFrame> {

        @Override
        protected void channelRead0(ChannelHandlerContext context, Http2GoAwayFrame frame) {
            goAway.complete(new GoAway(frame.errorCode(), frame.lastStreamId()));
        }
    }

    private static final class OutcomeHandler extends ChannelInboundHandlerAdapter {

        private final CompletableFuture<String> outcome;

        OutcomeHandler(CompletableFuture<String> outcome) {
            this.outcome = outcome;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object message) {
            if (message instanceof Http2HeadersFrame frame
                    && isFinal(frame.headers().status())) {
                outcome.complete(frame.headers().status().toString());
            }
            ReferenceCountUtil.release(message);
        }

        /** Excludes interim responses, and trailers, which have no status. */
        private static boolean isFinal(@Nullable CharSequence status) {
            return status != null && status.charAt(0) != '1';
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof Http2ResetFrame reset) {
                outcome.complete(Http2Error.valueOf(reset.errorCode()).name());
            }
            ReferenceCountUtil.release(event);
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            outcome.complete(CLOSED);
        }
    }

    @Override
    public void close() {
        connection.close().syncUninterruptibly();
    }
}
