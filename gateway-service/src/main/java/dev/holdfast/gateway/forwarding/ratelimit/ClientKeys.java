package dev.holdfast.gateway.forwarding.ratelimit;

import dev.holdfast.gateway.client.ClientAddress;
import dev.holdfast.model.postgres.Digest;
import dev.holdfast.model.traffic.RateLimit;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HexFormat;
import org.springframework.http.server.reactive.ServerHttpRequest;

/** Identifies a client for rate limiting, by the configured header or else by its address. */
public final class ClientKeys {

    /** Longer keys are replaced by a digest of this length, so that a few clients cannot exhaust memory. */
    private static final int MAX_KEY_LENGTH = 64;

    /** An IPv6 customer is assigned a whole network, and could use a different address for each request. */
    private static final int NETWORK_BYTES = 8;

    private ClientKeys() {}

    public static String of(ServerHttpRequest request, RateLimit limit) {
        return limit.client()
                .map(client -> request.getHeaders().getFirst(client.header()))
                .map(value -> "=" + hashIfTooLong(value))
                .orElseGet(() -> networkKey(ClientAddress.of(request)));
    }

    static String networkKey(InetAddress address) {
        return address instanceof Inet6Address
                ? HexFormat.of().formatHex(address.getAddress(), 0, NETWORK_BYTES)
                : address.getHostAddress();
    }

    static String hashIfTooLong(String text) {
        return text.length() <= MAX_KEY_LENGTH ? text : Digest.of(text, MAX_KEY_LENGTH / 2);
    }
}
