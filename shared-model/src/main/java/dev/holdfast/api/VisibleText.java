package dev.holdfast.api;

import java.util.regex.Pattern;

/** Restricts free text to visible characters, so that it cannot be used to spoof a terminal, a web page or a log. */
public final class VisibleText {

    /** Control characters, unpaired surrogates, and the embeddings, overrides and isolates of the bidirectional algorithm. */
    private static final String INVISIBLE = "\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202a-\\u202e\\u2066-\\u2069";

    /** Matches a line of visible text, which may be empty. */
    public static final String PATTERN = "[^" + INVISIBLE + "]*";

    /** The validation message for text that does not match. */
    public static final String MESSAGE =
            "must not contain control characters, unpaired surrogates or bidirectional formatting characters";

    private static final Pattern VISIBLE = Pattern.compile(PATTERN);

    private static final Pattern INVISIBLE_CHARACTER = Pattern.compile("[" + INVISIBLE + "]");

    private VisibleText() {}

    public static boolean isVisible(String text) {
        return VISIBLE.matcher(text).matches();
    }

    /** Truncates the text to {@code limit} characters and replaces invisible characters with U+FFFD. */
    public static String sanitize(String text, int limit) {
        String prefix =
                text.substring(0, text.offsetByCodePoints(0, Math.min(limit, text.codePointCount(0, text.length()))));
        return INVISIBLE_CHARACTER.matcher(prefix).replaceAll("\uFFFD");
    }
}
