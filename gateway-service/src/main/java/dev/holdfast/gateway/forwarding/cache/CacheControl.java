package dev.holdfast.gateway.forwarding.cache;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The directives of a {@code Cache-Control} header by lowercase name. The first occurrence of a name wins. */
record CacheControl(Map<String, String> directives) {

    static final CacheControl NONE = new CacheControl(Map.of());

    /** Larger values are treated as infinity (RFC 9111, section 1.2.2). */
    private static final long MAX_SECONDS = Integer.MAX_VALUE;

    private static final int MAX_DIGITS = 10;

    private static final Pattern DICTIONARY_MEMBER = Pattern.compile(
            "(?<name>[a-z*][a-z0-9_.*-]*+)(?:=(?<value>\"[^\"]*+\"|[^\\s,;\"]++))?(?:;[^,]*+)?[ \t]*+(?:,[ \t]*+(?!$)|$)");

    private static final Pattern INTEGER = Pattern.compile("-?[0-9]{1,15}");

    private static final Set<String> DURATION_DIRECTIVES =
            Set.of("max-age", "s-maxage", "stale-while-revalidate", "stale-if-error");

    CacheControl {
        directives = Map.copyOf(directives);
    }

    /**
     * Parses {@code Cache-Control}.
     *
     * @param lines one value for each occurrence of the header
     */
    static CacheControl of(List<String> lines) {
        if (lines.isEmpty()) {
            return NONE;
        }
        Map<String, String> directives = new HashMap<>();
        lines.forEach(line -> parseLine(line, directives));
        return new CacheControl(directives);
    }

    /**
     * Parses {@code CDN-Cache-Control}, which is a structured field dictionary (RFC 9213, section 2.1).
     *
     * @return empty if the header is absent, empty or malformed, in which case it must be ignored
     */
    static Optional<CacheControl> parseTargeted(List<String> lines) {
        Map<String, String> directives = new HashMap<>();
        String field = String.join(",", lines);
        Matcher member = DICTIONARY_MEMBER.matcher(field);
        for (int next = 0; next < field.length(); next = member.end()) {
            if (!member.region(next, field.length()).lookingAt()) {
                return Optional.empty();
            }
            String name = member.group("name");
            String value = Objects.requireNonNullElse(member.group("value"), "");
            if (DURATION_DIRECTIVES.contains(name) && !INTEGER.matcher(value).matches()) {
                return Optional.empty();
            }
            // In a dictionary, the last occurrence of a name counts, and ?0 is false.
            directives.put(name, value);
            directives.remove(name, "?0");
        }
        return field.isEmpty() ? Optional.empty() : Optional.of(new CacheControl(directives));
    }

    private static void parseLine(String line, Map<String, String> into) {
        int start = 0;
        boolean quoted = false;
        for (int i = 0; i <= line.length(); i++) {
            char c = i < line.length() ? line.charAt(i) : ',';
            if (c == '\\' && quoted) {
                i++;
            } else if (c == '"') {
                quoted = !quoted;
            } else if (c == ',' && !quoted) {
                parseDirective(line.substring(start, i), into);
                start = i + 1;
            }
        }
        if (start < line.length()) {
            // After an unterminated quote, the remainder is one directive.
            parseDirective(line.substring(start), into);
        }
    }

    private static void parseDirective(String text, Map<String, String> into) {
        int equals = text.indexOf('=');
        String name = (equals < 0 ? text : text.substring(0, equals)).strip().toLowerCase(Locale.ROOT);
        String value = equals < 0 ? "" : text.substring(equals + 1).strip();
        if (!name.isEmpty()) {
            into.putIfAbsent(name, value);
        }
    }

    boolean has(String directive) {
        return directives.containsKey(directive);
    }

    /** Returns empty if the directive is absent, and zero, the safe default, if its value is not a number. */
    Optional<Duration> durationOf(String directive) {
        return Optional.ofNullable(directives.get(directive)).map(CacheControl::parseSeconds);
    }

    private static Duration parseSeconds(String value) {
        boolean inQuotes = value.length() > 1 && value.startsWith("\"") && value.endsWith("\"");
        String digits = inQuotes ? value.substring(1, value.length() - 1) : value;
        if (digits.isEmpty() || !digits.chars().allMatch(c -> c >= '0' && c <= '9')) {
            return Duration.ZERO;
        }
        return Duration.ofSeconds(
                digits.length() > MAX_DIGITS ? MAX_SECONDS : Math.min(Long.parseLong(digits), MAX_SECONDS));
    }
}
