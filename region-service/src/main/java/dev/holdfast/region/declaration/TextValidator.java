package dev.holdfast.region.declaration;

import dev.holdfast.api.VisibleText;
import java.util.Map;

/** Validates that the free-text fields of a declaration contain only printable characters. */
public final class TextValidator {

    private static final int MAX_QUOTED_KEY = 63;

    private TextValidator() {}

    static void checkLabels(String field, Map<String, String> labels, Violations violations) {
        labels.forEach((key, value) -> {
            String path = field + "[" + quoteKey(key) + "]";
            if (key.isBlank()) {
                violations.add(path, "the label key must not be blank");
            }
            check(path, key, violations);
            check(path, value, violations);
        });
    }

    /** Adds a violation if {@code text} contains a non-printable character. Null is valid. */
    public static void check(String field, String text, Violations violations) {
        if (text != null && !VisibleText.isVisible(text)) {
            violations.add(field, VisibleText.MESSAGE);
        }
    }

    /** Formats a map key for use in a field path. */
    public static String quoteKey(String key) {
        return VisibleText.sanitize(key, MAX_QUOTED_KEY);
    }
}
