package dev.holdfast.model.publication;

import dev.holdfast.model.network.Endpoint;
import java.net.InetAddress;
import java.util.Optional;

/** Extracts the IP addresses of nodes for DNS records and Services, without any DNS lookup. */
public final class IpAddress {

    private IpAddress() {}

    /** Returns the host of the endpoint if it is an IP address; empty for a host name. */
    public static Optional<InetAddress> of(Endpoint endpoint) {
        try {
            return Optional.of(InetAddress.ofLiteral(endpoint.host()));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
