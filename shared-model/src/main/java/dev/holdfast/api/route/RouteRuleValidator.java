package dev.holdfast.api.route;

import dev.holdfast.api.problem.FieldError;
import dev.holdfast.api.route.RuleType.Parameter;
import dev.holdfast.api.route.RuleType.Phase;
import dev.holdfast.api.secret.SecretFields;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.traffic.Route;
import dev.holdfast.model.traffic.RouteRule;
import java.net.InetAddress;
import java.net.URI;
import java.net.URL;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Validates the predicates and filters of a route. The factories themselves accept many arguments that fail only when a
 * request arrives, and ignore surplus ones.
 */
public final class RouteRuleValidator {

    private static final int MAX_ARGUMENT_LENGTH = 4096;
    private static final int MAX_PORT = 65_535;

    /** Stands for a secret whose value is not known here. It is a valid header value and regular expression. */
    private static final Secret UNKNOWN_VALUE = Secret.of("unknown");

    /** Notations of other proxies, which the factories would treat as literal text. */
    private static final Pattern NGINX_VARIABLE = Pattern.compile("\\$\\w");

    private static final Pattern BACKSLASH_GROUP = Pattern.compile("(?<!\\\\)\\\\\\d");

    /** Spring Cloud Gateway ignores a second PrefixPath, and a route can be drawn from only one group. */
    private static final Set<RuleType> ONCE_PER_ROUTE = Set.of(RuleType.PREFIX_PATH, RuleType.WEIGHT);

    /** What to use in place of common factories that are not allowed. */
    private static final Map<String, String> ALTERNATIVES = Map.of(
            "Host", "use the route's host",
            "Retry", "use the route's retries",
            "CircuitBreaker", "use the cluster's ejection and the route's fallback",
            "RequestRateLimiter", "use the route's rateLimit",
            "RequestSize", "use the cluster's limits.bodySize",
            "LocalResponseCache", "use the cluster's cache",
            "SetStatus", "use the route's response",
            "PreserveHostHeader", "remove it, because the Host header is preserved by default");

    private final Route route;
    private final List<FieldError> errors = new ArrayList<>();
    private final Set<RuleType> used = EnumSet.noneOf(RuleType.class);

    /** The variables that every matching request defines. */
    private final Set<String> variables = new HashSet<>();

    private RouteRuleValidator(Route route) {
        this.route = route;
    }

    /** Returns an error for each invalid rule, with a field relative to the route, such as {@code filters[1]}. */
    public static List<FieldError> validate(Route route) {
        RouteRuleValidator validator = new RouteRuleValidator(route);
        validator.checkAll("predicates", route.predicates(), Set.of(Phase.MATCH));
        validator.checkAll("filters", route.filters(), Set.of(Phase.REQUEST, Phase.RESPONSE));
        return List.copyOf(validator.errors);
    }

    private void checkAll(String field, List<RouteRule> rules, Set<Phase> phases) {
        for (int i = 0; i < rules.size(); i++) {
            RouteRule rule = rules.get(i);
            if (rule == null) {
                continue; // Field-level validation reports it.
            }
            try {
                check(rule, typeOf(rule, field, phases));
            } catch (IllegalArgumentException e) {
                errors.add(new FieldError(field + "[" + i + "]", rule.name() + " " + e.getMessage() + commaHint(rule)));
            }
        }
    }

    private static RuleType typeOf(RouteRule rule, String field, Set<Phase> phases) {
        return RuleType.named(rule.name())
                .filter(type -> phases.contains(type.phase()))
                .orElseThrow(() -> {
                    String allowed = Arrays.stream(RuleType.values())
                            .filter(type -> phases.contains(type.phase()))
                            .map(RuleType::factoryName)
                            .collect(Collectors.joining(
                                    ", ", "use one of ", " (in a YAML [list], quote rules that contain commas)"));
                    return new IllegalArgumentException(
                            "is not allowed in " + field + "; " + ALTERNATIVES.getOrDefault(rule.name(), allowed));
                });
    }

    private static String commaHint(RouteRule rule) {
        return rule.values().size() > 2
                ? ". If a value contains a comma, write {name: " + rule.name() + ", args: {...}}"
                : "";
    }

