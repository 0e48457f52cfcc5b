package dev.holdfast.gateway.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.haproxy.HAProxyMessage;
import io.netty.handler.codec.haproxy.HAProxyMessageDecoder;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the PROXY protocol header (version 1 or 2) from a load balancer, passes it to the session, and removes itself.
 * No other handler reads until then.
 */
final class ProxyHeaderReader extends ChannelInboundHandlerAdapter {

    private static final Logger log = LoggerFactory.getLogger(ProxyHeaderReader.class);

    private final TcpSession session;
    private final Duration timeout;
    private boolean headerReceived;
    private Optional<ProxiedConnection> proxied = Optional.empty();
    private @Nullable Future<?> timeoutTask;

    private ProxyHeaderReader(TcpSession session, Duration timeout) {
        this.session = session;
        this.timeout = timeout;
    }

    /** Adds the header handlers ahead of any handlers that are added later. */
    static void addTo(ChannelPipeline pipeline, TcpSession session, Duration timeout) {
        pipeline.addLast(new HAProxyMessageDecoder(), new ProxyHeaderReader(session, timeout));
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        // The session is counted before the wait for the header starts.
        context.fireChannelActive();
        if (!session.isClosed()) {
            timeoutTask = context.executor()
                    .schedule(session::onProxyHeaderMissing, timeout.toMillis(), TimeUnit.MILLISECONDS);
            context.channel().config().setAutoRead(true);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object data) {
        try {
            if (data instanceof HAProxyMessage header) {
                context.channel().config().setAutoRead(false);
                proxied = ProxiedConnection.fromHeader(header);
                headerReceived = true;
            } else if (headerReceived) {
                session.client().addPendingData(((ByteBuf) data).retain());
            }
        } finally {
            ReferenceCountUtil.release(data);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (headerReceived) {
            context.pipeline().remove(this);
            session.onProxyHeader(proxied);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        if (timeoutTask != null) {
            timeoutTask.cancel(false);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        log.debug("No valid PROXY header received from {}", context.channel().remoteAddress(), cause);
        session.onProxyHeaderMissing();
    }
}
