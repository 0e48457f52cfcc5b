package dev.holdfast.api.route;

import dev.holdfast.model.traffic.RouteRule;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The predicates and filters that a route may use, with their parameters in shortcut order. All but
 * {@code RequestRedirect}, which follows the Gateway API, are factories of Spring Cloud Gateway.
 */
public enum RuleType {
    PATH("Path", Phase.MATCH, required("patterns", ArgumentType.PATH_PATTERNS)),
    METHOD("Method", Phase.MATCH, required("methods", ArgumentType.METHODS)),
    HEADER("Header", Phase.MATCH, required("header", ArgumentType.TOKEN), optional("regexp", ArgumentType.REGEX)),
    QUERY("Query", Phase.MATCH, required("param", ArgumentType.TEXT), optional("regexp", ArgumentType.REGEX)),
    COOKIE("Cookie", Phase.MATCH, required("name", ArgumentType.TOKEN), required("regexp", ArgumentType.REGEX)),
    REMOTE_ADDR("RemoteAddr", Phase.MATCH, required("sources", ArgumentType.NETWORKS)),
    WEIGHT(
            RouteRule.WEIGHT,
            Phase.MATCH,
            required("weight.group", ArgumentType.TOKEN),
            required("weight.weight", ArgumentType.COUNT)),

    STRIP_PREFIX("StripPrefix", Phase.REQUEST, optional("parts", ArgumentType.COUNT)),
    PREFIX_PATH("PrefixPath", Phase.REQUEST, required("prefix", ArgumentType.PATH_TEMPLATE)),
    SET_PATH("SetPath", Phase.REQUEST, required("template", ArgumentType.PATH_TEMPLATE)),
    REWRITE_PATH(
            "RewritePath",
            Phase.REQUEST,
            required("regexp", ArgumentType.REGEX),
            required("replacement", ArgumentType.PATH_REPLACEMENT)),
    ADD_REQUEST_HEADER("AddRequestHeader", Phase.REQUEST, headerName(), headerValue()),
    SET_REQUEST_HEADER("SetRequestHeader", Phase.REQUEST, headerName(), headerValue()),
    REMOVE_REQUEST_HEADER("RemoveRequestHeader", Phase.REQUEST, headerName()),
    MAP_REQUEST_HEADER(
            "MapRequestHeader",
            Phase.REQUEST,
            required("fromHeader", ArgumentType.SOURCE_HEADER),
            required("toHeader", ArgumentType.WRITABLE_HEADER)),
    SET_REQUEST_HOST_HEADER("SetRequestHostHeader", Phase.REQUEST, required("host", ArgumentType.HOST)),
    REDIRECT_TO(
            "RedirectTo",
            Phase.REQUEST,
            required("status", ArgumentType.REDIRECT_STATUS),
            required("url", ArgumentType.URL),
            optional("includeRequestParams", ArgumentType.BOOLEAN),
            optional("includePath", ArgumentType.BOOLEAN)),
    REQUEST_REDIRECT(
            "RequestRedirect",
            Phase.REQUEST,
            optional("statusCode", ArgumentType.REDIRECT_STATUS),
            optional("scheme", ArgumentType.SCHEME),
            optional("hostname", ArgumentType.HOST_NAME),
            optional("port", ArgumentType.PORT),
            optional("replaceFullPath", ArgumentType.REDIRECT_PATH),
            optional("replacePrefixMatch", ArgumentType.REDIRECT_PATH)),

    ADD_RESPONSE_HEADER(
            "AddResponseHeader",
            Phase.RESPONSE,
            headerName(),
            headerValue(),
            optional("override", ArgumentType.BOOLEAN)),
    SET_RESPONSE_HEADER("SetResponseHeader", Phase.RESPONSE, headerName(), headerValue()),
    REMOVE_RESPONSE_HEADER("RemoveResponseHeader", Phase.RESPONSE, headerName()),
    REWRITE_RESPONSE_HEADER(
            "RewriteResponseHeader",
            Phase.RESPONSE,
            headerName(),
            required("regexp", ArgumentType.REGEX),
            required("replacement", ArgumentType.REPLACEMENT)),
    SECURE_HEADERS("SecureHeaders", Phase.RESPONSE, optional("disable", ArgumentType.SECURE_HEADERS));

