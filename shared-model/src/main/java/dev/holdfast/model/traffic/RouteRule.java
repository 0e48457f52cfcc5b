package dev.holdfast.model.traffic;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.holdfast.model.secret.Secret;
import dev.holdfast.model.secret.SecretNotation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A predicate or filter in one of the two notations of Spring Cloud Gateway: the shortcut {@code StripPrefix=1}, or the
 * expanded {@code {name: StripPrefix, args: {parts: 1}}}.
 *
 * @param name the name of the factory
 * @param values the positional arguments of the shortcut notation
 * @param args the named arguments of the expanded notation; the elements of a list are joined with commas
 * @param secret the second argument, if it can be a credential. {@code values} or {@code args} has the mask in its place
 */
public record RouteRule(String name, List<String> values, Map<String, String> args, Optional<Secret> secret)
        implements SecretNotation {

    /** The name of the predicate that splits requests between routes. */
    public static final String WEIGHT = "Weight";

    /** The position of a secret among the arguments. */
    public static final int SECRET_POSITION = 1;

    /** The name of the secret argument of each factory that sets or matches a header, cookie or query parameter. */
    private static final Map<String, String> SECRET_ARGUMENTS = Map.of(
            "AddRequestHeader", "value",
            "SetRequestHeader", "value",
            "AddResponseHeader", "value",
            "SetResponseHeader", "value",
            "Header", "regexp",
            "Cookie", "regexp",
            "Query", "regexp");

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
            String name = parts[0].strip();
            List<String> values = new ArrayList<>(parts.length == 1 ? List.of() : splitList(parts[1]));
            Optional<Secret> secret = SECRET_ARGUMENTS.containsKey(name) && values.size() > SECRET_POSITION
                    ? Optional.of(Secret.of(values.set(SECRET_POSITION, Secret.MASK.toString())))
                    : Optional.empty();
            return new RouteRule(name, values, Map.of(), secret);
        }
        if (notation instanceof Map<?, ?> fields
                && fields.get("name") instanceof String name
                && Set.of("name", "args").containsAll(fields.keySet())
                && (fields.containsKey("args") ? fields.get("args") : Map.of()) instanceof Map<?, ?> named) {
            Map<String, String> args = new TreeMap<>();
            String secretName = SECRET_ARGUMENTS.get(name);
            Optional<Secret> secret = Optional.empty();
            for (Map.Entry<?, ?> entry : named.entrySet()) {
                String key = String.valueOf(entry.getKey());
                String argument = toArgument(key, entry.getValue());
                if (secretName != null && relaxedName(key).equals(secretName)) {
                    secret = Optional.of(Secret.of(argument));
                    args.put(secretName, Secret.MASK.toString());
                } else {
                    args.put(key, argument);
                }
            }
            return new RouteRule(name, List.of(), args, secret);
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

    /** Returns the form in which names of arguments are compared. Spring binds {@code from-header} like {@code fromHeader}. */
    public static String relaxedName(String argument) {
        return argument.replace("-", "").toLowerCase(Locale.ROOT);
    }

    /** Splits at commas, strips each element and omits empty ones, as Spring Cloud Gateway does. */
    public static List<String> splitList(String text) {
        return Arrays.stream(text.split(",", -1))
                .map(String::strip)
                .filter(element -> !element.isEmpty())
                .toList();
    }

    /** Returns the form that {@link #parse} accepts, with the secret masked. */
    @JsonValue
    public Object toNotation() {
        return toNotation(Secret::toString);
    }

    @Override
    public Object toNotation(Function<Secret, String> form) {
        if (args.isEmpty()) {
            List<String> all = new ArrayList<>(values);
            secret.ifPresent(present -> all.set(SECRET_POSITION, form.apply(present)));
            return all.isEmpty() ? name : name + "=" + String.join(", ", all);
        }
        Map<String, String> all = new TreeMap<>(args);
        secret.ifPresent(present -> all.put(requireNonNull(SECRET_ARGUMENTS.get(name)), form.apply(present)));
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", name);
        fields.put("args", all);
        return fields;
    }

    @Override
    public String toString() {
        return toNotation().toString();
    }
}
