package dev.holdfast.gateway.http.rules;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.route.RouteRuleValidator;
import dev.holdfast.api.route.RuleType;
import dev.holdfast.api.secret.SecretFields;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.model.traffic.RouteRule;
import dev.holdfast.platform.secret.SecretFileException;
import dev.holdfast.platform.secret.SecretFiles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cloud.gateway.filter.GatewayFilter;
import org.springframework.cloud.gateway.filter.GatewayFilterChain;
import org.springframework.cloud.gateway.support.ServerWebExchangeUtils;
import org.springframework.web.server.ServerWebExchange;
import reactor.core.publisher.Mono;

/**
 * Compiles each route when it is first used, so that the time to apply a routing table does not depend on its rules.
 * Thread-safe.
 *
 * <p>The API rejects invalid rules, but a newer version or an edited snapshot can still supply them. A route with an
 * invalid predicate matches nothing, and one with an invalid filter fails its own requests. So does a
 * route with a secret whose value is unknown.
 */
public final class RouteCompiler {

    private static final Logger log = LoggerFactory.getLogger(RouteCompiler.class);
    private static final CompiledRoute WITHOUT_RULES = CompiledRoute.of(exchange -> true, null);

    /** How long the content of a secret file is used before a request reads it again. */
    static final Duration SECRET_FILE_TTL = Duration.ofSeconds(2);

    private static final Secret ANY_VALUE = Secret.of(".*");

    private final RuleFactories factories;
    private final SecretFiles secrets;

    /** Keyed by identity. An entry lasts as long as a routing table or a request refers to the route. */
    private final LoadingCache<Route, Optional<CompiledRoute>> compiled;

    /** The routes that refer to secret files, for which {@link #compiled} is empty. */
    private final LoadingCache<Route, CompiledRoute> expiring;

    public RouteCompiler(RuleFactories factories, SecretFiles secrets, LongSupplier nanoClock) {
        this.secrets = secrets;
        this.factories = factories;
        this.compiled = Caffeine.newBuilder()
                .weakKeys()
                .executor(Runnable::run)
                .build(route -> refersToFile(route) ? Optional.empty() : Optional.of(compile(route)));
        this.expiring = Caffeine.newBuilder()
                .weakKeys()
                .executor(Runnable::run)
                .ticker(nanoClock::getAsLong)
                .expireAfterWrite(SECRET_FILE_TTL)
                .build(this::compile);
    }

    private static boolean refersToFile(Route route) {
        return SecretFields.of(route, Optional.empty()).stream()
                .anyMatch(field -> field.secret().file().isPresent());
    }

    CompiledRoute get(Route route) {
        return route.predicates().isEmpty()
                        && route.filters().isEmpty()
                        && route.cors().isEmpty()
                ? WITHOUT_RULES
                : compiled.get(route).orElseGet(() -> expiring.get(route));
    }

    private CompiledRoute compile(Route declared) {
        List<String> errors = new ArrayList<>();
        // A request that an unknown value could match must fail, instead of taking another route.
        Route route = SecretFields.map(declared, secret -> {
            try {
                if (!secret.isMask()) {
                    return Secret.of(secrets.reveal(secret));
                }
                errors.add("a secret could not be restored from the snapshot");
            } catch (SecretFileException e) {
                errors.add(String.valueOf(e.getMessage()));
            }
            return ANY_VALUE;
        });
        CompiledRoute matching = CompiledRoute.of(exchange -> false, null);
        try {
            // The first result remains if a file's content is not a valid regular expression.
            Route widened = SecretFields.map(declared, own -> own.inlineValue().isPresent() ? own : ANY_VALUE);
            matching = compilePredicates(requireValid(widened.withFilters(List.of())));
            matching = compilePredicates(requireValid(route.withFilters(List.of())));
            if (errors.isEmpty()) {
                return addFilters(matching, requireValid(route));
            }
            log.error("Route {} serves no requests: {}", route.name(), errors.getFirst());
        } catch (RuntimeException e) {
            log.error(
                    "Route {} is invalid and serves no requests; correct it or its files, or upgrade this gateway",
                    route.name(),
                    e);
        }
        return CompiledRoute.of(
                matching.predicate(),
                matching.weight(),
                (exchange, chain) -> Mono.error(new ProblemException(
                        ProblemCode.BAD_GATEWAY, "The gateway cannot run the filters of this route.")));
    }

