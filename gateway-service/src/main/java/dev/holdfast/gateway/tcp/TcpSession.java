package dev.holdfast.gateway.tcp;

import dev.holdfast.gateway.tcp.route.ReadOnlyRoute;
import dev.holdfast.gateway.tcp.route.TcpRoute;
import dev.holdfast.gateway.tcp.route.TcpTarget;
import dev.holdfast.model.network.Endpoint;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.haproxy.HAProxyMessageEncoder;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One client connection, from accept to close. It is held without being read until a node connection is established.
 *
 * <p>All work runs on the event loop of the client channel, which the node channel shares. Only the methods marked as
 * such may be called from other threads.
 */
final class TcpSession {

    private enum State {
        /** Waiting for a node, with no connection attempt in progress. */
        HELD,
        CONNECTING,
        OPEN,
        CLOSED
    }

    /** A connection attempt. It has been aborted if the session no longer references it. */
    private record Attempt(TcpTarget target, RelayHandler node, ChannelFuture connection) {}

    private final TcpListener listener;
    private final RelayHandler client = new RelayHandler(this);
    private final Set<TcpTarget> tried = new HashSet<>();
    // Written only by the event loop of the session.
    private volatile State state = State.HELD;
    private volatile @Nullable TcpTarget connectedTarget;
    private volatile boolean awaitsHeader;

    private @Nullable Attempt attempt;
    private @Nullable RelayHandler node;
    private @Nullable Future<?> idleCheck;
    private @Nullable Future<?> holdTimeoutTask;
    private Optional<ProxiedConnection> proxied = Optional.empty();
    private boolean counted;
    private boolean closedByNode;
    private boolean holdExpired;
    private long acceptedAt;
    private long lastActivityAt;
    private long lastClientDataAt;

    /** @param awaitsHeader whether the connection starts with a PROXY header */
    TcpSession(TcpListener listener, boolean awaitsHeader) {
        this.listener = listener;
        this.awaitsHeader = awaitsHeader;
    }

    RelayHandler client() {
        return client;
    }

    /** Called when a channel becomes active. The node channel is handled by the future of its attempt instead. */
    void onActive(RelayHandler handler) {
        if (handler == client && state == State.HELD && !counted) {
            begin();
        }
    }

    private void begin() {
        acceptedAt = listener.now();
        if (!listener.tryRegister(this)) {
            state = State.CLOSED;
            client.close();
            return;
        }
        counted = true;
        Duration holdTimeout = listener.limits().holdTimeout();
        if (holdTimeout.isZero()) {
            holdExpired = true;
        } else {
            holdTimeoutTask = loop().schedule(this::onHoldTimeout, holdTimeout.toMillis(), TimeUnit.MILLISECONDS);
        }
        connect(false);
    }

    /**
     * Called when the PROXY header has been received.
     *
     * @param client the original connection, if the header contains one
     */
    void onProxyHeader(Optional<ProxiedConnection> client) {
        proxied = client;
        awaitsHeader = false;
        connect(false);
    }

    /** Called when a trusted proxy has not sent a valid PROXY header in time. */
    void onProxyHeaderMissing() {
        if (state == State.HELD && awaitsHeader && counted) {
            refuse(RefuseCause.NO_PROXY_HEADER);
        }
    }

    private EventLoop loop() {
        return client.channel().eventLoop();
    }

    /** An attempt in progress may still succeed, but no further attempt is started. */
    private void onHoldTimeout() {
        holdExpired = true;
        if (state == State.HELD) {
            refuse(RefuseCause.HOLD_TIMEOUT);
        }
    }

    // Methods that the listener may call from any thread.

    /** Reconciles the session with the current state of the listener. */
    void onListenerChanged() {
        loop().execute(this::reconcile);
    }

    /** Attempts a connection on behalf of all held sessions, to detect whether a node has recovered. */
    void attemptConnect() {
        loop().execute(() -> connect(true));
    }

    boolean isHeld() {
        return state == State.HELD && !awaitsHeader;
    }

    boolean isConnecting() {
        return state == State.CONNECTING;
    }

    boolean isClosed() {
        return state == State.CLOSED;
    }

    /** Returns the node of an established session. */
    Optional<TcpTarget> connectedTarget() {
        return state == State.OPEN ? Optional.ofNullable(connectedTarget) : Optional.empty();
    }

