package dev.holdfast.gateway.http.workaround;

import java.time.Duration;
import java.util.function.BiPredicate;
import reactor.netty.Connection;
import reactor.netty.resources.ConnectionProvider.ConnectionMetadata;

/** Replaces the default eviction rule of Reactor Netty 1.4.1, whose HTTP/2 pools reuse non-persistent connections. */
public final class PoolEviction {

    private PoolEviction() {}

    /** Returns a predicate that evicts connections that are closed, not persistent, or idle for {@code maxIdle}. */
    public static BiPredicate<Connection, ConnectionMetadata> after(Duration maxIdle) {
        return (connection, usage) -> !connection.channel().isActive()
                || !connection.isPersistent()
                || usage.idleTime() >= maxIdle.toMillis();
    }
}
