package dev.holdfast.agent.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.recovery.RetentionPlan;
import dev.holdfast.model.recovery.TablespaceUse;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class WalFilesTest {

    private static final long SIZE = 16 << 20;

    /** The next full backup starts in segment 5, before the standby notices the tablespace. */
    @Test
    void markOfPrimaryOverridesThatOfStandbyAfterRetention() {
        TablespaceUse onPrimary = use(2, 3);
        String ofStandby = WalFiles.tablespaceMark(use(2, 7), true, SIZE);

        List<String> kept = keptFrom(5, WalFiles.tablespaceMark(onPrimary, false, SIZE), ofStandby);

        assertThat(WalFiles.tablespaceUses(kept)).containsExactly(onPrimary);
        assertThat(keptFrom(8, ofStandby, "000000010000000000000003")).isEmpty();
    }

    private static TablespaceUse use(long fromSegment, long untilSegment) {
        return new TablespaceUse(1, new Lsn(fromSegment * SIZE + 40), Instant.EPOCH, new Lsn(untilSegment * SIZE + 40));
    }

    private static List<String> keptFrom(long segment, String... files) {
        RetentionPlan plan = new RetentionPlan(
                Optional.empty(), List.of(), List.of(new RetentionPlan.WalSpan(1, segment, Long.MAX_VALUE)));
        return Stream.of(files)
                .filter(file -> !WalFiles.isExpired(file, plan, SIZE))
                .toList();
    }
}