    private void check(RouteRule rule, RuleType type) {
        require(
                type != RuleType.REQUEST_REDIRECT
                        || used.stream().noneMatch(earlier -> earlier.phase() == Phase.REQUEST),
                "must be the first request filter, because it redirects the URL that the client requested");
        require(used.add(type) || !ONCE_PER_ROUTE.contains(type), "may appear only once in a route");
        Map<String, String> arguments = type.arguments(
                SecretFields.map(rule, secret -> secret.inlineValue().isPresent() ? secret : UNKNOWN_VALUE));
        require(
                !(arguments.containsKey("replaceFullPath") && arguments.containsKey("replacePrefixMatch")),
                "takes replaceFullPath or replacePrefixMatch, but not both");
        for (Parameter parameter : type.parameters()) {
            String argument = arguments.get(parameter.name());
            try {
                if (argument != null) {
                    checkArgument(parameter.type(), argument, arguments);
                }
            } catch (IllegalArgumentException e) {
                String message = "argument " + parameter.name() + " " + e.getMessage();
                boolean isSecret =
                        rule.secret().isPresent() && type.parameters().indexOf(parameter) == RouteRule.SECRET_POSITION;
                throw new IllegalArgumentException(
                        isSecret
                                ? message.replace(" (got " + argument + ")", "")
                                        .replace(" (got \"" + argument + "\")", "")
                                : message,
                        e);
            }
        }
    }

    private void checkArgument(ArgumentType type, String argument, Map<String, String> all) {
        require(
                argument.length() <= MAX_ARGUMENT_LENGTH,
                "must have at most " + MAX_ARGUMENT_LENGTH + " characters (got " + argument.length() + ")");
        require(!argument.strip().startsWith("#{"), "must be a literal value, because expressions are not evaluated");
        require(argument.equals(argument.strip()), "must not start or end with white space");
        require(argument.chars().noneMatch(Character::isISOControl), "must not contain control characters");
        List<String> elements = type.parse(argument);
        switch (type) {
            case REGEX -> RegexSyntax.compile(argument);
            case REPLACEMENT, PATH_REPLACEMENT -> checkReplacement(argument, Objects.requireNonNull(all.get("regexp")));
            case PATH_PATTERNS -> checkPathPatterns(elements);
            case TEMPLATE, PATH_TEMPLATE -> checkTemplate(argument);
            case NETWORKS -> elements.forEach(network -> checkParses(() -> checkNetwork(network)));
            case REDIRECT_PATH -> checkParses(() -> URI.create("http://host" + argument));
            case PORT ->
                require(
                        Integer.parseInt(argument) <= MAX_PORT,
                        "must be a port from 1 to 65535 (got " + argument + ")");
            case URL -> checkRedirectUrl(argument, Boolean.parseBoolean(all.get("includePath")));
            default -> {
                // The syntax is sufficient.
            }
        }
    }

    private static void checkRedirectUrl(String url, boolean includePath) {
        checkParses(() -> URI.create(url));
        require(
                !NGINX_VARIABLE.matcher(url).find(),
                "cannot contain variables (got " + url + "); use RequestRedirect to keep the request's host, path or"
                        + " query, or write %24 for a dollar sign");
        // The request's path could otherwise supply the host.
        require(
                !includePath || URI.create(url).getRawAuthority() != null,
                "must have a host if includePath is true (got " + url
                        + "); use RequestRedirect to keep the request's host");
    }

    private static void checkNetwork(String network) {
        String address = network.split("/", 2)[0];
        boolean ipv4 = InetAddress.ofLiteral(address).getAddress().length == 4;
        require(ipv4 != address.contains(":"), "write " + network + " in IPv4 notation");
    }

    /** The empty alternative forces a match, without which group references are not resolved. */
    private static void checkReplacement(String replacement, String regex) {
        require(
                !BACKSLASH_GROUP.matcher(replacement).find(),
                "must refer to a group as $1, not \\1 (got " + replacement + ")");
        checkParses(() -> Pattern.compile("|" + regex).matcher("").replaceFirst(replacement.replace("$\\", "$")));
    }

    private void checkPathPatterns(List<String> patterns) {
        Set<String> common = PathPatterns.variables(patterns.getFirst());
        for (String pattern : patterns) {
            common.retainAll(PathPatterns.variables(pattern));
            String literal = pattern.split("[{*?]", 2)[0];
            String prefix = route.pathPrefix().split("[%;]", 2)[0];
            require(
                    literal.startsWith(prefix) || prefix.startsWith(literal),
                    "must match the whole path, including pathPrefix " + route.pathPrefix() + " (got " + pattern + ")");
        }
        variables.addAll(common);
    }

    private void checkTemplate(String template) {
        String rest = template;
        for (String variable : variables) {
            rest = rest.replace("{" + variable + "}", "");
        }
        require(
                !rest.contains("{"),
                "may use braces only for a variable that every pattern of a Path predicate defines (got " + template
                        + ")");
        require(
                rest.equals(template) || !template.contains("//"),
                "cannot contain both a variable and //, which would be merged into one slash (got " + template + ")");
    }

    private static void checkParses(Runnable parser) {
        try {
            parser.run();
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("is invalid: " + e.getMessage(), e);
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
