package dev.holdfast.gateway.tcp;

import dev.holdfast.gateway.client.TrustedAddresses;
import dev.holdfast.gateway.tcp.route.ListenerPlan.UnservedListener;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Manages the server sockets. A failed bind is reported, and retried while the port is needed. Thread-safe. */
final class ServerSocketManager {

    private static final Logger log = LoggerFactory.getLogger(ServerSocketManager.class);

    /** The delay before a failed bind is retried. */
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

    private final ServerBootstrap bootstrap;
    private final IntFunction<InetSocketAddress> address;
    private final TrustedAddresses trusted;
    private final Duration headerTimeout;
    private final Map<Integer, Port> ports = new HashMap<>();

    /**
     * @param bootstrap fully configured, except for the child handler
     * @param address returns the bind address for a port
     * @param proxies the proxies whose connections start with a PROXY header
     */
    ServerSocketManager(
            ServerBootstrap bootstrap, IntFunction<InetSocketAddress> address, TcpSettings.ProxyProtocol proxies) {
        this.bootstrap = bootstrap;
        this.address = address;
        this.trusted = proxies.parseTrustedAddresses();
        this.headerTimeout = proxies.timeout();
    }

    /** Opens and closes ports to match the desired set. A port that is reassigned to another listener stays open. */
    synchronized void reconcile(Map<Integer, TcpListener> desired) {
        ports.entrySet().removeIf(open -> {
            boolean removed = !desired.containsKey(open.getKey());
            if (removed) {
                open.getValue().close();
            }
            return removed;
        });
        desired.forEach((number, listener) -> {
            Port existing = ports.get(number);
            if (existing != null) {
                existing.reassign(listener);
            } else {
                Port port = new Port(number, listener);
                ports.put(number, port);
                port.open();
            }
        });
    }

    /** Returns the ports that could not be bound, with the reasons. */
    synchronized List<UnservedListener> failedListeners() {
        List<UnservedListener> result = new ArrayList<>();
        ports.forEach((number, port) -> {
            String failure = port.failure;
            if (failure != null) {
                result.add(new UnservedListener(port.listener.id(), number, failure));
            }
        });
        return result;
    }

    private final class Port {

        private final int number;
        private volatile TcpListener listener;
        // The remaining fields are guarded by the enclosing instance.
        private boolean closed;
        private @Nullable Channel server;
        private @Nullable String failure;

        Port(int number, TcpListener listener) {
            this.number = number;
            this.listener = listener;
        }

        void reassign(TcpListener next) {
            if (!listener.id().equals(next.id())) {
                log.info("Reassigned port {} from the {} to the {}", number, listener.id(), next.id());
            }
            listener = next;
        }

        void open() {
            var _ = bootstrap
                    .clone()
                    .childHandler(new ChannelInitializer<Channel>() {
                        @Override
                        protected void initChannel(Channel channel) {
                            boolean awaitsHeader = trusted.contains(channel.remoteAddress());
                            TcpSession session = new TcpSession(listener, awaitsHeader);
                            if (awaitsHeader) {
                                ProxyHeaderReader.addTo(channel.pipeline(), session, headerTimeout);
                            }
                            channel.pipeline().addLast(session.client());
                        }
                    })
                    .bind(address.apply(number))
                    .addListener((ChannelFutureListener) bound -> {
                        if (bound.isSuccess()) {
                            onBound(bound.channel());
                        } else {
                            onBindFailed(bound.channel().eventLoop(), bound.cause());
                        }
                    });
        }

        private void onBound(Channel channel) {
            synchronized (ServerSocketManager.this) {
                failure = null;
                server = channel;
                if (closed) {
                    close();
                    return;
                }
            }
            log.info("Opened the {} on {}", listener.id(), channel.localAddress());
        }

        private void onBindFailed(EventLoop loop, Throwable cause) {
            String reason = String.valueOf(cause.getMessage());
            synchronized (ServerSocketManager.this) {
                if (closed) {
                    return;
                }
                if (Objects.equals(failure, reason)) {
                    log.debug("Still cannot bind port {}", number, cause);
                } else {
                    log.error("Cannot open the {} on port {}, retrying: {}", listener.id(), number, reason);
                }
                failure = reason;
            }
            var _ = loop.schedule(this::reopen, RETRY_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        }

        private void reopen() {
            synchronized (ServerSocketManager.this) {
                if (closed) {
                    return;
                }
            }
            open();
        }

        void close() {
            closed = true;
            failure = null;
            if (server != null) {
                log.info("Closed the {} on {}", listener.id(), server.localAddress());
                var _ = server.close();
            }
        }
    }
}
