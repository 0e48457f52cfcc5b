package dev.holdfast.agent.postgres.wal;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.Timeline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The ancestors of a timeline, oldest first, with their switch points. */
public record TimelineHistory(long timeline, List<Fork> forks) {

    /** An ancestor timeline, and the LSN at which the next timeline forked from it. */
    record Fork(long timeline, Lsn switchPoint) {}

    public TimelineHistory {
        forks = List.copyOf(forks);
    }

    private static final String RESTORE_PREFIX = "# Holdfast restored timeline ";
    private static final String REPLACEMENT_PREFIX = "# Holdfast timeline ";

    /** The first timeline, which has no history. */
    public static final long FIRST = 1;

    /** Returns the name of the history file in {@code pg_wal}. */
    public static String fileName(long timeline) {
        return String.format(Locale.ROOT, "%08X.history", timeline);
    }

    /**
     * Parses the content of the timeline's history file. Blank lines and comments are ignored.
     *
     * @throws PostgresException if another line does not start with a timeline ID and an LSN
     */
    public static TimelineHistory parse(long timeline, String content) throws PostgresException {
        List<Fork> forks = new ArrayList<>();
        for (String line : content.lines().map(String::strip).toList()) {
            if (!line.isEmpty() && !line.startsWith("#")) {
                String[] fields = line.split("\\s+", 3);
                try {
                    forks.add(new Fork(Long.parseLong(fields[0]), Lsn.parse(fields[1])));
                } catch (IllegalArgumentException | ArrayIndexOutOfBoundsException e) {
                    throw new PostgresException(
                            "Malformed line in the history of timeline " + timeline + ": " + line, e);
                }
            }
        }
        return new TimelineHistory(timeline, forks);
    }

    /** Returns the LSN at which this history forked from {@code other}, or empty if that is not an ancestor. */
    public Optional<Lsn> switchPoint(long other) {
        return effectiveForks().stream()
                .filter(fork -> fork.timeline() == other)
                .map(Fork::switchPoint)
                .findFirst();
    }

    /**
     * Returns the forks with switch points that never decrease. If a restore stops before its target timeline began,
     * PostgreSQL still records that timeline as the parent, so the history leaves an ancestor before the recorded point.
     */
    private List<Fork> effectiveForks() {
        List<Fork> effective = new ArrayList<>();
        for (Fork fork : forks.reversed()) {
            Lsn limit = effective.isEmpty()
                    ? fork.switchPoint()
                    : effective.getLast().switchPoint();
            effective.add(limit.isBefore(fork.switchPoint()) ? new Fork(fork.timeline(), limit) : fork);
        }
        return effective.reversed();
    }

    /** Returns whether this history is the other one, or records it unchanged as its beginning. */
    public boolean continues(TimelineHistory other) {
        return Collections.indexOfSubList(lineage(), other.lineage()) == 0;
    }

    /** Returns the LSN up to which both have the same WAL, or empty if the timelines are equal or unrelated. */
    public Optional<Lsn> commonEnd(TimelineHistory other) {
        if (timeline == other.timeline) {
            return Optional.empty();
        }
        Optional<Lsn> ancestorEnd = other.switchPoint(timeline);
        if (ancestorEnd.isPresent()) {
            return ancestorEnd;
        }
        for (Fork fork : effectiveForks().reversed()) {
            Optional<Lsn> otherEnd = other.timeline == fork.timeline()
                    ? Optional.of(fork.switchPoint())
                    : other.switchPoint(fork.timeline());
            if (otherEnd.isPresent()) {
                return otherEnd.filter(at -> at.isBefore(fork.switchPoint())).or(() -> Optional.of(fork.switchPoint()));
            }
        }
        return Optional.empty();
    }

    /** Returns whether either history records a later switch point for the LSN at which the two forked. */
    public boolean misstatesCommonEnd(TimelineHistory other) {
        return commonEnd(other)
                .filter(end -> misstates(end) || other.misstates(end))
                .isPresent();
    }

    /**
     * Returns whether a standby at this position can stream the rest of this history. A WAL sender serves an ancestor up to
     * the recorded switch point, and takes the segment of that point from the recorded successor (PostgreSQL 18.6).
     */
    public boolean canStreamFrom(Lsn position) {
        return misstatedSwitchPoints().noneMatch(position::isBefore);
    }

