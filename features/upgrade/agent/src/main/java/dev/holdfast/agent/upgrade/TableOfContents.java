package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.UpgradeNames;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The entries of a schema dump, divided into those that are restored before the rows and those that follow them.
 *
 * <p>Indexes and constraints follow the rows, because an index can depend on the rows from which it is built, and old
 * rows can violate a {@code NOT VALID} constraint. Foreign keys, and the keys that they or views need, come first. The
 * copy does not check foreign keys, whereas adding them later would, and would fail if the source has orphaned rows or
 * truncates a table during the copy.
 */
record TableOfContents(List<Entry> entries) {

    /** @param description the type, schema, name and owner of the object, which are the same in every dump */
    record Entry(String id, String description, List<String> dependencies) {}

    /** The label of the optional second line is not translated. */
    private static final Pattern ENTRY = Pattern.compile(
            "^(\\d+); \\d+ \\d+ (.*)(?:\n;\tdepends on: (.*))?", Pattern.MULTILINE | Pattern.UNIX_LINES);

    private static final String COMMENT = "COMMENT ";
    private static final List<String> DEFERRED_TYPES = List.of("INDEX ", "CONSTRAINT ", "CHECK CONSTRAINT ", COMMENT);

    /** Parses the output of {@code pg_restore --list --verbose}. */
    static TableOfContents parse(String listing) {
        List<Entry> entries = new ArrayList<>();
        for (Matcher entry = ENTRY.matcher(listing); entry.find(); ) {
            String dependencies = entry.group(3);
            entries.add(new Entry(
                    entry.group(1),
                    entry.group(2),
                    dependencies == null ? List.of() : List.of(dependencies.split(" ", -1))));
        }
        return new TableOfContents(entries);
    }

    List<Entry> beforeRows() {
        Map<String, List<String>> dependencies =
                entries.stream().collect(Collectors.toMap(Entry::id, Entry::dependencies));
        Deque<String> pending = entries.stream()
                .filter(entry -> !isDeferrable(entry))
                .map(Entry::id)
                .collect(Collectors.toCollection(ArrayDeque::new));
        Set<String> needed = new HashSet<>();
        while (!pending.isEmpty()) {
            String id = pending.remove();
            if (needed.add(id)) {
                pending.addAll(dependencies.getOrDefault(id, List.of()));
            }
        }
        return entries.stream().filter(entry -> needed.contains(entry.id())).toList();
    }

    /** Returns the other entries, except those that the target has already. Its comments may have another text. */
    List<Entry> afterRows(TableOfContents target) {
        Set<Entry> early = Set.copyOf(beforeRows());
        Set<String> existing = target.entries.stream()
                .map(Entry::description)
                .filter(description -> !description.startsWith(COMMENT))
                .collect(Collectors.toSet());
        return entries.stream()
                .filter(entry -> !early.contains(entry) && !existing.contains(entry.description()))
                .toList();
    }

    /** The upgrade needs the keys of its own tables at once. */
    private static boolean isDeferrable(Entry entry) {
        return DEFERRED_TYPES.stream().anyMatch(entry.description()::startsWith)
                && !entry.description().contains(" " + UpgradeNames.NAME + " ");
    }
}
