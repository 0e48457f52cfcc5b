package dev.holdfast.cli.resource;

import dev.holdfast.cli.output.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Names the parts of a resource that a change removes, as lines such as {@code removed nodes: web-1, web-2}. */
public final class Removals {

    /** The fields that identify an element of a list, in order of preference. */
    private static final List<String> NAME_FIELDS = List.of("id", "name", "node", "address", "region");

    /** The parts of a resource that operators would miss. */
    private static final List<String> DELETED_PARTS =
            List.of("status/nodes", "status/instances", "spec/routes", "spec/listeners", "spec/backup", "spec/publish");

    private Removals() {}

    /** Returns one line for each field, and for each list with elements, that only {@code before} has. */
    public static List<String> between(JsonNode before, JsonNode after) {
        List<String> lines = new ArrayList<>();
        compare("", before, after, lines);
        return lines;
    }

    /** Returns the lines for the deletion of a resource, given as the API returns it. */
    public static List<String> ofDeletion(JsonNode resource) {
        List<String> lines = new ArrayList<>();
        for (String part : DELETED_PARTS) {
            JsonNode value = resource.at("/" + part);
            if (value.isContainer()) {
                compare(
                        part.substring(part.indexOf('/') + 1).replace('/', '.'),
                        value,
                        MissingNode.getInstance(),
                        lines);
            }
        }
        return lines;
    }

    /** Returns the summary of a change, followed by its indented removals. */
    public static String report(String summary, List<String> removals) {
        return summary + removals.stream().map(line -> "\n  " + line).collect(Collectors.joining());
    }

    private static void compare(String path, JsonNode before, JsonNode after, List<String> lines) {
        if (before.isArray()) {
            compareElements(path, before, after, lines);
        } else if (after.isMissingNode()) {
            lines.add("removed " + path);
        } else {
            before.forEachEntry((name, value) ->
                    compare(path.isEmpty() ? name : path + "." + name, value, after.path(name), lines));
        }
    }

    private static void compareElements(String path, JsonNode before, JsonNode after, List<String> lines) {
        List<JsonNode> unmatched = new ArrayList<>(after.values());
        List<JsonNode> different = new ArrayList<>();
        // Equal elements are matched first, because several can have the same name.
        for (JsonNode element : before) {
            if (!unmatched.remove(element)) {
                different.add(element);
            }
        }
        List<String> removed = new ArrayList<>();
        for (JsonNode element : different) {
            String name = nameOf(element);
            Optional<JsonNode> changed = unmatched.stream()
                    .filter(other -> nameOf(other).equals(name))
                    .findFirst();
            if (changed.isPresent()) {
                unmatched.remove(changed.get());
                compare(path + "[" + name + "]", element, changed.get(), lines);
            } else {
                removed.add(name);
            }
        }
        if (!removed.isEmpty()) {
            lines.add("removed " + path + ": " + String.join(", ", removed));
        }
    }

    private static String nameOf(JsonNode element) {
        if (!element.isObject()) {
            // Omits the arguments of a filter such as SetRequestHeader=Authorization, which can be secret.
            return element.asString("").replaceFirst("(?s)=.*", "");
        }
        return NAME_FIELDS.stream()
                .map(field -> Json.text(element, field))
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElseGet(() -> element.has("pathPrefix")
                        ? Json.text(element, "host") + Json.text(element, "pathPrefix")
                        : Json.compact(element));
    }
}