    private void reconcile() {
        if (listener.isClosed()) {
            closeWithListener();
            return;
        }
        TcpRoute route = listener.route();
        switch (state) {
            case HELD -> connect(false);
            case CONNECTING -> {
                if (attempt != null && !route.allowsNew(attempt.target())) {
                    abortAttempt(attempt);
                    tried.clear();
                    connect(false);
                }
            }
            case OPEN -> {
                TcpTarget target = connectedTarget;
                if (target != null && !route.allowsExisting(target)) {
                    enableResetOnClose();
                    close(listener.supersededCause());
                } else {
                    checkIdle();
                }
            }
            case CLOSED -> {}
        }
    }

    private void closeWithListener() {
        if (state == State.OPEN) {
            close(CloseCause.LISTENER_CLOSED);
        } else if (state != State.CLOSED) {
            refuse(RefuseCause.LISTENER_CLOSED);
        }
    }

    // Connecting to a node.

    private void connect(boolean ignoreBackoff) {
        if (state != State.HELD || awaitsHeader) {
            return;
        }
        if (listener.isClosed()) {
            closeWithListener();
            return;
        }
        if (!ignoreBackoff && !holdExpired) {
            if (listener.isBackingOffFromNodes()) {
                return;
            }
            if (listener.isReadinessUnconfirmed()) {
                awaitSharedRetry();
                return;
            }
        }
        Optional<TcpTarget> choice = listener.chooseTarget(tried);
        if (choice.isPresent()) {
            connectTo(choice.get());
            return;
        }
        boolean refusedByAll = !tried.isEmpty();
        tried.clear();
        if (holdExpired) {
            refuse(RefuseCause.HOLD_TIMEOUT);
        } else if (refusedByAll || client.hasClosedEarly()) {
            awaitSharedRetry();
        }
    }

    /** Waits until the shared retry of the listener succeeds. A client that has closed its side does not wait. */
    private void awaitSharedRetry() {
        if (client.hasClosedEarly()) {
            refuse(RefuseCause.CLIENT_CLOSED);
        } else {
            listener.onRefused(loop());
        }
    }

    private void connectTo(TcpTarget target) {
        RelayHandler handler = new RelayHandler(this);
        state = State.CONNECTING;
        ChannelFuture connection = listener.connector()
                .connect(loop(), target.address(), listener.limits().connectTimeout(), handler);
        Attempt started = new Attempt(target, handler, connection);
        attempt = started;
        var _ = connection.addListener(result -> onConnectComplete(started, result.cause()));
    }

    private void abortAttempt(Attempt started) {
        attempt = null;
        state = State.HELD;
        listener.releaseTarget(started.target());
        var _ = started.connection().channel().close();
    }

    /**
     * Handles the result of a connection attempt.
     *
     * @param failure null on success
     */
    @SuppressWarnings("ReferenceEquality") // Two attempts to the same node are distinct.
    private void onConnectComplete(Attempt completed, @Nullable Throwable failure) {
        if (attempt != completed) {
            // The attempt was aborted, and nothing has been sent on this connection.
            var _ = completed.connection().channel().close();
            return;
        }
        if (failure != null) {
            listener.onConnectFailed(completed.target(), failure);
            abortAttempt(completed);
            tried.add(completed.target());
            connect(true);
            return;
        }
        // The route may have changed during the attempt. Never connect a client to a former primary.
        if (!listener.route().allowsNew(completed.target())) {
            abortAttempt(completed);
            tried.clear();
            connect(false);
            return;
        }
        establish(completed);
    }

    private void establish(Attempt succeeded) {
        attempt = null;
        node = succeeded.node();
        connectedTarget = succeeded.target();
        state = State.OPEN;
        if (holdTimeoutTask != null) {
            holdTimeoutTask.cancel(false);
        }
        lastActivityAt = listener.now();
        lastClientDataAt = lastActivityAt;
        listener.onEstablished(lastActivityAt - acceptedAt);
        Channel toNode = succeeded.node().channel();
        sendProxyHeader(toNode);
        if (listener.route() instanceof ReadOnlyRoute route) {
            toNode.pipeline()
                    .addLast(new CancelRequestFanOut(
                            () -> route.addressesExcept(succeeded.target()), this::connectForCancel));
        }
        RelayHandler.join(client, succeeded.node());
        checkIdle();
    }

