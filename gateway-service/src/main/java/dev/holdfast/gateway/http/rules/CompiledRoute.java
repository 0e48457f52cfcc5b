package dev.holdfast.gateway.http.rules;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.springframework.cloud.gateway.filter.GatewayFilter;
import org.springframework.web.server.ServerWebExchange;

/**
 * The executable form of a route's rules. Immutable.
 *
 * @param responseFilters in execution order, which is the reverse of their declaration, as in Spring Cloud Gateway
 * @param cacheVariant differs between routes that may get different responses from a cluster for the same request
 */
record CompiledRoute(
        Predicate<ServerWebExchange> predicate,
        @Nullable Weight weight,
        List<GatewayFilter> requestFilters,
        List<GatewayFilter> responseFilters,
        @Nullable CorsHandler cors,
        String cacheVariant) {

    /** A route's share of the requests, relative to the other routes of the group. */
    record Weight(String group, int share) {}

    /** Returns a route that has only a predicate and request filters. */
    static CompiledRoute of(Predicate<ServerWebExchange> predicate, @Nullable Weight weight, GatewayFilter... filters) {
        return new CompiledRoute(predicate, weight, List.of(filters), List.of(), null, "");
    }
}
