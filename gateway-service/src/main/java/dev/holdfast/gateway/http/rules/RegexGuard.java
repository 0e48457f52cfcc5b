package dev.holdfast.gateway.http.rules;

import dev.holdfast.api.route.PathPatterns;
import dev.holdfast.api.route.RuleType;
import dev.holdfast.model.traffic.RouteRule;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpCookie;
import org.springframework.http.server.PathContainer;
import org.springframework.util.StringUtils;
import org.springframework.web.server.ServerWebExchange;

/**
 * Bounds the cost of the regular expressions of one rule. Spring Cloud Gateway's factories use the backtracking engine
 * of the JDK, which cannot be interrupted. The guard therefore runs the same match first, on input that counts its
 * reads. Thread-safe.
 */
final class RegexGuard {

    /** Allows several passes over the largest request that is accepted by default. */
    static final int MAX_CHARACTERS = 250_000;

    private static final RegexGuard NONE = new RegexGuard(List.of(), exchange -> List.of(), null);

    private final List<Pattern> patterns;
    private final Function<ServerWebExchange, @Nullable List<String>> inputs;

    /** Replaces all occurrences. Null for a rule that matches the whole input. */
    private final @Nullable String replacement;

    private RegexGuard(
            List<String> regexes,
            Function<ServerWebExchange, @Nullable List<String>> inputs,
            @Nullable String replacement) {
        this.patterns = regexes.stream().map(Pattern::compile).toList();
        this.inputs = inputs;
        this.replacement = replacement;
    }

    /** Returns the guard for a valid rule. Its inputs must be those that the factory reads. */
    static RegexGuard of(RuleType type, Map<String, String> arguments) {
        Function<String, String> argument = name -> Objects.requireNonNull(arguments.get(name), name);
        List<String> regexes = type == RuleType.PATH
                ? RouteRule.splitList(argument.apply("patterns")).stream()
                        .flatMap(pattern -> PathPatterns.regexes(pattern).stream())
                        .map(regex -> "(?s)" + regex)
                        .toList()
                : Optional.ofNullable(arguments.get("regexp")).stream().toList();
        if (regexes.isEmpty()) {
            return NONE;
        }
        Function<ServerWebExchange, @Nullable List<String>> inputs = switch (type) {
            case PATH -> RegexGuard::pathSegments;
            case HEADER -> exchange -> exchange.getRequest().getHeaders().getValuesAsList(argument.apply("header"));
            case QUERY -> exchange -> exchange.getRequest().getQueryParams().get(argument.apply("param"));
            case COOKIE -> exchange -> cookies(exchange, argument.apply("name"));
            case REWRITE_PATH ->
                exchange -> List.of(exchange.getRequest().getURI().getRawPath());
            case REWRITE_RESPONSE_HEADER ->
                exchange -> exchange.getResponse().getHeaders().get(argument.apply("name"));
            default -> throw new IllegalStateException("The input of " + type + " is not defined");
        };
        return new RegexGuard(regexes, inputs, arguments.get("replacement"));
    }

    private static List<String> pathSegments(ServerWebExchange exchange) {
        return exchange.getRequest().getPath().elements().stream()
                .filter(PathContainer.PathSegment.class::isInstance)
                .map(segment -> ((PathContainer.PathSegment) segment).valueToMatch())
                .toList();
    }

    private static List<String> cookies(ServerWebExchange exchange, String name) {
        return exchange.getRequest().getCookies().getOrDefault(name, List.of()).stream()
                .map(HttpCookie::getValue)
                .toList();
    }

    /** @throws IllegalArgumentException if the rule would read or write more than {@link #MAX_CHARACTERS} characters */
    void check(ServerWebExchange exchange) {
        List<String> values = inputs.apply(exchange);
        if (values == null || values.isEmpty()) {
            return;
        }
        CountingInput input = new CountingInput();
        for (String value : values) {
            // A query parameter may have no value.
            input.text = Objects.requireNonNullElse(value, "");
            for (Pattern pattern : patterns) {
                Matcher matcher = pattern.matcher(input);
                if (replacement == null) {
                    var _ = matcher.matches();
                } else {
                    while (matcher.find()) {
                        input.count(maxOutput(matcher, replacement));
                    }
                }
            }
        }
    }

    /** Returns an upper bound for the length of one replacement. */
    private static long maxOutput(Matcher match, String replacement) {
        int longestGroup = 0;
        for (int group = 0; group <= match.groupCount(); group++) {
            longestGroup = Math.max(longestGroup, match.end(group) - match.start(group));
        }
        return replacement.length() + (long) StringUtils.countOccurrencesOf(replacement, "$") * longestGroup;
    }

    private static final class CountingInput implements CharSequence {

        private String text = "";
        private long characters;

        void count(long additional) {
            characters += additional;
            if (characters > MAX_CHARACTERS) {
                throw new IllegalArgumentException(
                        "the regular expression processed more than " + MAX_CHARACTERS + " characters");
            }
        }

        @Override
        public char charAt(int index) {
            count(1);
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