    private ChannelFuture connectForCancel(Endpoint standby) {
        ChannelFuture connection = listener.connector()
                .connect(loop(), standby, listener.limits().connectTimeout(), new ChannelInboundHandlerAdapter());
        return connection.addListener(connected -> {
            if (connected.isSuccess()) {
                sendProxyHeader(connection.channel());
            }
        });
    }

    /** Sends the PROXY header before any other data, if the listener is configured to do so. */
    private void sendProxyHeader(Channel toNode) {
        listener.limits()
                .proxyProtocol()
                .ifPresent(version -> proxied.or(() -> ProxiedConnection.of(client.channel()))
                        .ifPresent(connection -> {
                            toNode.pipeline().addFirst(HAProxyMessageEncoder.INSTANCE);
                            var _ = toNode.write(connection.toHeader(version), toNode.voidPromise());
                            toNode.pipeline().remove(HAProxyMessageEncoder.INSTANCE);
                        }));
    }

    // Established sessions.

    /** Restarts the idle timeout. */
    void recordActivity() {
        lastActivityAt = listener.now();
    }

    /** Called when data has been received from either peer. */
    void onDataReceived(RelayHandler handler) {
        recordActivity();
        if (handler == client) {
            lastClientDataAt = lastActivityAt;
        }
    }

    /** Closes the session if the idle timeout has expired, and otherwise schedules the next check. */
    private void checkIdle() {
        if (idleCheck != null) {
            idleCheck.cancel(false);
            idleCheck = null;
        }
        long timeout = listener.limits().idleTimeout().toNanos();
        if (state != State.OPEN || timeout == 0) {
            return;
        }
        long remaining = timeout - (listener.now() - lastActivityAt);
        if (remaining <= 0) {
            close(CloseCause.IDLE);
        } else {
            idleCheck = loop().schedule(this::checkIdle, remaining, TimeUnit.NANOSECONDS);
        }
    }

    /** Called when a peer closes before the session is established. A pending attempt may still serve the client. */
    void onEarlyClose(RelayHandler handler) {
        if (handler == client && state == State.HELD) {
            onClientLeft();
        }
    }

    /** Called when a peer closes its side of an established session. */
    void onInputClosed(RelayHandler handler) {
        if (handler == node && !client.isInputEnded() && !closedByNode && connectedTarget != null) {
            closedByNode = true;
            listener.onClosedByNode(connectedTarget, lastClientDataAt);
        }
    }

    /** Called when either connection is lost, which ends the session. */
    void onConnectionLost(RelayHandler handler) {
        if (handler != client && handler != node) {
            // The connection belongs to an aborted attempt.
            return;
        }
        switch (state) {
            case HELD, CONNECTING -> onClientLeft();
            case OPEN -> {
                onInputClosed(handler);
                close(CloseCause.BROKEN);
            }
            case CLOSED -> {}
        }
    }

    /** Treats a waiting client that closes its side as disconnected, so that it does not count toward the limit. */
    private void onClientLeft() {
        if (counted) {
            refuse(RefuseCause.CLIENT_CLOSED);
        }
    }

    /** Makes the kernel discard unsent data on close, so that a frozen node does not receive it when it resumes. */
    private void enableResetOnClose() {
        if (node != null) {
            Channel channel = node.channel();
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
        }
    }

    private void refuse(RefuseCause cause) {
        if (attempt != null) {
            abortAttempt(attempt);
        }
        state = State.CLOSED;
        listener.onRefused(this, cause);
        releaseResources();
    }

    void close(CloseCause cause) {
        if (state != State.OPEN) {
            return;
        }
        state = State.CLOSED;
        if (connectedTarget != null) {
            listener.releaseTarget(connectedTarget);
        }
        listener.onClosed(this, cause);
        releaseResources();
    }

    private void releaseResources() {
        if (holdTimeoutTask != null) {
            holdTimeoutTask.cancel(false);
        }
        if (idleCheck != null) {
            idleCheck.cancel(false);
        }
        client.close();
        if (node != null) {
            node.close();
        }
    }
}
