package dev.holdfast.gateway.tcp;

import dev.holdfast.model.policy.Listeners.ProxyProtocol;
import io.netty.channel.Channel;
import io.netty.handler.codec.haproxy.HAProxyCommand;
import io.netty.handler.codec.haproxy.HAProxyMessage;
import io.netty.handler.codec.haproxy.HAProxyProtocolVersion;
import io.netty.handler.codec.haproxy.HAProxyProxiedProtocol;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;

/**
 * The addresses of the original client connection.
 *
 * @param source the client address
 * @param destination the address that the client connected to, in the same address family
 */
record ProxiedConnection(InetSocketAddress source, InetSocketAddress destination) {

    /** Returns the addresses from a PROXY header, or empty if it has no client, as for a load balancer health check. */
    static Optional<ProxiedConnection> fromHeader(HAProxyMessage header) {
        boolean hasClient = header.command() == HAProxyCommand.PROXY
                && (header.proxiedProtocol() == HAProxyProxiedProtocol.TCP4
                        || header.proxiedProtocol() == HAProxyProxiedProtocol.TCP6);
        if (!hasClient) {
            return Optional.empty();
        }
        return Optional.of(new ProxiedConnection(
                new InetSocketAddress(InetAddress.ofLiteral(header.sourceAddress()), header.sourcePort()),
                new InetSocketAddress(InetAddress.ofLiteral(header.destinationAddress()), header.destinationPort())));
    }

    /** Returns the addresses of a direct connection, or empty if it is already closed. */
    static Optional<ProxiedConnection> of(Channel channel) {
        SocketAddress source = channel.remoteAddress();
        SocketAddress destination = channel.localAddress();
        return source instanceof InetSocketAddress from && destination instanceof InetSocketAddress to
                ? Optional.of(new ProxiedConnection(from, to))
                : Optional.empty();
    }

    /** Builds the PROXY header that is sent to a node. */
    HAProxyMessage toHeader(ProxyProtocol version) {
        return new HAProxyMessage(
                switch (version) {
                    case V1 -> HAProxyProtocolVersion.V1;
                    case V2 -> HAProxyProtocolVersion.V2;
                },
                HAProxyCommand.PROXY,
                source.getAddress() instanceof Inet4Address ? HAProxyProxiedProtocol.TCP4 : HAProxyProxiedProtocol.TCP6,
                format(source.getAddress()),
                format(destination.getAddress()),
                source.getPort(),
                destination.getPort());
    }

    /** Omits the IPv6 zone ID, which is only meaningful on this host. */
    private static String format(InetAddress address) {
        String text = address.getHostAddress();
        int zone = text.indexOf('%');
        return zone < 0 ? text : text.substring(0, zone);
    }
}
