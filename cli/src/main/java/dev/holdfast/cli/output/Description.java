package dev.holdfast.cli.output;

import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Renders any document for reading: aligned fields, nested sections, and tables for lists of small objects. */
public final class Description {

    private static final int MAX_COLUMNS = 8;

    private static final int INDENT = 2;

    private Description() {}

    /** Returns the lines for an object, without a final line break. Fields without content are omitted. */
    public static String of(JsonNode object) {
        List<Map.Entry<String, JsonNode>> fields = object.properties().stream()
                .filter(field -> hasContent(field.getValue()))
                .toList();
        int width = fields.stream()
                .filter(field -> isInline(field.getValue()))
                .mapToInt(field -> field.getKey().length())
                .max()
                .orElse(0);
        StringJoiner lines = new StringJoiner("\n");
        for (Map.Entry<String, JsonNode> field : fields) {
            String name = field.getKey();
            JsonNode value = field.getValue();
            if (isInline(value)) {
                lines.add(name + ":" + " ".repeat(width - name.length() + 1) + Json.text(value));
            } else {
                lines.add(section(name, value.isObject() ? of(value) : list(value)));
            }
        }
        return lines.toString();
    }

    /** Returns a heading, followed by the indented body. */
    public static String section(String name, String body) {
        return name + ":\n" + body.indent(INDENT).stripTrailing();
    }

    private static String list(JsonNode array) {
        List<String> names = array.valueStream()
                .flatMap(item -> item.propertyNames().stream())
                .distinct()
                .toList();
        boolean tabular = names.size() <= MAX_COLUMNS
                && array.valueStream()
                        .allMatch(item -> item.isObject() && item.valueStream().allMatch(JsonNode::isValueNode));
        if (tabular) {
            return Table.of(names.stream().map(Column::of).toList(), array).toString();
        }
        return array.valueStream()
                .map(item -> item.isObject() ? of(item) : Json.text(item))
                .map(item -> "- " + item.indent(INDENT).strip())
                .collect(Collectors.joining("\n"));
    }

    private static boolean hasContent(JsonNode value) {
        return value.isContainer()
                ? value.valueStream().anyMatch(Description::hasContent)
                : !value.asString("").isEmpty();
    }

    /** Lists of words fit on one line, but lists of sentences do not. */
    private static boolean isInline(JsonNode value) {
        return value.isValueNode()
                || (value.isArray()
                        && value.valueStream()
                                .allMatch(item ->
                                        item.isValueNode() && !item.asString("").contains(" ")));
    }
}
