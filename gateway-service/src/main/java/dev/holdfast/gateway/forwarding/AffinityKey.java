package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.client.ClientAddress;
import dev.holdfast.model.traffic.HashKey;
import java.util.Optional;
import org.springframework.http.HttpCookie;
import org.springframework.http.server.reactive.ServerHttpRequest;

/** Computes the consistent hashing key of a request. */
final class AffinityKey {

    private AffinityKey() {}

    /** Hashes the configured header or cookie, or else the client's address, identically in every process. */
    static long of(ServerHttpRequest request, Optional<HashKey> configured) {
        return configured
                .flatMap(key -> extract(request, key))
                .orElseGet(() -> ClientAddress.of(request).getHostAddress())
                .hashCode();
    }

    private static Optional<String> extract(ServerHttpRequest request, HashKey key) {
        return key.header()
                .map(name -> request.getHeaders().getFirst(name))
                .or(() -> key.cookie()
                        .map(name -> request.getCookies().getFirst(name))
                        .map(HttpCookie::getValue));
    }
}
