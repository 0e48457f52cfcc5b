package dev.holdfast.region.declaration;

import dev.holdfast.api.VisibleText;
import dev.holdfast.model.policy.ConsistencyCheck;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Validates the consistency checks of a cluster beyond their field-level constraints. */
final class ConsistencyCheckValidator {

    /** A query can span several lines. */
    private static final Pattern LAYOUT_WHITESPACE = Pattern.compile("[\\r\\n\\t]");

    private ConsistencyCheckValidator() {}

    /** @param field path of the list in the document */
    static void check(String field, List<ConsistencyCheck> checks, Violations violations) {
        Map<String, Integer> names = new HashMap<>();
        for (int i = 0; i < checks.size(); i++) {
            ConsistencyCheck check = checks.get(i);
            if (check == null) {
                continue;
            }
            String prefix = field + "[" + i + "].";
            Integer first = check.name() == null ? null : names.putIfAbsent(check.name(), i);
            if (first != null) {
                violations.add(prefix + "name", "must be unique; checks[" + first + "] has the same name");
            }
            TextValidator.check(prefix + "database", check.database(), violations);
            if (check.sql() != null) {
                checkSql(prefix + "sql", check.sql(), violations);
            }
        }
    }

    static void checkSql(String field, String sql, Violations violations) {
        if (!VisibleText.isVisible(LAYOUT_WHITESPACE.matcher(sql).replaceAll(" "))) {
            violations.add(field, VisibleText.MESSAGE);
        }
    }
}
