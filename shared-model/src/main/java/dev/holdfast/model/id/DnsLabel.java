package dev.holdfast.model.id;

import java.util.regex.Pattern;

/** The format of all IDs: a lowercase DNS label as defined in RFC 1123. */
public final class DnsLabel {

    /** Regular expression of a valid id, for schemas and messages. */
    public static final String PATTERN = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";

    private static final Pattern COMPILED = Pattern.compile(PATTERN);

    private DnsLabel() {}

    /**
     * Validates and returns {@code value}.
     *
     * @throws IllegalArgumentException if it is not a DNS label; the message includes {@code description}
     */
    public static String require(String description, String value) {
        if (value == null || !COMPILED.matcher(value).matches()) {
            throw new IllegalArgumentException("a valid " + description
                    + " must have 1 to 63 lower-case letters, digits and inner hyphens, such as \"shop-1\"");
        }
        return value;
    }
}
