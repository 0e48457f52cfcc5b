package dev.holdfast.model.postgres;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A timeline, as described by its history file (PostgreSQL manual, "Timelines").
 *
 * @param lineage its ancestors and then the timeline itself, with the LSN at which each began. The LSNs decrease where
 *     a recovery stopped before the start of the timeline that it followed
 * @param restores the restores by Holdfast that created it or one of its ancestors, oldest first
 */
public record Timeline(int id, List<Start> lineage, List<Restore> restores) {

    public Timeline {
        lineage = List.copyOf(lineage);
        restores = List.copyOf(restores);
    }

    /** The LSN at which a timeline began. */
    public record Start(int timeline, Lsn at) {}

    /**
     * A restore by Holdfast.
     *
     * @param timeline the timeline that it created
     * @param at when that became the cluster's timeline
     * @param replaced the timeline that the cluster was on until then; empty if it was not recorded
     */
    public record Restore(int timeline, Instant at, Optional<Integer> replaced) {}

    /** Returns a timeline without known ancestors. */
    public static Timeline withoutHistory(int id) {
        return new Timeline(id, List.of(new Start(id, Lsn.ZERO)), List.of());
    }

    /** Returns when a restore made it the cluster's timeline; empty if a promotion created it. */
    public Optional<Instant> restoredAt() {
        return restores.stream()
                .filter(restore -> restore.timeline() == id)
                .map(Restore::at)
                .findFirst();
    }

    /** Returns whether it has a known ancestor. */
    public boolean hasHistory() {
        return lineage.size() > 1;
    }

    /** Returns where it began. */
    public Start start() {
        return lineage.getLast();
    }

    /** Returns the LSN at which this history left the other timeline, or empty if that is not an ancestor. */
    public Optional<Lsn> forkFrom(int other) {
        return lineage.stream().anyMatch(start -> start.timeline() == other)
                ? lineage.stream()
                        .filter(start -> start.timeline() > other)
                        .map(Start::at)
                        .min(Lsn::compareTo)
                : Optional.empty();
    }

    /** Returns a timeline of the lineage. */
    public Timeline ancestor(int other) {
        return new Timeline(
                other,
                lineage.stream().filter(start -> start.timeline() <= other).toList(),
                restores.stream().filter(restore -> restore.timeline() <= other).toList());
    }

    /** Returns the timeline that continues this one from {@code start}. */
    public Timeline child(Start start) {
        return new Timeline(
                start.timeline(),
                Stream.concat(lineage.stream(), Stream.of(start)).toList(),
                restores);
    }

    /** Returns the timeline whose file recovery needs for a segment: the newest one that began in or before it. */
    public int ownerOf(long segment, long segmentSize) {
        return lineage.reversed().stream()
                .filter(start -> start.at().value() / segmentSize <= segment)
                .findFirst()
                .orElse(lineage.getFirst())
                .timeline();
    }

    /** Returns whether this history includes the other timeline up to the LSN. */
    public boolean includes(int other, Lsn until) {
        return lineage.stream().anyMatch(start -> start.timeline() == other)
                && lineage.stream()
                        .filter(start -> start.timeline() > other)
                        .noneMatch(start -> start.at().isBefore(until));
    }

    /** Returns the file name of a segment, such as {@code 000000010000000A000000FE}. */
    public static String segmentName(long timeline, long segment, long segmentSize) {
        long perHighWord = (1L << 32) / segmentSize;
        return String.format(Locale.ROOT, "%08X%08X%08X", timeline, segment / perHighWord, segment % perHighWord);
    }
}
