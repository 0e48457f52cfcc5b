package dev.holdfast.gateway.http.rules;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.route.RuleType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.cloud.gateway.filter.GatewayFilter;
import org.springframework.cloud.gateway.filter.factory.GatewayFilterFactory;
import org.springframework.cloud.gateway.filter.factory.RedirectToGatewayFilterFactory;
import org.springframework.cloud.gateway.handler.predicate.RoutePredicateFactory;
import org.springframework.cloud.gateway.support.Configurable;
import org.springframework.cloud.gateway.support.ShortcutConfigurable;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/** Creates predicates and filters from valid rules, with Spring Cloud Gateway's factories. Thread-safe. */
public final class RuleFactories {

    private static final Logger log = LoggerFactory.getLogger(RuleFactories.class);

    private final Map<String, RoutePredicateFactory<?>> predicates = new HashMap<>();
    private final Map<String, GatewayFilterFactory<?>> filters = new HashMap<>();

    public RuleFactories(List<RoutePredicateFactory<?>> predicates, List<GatewayFilterFactory<?>> filters) {
        predicates.forEach(factory -> this.predicates.put(factory.name(), factory));
        filters.forEach(factory -> this.filters.put(factory.name(), factory));
    }

    /** The predicate throws a {@link ProblemException} if it cannot evaluate a request. */
    Predicate<ServerWebExchange> createPredicate(RuleType type, Map<String, String> arguments) {
        Predicate<ServerWebExchange> predicate =
                newPredicate(Objects.requireNonNull(predicates.get(type.factoryName())), arguments);
        RegexGuard guard = RegexGuard.of(type, arguments);
        return exchange -> {
            try {
                guard.check(exchange);
                return predicate.test(exchange);
            } catch (IllegalArgumentException | StackOverflowError e) {
                throw toProblem(type, e);
            }
        };
    }

    /** The filter fails with a {@link ProblemException} if it cannot process a request or response. */
    GatewayFilter createFilter(RuleType type, Map<String, String> arguments) {
        GatewayFilterFactory<?> factory = Objects.requireNonNull(filters.get(type.factoryName()));
        GatewayFilter filter = factory instanceof RedirectToGatewayFilterFactory redirects
                ? RequestAwareRedirect.of(redirects, arguments)
                : newFilter(factory, arguments);
        RegexGuard guard = RegexGuard.of(type, arguments);
        return (exchange, chain) -> {
            try {
                guard.check(exchange);
                Mono<Void> filtered = filter.filter(exchange, chain);
                return type.phase() == RuleType.Phase.RESPONSE
                        ? filtered.onErrorMap(e -> toProblem(type, e))
                        : filtered;
            } catch (IllegalArgumentException | IllegalStateException | StackOverflowError e) {
                return Mono.error(toProblem(type, e));
            }
        };
    }

    private static <C> Predicate<ServerWebExchange> newPredicate(
            RoutePredicateFactory<C> factory, Map<String, String> arguments) {
        return factory.apply(bind(factory, arguments));
    }

    private static <C> GatewayFilter newFilter(GatewayFilterFactory<C> factory, Map<String, String> arguments) {
        return factory.apply(bind(factory, arguments));
    }

    /** Unlike Spring Cloud Gateway's own binding, evaluates neither expressions nor property placeholders. */
    private static <C, F extends Configurable<C> & ShortcutConfigurable> C bind(
            F factory, Map<String, String> arguments) {
        return new Binder(new MapConfigurationPropertySource(arguments))
                .bindOrCreate(factory.shortcutFieldPrefix(), factory.getConfigClass());
    }

    /** Logs only at debug level, because any client can cause these errors. */
    private static ProblemException toProblem(RuleType type, Throwable cause) {
        log.debug("Rule {} failed", type.factoryName(), cause);
        boolean response = type.phase() == RuleType.Phase.RESPONSE;
        return new ProblemException(
                response ? ProblemCode.BAD_GATEWAY : ProblemCode.MALFORMED_REQUEST,
                "The route's %s rule cannot process this %s: the result is invalid or too expensive to compute."
                        .formatted(type.factoryName(), response ? "response" : "request"));
    }
}
