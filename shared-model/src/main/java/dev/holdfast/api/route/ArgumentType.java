package dev.holdfast.api.route;

import dev.holdfast.model.traffic.RouteRule;
import java.util.List;
import java.util.regex.Pattern;

/** The syntax of an argument of a predicate or filter. {@link RouteRuleValidator} checks the rest. */
enum ArgumentType {
    TEXT(".+", "a non-empty string"),
    TOKEN("[\\w.!#$%&'*+^`|~-]+", "a name without spaces or separators"),
    BOOLEAN("true|false", "true or false"),
    COUNT("0|[1-9]\\d{0,5}", "a whole number from 0 to 999999"),
    /** Spring Cloud Gateway 5.0 compares methods by identity, so that extension methods never match. */
    METHODS("GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS|TRACE", "GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS or TRACE"),
    /** A bare IPv6 address is rejected, because the factory's default prefix length is 32 for both families. */
    NETWORKS(
            "(\\d{1,3}\\.){3}\\d{1,3}(/([12]?\\d|3[0-2]))?|\\p{XDigit}*:[\\p{XDigit}:]+/(\\d{1,2}|1[01]\\d|12[0-8])",
            "IPv4 addresses, or IPv4 or IPv6 CIDR blocks such as 10.0.0.0/8 or fd00::/8"),
    PATH_PATTERNS("/.*", "path patterns that start with a slash"),
    PATH_TEMPLATE("/(?!/)[^?#%]*", "a path that starts with one slash, without a query or percent-encoding"),
    TEMPLATE("[ -~]+", "non-empty printable ASCII"),
    HOST("([\\w.-]+|\\[[\\p{XDigit}:]+])(:\\d{1,5})?", "a host with an optional port"),
    SOURCE_HEADER("(?i)(?!x-holdfast-)[\\w.-]+", "a header name other than X-Holdfast-*"),
    WRITABLE_HEADER(
            "(?i)(?!(host|content-length|transfer-encoding|connection|keep-alive|te|upgrade|expect"
                    + "|proxy-(authenticate|authorization|connection)|x-holdfast-.*|x-http2-.*)$)[\\w.-]+",
            "a header name other than Host, Content-Length, Expect, X-Holdfast-* and the hop-by-hop headers"),
    SECURE_HEADERS(
            "(?i)x-xss-protection|strict-transport-security|x-frame-options|x-content-type-options|referrer-policy"
                    + "|content-security-policy|x-download-options|x-permitted-cross-domain-policies",
            "names of headers that SecureHeaders adds, such as content-security-policy"),
    REGEX(".{1,256}", "a regular expression of 1 to 256 characters"),
    REPLACEMENT("[ -~]*", "printable ASCII"),
    PATH_REPLACEMENT("[\\w.~!$&'()*+,;=:@%/{}\\\\-]*", "a percent-encoded path without a query"),
    REDIRECT_STATUS("30[12378]", "301, 302, 303, 307 or 308"),
    REDIRECT_PATH(
            "(/[\\w.~!&'()*+,;=:@%/-]*)?",
            "a percent-encoded path that starts with a slash, without a query or variables"),
    SCHEME("https?", "http or https"),
    HOST_NAME("[\\w.-]{1,253}", "a host name without a port"),
    PORT("[1-9]\\d{0,4}", "a port from 1 to 65535"),
    URL("(https?:/)?/[!-~&&[^{}]]*", "an HTTP or HTTPS URL or an absolute path, without variables");

    private final Pattern syntax;
    private final String description;

    ArgumentType(String syntax, String description) {
        this.syntax = Pattern.compile(syntax);
        this.description = description;
    }

    /** Returns whether the argument is a comma-separated list, which takes all values of the shortcut notation. */
    boolean isList() {
        return this == METHODS || this == NETWORKS || this == PATH_PATTERNS || this == SECURE_HEADERS;
    }

    /**
     * Returns the elements of a list, or else the argument itself.
     *
     * @throws IllegalArgumentException if there is none, or one has the wrong syntax
     */
    List<String> parse(String argument) {
        List<String> elements = isList() ? RouteRule.splitList(argument) : List.of(argument);
        if (elements.isEmpty() || !elements.stream().allMatch(syntax.asMatchPredicate())) {
            throw new IllegalArgumentException("must be " + description + " (got \"" + argument + "\")");
        }
        return elements;
    }
}
