package dev.holdfast.cli.api;

import dev.holdfast.cli.exit.CommandException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** An encoded path and query below {@code /api/v1}. */
public final class ApiPath {

    private final String value;

    private ApiPath(String value) {
        this.value = value;
    }

    /**
     * Joins and encodes path segments.
     *
     * @throws CommandException if a segment would address another resource, as an unset shell variable does
     */
    public static ApiPath of(String... segments) {
        StringBuilder path = new StringBuilder("/api/v1");
        for (String segment : segments) {
            if (segment.isEmpty() || segment.equals(".") || segment.equals("..") || segment.contains("/")) {
                throw CommandException.usage("an ID must not be empty or a path (got \"" + segment + "\")");
            }
            path.append('/').append(encode(segment));
        }
        return new ApiPath(path.toString());
    }

    /** Adds a query parameter, unless the value is null. */
    public ApiPath with(String name, @Nullable Object parameter) {
        return parameter == null
                ? this
                : new ApiPath(value + (value.contains("?") ? "&" : "?") + name + "=" + encode(parameter.toString()));
    }

    /** Adds a query parameter with the value {@code true}, if {@code set}. */
    public ApiPath withFlag(String name, boolean set) {
        return set ? with(name, true) : this;
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    @Override
    public String toString() {
        return value;
    }
}
