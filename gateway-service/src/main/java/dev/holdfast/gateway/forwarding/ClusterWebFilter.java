package dev.holdfast.gateway.forwarding;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_ROUTE_ATTR;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.gateway.routing.CurrentTable;
import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.gateway.routing.RoutingTable;
import dev.holdfast.gateway.stage.Forwarding;
import dev.holdfast.gateway.stage.OwnExchange;
import dev.holdfast.gateway.stage.Stage;
import io.netty.handler.codec.http.HttpVersion;
import java.util.List;
import java.util.regex.Pattern;
import org.springframework.cloud.gateway.handler.FilteringWebHandler;
import org.springframework.cloud.gateway.route.Route;
import org.springframework.core.Ordered;
import org.springframework.http.HttpHeaders;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpRequestDecorator;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;
import reactor.core.publisher.Mono;
import reactor.netty.http.server.HttpServerRequest;

/**
 * Hands every request that the table knows a cluster for to the gateway's filters. One lookup, however many routes there
 * are. It stands before Spring's handler mappings, which would answer CORS preflights themselves: those are the nodes'.
 */
final class ClusterWebFilter implements WebFilter, Ordered {

    /** The attribute that holds the {@link ForwardedRequest}. */
    static final String REQUEST = ForwardedRequest.class.getName();

    private static final Pattern DOT_SEGMENT =
            Pattern.compile("(/|%2f|%5c)(\\.|%2e){1,2}(/|%2f|%5c|$)", Pattern.CASE_INSENSITIVE);

    private final Route route = Route.async()
            .id("clusters")
            .uri("http://cluster.invalid")
            .predicate(exchange -> true)
            .build();

    private final FilteringWebHandler filters;
    private final CurrentTable table;
    private final ClusterForwardings forwardings;
    private final ForwardedRequest.Measures measures;
    private final Forwarding entrance;

    /** @param stages what requests pass on their way to the nodes, in this order */
    ClusterWebFilter(
            FilteringWebHandler filters,
            CurrentTable table,
            ClusterForwardings forwardings,
            ForwardedRequest.Measures measures,
            List<Stage> stages) {
        this.filters = filters;
        this.table = table;
        this.forwardings = forwardings;
        this.measures = measures;
        this.entrance = stages.reversed().stream()
                .reduce(this::toNodes, (next, stage) -> stage.before(next), (one, other) -> other);
    }

    /** After every other one: what the table doesn't know goes on to where nothing is found. */
    @Override
    public int getOrder() {
        return Ordered.LOWEST_PRECEDENCE;
    }

    @Override
    public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
        ServerHttpRequest request = exchange.getRequest();
        String host = request.getHeaders().getFirst(HttpHeaders.HOST);
        RoutingTable routes = table.get();
        RouteMatch match =
                routes.match(host == null ? "" : host, request.getURI().getRawPath());
        if (match == null) {
            return chain.filter(exchange);
        }
        if (leavesRoute(request, routes, host == null ? "" : host, match)) {
            return Mono.error(
                    new ProblemException(
                            ProblemCode.MALFORMED_REQUEST,
                            "The path matches different routes with and without its dot segments; resolve them in the client."));
        }
        return entrance.forward(exchange, match);
    }

    /** With normalization off, a node may or may not resolve dot segments, so both readings must have the same route. */
    private static boolean leavesRoute(ServerHttpRequest request, RoutingTable routes, String host, RouteMatch match) {
        String forwarded = request.getHeaders().getFirst(RequestTarget.HEADER);
        if (forwarded == null) {
            return false;
        }
        String path = RequestTarget.encoded(forwarded.split("\\?", 2)[0]);
        if (!DOT_SEGMENT.matcher(path).find()) {
            return false;
        }
        RouteMatch unresolved = routes.match(host, RequestPath.withUnreservedDecoded(path));
        return unresolved == null || !unresolved.route().equals(match.route());
    }

    private Mono<Void> toNodes(ServerWebExchange asked, RouteMatch match) {
        ServerWebExchange exchange = mayBeAnsweredPromptly(asked) ? promptlyAnswered(asked) : asked;
        ForwardedRequest forwarded = new ForwardedRequest(
                exchange, match, forwardings.of(match.cluster().id()), measures);
        exchange.getAttributes().put(GATEWAY_ROUTE_ATTR, route);
        exchange.getAttributes().put(REQUEST, forwarded);
        return filters.handle(exchange);
    }

    /** Reactor Netty would answer an old client in its own version then, and not in the gateway's. */
    private static boolean mayBeAnsweredPromptly(ServerWebExchange asked) {
        HttpServerRequest received = ServerHttpRequestDecorator.getNativeRequest(asked.getRequest());
        return OwnExchange.of(asked) == null && !received.version().equals(HttpVersion.HTTP_1_0);
    }

    private static ServerWebExchange promptlyAnswered(ServerWebExchange users) {
        return users.mutate().response(new PromptResponse(users.getResponse())).build();
    }
}
