package dev.holdfast.model.publication;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;
import java.util.regex.Pattern;

/** A fully qualified DNS name in lowercase with a trailing dot, such as {@code orders.example.org.}. */
public record DnsName(String value) {

    /** Leaves space for the other content of a 255-byte TXT record string that contains the name. */
    private static final int MAX_LENGTH = 240;

    private static final String LABEL = "[a-z0-9_]([a-z0-9_-]{0,61}[a-z0-9_])?";

    private static final Pattern PATTERN = Pattern.compile("(" + LABEL + "\\.)+");

    public DnsName {
        if (value.length() > MAX_LENGTH || !PATTERN.matcher(value).matches()) {
            throw new IllegalArgumentException("a DNS name must have at most " + MAX_LENGTH
                    + " characters, in dot-separated labels of letters, digits, hyphens and underscores,"
                    + " such as \"orders.example.org.\"");
        }
    }

    /**
     * Parses a name in any case, with or without the trailing dot.
     *
     * @throws IllegalArgumentException if the name is invalid
     */
    @JsonCreator
    public static DnsName parse(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return new DnsName(lower.endsWith(".") ? lower : lower + ".");
    }

    /** Returns whether this name is within {@code zone} and is not the zone itself. */
    public boolean isSubdomainOf(DnsName zone) {
        return value.endsWith("." + zone.value);
    }

    @JsonValue
    @Override
    public String toString() {
        return value;
    }
}
