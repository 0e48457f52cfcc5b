package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.balancing.activity.RequestOutcomes;
import dev.holdfast.gateway.client.ClientAddress;
import dev.holdfast.gateway.client.ForwardedFor;
import dev.holdfast.gateway.client.TrustedAddresses;
import dev.holdfast.gateway.http.HopByHopHeaders;
import dev.holdfast.gateway.http.RequestRules;
import dev.holdfast.gateway.http.RequestTarget;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import reactor.netty.http.server.HttpServerRequest;

/**
 * Builds the request headers for nodes. Removes the headers that are meant for this gateway, and adds
 * {@code X-Forwarded-For}, {@code -Proto}, {@code -Host}, {@code -Port} and {@code Forwarded}. Incoming values of those
 * headers are dropped unless they come from a trusted proxy.
 */
public final class RequestHeadersFilter {

    private static final String X_FORWARDED_PREFIX = "x-forwarded-";

    private static final String FOR = "X-Forwarded-For";

    private static final String PROTO = "X-Forwarded-Proto";

    private static final String HOST = "X-Forwarded-Host";

    private static final String PORT = "X-Forwarded-Port";

    private static final String FORWARDED = "Forwarded";

    /** Headers that the gateway generates for every request. */
    private static final Set<String> GENERATED = Stream.of(FOR, PROTO, HOST, PORT, FORWARDED)
            .map(name -> name.toLowerCase(Locale.ROOT))
            .collect(Collectors.toUnmodifiableSet());

    /** Headers that later stages read, even if they are hop-by-hop. */
    private static final List<String> CONTROL_HEADERS = List.of(
            HttpHeaders.HOST,
            HttpHeaders.CONTENT_LENGTH,
            HttpHeaders.TRANSFER_ENCODING,
            HttpHeaders.CONNECTION,
            HttpHeaders.UPGRADE,
            RequestTarget.HEADER);

    private final TrustedAddresses trusted;

    public RequestHeadersFilter(TrustedAddresses trusted) {
        this.trusted = trusted;
    }

    /** Adds the headers for a node to the empty {@code upstream}. */
    void write(ForwardedRequest forwarded, HttpHeaders upstream) {
        ServerHttpRequest request = forwarded.exchange().getRequest();
        if (forwarded.hasPreparedHeaders()) {
            copy(request.getHeaders(), upstream, HopByHopHeaders::isAlwaysHopByHop);
        } else {
            sanitize(request, upstream);
        }
        // NodeClient adds it again if it waits for the node.
        upstream.remove(HttpHeaders.EXPECT);
        upstream.remove(ExplainHeadersFilter.REQUEST_HEADER);
        if (forwarded.cluster().isBehindGateways()) {
            upstream.set(RequestOutcomes.RELAYED_HEADER, "1");
        } else {
            upstream.remove(RequestOutcomes.RELAYED_HEADER);
        }
        if (forwarded.protocol().isHttp2()) {
            // gRPC servers require this header, and the gateway does accept trailers.
            upstream.set(HttpHeaders.TE, "trailers");
        }
    }

    /** Returns the request with the headers for nodes, and those that still control how it is forwarded. */
    public ServerHttpRequest prepare(ServerHttpRequest request) {
        HttpHeaders prepared = new HttpHeaders();
        sanitize(request, prepared);
        for (String name : CONTROL_HEADERS) {
            List<String> values = request.getHeaders().get(name);
            if (values != null) {
                prepared.put(name, values);
            }
        }
        return new ServerHttpRequestDecorator(request) {
            @Override
            public HttpHeaders getHeaders() {
                return prepared;
            }
        };
    }

    /** Returns the scheme and authority that the client used, as a trusted proxy reports them or else as received. */
    public String ownOrigin(ServerHttpRequest request) {
        HttpServerRequest received = ServerHttpRequestDecorator.getNativeRequest(request);
        ProxyHeaders proxy = new ProxyHeaders(request.getHeaders(), ClientAddress.isFromTrustedProxy(request, trusted));
        return proxy.forwardedProto(received.connectionScheme()) + "://"
                + proxy.forwardedHost(request.getHeaders().getFirst(HttpHeaders.HOST));
    }

    private void sanitize(ServerHttpRequest request, HttpHeaders upstream) {
        HttpHeaders headers = request.getHeaders();
        HttpServerRequest received = ServerHttpRequestDecorator.getNativeRequest(request);
        boolean fromTrustedProxy = ClientAddress.isFromTrustedProxy(request, trusted);
        HopByHopHeaders hopByHop = HopByHopHeaders.of(headers.getOrEmpty(HttpHeaders.CONNECTION));
        copy(headers, upstream, name -> hopByHop.contains(name) || isDropped(name, fromTrustedProxy));
        addForwardedHeaders(
                upstream, new ProxyHeaders(headers, fromTrustedProxy), request, received.connectionScheme());
    }

    private static void copy(HttpHeaders from, HttpHeaders to, Predicate<String> excluded) {
        from.forEach((name, values) -> {
            if (!excluded.test(name)) {
                to.addAll(name, values);
            }
        });
    }

    /** Many servers treat {@code _} and {@code -} in header names as equivalent, so both forms are dropped. */
    private static boolean isDropped(String name, boolean fromTrustedProxy) {
        String normalized = name.toLowerCase(Locale.ROOT).replace('_', '-');
        return GENERATED.contains(normalized)
                || (!fromTrustedProxy && (normalized.startsWith(X_FORWARDED_PREFIX) || normalized.equals("x-real-ip")));
    }

    private void addForwardedHeaders(
            HttpHeaders upstream, ProxyHeaders proxyHeaders, ServerHttpRequest request, String scheme) {
        ForwardedFor chain = ClientAddress.proxyChain(request, trusted);
        String proto = proxyHeaders.forwardedProto(scheme);
        upstream.set(FOR, chain.toXForwardedFor());
        upstream.set(PROTO, proto);
        String host = proxyHeaders.forwardedHost(request.getHeaders().getFirst(HttpHeaders.HOST));
        if (host != null) {
            upstream.set(HOST, host);
            upstream.set(PORT, proxyHeaders.forwardedPort(host, proto));
            upstream.set(FORWARDED, chain.toForwarded(host, proto));
        }
    }

    /** The original request as reported by a trusted proxy. Missing or untrusted values default to those received. */
    private record ProxyHeaders(HttpHeaders headers, boolean fromTrustedProxy) {

        private @Nullable String trustedValue(String name) {
            String value = fromTrustedProxy ? headers.getFirst(name) : null;
            return value == null ? null : value.split(",", 2)[0].strip();
        }

        String forwardedProto(String fallback) {
            return switch (trustedValue(PROTO)) {
                case "https" -> "https";
                case "http" -> "http";
                case null, default -> fallback;
            };
        }

        @Nullable
        String forwardedHost(@Nullable String fallback) {
            String reported = trustedValue(HOST);
            return reported != null && RequestRules.isHost(reported) ? reported : fallback;
        }

        String forwardedPort(String host, String proto) {
            String reported = trustedValue(PORT);
            if (reported != null && RequestRules.isPort(reported)) {
                return reported;
            }
            int colon = host.indexOf(':', host.indexOf(']') + 1);
            if (colon >= 0) {
                return host.substring(colon + 1);
            }
            return proto.equals("https") ? "443" : "80";
        }
    }
}
