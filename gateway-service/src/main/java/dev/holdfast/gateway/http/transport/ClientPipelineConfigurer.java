package dev.holdfast.gateway.http.transport;

import dev.holdfast.gateway.http.PathNormalizer;
import dev.holdfast.gateway.http.workaround.ConnectionCloseHandler;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerUpgradeHandler;
import io.netty.handler.codec.http2.CleartextHttp2ServerUpgradeHandler.PriorKnowledgeUpgradeEvent;
import io.netty.handler.codec.http2.Http2FrameCodec;
import io.netty.handler.codec.http2.Http2StreamChannel;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.time.Duration;
import java.util.List;
import reactor.netty.ConnectionObserver;
import reactor.netty.NettyPipeline;

/**
 * Installs the validation and timeout handlers next to the HTTP codec of a client connection. Whether the codec is
 * HTTP/1.1 or HTTP/2 is known only after the first bytes or the TLS handshake.
 */
public final class ClientPipelineConfigurer extends ChannelInboundHandlerAdapter {

    private static final String REQUEST_VALIDATOR = "holdfast.http1RequestValidator";

    private static final String CLOSE_HANDLER = "holdfast.connectionClose";

    private static final String IDLE_TIMEOUT = "holdfast.idleTimeout";

    private static final String H2C_UPGRADE_BLOCKER = "holdfast.h2cUpgradeBlocker";

    private final Duration streamIdleTimeout;
    private final PathNormalizer paths;

    private ClientPipelineConfigurer(Duration streamIdleTimeout, PathNormalizer paths) {
        this.streamIdleTimeout = streamIdleTimeout;
        this.paths = paths;
    }

    /**
     * Installs the handlers on a new connection.
     *
     * @param streamIdleTimeout how long a started response may be idle
     */
    public static void install(Channel connection, Duration streamIdleTimeout, PathNormalizer paths) {
        ClientPipelineConfigurer configurer = new ClientPipelineConfigurer(streamIdleTimeout, paths);
        ChannelPipeline pipeline = connection.pipeline();
        configurer.configureHttp1(pipeline);
        pipeline.addBefore(NettyPipeline.ReactiveBridge, "holdfast.clientPipelineConfigurer", configurer);
    }

    /** Adds an idle timeout to each HTTP/2 stream, because one response may stall while others continue. */
    public static ConnectionObserver streamObserver(Duration streamIdleTimeout) {
        return (connection, state) -> {
            if (state.equals(ConnectionObserver.State.CONFIGURED)
                    && connection.channel() instanceof Http2StreamChannel stream) {
                stream.pipeline()
                        .addAfter(
                                NettyPipeline.H2ToHttp11Codec, IDLE_TIMEOUT, new IdleTimeoutHandler(streamIdleTimeout));
            }
        };
    }

    private void configureHttp1(ChannelPipeline pipeline) {
        ChannelHandlerContext codec = pipeline.context(HttpServerCodec.class);
        if (codec != null) {
            ConnectionCloseHandler closeHandler = new ConnectionCloseHandler();
            pipeline.addAfter(codec.name(), CLOSE_HANDLER, closeHandler);
            pipeline.addAfter(codec.name(), REQUEST_VALIDATOR, new Http1RequestValidator(paths, closeHandler));
            pipeline.addAfter(codec.name(), IDLE_TIMEOUT, new IdleTimeoutHandler(streamIdleTimeout));
            if (pipeline.context(HttpServerUpgradeHandler.class) != null) {
                pipeline.addAfter(codec.name(), H2C_UPGRADE_BLOCKER, new H2cUpgradeBlocker());
            }
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof PriorKnowledgeUpgradeEvent || event instanceof SslHandshakeCompletionEvent) {
            ChannelPipeline pipeline = context.pipeline();
            if (pipeline.context(Http2FrameCodec.class) == null) {
                configureHttp1(pipeline);
            } else {
                configureHttp2(pipeline);
            }
            pipeline.remove(this);
        }
        context.fireUserEventTriggered(event);
    }

    private void configureHttp2(ChannelPipeline pipeline) {
        for (String http1Handler : List.of(CLOSE_HANDLER, REQUEST_VALIDATOR, IDLE_TIMEOUT, H2C_UPGRADE_BLOCKER)) {
            if (pipeline.get(http1Handler) != null) {
                pipeline.remove(http1Handler);
            }
        }
        pipeline.addBefore(
                NettyPipeline.H2MultiplexHandler, "holdfast.http2RequestValidator", new Http2RequestValidator(paths));
    }

    /**
     * Disables the header-based upgrade to HTTP/2: a downstream proxy that forwards the header would no longer see the
     * subsequent requests. Clients with prior knowledge do not need the upgrade.
     */
    private static final class H2cUpgradeBlocker extends ChannelInboundHandlerAdapter {

        @Override
        public void channelRead(ChannelHandlerContext context, Object firstRequest) {
            context.pipeline().remove(HttpServerUpgradeHandler.class);
            context.pipeline().remove(this);
            context.fireChannelRead(firstRequest);
        }
    }
}
