package dev.holdfast.region.declaration;

import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.route.RouteRuleValidator;
import dev.holdfast.api.secret.SecretFields;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.model.traffic.FixedResponse;
import dev.holdfast.model.traffic.Retries;
import dev.holdfast.model.traffic.Route;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Validates the routes of a cluster, and that no other route matches the same requests. */
final class RouteValidator {

    private static final Set<Integer> STATUSES_WITHOUT_BODY = Set.of(204, 205, 304);
    private static final Pattern MEDIA_TYPE = Pattern.compile("[\\w.+-]+/[\\w.+-]+(; ?[\\w-]+=[\\w.-]+){0,8}");
    private static final Pattern OTHER_CHARSET = Pattern.compile("(?i); ?charset=(?!utf-8(;|$))");

    private RouteValidator() {}

    /** Checks the rules and settings of each route, which depend on no other resource. */
    static void checkSettings(RoutedClusterSpec declared, Violations violations) {
        for (int i = 0; i < declared.routes().size(); i++) {
            Route route = declared.routes().get(i);
            if (route != null) {
                checkSettings("routes[" + i + "]", route, declared.retries(), violations);
            }
        }
    }

    static void check(ClusterId id, ClusterSpec declared, ExistingResources existing, Violations violations) {
        Map<Route.MatchKey, String> fieldByKey = new HashMap<>();
        for (int i = 0; i < declared.routes().size(); i++) {
            Route route = declared.routes().get(i);
            if (route == null) {
                continue;
            }
            String field = "routes[" + i + "]";
            checkKeptTemplates(field, route, violations);
            String normalized = RoutePathNormalizer.normalize(route.pathPrefix());
            if (!normalized.equals(route.pathPrefix())) {
                violations.add(field + ".pathPrefix", "must be in normalized form; use " + normalized);
                continue;
            }
            route.matchKey().ifPresent(key -> {
                String first = fieldByKey.putIfAbsent(key, field);
                violations.addIf(first != null, field, "duplicates " + first);
                ClusterId owner = existing.routes().get(key);
                if (owner != null && !owner.equals(id)) {
                    violations.addConflict(
                            ProblemCode.ROUTE_TAKEN, field, key + " is already used by cluster " + owner);
                }
            });
        }
    }

    /** A header value that was masked when the rules were validated may use a variable that no longer exists. */
    private static void checkKeptTemplates(String field, Route route, Violations violations) {
        if (SecretFields.of(route.filters(), Optional.empty()).stream()
                .flatMap(found -> found.secret().inlineValue().stream())
                .anyMatch(value -> value.contains("{"))) {
            for (FieldError error : RouteRuleValidator.validate(route)) {
                String path = field + "." + error.field();
                violations.addIf(
                        !violations.all().contains(new FieldError(path, error.message())), path, error.message());
            }
        }
    }

    private static void checkSettings(String field, Route route, Retries clusterRetries, Violations violations) {
        RouteRuleValidator.validate(route)
                .forEach(error -> violations.add(field + "." + error.field(), error.message()));
        route.retries()
                .ifPresent(retries -> retries.perTryTimeout()
                        .ifPresent(timeout -> violations.checkAtMost(
                                field + ".retries.perTryTimeout",
                                timeout,
                                "requestTimeout",
                                retries.applyTo(clusterRetries).requestTimeout())));
        route.cors()
                .ifPresent(cors -> violations.addIf(
                        cors.allowCredentials()
                                && cors.allowedOrigins() != null
                                && cors.allowedOrigins().contains("*"),
                        field + ".cors.allowedOrigins",
                        "must list the origins instead of \"*\" when allowCredentials is true"));
        route.response().ifPresent(response -> checkResponse(field + ".response", response, violations));
        route.fallback().ifPresent(fallback -> checkResponse(field + ".fallback", fallback, violations));
    }

    private static void checkResponse(String field, FixedResponse response, Violations violations) {
        violations.addIf(
                !MEDIA_TYPE.matcher(response.contentType()).matches(),
                field + ".contentType",
                "must be a media type, such as text/plain;charset=UTF-8");
        violations.addIf(
                OTHER_CHARSET.matcher(response.contentType()).find(),
                field + ".contentType",
                "must have no charset other than UTF-8, in which the body is sent (got " + response.contentType()
                        + ")");
        violations.addIf(response.body().indexOf(0) >= 0, field + ".body", "must not contain the NUL character");
        violations.addIf(
                STATUSES_WITHOUT_BODY.contains(response.status())
                        && !response.body().isEmpty(),
                field + ".body",
                "must be empty for status " + response.status());
    }
}