    private boolean misstates(Lsn switchPoint) {
        return misstatedSwitchPoints().anyMatch(switchPoint::equals);
    }

    /** Returns the effective switch points for which a later one is recorded. */
    private Stream<Lsn> misstatedSwitchPoints() {
        return effectiveForks().stream().filter(fork -> !forks.contains(fork)).map(Fork::switchPoint);
    }

    /**
     * Returns the timeline whose segment file holds the position. The first segment of a timeline starts with a copy of
     * its parent's WAL.
     */
    public long timelineOfSegment(long position, long segmentSize) {
        return effectiveForks().stream()
                .filter(fork -> fork.switchPoint().value() / segmentSize > position / segmentSize)
                .map(Fork::timeline)
                .findFirst()
                .orElse(timeline);
    }

    /**
     * Returns, for each ancestor that has WAL after the position, the name of its first segment that is not part of this
     * history. That segment contains the switch point, and may continue with other WAL.
     */
    public List<String> firstForeignSegments(Lsn from, long segmentSize) {
        return effectiveForks().stream()
                .filter(fork -> !fork.switchPoint().isBefore(from))
                .map(fork -> WalDirectory.segmentName(
                        fork.timeline(), fork.switchPoint().value(), segmentSize))
                .toList();
    }

    /** Returns the LSN at which this timeline forked from its parent, or empty for the first timeline. */
    public Optional<Lsn> forkLsn() {
        return forks.isEmpty() ? Optional.empty() : Optional.of(forks.getLast().switchPoint());
    }

    /** Returns the ancestors and then this timeline, each with the LSN at which it began. */
    public List<Timeline.Start> lineage() {
        List<Timeline.Start> starts = new ArrayList<>();
        Lsn start = Lsn.ZERO;
        for (Fork fork : forks) {
            starts.add(new Timeline.Start(Math.toIntExact(fork.timeline()), start));
            start = fork.switchPoint();
        }
        starts.add(new Timeline.Start(Math.toIntExact(timeline), start));
        return starts;
    }

    /** Returns the comment for a history file that records when a restore made this the cluster's timeline. */
    public static String restoreComment(long timeline, Instant at) {
        return RESTORE_PREFIX + timeline + " at " + at + "\n";
    }

    /** Returns the comment for a history file that records which timeline a restore replaces. */
    public static String replacementComment(long timeline, long replaced) {
        return REPLACEMENT_PREFIX + timeline + " replaces timeline " + replaced + "\n";
    }

    /** Returns the restores in the comments of a history file, which PostgreSQL copies to those of its descendants. */
    public static List<Timeline.Restore> restores(String content) {
        Map<String, Integer> replaced = new HashMap<>();
        comments(content, REPLACEMENT_PREFIX, " replaces timeline ")
                .forEach(fields -> replaced.put(fields[0], Integer.valueOf(fields[1])));
        return comments(content, RESTORE_PREFIX, " at ").stream()
                .map(fields -> new Timeline.Restore(
                        Integer.parseInt(fields[0]),
                        Instant.parse(fields[1]),
                        Optional.ofNullable(replaced.get(fields[0]))))
                .toList();
    }

    private static List<String[]> comments(String content, String prefix, String separator) {
        return content.lines()
                .filter(line -> line.startsWith(prefix) && line.contains(separator))
                .map(line -> line.substring(prefix.length()).split(separator, 2))
                .toList();
    }

    /** Returns the content of a history file for the timeline. */
    public static String format(Timeline timeline) {
        StringBuilder content = new StringBuilder();
        List<Timeline.Start> lineage = timeline.lineage();
        for (int index = 1; index < lineage.size(); index++) {
            content.append(lineage.get(index - 1).timeline() + "\t"
                    + lineage.get(index).at() + "\tunknown reason\n");
        }
        for (Timeline.Restore restore : timeline.restores()) {
            restore.replaced().ifPresent(replaced -> content.append(replacementComment(restore.timeline(), replaced)));
            content.append(restoreComment(restore.timeline(), restore.at()));
        }
        return content.toString();
    }
}
