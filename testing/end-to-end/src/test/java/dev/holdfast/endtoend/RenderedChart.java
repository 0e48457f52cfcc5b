package dev.holdfast.endtoend;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the chart, and unpacks the objects that the controller would apply. */
final class RenderedChart {

    private static final String SEPARATOR = "\n---\n";

    private static final String OBJECTS = "\n  objects: ";

    private RenderedChart() {}

    /** Returns the YAML documents of a {@code helm template} command. The settings of the release are plain JSON. */
    static String render(String command) throws Exception {
        return Stream.of(new Shell(Map.of()).run(command).split(SEPARATOR, -1))
                .map(RenderedChart::unpack)
                .collect(Collectors.joining(SEPARATOR));
    }

    /** Returns the document of the object {@code holdfast-NAME}. */
    static String find(String documents, String kind, String name) {
        return Stream.of(documents.split(SEPARATOR, -1))
                .filter(document -> ("\n" + document).contains("\nkind: " + kind + "\n"))
                .filter(document -> document.contains("\nmetadata:\n  name: holdfast-" + name + "\n"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("There is no " + kind + " holdfast-" + name));
    }

    private static String unpack(String document) {
        int start = document.indexOf(OBJECTS);
        if (start < 0) {
            return document;
        }
        String value = document.substring(start + OBJECTS.length());
        String objects = value.startsWith("|")
                ? value.substring(1).replace("\n    ", "\n")
                : "\n"
                        + new String(
                                Base64.getDecoder().decode(value.strip().replace("\"", "")), StandardCharsets.UTF_8);
        return document.substring(0, start).replace("\\\"", "\"") + objects.stripTrailing();
    }
}
