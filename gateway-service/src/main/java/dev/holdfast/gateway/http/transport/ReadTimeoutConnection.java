package dev.holdfast.gateway.http.transport;

import io.netty.channel.Channel;
import java.util.function.Consumer;
import reactor.core.publisher.Flux;
import reactor.netty.ByteBufFlux;
import reactor.netty.Connection;
import reactor.netty.NettyInbound;
import reactor.netty.NettyOutbound;

/** An upstream connection that applies a {@link ReadTimeout} to the response body. */
public final class ReadTimeoutConnection implements Connection, NettyInbound {

    private final NodeConnection delegate;
    private final ReadTimeout timeout;

    public ReadTimeoutConnection(NodeConnection delegate, ReadTimeout timeout) {
        this.delegate = delegate;
        this.timeout = timeout;
    }

    @Override
    public ByteBufFlux receive() {
        return ByteBufFlux.fromInbound(
                timeout.apply(delegate.inbound().receive()), channel().alloc());
    }

    @Override
    public Flux<?> receiveObject() {
        return timeout.apply(delegate.inbound().receiveObject());
    }

    @Override
    public NettyInbound withConnection(Consumer<? super Connection> callback) {
        callback.accept(this);
        return this;
    }

    @Override
    public Channel channel() {
        return delegate.channel();
    }

    @Override
    public NettyInbound inbound() {
        return this;
    }

    @Override
    public NettyOutbound outbound() {
        return delegate.outbound();
    }

    @Override
    public void dispose() {
        delegate.dispose();
    }
}
