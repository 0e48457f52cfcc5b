package dev.holdfast.gateway.http.rules;

import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_PREDICATE_PATH_CONTAINER_ATTR;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.GATEWAY_PREDICATE_ROUTE_ATTR;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.URI_TEMPLATE_VARIABLES_ATTRIBUTE;
import static org.springframework.cloud.gateway.support.ServerWebExchangeUtils.WEIGHT_ATTR;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.gateway.http.PathNormalizer;
import dev.holdfast.gateway.http.RequestTarget;
import dev.holdfast.gateway.routing.ClusterRoute;
import dev.holdfast.gateway.routing.RouteCondition;
import dev.holdfast.gateway.routing.RouteMatch;
import dev.holdfast.gateway.routing.RoutingTable;
import dev.holdfast.gateway.routing.RoutingTableHolder;
import dev.holdfast.platform.secret.SecretFiles;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.DoubleSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.web.cors.reactive.CorsUtils;
import org.springframework.web.server.ServerWebExchange;

/** Selects the route of a request: first by host and path prefix, and then by predicates. Thread-safe. */
public final class RouteSelector {

    /** The prefix of the attributes that hold a request's random number for each weight group. */
    private static final String DRAW = RouteSelector.class.getName() + ".draw.";

    /** The attribute that holds the selected route. */
    private static final String SELECTED = RouteSelector.class.getName() + ".selected";

    private static final Pattern DOT_SEGMENT =
            Pattern.compile("(/|%2f|%5c)(\\.|%2e){1,2}(/|%2f|%5c|;|%3b|$)", Pattern.CASE_INSENSITIVE);

    private final RoutingTableHolder table;
    private final RouteCompiler compiler;
    private final DoubleSupplier random;

    /** @param random supplies uniformly distributed numbers from 0 up to, but excluding, 1 */
    public RouteSelector(RoutingTableHolder table, RouteCompiler compiler, DoubleSupplier random) {
        this.table = table;
        this.compiler = compiler;
        this.random = random;
    }

    /** Returns a selector for a table whose routes have no predicates. */
    public static RouteSelector withoutPredicates(RoutingTableHolder table) {
        return new RouteSelector(
                table, new RouteCompiler(new RuleFactories(List.of(), List.of()), SecretFiles.NONE, () -> 0), () -> 0);
    }

    /**
     * Returns the matching route, or null if there is none. Stores its path variables in the exchange. A request
     * keeps its route, even if the routing table changes between two calls.
     *
     * @throws ProblemException if the path is ambiguous, or a predicate cannot be evaluated
     */
    public @Nullable RouteMatch select(ServerWebExchange exchange) {
        RouteMatch match = exchange.getAttribute(SELECTED);
        if (match == null) {
            match = lookUp(exchange);
            if (match != null) {
                exchange.getAttributes().put(SELECTED, match);
            }
        }
        return match;
    }

    private @Nullable RouteMatch lookUp(ServerWebExchange exchange) {
        ServerHttpRequest request = exchange.getRequest();
        String host = Objects.requireNonNullElse(request.getHeaders().getFirst(HttpHeaders.HOST), "");
        RoutingTable routes = table.get();
        RouteCondition condition = (candidates, index) -> matches(exchange, candidates, index);
        RouteMatch match = routes.match(host, request.getURI().getRawPath(), condition);
        String forwarded = request.getHeaders().getFirst(RequestTarget.HEADER);
        if (match == null || forwarded == null) {
            return match;
        }
        // Without normalization, a node may or may not resolve dot segments, so both forms must match the same route.
        // Predicates see only the resolved form.
        String path = RequestTarget.percentEncode(forwarded.split("\\?", 2)[0]);
        if (hasDotSegment(path)
                && (exchange.getAttributes().containsKey(GATEWAY_PREDICATE_PATH_CONTAINER_ATTR)
                        || !match.equals(routes.match(host, PathNormalizer.withUnreservedDecoded(path), condition)))) {
            throw new ProblemException(
                    ProblemCode.MALFORMED_REQUEST,
                    "The path can match different routes with and without its dot segments; resolve them in the client.");
        }
        return match;
    }

    /** Returns whether any node could find a dot segment in a percent-encoded path. */
    static boolean hasDotSegment(String path) {
        return DOT_SEGMENT.matcher(path).find();
    }

    private boolean matches(ServerWebExchange exchange, List<ClusterRoute> candidates, int index) {
        CompiledRoute route = compiler.get(candidates.get(index).route());
        Map<String, Object> attributes = exchange.getAttributes();
        attributes.remove(URI_TEMPLATE_VARIABLES_ATTRIBUTE);
        CompiledRoute.Weight weight = route.weight();
        if (weight != null) {
            attributes.put(GATEWAY_PREDICATE_ROUTE_ATTR, Integer.toString(index));
            attributes.put(
                    WEIGHT_ATTR, Map.of(weight.group(), Integer.toString(draw(exchange, weight.group(), candidates))));
        }
        return route.predicate().test(route.cors() == null ? exchange : withAnnouncedMethod(exchange));
    }

    /** A preflight request belongs to the route of the request that it announces. */
    private static ServerWebExchange withAnnouncedMethod(ServerWebExchange exchange) {
        HttpMethod method = exchange.getRequest().getHeaders().getAccessControlRequestMethod();
        return method != null && CorsUtils.isPreFlightRequest(exchange.getRequest())
                ? exchange.mutate().request(request -> request.method(method)).build()
                : exchange;
    }

    /**
     * Returns the index of the group's route for this request, or -1 if all weights are zero. Replaces Spring Cloud
     * Gateway's weight calculator, which draws for every group of the gateway on every request.
     */
    private int draw(ServerWebExchange exchange, String group, List<ClusterRoute> candidates) {
        int[] shares = candidates.stream()
                .map(candidate -> compiler.get(candidate.route()).weight())
                .mapToInt(weight -> weight != null && weight.group().equals(group) ? weight.share() : 0)
                .toArray();
        double fraction = (Double) exchange.getAttributes().computeIfAbsent(DRAW + group, key -> random.getAsDouble());
        double remaining = fraction * Arrays.stream(shares).asDoubleStream().sum();
        for (int i = 0; i < shares.length; i++) {
            remaining -= shares[i];
            if (remaining < 0) {
                return i;
            }
        }
        return -1;
    }
}
