package dev.holdfast.benchmarks.recovery;

import dev.holdfast.endtoend.SystemCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Reads the files of a stanza in an unencrypted pgBackRest repository directly. WAL segments have 16 MiB. */
record RepositoryFiles(Path root, String stanza) {

    static final String MANIFEST = "backup.manifest";

    private static final int SEGMENTS_PER_HIGH_WORD = 256;

    /**
     * A backup that has a manifest.
     *
     * @param prior the backup that it is based on; empty for a full backup
     * @param wal the names of the segments that make it consistent
     */
    record StoredBackup(String label, Optional<String> prior, List<String> wal, Instant completedAt) {}

    Path backupDirectory() {
        return root.resolve("backup").resolve(stanza);
    }

    /** Returns the backups, oldest first. */
    List<StoredBackup> backups() throws IOException {
        List<StoredBackup> backups = new ArrayList<>();
        for (Path manifest : find(backupDirectory(), Pattern.quote(MANIFEST))) {
            String text = Files.readString(manifest);
            String first = field(text, "backup-archive-start").orElseThrow();
            String last = field(text, "backup-archive-stop").orElseThrow();
            List<String> wal = LongStream.rangeClosed(number(first), number(last))
                    .mapToObj(segment -> segmentName(timeline(first), segment))
                    .toList();
            Instant completedAt = Instant.ofEpochSecond(
                    Long.parseLong(field(text, "backup-timestamp-stop").orElseThrow()));
            backups.add(new StoredBackup(
                    field(text, "backup-label").orElseThrow(), field(text, "backup-prior"), wal, completedAt));
        }
        return backups;
    }

    /** Returns the files that hold the data of a backup. */
    List<Path> dataFiles(String label) throws IOException {
        return find(backupDirectory().resolve(label), "(?!backup\\.manifest).*");
    }

    List<Path> segments() throws IOException {
        return find(root.resolve("archive").resolve(stanza), "\\p{XDigit}{24}-\\p{XDigit}{40}(\\.\\w+)?");
    }

    Set<String> segmentNames() throws IOException {
        return segments().stream().map(RepositoryFiles::segmentName).collect(Collectors.toSet());
    }

    /** Forbids or permits writes to the archive. PostgreSQL and pgBackRest do not have the privileges of root. */
    void setArchiveWritable(boolean writable) throws IOException {
        SystemCommand.run(
                "find",
                root.resolve("archive").toString(),
                "-ignore_readdir_race",
                "-type",
                "d",
                "-exec",
                "chmod",
                writable ? "u+w" : "a-w",
                "{}",
                "+");
    }

    List<Path> historyFiles() throws IOException {
        return find(root.resolve("archive").resolve(stanza), "\\p{XDigit}{8}\\.history");
    }

    /** Returns the name that PostgreSQL gave to an archived segment. */
    static String segmentName(Path file) {
        return file.getFileName().toString().substring(0, 24);
    }

    static String segmentName(int timeline, long number) {
        return "%08X%08X%08X".formatted(timeline, number / SEGMENTS_PER_HIGH_WORD, number % SEGMENTS_PER_HIGH_WORD);
    }

    static int timeline(String segmentName) {
        return Integer.parseInt(segmentName, 0, 8, 16);
    }

    /** Returns the number of a segment: its first LSN divided by the segment size. */
    static long number(String segmentName) {
        return Long.parseLong(segmentName, 8, 16, 16) * SEGMENTS_PER_HIGH_WORD
                + Long.parseLong(segmentName, 16, 24, 16);
    }

    private static Optional<String> field(String manifest, String name) {
        Matcher matcher = Pattern.compile("(?m)^" + name + "=\"?(.*?)\"?$").matcher(manifest);
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }

    /** Lists without reading attributes in advance, because the archiver renames files meanwhile. */
    private static List<Path> find(Path directory, String name) throws IOException {
        List<Path> found = new ArrayList<>();
        List<Path> entries;
        try (Stream<Path> listing = Files.list(directory)) {
            entries = listing.filter(entry -> !Files.isSymbolicLink(entry))
                    .sorted()
                    .toList();
        }
        for (Path entry : entries) {
            if (Files.isDirectory(entry)) {
                found.addAll(find(entry, name));
            } else if (entry.getFileName().toString().matches(name)) {
                found.add(entry);
            }
        }
        return found;
    }
}
