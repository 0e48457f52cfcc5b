package dev.holdfast.cli.output;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A table column that shows one field of each item.
 *
 * @param path field names separated by slashes, such as {@code status/primary/phase}. In a list, a name selects
 *     the element of that {@code type}, as in {@code status/conditions/READY/reason}
 */
public record Column(String header, String path) {

    /** Parses columns that are separated by spaces. Each is {@code HEADER=path}, or a path that also names the column. */
    public static List<Column> parse(String columns) {
        return Stream.of(columns.split(" "))
                .map(column -> column.split("=", 2))
                .map(parts -> parts.length == 2 ? new Column(parts[0], parts[1]) : of(parts[0]))
                .toList();
    }

    /** Returns the field of the item as text; empty if it is absent. */
    String valueOf(JsonNode item) {
        JsonNode value = item;
        for (String name : path.split("/", -1)) {
            value = value.isArray()
                    ? value.valueStream()
                            .filter(element -> Json.text(element, "type").equals(name))
                            .findFirst()
                            .orElse(MissingNode.getInstance())
                    : value.path(name);
        }
        return Json.text(value);
    }

    /** Returns a column whose header is the name of the field: {@code startedAt} becomes {@code STARTED-AT}. */
    static Column of(String path) {
        String field = path.substring(path.lastIndexOf('/') + 1);
        return new Column(field.replaceAll("(?<=[a-z])(?=[A-Z])", "-").toUpperCase(Locale.ROOT), path);
    }
}
