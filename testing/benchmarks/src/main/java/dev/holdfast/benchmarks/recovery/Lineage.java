package dev.holdfast.benchmarks.recovery;

import dev.holdfast.benchmarks.recovery.RepositoryFiles.StoredBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * The timeline from which PostgreSQL reads each WAL segment when it recovers to a target timeline.
 *
 * @param timelines by the number of their first segment
 */
record Lineage(NavigableMap<Long, Integer> timelines) {

    private static final int SEGMENT_BITS = 24;

    /** Returns empty if the repository lacks the history file of the timeline. */
    static Optional<Lineage> read(RepositoryFiles repository, int timeline) throws IOException {
        for (Path file : repository.historyFiles()) {
            if (file.endsWith("%08X.history".formatted(timeline))) {
                return Optional.of(parse(timeline, Files.readString(file)));
            }
        }
        return timeline == 1 ? Optional.of(parse(1, "")) : Optional.empty();
    }

    /** Parses a history file, in which each line has an ancestor and the LSN at which it ended. */
    static Lineage parse(int timeline, String history) {
        NavigableMap<Long, Integer> timelines = new TreeMap<>();
        long start = 0;
        for (String line :
                history.lines().filter(text -> text.matches("\\d+\\t.*")).toList()) {
            String[] fields = line.split("[\\t/]", -1);
            timelines.put(start, Integer.valueOf(fields[0]));
            start = ((Long.parseLong(fields[1], 16) << Integer.SIZE) | Long.parseLong(fields[2], 16)) >>> SEGMENT_BITS;
        }
        timelines.put(start, timeline);
        return new Lineage(timelines);
    }

    /** Returns whether the backup belongs to this lineage, and is followed by every segment up to the given one. */
    boolean leadsTo(long lastSegment, StoredBackup backup, Set<String> archived) {
        List<String> needed = LongStream.rangeClosed(
                        RepositoryFiles.number(backup.wal().getFirst()), lastSegment)
                .mapToObj(number -> RepositoryFiles.segmentName(
                        timelines.headMap(number, true).lastEntry().getValue(), number))
                .toList();
        return needed.containsAll(backup.wal()) && archived.containsAll(needed);
    }
}