    /** When a rule runs. Predicates run in the first phase, and filters in the other two. */
    public enum Phase {
        MATCH,
        REQUEST,
        RESPONSE
    }

    record Parameter(String name, ArgumentType type, boolean required) {}

    private final String factoryName;
    private final Phase phase;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<Parameter> parameters;

    RuleType(String factoryName, Phase phase, Parameter... parameters) {
        this.factoryName = factoryName;
        this.phase = phase;
        this.parameters = List.of(parameters);
    }

    /** Returns the type with this case-sensitive factory name, or empty if routes may not use that factory. */
    public static Optional<RuleType> named(String factoryName) {
        return Arrays.stream(values())
                .filter(type -> type.factoryName.equals(factoryName))
                .findFirst();
    }

    public String factoryName() {
        return factoryName;
    }

    public Phase phase() {
        return phase;
    }

    /** Returns whether this filter changes the path, or redirects to a path that it derives from it. */
    public boolean rewritesPath(Map<String, String> arguments) {
        return this == STRIP_PREFIX
                || this == PREFIX_PATH
                || this == SET_PATH
                || this == REWRITE_PATH
                || arguments.containsKey("replacePrefixMatch");
    }

    /** Returns whether this filter builds the path from a template with {@code {variable}} placeholders. */
    public boolean expandsPath(Map<String, String> arguments) {
        return parameters.stream()
                .anyMatch(parameter -> parameter.type() == ArgumentType.PATH_TEMPLATE
                        && arguments.getOrDefault(parameter.name(), "").contains("{"));
    }

    List<Parameter> parameters() {
        return parameters;
    }

    /**
     * Returns the arguments of a rule in either notation by parameter name, with lists joined by commas.
     *
     * @throws IllegalArgumentException if an argument is missing, unknown or surplus
     * @throws IllegalStateException if the secret of the rule is the mask or a reference
     */
    public Map<String, String> arguments(RouteRule rule) {
        List<String> values =
                parameters.getFirst().type().isList() && !rule.values().isEmpty()
                        ? List.of(String.join(",", rule.values()))
                        : rule.values();
        if (values.size() > parameters.size()) {
            throw new IllegalArgumentException(
                    "has too many arguments (got " + values.size() + "); the form is " + usage());
        }
        Map<String, String> arguments = new TreeMap<>();
        for (int i = 0; i < values.size(); i++) {
            arguments.put(parameters.get(i).name(), values.get(i));
        }
        rule.args().forEach((key, value) -> arguments.put(parameterName(key), value));
        rule.secret()
                .ifPresent(secret ->
                        arguments.put(parameters.get(RouteRule.SECRET_POSITION).name(), secret.reveal()));
        for (Parameter parameter : parameters) {
            if (parameter.required() && !arguments.containsKey(parameter.name())) {
                throw new IllegalArgumentException(
                        "lacks the argument " + parameter.name() + "; the form is " + usage());
            }
        }
        return arguments;
    }

    private String parameterName(String key) {
        return parameters.stream()
                .map(Parameter::name)
                .filter(name -> RouteRule.relaxedName(name).equals(RouteRule.relaxedName(key)))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("has no argument " + key + "; the form is " + usage()));
    }

    private String usage() {
        return parameters.stream()
                .map(parameter -> parameter.required() ? parameter.name() : "[" + parameter.name() + "]")
                .collect(Collectors.joining(", ", factoryName + "=", ""));
    }

    private static Parameter required(String name, ArgumentType type) {
        return new Parameter(name, type, true);
    }

    private static Parameter optional(String name, ArgumentType type) {
        return new Parameter(name, type, false);
    }

    private static Parameter headerName() {
        return required("name", ArgumentType.WRITABLE_HEADER);
    }

    private static Parameter headerValue() {
        return required("value", ArgumentType.TEMPLATE);
    }
}
