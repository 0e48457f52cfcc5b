package dev.holdfast.gateway.tcp;

import dev.holdfast.model.network.Endpoint;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies a PostgreSQL CancelRequest to the other standbys of a read-only port.
 *
 * <p>A client cancels a query on a new connection, which may be routed to another standby than its session. A server
 * ignores a request whose process ID and secret key it does not know (PostgreSQL manual, "Canceling Requests in
 * Progress"). The handler watches what is written to the node, and removes itself after the first packet that is not an
 * encryption request. It cannot see a request that is sent over TLS.
 */
final class CancelRequestFanOut extends ChannelOutboundHandlerAdapter {

    private static final Logger log = LoggerFactory.getLogger(CancelRequestFanOut.class);

    private static final int CANCEL_REQUEST = 80_877_102;

    private static final int SSL_REQUEST = 80_877_103;

    private static final int GSSENC_REQUEST = 80_877_104;

    /** The length and the request code. */
    private static final int HEADER_BYTES = 8;

    /** With a process ID, and a secret key of up to 256 bytes (protocol 3.2). */
    private static final int MAX_BYTES = HEADER_BYTES + 4 + 256;

    private final Supplier<List<Endpoint>> others;

    private final Connector connector;

    private final ByteBuf packet = Unpooled.buffer(HEADER_BYTES, MAX_BYTES);

    /** Opens a connection to a node, and writes what must precede the client's bytes. */
    interface Connector {
        ChannelFuture connect(Endpoint node);
    }

    CancelRequestFanOut(Supplier<List<Endpoint>> others, Connector connector) {
        this.others = others;
        this.connector = connector;
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        boolean done = false;
        if (message instanceof ByteBuf bytes) {
            packet.writeBytes(bytes, bytes.readerIndex(), Math.min(bytes.readableBytes(), packet.maxWritableBytes()));
            done = inspectPacket();
        }
        var _ = context.write(message, promise);
        if (done) {
            context.pipeline().remove(this);
        }
    }

    /** Returns false if more bytes are needed. */
    private boolean inspectPacket() {
        if (packet.readableBytes() < HEADER_BYTES) {
            return false;
        }
        int length = packet.getInt(0);
        int code = packet.getInt(Integer.BYTES);
        if (length == HEADER_BYTES && (code == SSL_REQUEST || code == GSSENC_REQUEST)) {
            // If the server declines encryption, the client continues on this connection.
            packet.skipBytes(HEADER_BYTES).discardReadBytes();
            return inspectPacket();
        }
        if (code != CANCEL_REQUEST || length <= HEADER_BYTES || length > MAX_BYTES) {
            return true;
        }
        if (packet.readableBytes() < length) {
            return false;
        }
        byte[] request = ByteBufUtil.getBytes(packet, 0, length);
        others.get().forEach(node -> send(request, node));
        return true;
    }

    private void send(byte[] request, Endpoint node) {
        ChannelFuture connection = connector.connect(node);
        var _ = connection.addListener(connected -> {
            if (connected.isSuccess()) {
                var _ = connection
                        .channel()
                        .writeAndFlush(Unpooled.wrappedBuffer(request))
                        .addListener(ChannelFutureListener.CLOSE);
            } else {
                log.debug("Cannot send a cancel request to {}", node, connected.cause());
            }
        });
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext context) {
        packet.release();
    }
}
