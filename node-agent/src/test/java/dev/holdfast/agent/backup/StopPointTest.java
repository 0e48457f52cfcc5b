package dev.holdfast.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.wal.SegmentScan;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.backup.Backup;
import dev.holdfast.model.backup.RecoveryPlan;
import dev.holdfast.model.backup.Timeline;
import dev.holdfast.model.postgres.Lsn;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An archive is a string with one character per segment: a commit at that second, none (-), or damage (x). */
class StopPointTest {

    private static final long SIZE = 1 << 20;

    private static final Backup BACKUP = HoldfastJson.jsonMapper().readValue("""
            {"label": "A", "type": "FULL", "startedAt": "1970-01-01T00:00:00Z", "completedAt": "1970-01-01T00:00:00Z",
             "timeline": 1, "startLsn": "0/28", "stopLsn": "0/100", "databaseBytes": 1, "repositoryBytes": 1,
             "dependsOn": []}""", Backup.class);

    @ParameterizedTest
    @CsvSource({
        "13579, 4, 3",
        "13579, 9, 9",
        "1------9, 5, 1",
        "1-3--5---7--, 6, 5",
        "13x79, 2, 1",
        "1x579, 8, 7",
        "13x, 3, 3"
    })
    void findsLastCommitUpToTime(String archive, int time, int expected) throws Exception {
        assertThat(find(archive, time).map(SegmentScan.Commit::time)).contains(Instant.ofEpochSecond(expected));
    }

    @Test
    void findsNoneIfFirstCommitAfterBackupIsLater() throws Exception {
        assertThat(find("--5", 2)).isEmpty();
    }

    @Test
    void failsUnlessWalProvesThatNoCommitIsMissing() {
        assertThatThrownBy(() -> find("13--", 4)).hasMessageContaining("no commit after");
        assertThatThrownBy(() -> find("13x79", 5)).hasMessageContaining("damaged");
    }

    private static Optional<SegmentScan.Commit> find(String archive, int second) throws Exception {
        Instant time = Instant.ofEpochSecond(second);
        RecoveryPlan plan = new RecoveryPlan(
                BACKUP, Timeline.withoutHistory(1), SIZE, 0, archive.length() - 1, Optional.empty(), Optional.empty());
        return StopPoint.find(plan, time, segment -> {
            char content = archive.charAt(Math.toIntExact(segment));
            if (content == 'x') {
                throw new PostgresException("damaged");
            }
            Lsn lsn = new Lsn(segment * SIZE + 1000);
            Optional<SegmentScan.Commit> commit = Optional.of(content)
                    .filter(Character::isDigit)
                    .map(digit -> new SegmentScan.Commit(lsn, lsn, Instant.ofEpochSecond(digit - '0')));
            return new SegmentScan(
                    commit.filter(found -> !found.time().isAfter(time)),
                    commit.filter(found -> found.time().isAfter(time)),
                    lsn,
                    SegmentScan.Ending.COMPLETE);
        });
    }
}
