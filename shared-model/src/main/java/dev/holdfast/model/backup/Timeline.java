package dev.holdfast.model.backup;

import dev.holdfast.model.postgres.Lsn;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A timeline, as described by its history file (PostgreSQL manual, "Timelines").
 *
 * @param lineage its ancestors and then the timeline itself, with the LSN at which each began. The LSNs decrease where
 *     a recovery stopped before the start of the timeline that it followed
 * @param restoredAt when a restore made it the cluster's timeline; empty if a promotion created it
 */
public record Timeline(int id, List<Start> lineage, Optional<Instant> restoredAt) {

    public Timeline {
        lineage = List.copyOf(lineage);
    }

    /** The LSN at which a timeline began. */
    public record Start(int timeline, Lsn at) {}

    /** Returns a timeline without known ancestors. */
    public static Timeline withoutHistory(int id) {
        return new Timeline(id, List.of(new Start(id, Lsn.ZERO)), Optional.empty());
    }

    /** Returns the timeline whose file recovery needs for a segment: the newest one that began in or before it. */
    int ownerOf(long segment, long segmentSize) {
        return lineage.reversed().stream()
                .filter(start -> start.at().value() / segmentSize <= segment)
                .findFirst()
                .orElse(lineage.getFirst())
                .timeline();
    }

    /** Returns whether the backup ended before this timeline's history left the backup's timeline. */
    boolean descendsFrom(Backup backup) {
        return lineage.stream().anyMatch(start -> start.timeline() == backup.timeline())
                && lineage.stream()
                        .filter(start -> start.timeline() > backup.timeline())
                        .noneMatch(start -> start.at().isBefore(backup.stopLsn()));
    }
}
