package dev.holdfast.gateway.forwarding;

import dev.holdfast.gateway.client.ClientAddress;
import dev.holdfast.gateway.client.ForwardedFor;
import dev.holdfast.gateway.client.TrustedAddresses;
import dev.holdfast.model.topology.NodeProtocol;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.gateway.filter.headers.HttpHeadersFilter;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;
import reactor.netty.http.server.HttpServerRequest;

/**
 * What nodes get of a request's headers: all but those that were for this gateway only, and who asks, and for what, by
 * {@code X-Forwarded-For}, {@code -Proto}, {@code -Host} and {@code -Port}, and by {@code Forwarded}. What a client says
 * of that itself is dropped, unless it is a trusted proxy.
 */
final class RequestHeaders implements HttpHeadersFilter {

    private static final String CLAIM = "x-forwarded-";

    private static final String FOR = "X-Forwarded-For";

    private static final String PROTO = "X-Forwarded-Proto";

    private static final String HOST = "X-Forwarded-Host";

    private static final String PORT = "X-Forwarded-Port";

    private static final String FORWARDED = "Forwarded";

    /** Written here for every request, whoever asks. */
    private static final Set<String> OWN = Set.of(
            FOR.toLowerCase(Locale.ROOT),
            PROTO.toLowerCase(Locale.ROOT),
            HOST.toLowerCase(Locale.ROOT),
            PORT.toLowerCase(Locale.ROOT),
            FORWARDED.toLowerCase(Locale.ROOT));

    private final TrustedAddresses trusted;

    RequestHeaders(TrustedAddresses trusted) {
        this.trusted = trusted;
    }

    @Override
    public HttpHeaders filter(HttpHeaders headers, ServerWebExchange exchange) {
        ServerHttpRequest request = exchange.getRequest();
        HttpServerRequest received = ServerHttpRequestDecorator.getNativeRequest(request);
        boolean believed = ClientAddress.isPassedOn(request, trusted);
        HopByHop hopByHop = HopByHop.of(headers.getOrEmpty(HttpHeaders.CONNECTION));
        HttpHeaders told = new HttpHeaders();
        headers.forEach((name, values) -> {
            if (!hopByHop.contains(name) && !isDropped(name, believed)) {
                told.addAll(name, values);
            }
        });
        // NodeClient adds it again if it waits for the node.
        told.remove(HttpHeaders.EXPECT);
        told.remove(AnswerExplanation.REQUEST_HEADER);
        ForwardedRequest forwarded = exchange.getRequiredAttribute(ClusterWebFilter.REQUEST);
        if (forwarded.protocol() == NodeProtocol.H2C) {
            // Servers of gRPC want to hear it, and this gateway does take trailers.
            told.set(HttpHeaders.TE, "trailers");
        }
        tell(told, new Claims(headers, believed), request, received.connectionScheme());
        return told;
    }

    /** Many nodes take {@code _} and {@code -} in names for the same, so neither form may get through. */
    private static boolean isDropped(String name, boolean believed) {
        String plain = name.toLowerCase(Locale.ROOT).replace('_', '-');
        return OWN.contains(plain) || (!believed && (plain.startsWith(CLAIM) || plain.equals("x-real-ip")));
    }

    private void tell(HttpHeaders told, Claims claims, ServerHttpRequest request, String scheme) {
        ForwardedFor way = ClientAddress.way(request, trusted);
        String proto = claims.proto(scheme);
        told.set(FOR, way.list());
        told.set(PROTO, proto);
        String host = claims.host(request.getHeaders().getFirst(HttpHeaders.HOST));
        if (host != null) {
            told.set(HOST, host);
            told.set(PORT, claims.port(host, proto));
            told.set(FORWARDED, way.elements(host, proto));
        }
    }

    /** What a proxy says that the client asked for; what it doesn't say, or nobody may, is as this gateway was asked. */
    private record Claims(HttpHeaders headers, boolean believed) {

        private @Nullable String claimed(String name) {
            String value = believed ? headers.getFirst(name) : null;
            return value == null ? null : value.split(",", 2)[0].strip();
        }

        String proto(String own) {
            return switch (claimed(PROTO)) {
                case "https" -> "https";
                case "http" -> "http";
                case null, default -> own;
            };
        }

        @Nullable
        String host(@Nullable String own) {
            String claimed = claimed(HOST);
            return claimed != null && RequestRules.isHost(claimed) ? claimed : own;
        }

        String port(String host, String proto) {
            String claimed = claimed(PORT);
            if (claimed != null && RequestRules.isPort(claimed)) {
                return claimed;
            }
            int colon = host.indexOf(':', host.indexOf(']') + 1);
            if (colon >= 0) {
                return host.substring(colon + 1);
            }
            return proto.equals("https") ? "443" : "80";
        }
    }
}
