package dev.holdfast.model.recovery;

import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.Timeline;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Builds catalogs in which segment N is archived at minute N. */
final class Catalogs {

    static final long SIZE = BackupCatalog.DEFAULT_SEGMENT_SIZE;

    private Catalogs() {}

    static Instant minute(long minute) {
        return Instant.parse("2026-01-01T00:00:00Z").plusSeconds(60 * minute);
    }

    static Lsn within(long segment) {
        return new Lsn(segment * SIZE + 4096);
    }

    /** Returns a full backup that starts and ends within one segment. */
    static Backup backup(String label, int timeline, long segment) {
        return new Backup(
                label,
                BackupType.FULL,
                minute(segment).minusSeconds(30),
                minute(segment).minusSeconds(10),
                timeline,
                new Lsn(segment * SIZE + 40),
                new Lsn(segment * SIZE + 400),
                1000,
                100,
                List.of(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                BackupIntegrity.CLEAN,
                Optional.empty());
    }

    static WalRange wal(int timeline, long first, long last) {
        return new WalRange(timeline, first, last, minute(last));
    }

    /** Returns the timeline that follows timeline 1 after a fork in each of the segments. */
    static Timeline timeline(Optional<Instant> restoredAt, long... forks) {
        List<Timeline.Start> lineage = new ArrayList<>(List.of(new Timeline.Start(1, Lsn.ZERO)));
        for (long fork : forks) {
            lineage.add(new Timeline.Start(lineage.size() + 1, within(fork)));
        }
        return new Timeline(
                lineage.size(),
                lineage,
                restoredAt.map(at -> new Timeline.Restore(lineage.size(), at, Optional.empty())).stream()
                        .toList());
    }

    static RecoveryPlanner planner(List<Backup> backups, List<WalRange> wal, Timeline... histories) {
        return new RecoveryPlanner(catalog(backups, wal, histories));
    }

    /** Plans for a cluster whose primary is on the last of the timelines. */
    static RecoveryPlanner planner(BackupCatalog catalog, Timeline primary) {
        return new RecoveryPlanner(
                catalog, Optional.of(new ClusterHistory(primary.lineage(), primary.id(), Optional.of("1"))));
    }

    /** Each range ends with a commit at the time of its upload. */
    static BackupCatalog catalog(List<Backup> backups, List<WalRange> wal, Timeline... histories) {
        return new BackupCatalog(Optional.of("1"), SIZE, backups, wal, List.of(histories))
                .withCommits(
                        wal.stream()
                                .map(range -> new ArchivedCommit(
                                        range.timeline(), within(range.lastSegment()), range.archivedAt()))
                                .toList(),
                        List.of());
    }
}
