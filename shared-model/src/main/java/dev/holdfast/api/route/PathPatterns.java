package dev.holdfast.api.route;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.springframework.web.util.pattern.PathPatternParser;

/** Inspects the patterns of a {@code Path} predicate, which have the syntax of Spring's {@code PathPattern}. */
public final class PathPatterns {

    /** A segment that is one variable. Its regular expression may contain one level of braces. */
    private static final Pattern CONSTRAINED =
            Pattern.compile("(?<=/)\\{(\\w+):((?:[^{}\\\\]++|\\\\.|\\{\\d+})++)}(?=/|$)");

    private static final Pattern WILDCARD = Pattern.compile("\\{\\*?(\\w+)}|^\\*\\*$|\\*");

    private PathPatterns() {}

    /** Returns the regular expressions that constrain the variables of a valid pattern. */
    public static List<String> regexes(String pattern) {
        return CONSTRAINED
                .matcher(pattern)
                .results()
                .map(found -> found.group(2))
                .toList();
    }

    /**
     * Validates a pattern and returns the names of its variables.
     *
     * @throws IllegalArgumentException if it is invalid, or the cost of matching it cannot be bounded
     */
    static Set<String> variables(String pattern) {
        try {
            PathPatternParser.defaultInstance.parse(pattern);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "must be valid path patterns (got " + pattern + "): " + e.getMessage(), e);
        }
        for (String regex : regexes(pattern)) {
            if (RegexSyntax.compile(ArgumentType.REGEX.parse(regex).getFirst())
                            .matcher("")
                            .groupCount()
                    > 0) {
                throw new IllegalArgumentException(
                        "must not contain capturing groups (got " + regex + "); use (?:...)");
            }
        }
        Set<String> variables = new HashSet<>();
        for (String segment : CONSTRAINED.matcher(pattern).replaceAll("{$1}").split("/", -1)) {
            List<MatchResult> wildcards = WILDCARD.matcher(segment).results().toList();
            if (wildcards.size() > 1 || WILDCARD.matcher(segment).replaceAll("").contains("{")) {
                throw new IllegalArgumentException("may have one wildcard or variable per segment (got " + segment
                        + "); match the whole segment with {name:regex} instead");
            }
            wildcards.stream()
                    .map(found -> found.group(1))
                    .filter(Objects::nonNull)
                    .forEach(variables::add);
        }
        return variables;
    }
}
