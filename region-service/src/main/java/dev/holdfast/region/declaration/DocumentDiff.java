package dev.holdfast.region.declaration;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Computes the fields that differ between two versions of a document. */
public final class DocumentDiff {

    private static final int MAX_DESCRIBED = 5;

    private DocumentDiff() {}

    /**
     * Returns the changed fields by path, each as {@code {"from": …, "to": …}} with an absent side omitted. Objects are
     * compared field by field, and lists as a whole.
     */
    public static Map<String, Object> between(Map<String, ?> before, Map<String, ?> after) {
        Map<String, Object> changes = new LinkedHashMap<>();
        collectChanges("", before, after, changes);
        return changes;
    }

    /** Formats changes as a sentence fragment, such as {@code "weight 1 → 2, labels.tier set"}. */
    public static String describe(Map<String, Object> changes) {
        String description = changes.entrySet().stream()
                .limit(MAX_DESCRIBED)
                .map(change -> describe(change.getKey(), (Map<?, ?>) change.getValue()))
                .collect(Collectors.joining(", "));
        int omitted = changes.size() - MAX_DESCRIBED;
        return omitted > 0 ? description + " and " + omitted + " more" : description;
    }

    private static String describe(String path, Map<?, ?> change) {
        Object from = change.get("from");
        Object to = change.get("to");
        if (isLong(from) || isLong(to)) {
            return path + " changed";
        }
        if (from == null) {
            return path + " set to " + to;
        }
        return to == null ? path + " removed" : path + " " + from + " → " + to;
    }

    private static boolean isLong(@Nullable Object value) {
        return value instanceof Iterable<?>
                || value instanceof Map<?, ?>
                || String.valueOf(value).length() > 40;
    }

    private static void collectChanges(String path, Map<?, ?> before, Map<?, ?> after, Map<String, Object> changes) {
        TreeSet<Object> names = new TreeSet<>(Comparator.comparing(String::valueOf));
        names.addAll(before.keySet());
        names.addAll(after.keySet());
        for (Object name : names) {
            Object from = before.get(name);
            Object to = after.get(name);
            String fieldPath = path.isEmpty() ? String.valueOf(name) : path + "." + name;
            if (from instanceof Map<?, ?> fromFields && to instanceof Map<?, ?> toFields) {
                collectChanges(fieldPath, fromFields, toFields, changes);
            } else if (!Objects.equals(from, to)) {
                changes.put(fieldPath, changeEntry(from, to));
            }
        }
    }

    private static Map<String, Object> changeEntry(@Nullable Object from, @Nullable Object to) {
        Map<String, Object> change = new LinkedHashMap<>();
        if (from != null) {
            change.put("from", from);
        }
        if (to != null) {
            change.put("to", to);
        }
        return change;
    }
}