    private static Route requireValid(Route route) {
        List<FieldError> errors = RouteRuleValidator.validate(route);
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(
                    errors.getFirst().field() + ": " + errors.getFirst().message());
        }
        return route;
    }

    private CompiledRoute compilePredicates(Route route) {
        Predicate<ServerWebExchange> all = exchange -> true;
        CompiledRoute.Weight weight = null;
        for (RouteRule rule : route.predicates()) {
            RuleType type = RuleType.named(rule.name()).orElseThrow();
            Map<String, String> arguments = type.arguments(rule);
            all = all.and(factories.createPredicate(type, arguments));
            if (type == RuleType.WEIGHT) {
                weight = new CompiledRoute.Weight(
                        Objects.requireNonNull(arguments.get("weight.group")),
                        Integer.parseInt(Objects.requireNonNull(arguments.get("weight.weight"))));
            }
        }
        return CompiledRoute.of(all, weight);
    }

    /** The index also matches other spellings of a prefix, which filters would split differently or not recognize. */
    private static GatewayFilter requireLiteralPrefix(String pathPrefix) {
        String prefix = pathPrefix.endsWith("/") ? pathPrefix : pathPrefix + "/";
        return (exchange, chain) -> (exchange.getRequest().getURI().getRawPath() + "/").startsWith(prefix)
                ? chain.filter(exchange)
                : Mono.error(new ProblemException(
                        ProblemCode.MALFORMED_REQUEST,
                        "The path must start with exactly " + prefix + " on this route."));
    }

    /** Variables are decoded, so such a slash would become a separator and reach paths that the pattern excludes. */
    private static Mono<Void> rejectEncodedSlashInVariable(ServerWebExchange exchange, GatewayFilterChain chain) {
        boolean encodedSlash = exchange.getRequest()
                .getURI()
                .getRawPath()
                .toUpperCase(Locale.ROOT)
                .contains("%2F");
        return encodedSlash
                        && ServerWebExchangeUtils.getUriTemplateVariables(exchange).values().stream()
                                .anyMatch(value -> value.contains("/"))
                ? Mono.error(new ProblemException(
                        ProblemCode.MALFORMED_REQUEST, "The path must not contain an encoded slash on this route."))
                : chain.filter(exchange);
    }

    private static boolean expandsPath(RouteRule rule) {
        RuleType type = RuleType.named(rule.name()).orElseThrow();
        return type.expandsPath(type.arguments(rule));
    }

    private static boolean rewritesPath(RouteRule rule) {
        RuleType type = RuleType.named(rule.name()).orElseThrow();
        return type.rewritesPath(type.arguments(rule));
    }

    private CompiledRoute addFilters(CompiledRoute matching, Route route) {
        List<GatewayFilter> request = new ArrayList<>();
        List<GatewayFilter> response = new ArrayList<>();
        StringBuilder variant = new StringBuilder()
                .append(route.predicates().stream()
                        .map(rule -> rule.toNotation(Secret::reveal))
                        .toList())
                .append(new TreeMap<>(route.nodes()));
        if (route.filters().stream().anyMatch(RouteCompiler::expandsPath)) {
            request.add(RouteCompiler::rejectEncodedSlashInVariable);
        }
        if (route.filters().stream().anyMatch(RouteCompiler::rewritesPath)) {
            request.add(requireLiteralPrefix(route.pathPrefix()));
        }
        for (RouteRule rule : route.filters()) {
            RuleType type = RuleType.named(rule.name()).orElseThrow();
            Map<String, String> arguments = type.arguments(rule);
            GatewayFilter filter = type == RuleType.REQUEST_REDIRECT
                    ? new RequestRedirectFilter(arguments, route.pathPrefix())
                    : factories.createFilter(type, arguments);
            if (type.phase() == RuleType.Phase.REQUEST) {
                request.add(filter);
                variant.append('\n').append(rule.toNotation(Secret::reveal));
            } else {
                response.addFirst(filter);
            }
        }
        return new CompiledRoute(
                matching.predicate(),
                matching.weight(),
                List.copyOf(request),
                List.copyOf(response),
                route.cors().map(CorsHandler::new).orElse(null),
                variant.toString());
    }
}
