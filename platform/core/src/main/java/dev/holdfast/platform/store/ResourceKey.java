package dev.holdfast.platform.store;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Encodes the parts of a resource key as a string that sorts bytewise in the order of the parts. */
public final class ResourceKey {

    /** Sorts before every character of a part, so that {@code shop,1} precedes {@code shop-b,1}. */
    static final char SEPARATOR = ',';

    private static final Pattern PART = Pattern.compile("[A-Za-z0-9_./:-]+");

    private ResourceKey() {}

    /**
     * Encodes a key. An {@code int} or {@code long} sorts numerically; any other part sorts by its {@code toString()}.
     *
     * @throws IllegalArgumentException if a number is negative, or another part is empty or has characters other than
     *     ASCII letters, digits and {@code _./:-}
     */
    public static String of(Object... parts) {
        return Arrays.stream(parts).map(ResourceKey::encode).collect(Collectors.joining(String.valueOf(SEPARATOR)));
    }

    private static String encode(Object part) {
        boolean numeric = part instanceof Long || part instanceof Integer;
        String text = numeric ? String.format(Locale.ROOT, "%019d", ((Number) part).longValue()) : part.toString();
        if (!PART.matcher(text).matches() || (numeric && text.startsWith("-"))) {
            throw new IllegalArgumentException("a part of a resource key must be a non-negative number or consist of"
                    + " letters, digits and _./:- (got \"" + part + "\")");
        }
        return text;
    }
}
