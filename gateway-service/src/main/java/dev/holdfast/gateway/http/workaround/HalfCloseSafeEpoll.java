package dev.holdfast.gateway.http.workaround;

import io.netty.channel.IoHandle;
import io.netty.channel.IoHandler;
import io.netty.channel.IoHandlerContext;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.IoOps;
import io.netty.channel.IoRegistration;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollIoOps;
import java.util.Objects;

/**
 * Wraps the Netty epoll handler to work around a bug that breaks half-closed connections.
 *
 * <p>Netty 4.2.18 removes a channel from the epoll set when it waits for no events, for example when its peer has
 * closed and all writes are flushed, or while reading is paused. When the channel next waits for an event, Netty
 * modifies an entry that no longer exists, and a write that could not complete immediately fails. This class keeps such
 * a channel registered with only the edge-triggered flag, so that it receives only errors, once each.
 */
public final class HalfCloseSafeEpoll implements IoHandler {

    private final IoHandler epoll;

    private HalfCloseSafeEpoll(IoHandler epoll) {
        this.epoll = epoll;
    }

    public static IoHandlerFactory newFactory() {
        IoHandlerFactory factory = EpollIoHandler.newFactory();
        return executor -> new HalfCloseSafeEpoll(factory.newHandler(executor));
    }

    /** Returns the operations to register instead of {@code ops}. */
    private static IoOps keepRegistered(IoOps ops) {
        return Objects.equals(ops, EpollIoOps.NONE) ? EpollIoOps.EPOLLET : ops;
    }

    @Override
    public IoRegistration register(IoHandle handle) throws Exception {
        return new PersistentRegistration(epoll.register(handle));
    }

    private record PersistentRegistration(IoRegistration registration) implements IoRegistration {

        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals") // Netty declares this signature.
        public <T> T attachment() {
            return registration.attachment();
        }

        @Override
        public long submit(IoOps ops) {
            return registration.submit(keepRegistered(ops));
        }

        @Override
        public boolean isValid() {
            return registration.isValid();
        }

        @Override
        public boolean cancel() {
            return registration.cancel();
        }
    }

    @Override
    public void initialize() {
        epoll.initialize();
    }

    @Override
    public int run(IoHandlerContext context) {
        return epoll.run(context);
    }

    @Override
    public void prepareToDestroy() {
        epoll.prepareToDestroy();
    }

    @Override
    public void destroy() {
        epoll.destroy();
    }

    @Override
    public void wakeup() {
        epoll.wakeup();
    }

    @Override
    public boolean isCompatible(Class<? extends IoHandle> handleType) {
        return epoll.isCompatible(handleType);
    }
}
