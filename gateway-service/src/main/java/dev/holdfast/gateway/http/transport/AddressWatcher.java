package dev.holdfast.gateway.http.transport;

import io.netty.channel.Channel;
import io.netty.resolver.AddressResolverGroup;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.netty.Connection;

/**
 * Retires a pooled connection when the node's host name no longer resolves to the connection's address.
 *
 * <p>The pool is keyed by name, so a busy connection would otherwise outlive its DNS record indefinitely. In-flight
 * requests finish. If the lookup fails, the connection stays in use, so a DNS outage does not interrupt traffic.
 */
public final class AddressWatcher {

    /** Lookups are served from the resolver's cache until the record's TTL expires. */
    private static final long INTERVAL_SECONDS = 1;

    private AddressWatcher() {}

    /** Watches {@code connection} until it closes. Does nothing if {@code node} is an IP address. */
    public static void watch(Channel connection, @Nullable SocketAddress node, AddressResolverGroup<?> resolvers) {
        if (!(node instanceof InetSocketAddress named) || isLiteral(named.getHostString())) {
            return;
        }
        SocketAddress name = InetSocketAddress.createUnresolved(named.getHostString(), named.getPort());
        Future<?> timer = connection
                .eventLoop()
                .scheduleWithFixedDelay(
                        () -> check(connection, name, resolvers), INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
        var _ = connection.closeFuture().addListener(closed -> timer.cancel(false));
    }

    private static boolean isLiteral(String host) {
        return NetUtil.isValidIpV4Address(host) || NetUtil.isValidIpV6Address(host);
    }

    private static void check(Channel connection, SocketAddress name, AddressResolverGroup<?> resolvers) {
        var _ = resolvers.getResolver(connection.eventLoop()).resolveAll(name).addListener(lookup -> {
            if (connection.isActive()
                    && lookup.getNow() instanceof List<?> addresses
                    && !addresses.contains(connection.remoteAddress())) {
                Connection.from(connection).markPersistent(false);
            }
        });
    }
}
