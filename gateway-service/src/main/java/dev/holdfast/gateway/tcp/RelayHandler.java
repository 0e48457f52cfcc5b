package dev.holdfast.gateway.tcp;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One side of a relayed connection: writes what its channel reads to the other side. Both sides run on the same thread.
 *
 * <p>A side is read only while the other is writable, so that a slow reader applies backpressure instead of filling the
 * memory of the gateway. A half-close is forwarded after all preceding data, and leaves the other direction open.
 * Buffers are forwarded without copying.
 *
 * <p>Netty splice would avoid user space, but is not used: it shuts down the input as soon as the peer closes, and
 * loses data that is still in the kernel buffer.
 */
final class RelayHandler extends ChannelInboundHandlerAdapter {

    private static final Logger log = LoggerFactory.getLogger(RelayHandler.class);

    /** In bytes. Reading from the other side stops above the high mark and resumes below the low mark. */
    static final WriteBufferWaterMark WRITE_WATER_MARK = new WriteBufferWaterMark(64 * 1024, 256 * 1024);

    /** Each read is at most 64 KiB. Data is flushed after a few reads, before more is read. */
    static final RecvByteBufAllocator READ_ALLOCATOR = new AdaptiveRecvByteBufAllocator().maxMessagesPerRead(4);

    private final TcpSession session;
    /** Data received before the other side was connected. The kernel delivers it when the peer closes. */
    private final Queue<ByteBuf> pendingData = new ArrayDeque<>();

    private @Nullable Channel channel;
    private @Nullable RelayHandler other;
    private boolean receivedEarlyData;
    private boolean inputEnded;
    private boolean outputEnded;

    RelayHandler(TcpSession session) {
        this.session = session;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        channel = context.channel();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
        session.onActive(this);
        context.fireChannelActive();
    }

    /** Returns the channel, which exists once the handler has been added to a pipeline. */
    Channel channel() {
        if (channel == null) {
            throw new IllegalStateException("the relay handler has not been added to a pipeline yet");
        }
        return channel;
    }

    /** Returns whether the peer closed before relaying began. Reading is off until then, so early data implies it. */
    boolean hasClosedEarly() {
        return inputEnded || receivedEarlyData;
    }

    /** Returns whether the peer has closed its side. */
    boolean isInputEnded() {
        return inputEnded;
    }

    /** Queues data that arrived with the PROXY header. It is forwarded first. */
    void addPendingData(ByteBuf data) {
        pendingData.add(data);
    }

    /** Starts relaying in both directions. */
    static void join(RelayHandler client, RelayHandler node) {
        client.other = node;
        node.other = client;
        client.startRelaying(node);
        node.startRelaying(client);
    }

    private void startRelaying(RelayHandler to) {
        for (ByteBuf data = pendingData.poll(); data != null; data = pendingData.poll()) {
            var _ = to.channel().write(data, to.channel().voidPromise());
        }
        to.channel().flush();
        if (inputEnded) {
            to.shutdownOutput();
        } else {
            channel().config().setAutoRead(to.channel().isWritable());
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object data) {
        if (session.isClosed()) {
            ReferenceCountUtil.release(data);
        } else if (other == null) {
            pendingData.add((ByteBuf) data);
            receivedEarlyData = true;
            session.onEarlyClose(this);
        } else {
            var _ = other.channel().write(data, other.channel().voidPromise());
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        if (other != null) {
            session.onDataReceived(this);
            other.channel().flush();
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (other != null && !other.inputEnded) {
            session.recordActivity();
            other.channel().config().setAutoRead(channel().isWritable());
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event == ChannelInputShutdownEvent.INSTANCE && !inputEnded) {
            inputEnded = true;
            if (other == null) {
                session.onEarlyClose(this);
            } else {
                session.onInputClosed(this);
                other.shutdownOutput();
            }
        }
        context.fireUserEventTriggered(event);
    }

    /** Half-closes the channel after all pending writes. */
    private void shutdownOutput() {
        var _ = channel().writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(written -> {
            if (written.isSuccess() && channel() instanceof DuplexChannel duplex) {
                var _ = duplex.shutdownOutput().addListener(ended -> {
                    outputEnded = true;
                    if (other != null && other.outputEnded) {
                        session.close(CloseCause.ENDED);
                    }
                });
            }
        });
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        session.onConnectionLost(this);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        // Resets are common, and the closed session is counted in a metric.
        log.debug("Relayed connection failed", cause);
        session.onConnectionLost(this);
    }

    /** Closes the channel and releases data that was not forwarded. */
    void close() {
        pendingData.forEach(ByteBuf::release);
        pendingData.clear();
        if (channel != null) {
            var _ = channel.close();
        }
    }
}
