package dev.holdfast.gateway.http.transport;

import io.netty.channel.Channel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.netty.Connection;
import reactor.netty.NettyInbound;
import reactor.netty.NettyOutbound;
import reactor.netty.channel.ChannelOperations;

/**
 * The upstream connection of one response. After the response completes, the connection returns to the pool and may
 * serve another request, so a late close, such as a client disconnecting at the end of a download, must not affect it.
 */
public final class NodeConnection implements Connection {

    private static final Logger log = LoggerFactory.getLogger(NodeConnection.class);

    private final Connection delegate;

    public NodeConnection(Connection delegate) {
        this.delegate = delegate;
    }

    @Override
    public Channel channel() {
        return delegate.channel();
    }

    @Override
    public NettyInbound inbound() {
        return delegate.inbound();
    }

    @Override
    public NettyOutbound outbound() {
        return delegate.outbound();
    }

    /** Closes the connection unless the response is complete. Runs on the channel's event loop to avoid races. */
    @Override
    @SuppressWarnings("ReferenceEquality") // Identity shows whether the channel still carries this response.
    public void dispose() {
        Channel channel = channel();
        if (!channel.isRegistered()) {
            // A completed response has only a placeholder channel.
            releaseUnread();
            return;
        }
        channel.eventLoop().execute(() -> {
            if (ChannelOperations.get(channel) == delegate) {
                delegate.dispose();
            } else {
                releaseUnread();
            }
        });
    }

    /** Releases unread content. If the content has already been read, this fails harmlessly. */
    private void releaseUnread() {
        var _ = delegate.inbound().receive().subscribe(part -> {}, e -> log.trace("Response body was already read", e));
    }
}
