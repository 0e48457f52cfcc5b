package dev.holdfast.gateway.tcp;

import dev.holdfast.model.network.Endpoint;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import java.time.Duration;

/** Connects to nodes. */
interface NodeConnector {

    /**
     * Starts connecting. The channel has auto-read disabled and allows half-closure.
     *
     * @param loop the event loop of the channel and the future
     * @param handler added to the pipeline of the channel
     */
    ChannelFuture connect(EventLoop loop, Endpoint address, Duration timeout, ChannelHandler handler);
}
