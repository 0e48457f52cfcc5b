package dev.holdfast.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.wal.SegmentScan;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.backup.ClockSkewPeriod;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.Timeline;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.RecoveryPlan;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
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

    private final Set<Long> readSegments = new HashSet<>();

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

    @ParameterizedTest
    @CsvSource({
        // Ahead for a while, before or at the target.
        "19345, 4, 1 9 4",
        "1945, 2, 1 9",
        // Behind after the target.
        "5619, 7, 6 1",
        // The clock was corrected too far away for the nearby segments to show it.
        "19999999999999999999999999999999999999999999999999999999999999999999999999934445, 4, 1 9 4"
    })
    void refusesIfTimestampsGoBackwardAroundTime(String archive, int time, String choices) {
        assertThatThrownBy(() -> find(archive, time))
                .isInstanceOfSatisfying(
                        AmbiguousTimeException.class,
                        refusal -> assertThat(choicesOf(refusal)).isEqualTo(choices));
    }

    @ParameterizedTest
    @CsvSource({"12958, 1, 1", "15168, 7, 6"})
    void ignoresBackwardStepsThatCannotChangeResult(String archive, int time, int expected) throws Exception {
        assertThat(find(archive, time).map(SegmentScan.Commit::time)).contains(Instant.ofEpochSecond(expected));
    }

    @Test
    void refusesKnownSkewOnlyIfItChangesResult() throws Exception {
        ClockSkewPeriod skew =
                new ClockSkewPeriod(new NodeId("db-1"), Instant.EPOCH, Optional.empty(), Duration.ofSeconds(2));

        assertThat(find("19", 3, skew)).isPresent();
        assertThatThrownBy(() -> find("149", 3, skew))
                .isInstanceOfSatisfying(
                        AmbiguousTimeException.class,
                        refusal -> assertThat(choicesOf(refusal)).isEqualTo("1 4"));
    }

    /** The target is outside the period, and no timestamp goes backward by more than the tolerance. */
    @ParameterizedTest
    @CsvSource({
        // Ahead from second 2 to 3: the commit dated 6 can be from second 3.
        "1-659, 5, 2, 3, 3, 1 5",
        "169, 5, 2, 3, 3, 1 6",
        "179, 4, 2, 3, 5, 1 7",
        // Behind from second 7 to 8: the commit dated 4 can be from second 7.
        "149, 5, 7, 8, -3, 1 4"
    })
    void refusesIfKnownSkewCanHaveDatedCommitOnOtherSide(
            String archive, int time, int from, int until, int offset, String choices) {
        ClockSkewPeriod skew = skew(from, until, offset);

        assertThat(skew.affects(Instant.ofEpochSecond(time))).isTrue();
        assertThatThrownBy(() -> find(archive, time, skew))
                .isInstanceOfSatisfying(
                        AmbiguousTimeException.class,
                        refusal -> assertThat(choicesOf(refusal)).isEqualTo(choices));
    }

    @Test
    void refusesIfKnownSkewCanHaveDatedBackupTooEarly() {
        assertThatThrownBy(() -> find("--9", 2, skew(5, 7, -5))).hasMessageContaining("earlier target.backup");
    }

    @Test
    void ignoresSkewThatEndedBeforeBackup() throws Exception {
        assertThat(find("159", 4, skew(-3, -2, 7))).isPresent();
    }

    private static ClockSkewPeriod skew(int from, int until, int offset) {
        return new ClockSkewPeriod(
                new NodeId("db-1"),
                Instant.ofEpochSecond(from),
                Optional.of(Instant.ofEpochSecond(until)),
                Duration.ofSeconds(offset));
    }

    @Test
    void readsEverySegmentOnlyWhereKnownSkewMatters() throws Exception {
        ClockSkewPeriod skew =
                new ClockSkewPeriod(new NodeId("db-1"), Instant.EPOCH, Optional.empty(), Duration.ofSeconds(1));
        String later = "9".repeat(1000);

        assertThat(find("15" + later, 3, skew)).isPresent();
        assertThat(readSegments).hasSizeLessThan(50);

        String withOutlier = "1" + "5".repeat(40) + "2" + "5".repeat(40) + later;
        assertThat(find(withOutlier, 3)).as("samples miss the outlier").isPresent();
        assertThatThrownBy(() -> find(withOutlier, 3, skew)).isInstanceOf(AmbiguousTimeException.class);
    }

    private static String choicesOf(AmbiguousTimeException refusal) {
        return Pattern.compile("the commit dated 1970-01-01T00:00:0(\\d)")
                .matcher(String.valueOf(refusal.getMessage()))
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.joining(" "));
    }

    private Optional<SegmentScan.Commit> find(String archive, int second, ClockSkewPeriod... skews) throws Exception {
        RecoveryPlan plan = new RecoveryPlan(
                BACKUP, Timeline.withoutHistory(1), SIZE, 0, archive.length() - 1, Optional.empty(), Optional.empty());
        return StopPoint.find(
                plan, Instant.ofEpochSecond(second), Instant.ofEpochSecond(9), List.of(skews), new StopPoint.Scanner() {
                    @Override
                    public SegmentScan scan(long segment, Instant limit) throws PostgresException {
                        Optional<SegmentScan.Commit> commit =
                                readCommits(segment).stream().findFirst();
                        return new SegmentScan(
                                commit.filter(found -> !found.time().isAfter(limit)),
                                commit.filter(found -> found.time().isAfter(limit)),
                                new Lsn((segment + 1) * SIZE),
                                SegmentScan.Ending.COMPLETE);
                    }

                    @Override
                    public List<SegmentScan.Commit> readCommits(long segment) throws PostgresException {
                        readSegments.add(segment);
                        char content = archive.charAt(Math.toIntExact(segment));
                        if (content == 'x') {
                            throw new PostgresException("damaged");
                        }
                        Lsn lsn = new Lsn(segment * SIZE + 1000);
                        return content == '-'
                                ? List.of()
                                : List.of(new SegmentScan.Commit(lsn, lsn, Instant.ofEpochSecond(content - '0')));
                    }
                });
    }
}
