package dev.holdfast.testing.reference;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A page in {@code docs/reference}: a handwritten introduction, followed by generated tables for each service. */
final class ReferencePage {

    private static final String COMMAND = "./mvnw -pl testing/support test -Dholdfast.docs.write=true";
    private static final String MARKER = "<!-- The rest of this page is generated: " + COMMAND + " -->\n";

    private final Path file;
    private final Map<String, Map<String, SortedMap<String, String>>> rowsBySectionAndHeader = new TreeMap<>();

    ReferencePage(String name) {
        file = SourceFile.ROOT.resolve("docs/reference").resolve(name);
    }

    /**
     * Adds a row to a table in the module's section. Rows are sorted, and tables are ordered by their header.
     *
     * @param cells the name of the setting or metric, followed by the other columns
     */
    void add(String module, List<String> header, String... cells) {
        String section = module.endsWith("-service") || module.equals("node-agent") ? module : "Common";
        rowsBySectionAndHeader
                .computeIfAbsent(section, _ -> new TreeMap<>())
                .computeIfAbsent(row(header) + "|---".repeat(header.size()) + "|\n", _ -> new TreeMap<>())
                .merge(
                        cells[0].replace("`", ""),
                        row(List.of(cells)),
                        (first, next) -> first.contains(next) ? first : first + next);
    }

    static String code(String text) {
        return "`" + text + "`";
    }

    static String code(List<String> items) {
        return items.stream().map(ReferencePage::code).collect(Collectors.joining(", "));
    }

    private static String row(List<String> cells) {
        return cells.stream().map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    /** Compares the page with the rows, after rewriting it if {@code -Dholdfast.docs.write=true} is set. */
    void assertUpToDate() throws IOException {
        String current = Files.readString(file);
        assertThat(current).contains(MARKER);
        StringBuilder page = new StringBuilder(current.substring(0, current.indexOf(MARKER)) + MARKER);
        rowsBySectionAndHeader.forEach((section, tables) -> {
            page.append("\n## ").append(section).append('\n');
            tables.forEach((header, rows) -> page.append('\n').append(header).append(String.join("", rows.values())));
        });
        if (Boolean.getBoolean("holdfast.docs.write")) {
            Files.writeString(file, page);
        }
        assertThat(file)
                .as("regenerate %s with: %s", file.getFileName(), COMMAND)
                .hasContent(page.toString());
    }
}
