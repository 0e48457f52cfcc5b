package dev.holdfast.agent.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.postgres.Timeline;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.UnusableSegment;
import dev.holdfast.model.recovery.WalRange;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class PgBackRestArchiveTest {

    private static final long SIZE = BackupCatalog.DEFAULT_SEGMENT_SIZE;

    /** Each file is dated with its segment number. */
    private static PgBackRestArchive add(PgBackRestArchive archive, String suffix, long... segments) {
        for (long segment : segments) {
            archive.add("\"0000000100000000/%s%s\":{\"type\":\"file\",\"size\":900,\"time\":%d"
                    .formatted(Timeline.segmentName(1, segment, SIZE), suffix, segment));
        }
        return archive;
    }

    private static PgBackRestArchive addSegments(PgBackRestArchive archive, long... segments) {
        return add(archive, "-" + "a".repeat(40) + ".zst", segments);
    }

    @Test
    void repeatedListingFillsGapAndIgnoresLaterOnes() {
        PgBackRestArchive first = addSegments(new PgBackRestArchive(SIZE), 1, 3, 4);
        assertThat(first.lastOvertakenAt(List.of())).contains(Instant.ofEpochSecond(3));

        PgBackRestArchive second = addSegments(first.repeat(), 1, 2, 3, 4, 6);

        assertThat(second.lastOvertakenAt(List.of())).isEmpty();
        assertThat(second.ranges()).containsExactly(new WalRange(1, 1, 4, Instant.ofEpochSecond(4)));
    }

    @Test
    void segmentThatIsTooSmallForItsFormatIsDamaged() {
        PgBackRestArchive archive = addSegments(new PgBackRestArchive(SIZE), 1);
        add(archive, "-" + "a".repeat(40) + ".gz", 2);
        add(archive, "-" + "a".repeat(40) + ".bz2", 3);
        add(archive, "-" + "a".repeat(40), 4);

        assertThat(archive.damaged()).containsExactly(UnusableSegment.damaged(1, 2), UnusableSegment.damaged(1, 4));
    }

    @Test
    void markIsNoSegment() {
        PgBackRestArchive archive = add(new PgBackRestArchive(SIZE), ".damaged", 2);

        assertThat(archive.damaged()).containsExactly(UnusableSegment.damaged(1, 2));
        assertThat(archive.ranges()).isEmpty();
    }
}
