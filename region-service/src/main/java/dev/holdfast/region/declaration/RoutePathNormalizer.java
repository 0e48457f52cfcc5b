package dev.holdfast.region.declaration;

import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Normalizes route path prefixes. Gateways match on normalized paths, so two spellings of one prefix would otherwise be
 * undetected duplicates.
 */
final class RoutePathNormalizer {

    private static final Pattern ENCODED = Pattern.compile("%(\\p{XDigit}{2})?");

    private static final Pattern SLASHES = Pattern.compile("/{2,}");

    /** Characters other than letters and digits that {@code Route} accepts unescaped. */
    private static final String UNESCAPED_CHARACTERS = "/._~!$&'()+,;=:@-";

    private RoutePathNormalizer() {}

    /** Decodes unnecessary percent-encoding and collapses consecutive slashes. */
    static String normalize(String prefix) {
        String plain =
                ENCODED.matcher(prefix).replaceAll(found -> Matcher.quoteReplacement(normalizeEscape(found.group())));
        return SLASHES.matcher(plain).replaceAll("/");
    }

    private static String normalizeEscape(String escape) {
        if (escape.length() == 1) {
            return "%25";
        }
        char decoded = (char) HexFormat.fromHexDigits(escape, 1, escape.length());
        if (decoded == '\\') {
            return "/";
        }
        boolean plain =
                UNESCAPED_CHARACTERS.indexOf(decoded) >= 0 || (decoded < 128 && Character.isLetterOrDigit(decoded));
        return plain ? String.valueOf(decoded) : escape.toUpperCase(Locale.ROOT);
    }
}
