package dev.holdfast.model.traffic;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A predicate or filter in one of the two notations of Spring Cloud Gateway: the shortcut {@code StripPrefix=1}, or the
 * expanded {@code {name: StripPrefix, args: {parts: 1}}}.
 *
 * @param name the name of the factory
 * @param values the positional arguments of the shortcut notation
 * @param args the named arguments of the expanded notation; the elements of a list are joined with commas
 */
public record RouteRule(String name, List<String> values, Map<String, String> args) {

    /** The name of the predicate that splits requests between routes. */
    public static final String WEIGHT = "Weight";

    public RouteRule {
        values = List.copyOf(values);
        args = args.isEmpty() ? Map.of() : Collections.unmodifiableMap(new TreeMap<>(args));
    }

    /**
     * Parses either notation, without checking the name or the arguments.
     *
     * @param notation a string, or a map with the keys {@code name} and {@code args}
     * @throws IllegalArgumentException if it has another shape
     */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static RouteRule parse(Object notation) {
        if (notation instanceof String shortcut) {
            String[] parts = shortcut.split("=", 2);
            return new RouteRule(parts[0].strip(), parts.length == 1 ? List.of() : splitList(parts[1]), Map.of());
        }
        if (notation instanceof Map<?, ?> fields
                && fields.get("name") instanceof String name
                && Set.of("name", "args").containsAll(fields.keySet())
                && (fields.containsKey("args") ? fields.get("args") : Map.of()) instanceof Map<?, ?> named) {
            Map<String, String> args = new TreeMap<>();
            named.forEach((key, value) -> args.put(key.toString(), toArgument(key, value)));
            return new RouteRule(name, List.of(), args);
        }
        throw new IllegalArgumentException(
                "must be a string such as \"StripPrefix=1\", or an object with only the fields name and args");
    }

    private static String toArgument(Object key, @Nullable Object value) {
        if (value == null || value instanceof Map) {
            throw new IllegalArgumentException("args." + key + " must be a string, a number, a boolean or a list");
        }
        return value instanceof List<?> list
                ? list.stream().map(element -> toArgument(key, element)).collect(Collectors.joining(","))
                : value.toString();
    }

    /** Splits at commas, strips each element and omits empty ones, as Spring Cloud Gateway does. */
    public static List<String> splitList(String text) {
        return Arrays.stream(text.split(",", -1))
                .map(String::strip)
                .filter(element -> !element.isEmpty())
                .toList();
    }

    /** Returns the form that {@link #parse} accepts. */
    @JsonValue
    public Object toNotation() {
        if (args.isEmpty()) {
            return values.isEmpty() ? name : name + "=" + String.join(", ", values);
        }
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", name);
        fields.put("args", args);
        return fields;
    }

    @Override
    public String toString() {
        return toNotation().toString();
    }
}
