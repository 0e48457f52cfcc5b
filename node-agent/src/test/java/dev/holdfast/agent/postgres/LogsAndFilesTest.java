package dev.holdfast.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.postgres.Divergence.Finding;
import dev.holdfast.agent.postgres.Divergence.Local;
import dev.holdfast.agent.postgres.Divergence.Upstream;
import dev.holdfast.model.replication.Lsn;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.ServerParameters;
import dev.holdfast.model.replication.SlotName;
import dev.holdfast.model.replication.Synchronous;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.NodeId;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogsAndFilesTest {

    private static final String HISTORY = """
            1\t0/3000100\tno recovery target specified

            2\t0/5000000\tno recovery target specified
            """;

    private static final long SEGMENT = 16 << 20;

    @TempDir
    private Path folder;

    @Test
    void readsWhereATimelineComesFrom() throws PostgresException {
        TimelineHistory history = TimelineHistory.parse(3, HISTORY);

        assertThat(history.leftAt(1)).contains(Lsn.parse("0/3000100"));
        assertThat(history.forkedAt()).contains(Lsn.parse("0/5000000"));
        assertThat(history.leftAt(7)).isEmpty();
        assertThat(TimelineHistory.fileName(0x1A)).isEqualTo("0000001A.history");
    }

    @Test
    void historiesShareWhatBothHadBeforeTheEarlierOfThemLeft() throws PostgresException {
        TimelineHistory third = TimelineHistory.parse(3, HISTORY); // Left 1 at 0/3000100.
        TimelineHistory first = new TimelineHistory(1, List.of());
        TimelineHistory sooner = TimelineHistory.parse(4, "1\t0/2000000\tno recovery target specified\n");
        TimelineHistory later = TimelineHistory.parse(5, "1\t0/4000000\tno recovery target specified\n");

        assertThat(first.sharedWith(third)).contains(Lsn.parse("0/3000100"));
        assertThat(third.sharedWith(first)).contains(Lsn.parse("0/3000100"));
        assertThat(sooner.sharedWith(third)).contains(Lsn.parse("0/2000000"));
        assertThat(later.sharedWith(third)).contains(Lsn.parse("0/3000100"));
        assertThat(third.sharedWith(third)).isEmpty();
        assertThat(new TimelineHistory(7, List.of()).sharedWith(third)).isEmpty();
    }

    @Test
    void aLogThatEndsBeforeTheForkIsInLine() throws PostgresException {
        assertThat(compare(1, "0/3000100", false)).isEqualTo(Finding.IN_LINE);
        assertThat(compare(1, "0/3000101", false)).isEqualTo(Finding.DIVERGED);
        assertThat(compare(3, "0/6000000", false)).isEqualTo(Finding.IN_LINE);
        assertThat(compare(3, "0/6000001", false)).isEqualTo(Finding.DIVERGED);
        assertThat(compare(4, "0/1", false)).isEqualTo(Finding.DIVERGED);
    }

    @Test
    void aLastRecordThatBeginsAtTheForkIsBeyondIt() throws PostgresException {
        assertThat(compare(1, "0/3000100", true)).isEqualTo(Finding.DIVERGED);
        assertThat(compare(1, "0/30000FF", true)).isEqualTo(Finding.IN_LINE);
    }

    @Test
    void clientRecordsNeitherOpenAClosedServerNorCloseAnOpenOne() {
        List<String> clients = List.of("host shop app all scram-sha-256", "host all all all reject");

        String closed = HbaBlock.applied("", "holdfast", false, List.of("samenet"), clients, true);
        String open = HbaBlock.applied(closed, "holdfast", false, List.of("samenet"), clients, false);

        assertThat(closed).containsSubsequence("host all all all reject\n", "host shop app");
        assertThat(open).containsOnlyOnce("host shop app");
        assertThat(HbaBlock.isClosed(open)).isFalse();
    }

    @Test
    void itsEntriesForClientsLeaveTheUsersAlone() {
        String users = "# mine\nlocal all all peer\nhost all all 10.0.0.0/8 scram-sha-256\n";

        String closed = HbaBlock.applied(users, "holdfast", false, List.of("samenet"), List.of(), true);
        String open = HbaBlock.applied(closed, "holdfast", false, List.of("samenet"), List.of(), false);

        assertThat(HbaBlock.isClosed(closed)).isTrue();
        assertThat(HbaBlock.isClosed(open)).isFalse();
        assertThat(open).endsWith(users).containsOnlyOnce("# BEGIN holdfast");
        assertThat(HbaBlock.isClosed("host all all all reject\n")).isFalse();
        assertThat(open.lines().filter(line -> !closed.contains(line))).isEmpty();
    }

    @Test
    void standbysThatAreAwayKeepATenthOfTheDiskAtMost(@TempDir Path data) throws PostgresException {
        assertThat(SlotLog.limit(100L << 30)).isEqualTo("8GB");
        assertThat(SlotLog.limit(3L << 30)).isEqualTo("1GB");
        assertThat(SlotLog.limit(data.resolve("not/there/yet"))).endsWith("GB");
    }

    @Test
    void itsSettingsAreQuoted() {
        OwnedSettings settings = new OwnedSettings(
                "*",
                Map.of("unix_socket_directories", ""),
                Optional.of(new OwnedSettings.Receiving(
                        new Endpoint("db-1", 5432),
                        new NodeId("db-2"),
                        "holdfast",
                        "it's: \\ secret",
                        ReplicationTls.DEFAULT)),
                Optional.of(OwnedSettings.names(new Synchronous(1, Set.of(new NodeId("db-3"), new NodeId("db-1"))))));

        assertThat(settings.render())
                .contains("passfile=''pgsql_tmp.holdfast.pgpass''")
                .doesNotContain("secret")
                .contains("synchronous_standby_names = 'ANY 1 (\"db-1\", \"db-3\")'")
                .contains("primary_slot_name = 'holdfast_db_2'")
                .contains("restart_after_crash = 'off'");
        assertThat(settings.receiving().orElseThrow().passwords()).isEqualTo("*:*:*:holdfast:it's\\: \\\\ secret\n");
        assertThat(settings.toString()).doesNotContain("secret");
    }

    @Test
    void aChangeOfSynchronousSettingsGivesNoStandbyTheFirstPlaceOnItsWay() {
        Synchronous synchronous = new Synchronous(2, Set.of(new NodeId("db-3"), new NodeId("db-1")));

        assertThat(OwnedSettings.namesInOrder(synchronous))
                .isEqualTo("FIRST 2 (\"holdfast nobody\", \"db-1\", \"db-3\")");
        assertThat(OwnedSettings.names(new Synchronous(0, Set.of(new NodeId("db-1")))))
                .isEmpty();
    }

    @Test
    void theTimelineOfAPositionIsTheNewestThatWasReceivedThere() throws Exception {
        Path wal = Files.createDirectory(folder.resolve("pg_wal"));
        for (String segment :
                List.of("000000010000000000000003", "000000020000000000000003", "000000010000000000000004")) {
            Files.createFile(wal.resolve(segment));
        }
        LogDirectory log = new LogDirectory(folder);

        assertThat(log.timelineAt(Lsn.parse("0/3000100"), SEGMENT)).contains(2L);
        assertThat(log.timelineAt(Lsn.parse("0/4000000"), SEGMENT)).contains(2L);
        assertThat(log.timelineAt(Lsn.parse("0/4000001"), SEGMENT)).contains(1L);
        assertThat(log.timelineAt(Lsn.parse("0/6000000"), SEGMENT)).isEmpty();
        assertThat(log.forkedAt(1)).contains(Lsn.ZERO);
        assertThat(log.forkedAt(2)).isEmpty();
    }

    @Test
    void aTailOfWhichTheBeginningIsGoneIsNotTakenForNone() throws Exception {
        ByteBuffer header = ByteBuffer.allocate(8192).order(ByteOrder.nativeOrder());
        header.putInt(32, (int) SEGMENT).putInt(36, header.capacity());
        Path wal = Files.createDirectory(folder.resolve("pg_wal"));
        Files.write(wal.resolve("000000010000000000000004"), header.array());
        LogDirectory log = new LogDirectory(folder);

        assertThat(log.tail(Lsn.parse("0/5000000")).bytes()).isZero();
        assertThatThrownBy(() -> log.tail(Lsn.parse("0/3000100")))
                .isInstanceOf(PostgresException.class)
                .hasMessageContaining("0/3000100 has been removed");
    }

    @Test
    void aRecordGoesOnBehindTheHeaderOfTheNextPage() {
        assertThat(LogDirectory.end(0x3000028, 114, 8192, SEGMENT)).isEqualTo(Lsn.parse("0/30000A0"));
        assertThat(LogDirectory.end(0x3001F88, 120, 8192, SEGMENT)).isEqualTo(Lsn.parse("0/3002000"));
        assertThat(LogDirectory.end(0x3001F90, 120, 8192, SEGMENT)).isEqualTo(Lsn.parse("0/3002020"));
        assertThat(LogDirectory.end(0x3FFFF90, 120, 8192, SEGMENT)).isEqualTo(Lsn.parse("0/4000030"));
    }

    @Test
    void theMarkOfACloneIsItsOwnNodes() throws PostgresException {
        DataDirectory data = new DataDirectory(folder, folder);
        NodeId node = new NodeId("db-2");

        data.markCloned(node, Optional.of(new OrderNumber(7, 12)));
        assertThat(data.clonedBy(node)).contains(new OrderNumber(7, 12));
        assertThat(data.clonedBy(new NodeId("db-3"))).isEmpty();
        data.markCloned(node, Optional.empty());
        assertThat(data.clonedBy(node)).isEmpty();
    }

    @Test
    void slotsOfLongNamesStayApart() {
        String stem = "a".repeat(60);

        assertThat(SlotName.of(new NodeId(stem + "-1"))).hasSizeLessThanOrEqualTo(63);
        assertThat(SlotName.of(new NodeId(stem + "-1"))).isNotEqualTo(SlotName.of(new NodeId(stem + "-2")));
    }

    @Test
    void keepsOldDataAndPutsThemBackAfterACrashBetweenTheTwoSteps() throws Exception {
        Replacement replacement = new Replacement(folder.resolve("data"));
        Files.createDirectory(folder.resolve("data"));
        Files.writeString(folder.resolve("data/PG_VERSION"), "old");
        Files.createDirectory(replacement.draft());
        Files.writeString(replacement.draft().resolve("PG_VERSION"), "new");

        Path kept = replacement
                .putDraftInPlace(Instant.parse("2026-01-01T12:00:00Z"))
                .orElseThrow();
        assertThat(folder.resolve("data/PG_VERSION")).hasContent("new");
        assertThat(kept.resolve("PG_VERSION")).hasContent("old");

        Files.move(folder.resolve("data"), replacement.draft());
        replacement.recover();
        assertThat(folder.resolve("data/PG_VERSION")).hasContent("old");

        replacement.putDraftInPlace(Instant.parse("2026-01-01T13:00:00Z"));
        assertThat(replacement.due(Duration.ofHours(1), 1, Instant.parse("2026-01-01T14:00:00Z")))
                .isEmpty();
        assertThat(replacement.due(Duration.ofHours(1), 1, Instant.parse("2026-01-01T14:00:01Z")))
                .isEqualTo(replacement.kept());
    }

    @Test
    void ofOldDataOnlyTheNewestFewAreKeptWhateverTheClockSays() throws Exception {
        Replacement replacement = new Replacement(folder.resolve("data"));
        for (String copy : List.of("first", "second", "third", "fourth")) {
            Files.createDirectory(replacement.draft());
            Files.writeString(replacement.draft().resolve("PG_VERSION"), copy);
            replacement.putDraftInPlace(Instant.parse("2026-01-01T12:00:00Z").minusSeconds(copy.length()));
        }

        List<Path> due = replacement.due(Duration.ofDays(1), 2, Instant.parse("2026-01-01T12:00:00Z"));
        assertThat(due)
                .singleElement()
                .satisfies(path -> assertThat(path.resolve("PG_VERSION")).hasContent("first"));
        replacement.delete(due.getFirst());

        assertThat(replacement.kept())
                .hasSize(2)
                .last()
                .satisfies(path -> assertThat(path.resolve("PG_VERSION")).hasContent("third"));
        try (Stream<Path> all = Files.list(folder)) {
            assertThat(all).hasSize(3);
        }
    }

    @Test
    void aCopyForWhichThereIsNoRoomIsNotBegun() throws Exception {
        Replacement replacement = new Replacement(folder.resolve("data"));
        Path kept = Files.createDirectory(folder.resolve("data.replaced-20260101T120000.000Z"));

        replacement.requireRoom(1);
        assertThatThrownBy(() -> replacement.requireRoom(Long.MAX_VALUE))
                .isInstanceOf(PostgresException.class)
                .hasMessageContaining("MB are free in " + folder)
                .hasMessageContaining(kept.toString());
    }

    private static Finding compare(long timeline, String end, boolean recordStart) throws PostgresException {
        return Divergence.compare(
                new Local(timeline, Lsn.parse(end), recordStart),
                new Upstream(TimelineHistory.parse(3, HISTORY), Lsn.parse("0/6000000")));
    }

    @Test
    void noDeclarationMaySetWhatTheAgentItselfWrites() {
        OwnedSettings settings = new OwnedSettings("*", Map.of(), Optional.empty(), Optional.of(""));

        Set<String> mayBeDeclared = Set.of("wal_keep_size", "recovery_init_sync_method");
        assertThat(settings.render()
                        .lines()
                        .filter(line -> line.contains(" = "))
                        .map(line -> line.substring(0, line.indexOf(" = "))))
                .allSatisfy(
                        name -> assertThat(ServerParameters.refusal(name, "x").isPresent())
                                .as(name)
                                .isNotEqualTo(mayBeDeclared.contains(name)));
    }
}
