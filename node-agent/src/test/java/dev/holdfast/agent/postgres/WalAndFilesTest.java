package dev.holdfast.agent.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.agent.postgres.clone.DataDirectorySwap;
import dev.holdfast.agent.postgres.config.DataDirectory;
import dev.holdfast.agent.postgres.config.HbaBlock;
import dev.holdfast.agent.postgres.config.ManagedSettings;
import dev.holdfast.agent.postgres.wal.SlotWalLimit;
import dev.holdfast.agent.postgres.wal.TimelineHistory;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.agent.postgres.wal.WalDivergence;
import dev.holdfast.agent.postgres.wal.WalDivergence.Local;
import dev.holdfast.agent.postgres.wal.WalDivergence.Result;
import dev.holdfast.agent.postgres.wal.WalDivergence.Upstream;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.ServerParameters;
import dev.holdfast.model.postgres.SlotName;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.SyncQuorum;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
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

class WalAndFilesTest {

    private static final EngineSettings.Credentials PASSWORD_ONLY =
            new EngineSettings.Credentials("holdfast", "secret", ReplicationTls.DEFAULT);

    private static final String HISTORY = """
            1\t0/3000100\tno recovery target specified

            2\t0/5000000\tno recovery target specified
            """;

    private static final long SEGMENT_SIZE = 16 << 20;

    @TempDir
    private Path directory;

    @Test
    void parsesTimelineHistory() throws PostgresException {
        TimelineHistory history = TimelineHistory.parse(3, HISTORY);

        assertThat(history.switchPoint(1)).contains(Lsn.parse("0/3000100"));
        assertThat(history.forkLsn()).contains(Lsn.parse("0/5000000"));
        assertThat(history.switchPoint(7)).isEmpty();
        assertThat(TimelineHistory.fileName(0x1A)).isEqualTo("0000001A.history");
    }

    /** PostgreSQL records the target timeline as the parent even if recovery stopped before that timeline began. */
    @Test
    void leavesAnAncestorWhereTheEarliestLaterTimelineBegan() throws PostgresException {
        TimelineHistory history = TimelineHistory.parse(4, "1 0/5000000\n2 0/3000100\n3 0/7000000\n");

        assertThat(history.switchPoint(1)).contains(Lsn.parse("0/3000100"));
        assertThat(history.switchPoint(3)).contains(Lsn.parse("0/7000000"));
        assertThat(history.commonEnd(TimelineHistory.parse(1, ""))).contains(Lsn.parse("0/3000100"));
        assertThat(history.misstatesCommonEnd(TimelineHistory.parse(1, ""))).isTrue();
        assertThat(TimelineHistory.parse(1, "").misstatesCommonEnd(history)).isTrue();
        assertThat(history.misstatesCommonEnd(TimelineHistory.parse(3, "1 0/5000000\n2 0/3000100\n")))
                .isFalse();

        assertThat(history.continues(history)).isTrue();
        assertThat(history.continues(TimelineHistory.parse(2, "1 0/5000000\n"))).isTrue();
        assertThat(history.continues(TimelineHistory.parse(2, "1 0/5000008\n"))).isFalse();
        assertThat(TimelineHistory.parse(2, "1 0/5000000\n").continues(history)).isFalse();
        assertThat(history.canStreamFrom(Lsn.parse("0/30000FF"))).isFalse();
        assertThat(history.canStreamFrom(Lsn.parse("0/3000100"))).isTrue();
        assertThat(TimelineHistory.parse(3, "1 0/3000100\n2 0/3000100\n").canStreamFrom(Lsn.ZERO))
                .isTrue();

        long segmentSize = 0x1000000;
        assertThat(history.timelineOfSegment(0x2000000, segmentSize)).isEqualTo(1);
        assertThat(history.timelineOfSegment(0x4000000, segmentSize)).isEqualTo(3);
        assertThat(history.firstForeignSegments(Lsn.parse("0/2000000"), segmentSize))
                .containsExactly("000000010000000000000003", "000000020000000000000003", "000000030000000000000007");
    }

    @Test
    void readsTimelineHistoryThatIsNotUtf8() throws Exception {
        Files.writeString(
                Files.createDirectory(directory.resolve("pg_wal")).resolve("00000002.history"),
                "1\t0/3000100\tat restore point \"größer\"\n",
                StandardCharsets.ISO_8859_1);

        assertThat(new WalDirectory(directory).forkLsn(2)).contains(Lsn.parse("0/3000100"));
    }

    @Test
    void commonWalEndsAtEarlierFork() throws PostgresException {
        TimelineHistory third = TimelineHistory.parse(3, HISTORY); // Forked from timeline 1 at 0/3000100.
        TimelineHistory first = new TimelineHistory(1, List.of());
        TimelineHistory sooner = TimelineHistory.parse(4, "1\t0/2000000\tno recovery target specified\n");
        TimelineHistory later = TimelineHistory.parse(5, "1\t0/4000000\tno recovery target specified\n");

        assertThat(first.commonEnd(third)).contains(Lsn.parse("0/3000100"));
        assertThat(third.commonEnd(first)).contains(Lsn.parse("0/3000100"));
        assertThat(sooner.commonEnd(third)).contains(Lsn.parse("0/2000000"));
        assertThat(later.commonEnd(third)).contains(Lsn.parse("0/3000100"));
        assertThat(third.commonEnd(third)).isEmpty();
        assertThat(new TimelineHistory(7, List.of()).commonEnd(third)).isEmpty();
    }

    @Test
    void walEndingBeforeForkHasNotDiverged() throws PostgresException {
        assertThat(compare(1, "0/3000100", false)).isEqualTo(Result.PREFIX);
        assertThat(compare(1, "0/3000101", false)).isEqualTo(Result.DIVERGED);
        assertThat(compare(3, "0/6000000", false)).isEqualTo(Result.PREFIX);
        assertThat(compare(3, "0/6000001", false)).isEqualTo(Result.DIVERGED);
        assertThat(compare(4, "0/1", false)).isEqualTo(Result.DIVERGED);
    }

    @Test
    void recordStartingAtForkHasDiverged() throws PostgresException {
        assertThat(compare(1, "0/3000100", true)).isEqualTo(Result.DIVERGED);
        assertThat(compare(1, "0/30000FF", true)).isEqualTo(Result.PREFIX);
    }

    @Test
    void clientHbaRecordsDoNotAffectBlocking() {
        List<String> clients = List.of("host shop app all scram-sha-256", "host all all all reject");

        String closed = HbaBlock.applyTo("", "holdfast", PASSWORD_ONLY, List.of("samenet"), clients, true);
        String open = HbaBlock.applyTo(closed, "holdfast", PASSWORD_ONLY, List.of("samenet"), clients, false);

        assertThat(closed).containsSubsequence("host all all all reject\n", "host shop app");
        assertThat(open).containsOnlyOnce("host shop app");
        assertThat(HbaBlock.blocksClients(open)).isFalse();
    }

    /** The chart requires TLS with a record in the agent's settings. */
    @Test
    void declaredHbaRecordsSurviveRewritesAndFollowThoseOfTheAgent() {
        String block = hbaBlock("", true);
        String declared = HbaBlock.withDeclared(block, List.of("host all all all md5"));

        assertThat(declared).containsSubsequence("host all all all reject\n", "hostnossl", "md5", "# END");
        assertThat(hbaBlock(HbaBlock.withCandidates(declared, List.of("invalid")), true))
                .isEqualTo(declared);
        assertThat(HbaBlock.blocksClients(
                        hbaBlock(HbaBlock.withDeclared(block, List.of("host all all all reject")), false)))
                .isFalse();
    }

    private static String hbaBlock(String file, boolean clientsBlocked) {
        List<String> clients = List.of("hostnossl all all all reject");
        return HbaBlock.applyTo(file, "holdfast", PASSWORD_ONLY, List.of("samenet"), clients, clientsBlocked);
    }

    @Test
    void hbaBlockPreservesUserRecords() {
        String users = "# mine\nlocal all all peer\nhost all all 10.0.0.0/8 scram-sha-256\n";

        String closed = HbaBlock.applyTo(users, "holdfast", PASSWORD_ONLY, List.of("samenet"), List.of(), true);
        String open = HbaBlock.applyTo(closed, "holdfast", PASSWORD_ONLY, List.of("samenet"), List.of(), false);

        assertThat(HbaBlock.blocksClients(closed)).isTrue();
        assertThat(HbaBlock.blocksClients(open)).isFalse();
        assertThat(open).endsWith(users).containsOnlyOnce("# BEGIN holdfast");
        assertThat(HbaBlock.blocksClients("host all all all reject\n")).isFalse();
        assertThat(open.lines().filter(line -> !closed.contains(line))).isEmpty();
    }

    @Test
    void limitsSlotWalToTenthOfDisk(@TempDir Path data) throws PostgresException {
        assertThat(SlotWalLimit.computeLimit(100L << 30)).isEqualTo("8GB");
        assertThat(SlotWalLimit.computeLimit(3L << 30)).isEqualTo("1GB");
        assertThat(SlotWalLimit.computeLimit(data.resolve("not/there/yet"))).endsWith("GB");
    }

    @Test
    void quotesManagedSettings() {
        ManagedSettings settings = new ManagedSettings(
                "*",
                Map.of("unix_socket_directories", ""),
                Optional.of(new ManagedSettings.UpstreamConnection(
                        new Endpoint("db-1", 5432),
                        new NodeId("db-2"),
                        "holdfast",
                        "it's: \\ secret",
                        ReplicationTls.DEFAULT)),
                Optional.of(
                        ManagedSettings.formatAny(new SyncQuorum(1, Set.of(new NodeId("db-3"), new NodeId("db-1"))))));

        assertThat(settings.render())
                .contains("passfile=''pgsql_tmp.holdfast.pgpass''")
                .doesNotContain("secret")
                .contains("synchronous_standby_names = 'ANY 1 (\"db-1\", \"db-3\")'")
                .contains("primary_slot_name = 'holdfast_db_2'")
                .contains("restart_after_crash = 'off'");
        assertThat(settings.upstreamConnection().orElseThrow().passwordFileContent())
                .isEqualTo("*:*:*:holdfast:it's\\: \\\\ secret\n");
        assertThat(settings.toString()).doesNotContain("secret");
    }

    @Test
    void transitionalQuorumGivesNoStandbyFirstPriority() {
        SyncQuorum quorum = new SyncQuorum(2, Set.of(new NodeId("db-3"), new NodeId("db-1")));

        assertThat(ManagedSettings.formatFirst(quorum)).isEqualTo("FIRST 2 (\"holdfast nobody\", \"db-1\", \"db-3\")");
        assertThat(ManagedSettings.formatAny(new SyncQuorum(0, Set.of(new NodeId("db-1")))))
                .isEmpty();
    }

    @Test
    void timelineAtLsnIsNewestWithSegment() throws Exception {
        Path wal = Files.createDirectory(directory.resolve("pg_wal"));
        for (String segment :
                List.of("000000010000000000000003", "000000020000000000000003", "000000010000000000000004")) {
            Files.createFile(wal.resolve(segment));
        }
        WalDirectory walDirectory = new WalDirectory(directory);

        assertThat(walDirectory.timelineAt(Lsn.parse("0/3000100"), SEGMENT_SIZE))
                .contains(2L);
        assertThat(walDirectory.timelineAt(Lsn.parse("0/4000000"), SEGMENT_SIZE))
                .contains(2L);
        assertThat(walDirectory.timelineAt(Lsn.parse("0/4000001"), SEGMENT_SIZE))
                .contains(1L);
        assertThat(walDirectory.timelineAt(Lsn.parse("0/6000000"), SEGMENT_SIZE))
                .isEmpty();
        assertThat(walDirectory.forkLsn(1)).contains(Lsn.ZERO);
        assertThat(walDirectory.forkLsn(2)).isEmpty();
    }

    @Test
    void reportsASegmentThatIsBeingCopied() throws Exception {
        Files.createFile(Files.createDirectory(directory.resolve("pg_wal")).resolve("000000010000000000000003"));

        assertThatThrownBy(() -> new WalDirectory(directory).endOfRecord(1, Lsn.parse("0/3000100")))
                .isInstanceOf(PostgresException.class)
                .hasMessageContaining("000000010000000000000003 is incomplete");
    }

    @Test
    void scanFailsIfStartSegmentWasRemoved() throws Exception {
        ByteBuffer header = ByteBuffer.allocate(8192).order(ByteOrder.nativeOrder());
        header.putInt(32, (int) SEGMENT_SIZE).putInt(36, header.capacity());
        Path wal = Files.createDirectory(directory.resolve("pg_wal"));
        Files.write(wal.resolve("000000010000000000000004"), header.array());
        WalDirectory walDirectory = new WalDirectory(directory);

        assertThat(walDirectory.scanFrom(Lsn.parse("0/5000000")).bytes()).isZero();
        assertThatThrownBy(() -> walDirectory.scanFrom(Lsn.parse("0/3000100")))
                .isInstanceOf(PostgresException.class)
                .hasMessageContaining("0/3000100 has been removed");
    }

    @Test
    void recordEndSkipsPageHeaders() {
        assertThat(WalDirectory.recordEnd(0x3000028, 114, 8192, SEGMENT_SIZE)).isEqualTo(Lsn.parse("0/30000A0"));
        assertThat(WalDirectory.recordEnd(0x3001F88, 120, 8192, SEGMENT_SIZE)).isEqualTo(Lsn.parse("0/3002000"));
        assertThat(WalDirectory.recordEnd(0x3001F90, 120, 8192, SEGMENT_SIZE)).isEqualTo(Lsn.parse("0/3002020"));
        assertThat(WalDirectory.recordEnd(0x3FFFF90, 120, 8192, SEGMENT_SIZE)).isEqualTo(Lsn.parse("0/4000030"));
    }

    @Test
    void cloneMarkerAppliesOnlyToItsNode() throws PostgresException {
        DataDirectory data = new DataDirectory(directory, directory);
        NodeId node = new NodeId("db-2");

        data.markCloned(node, Optional.of(new FencingToken(7, 12)));
        assertThat(data.clonedBy(node)).contains(new FencingToken(7, 12));
        assertThat(data.clonedBy(new NodeId("db-3"))).isEmpty();
        data.markCloned(node, Optional.empty());
        assertThat(data.clonedBy(node)).isEmpty();
    }

    @Test
    void longNodeNamesGetDistinctSlots() {
        String stem = "a".repeat(60);

        assertThat(SlotName.of(new NodeId(stem + "-1"))).hasSizeLessThanOrEqualTo(63);
        assertThat(SlotName.of(new NodeId(stem + "-1"))).isNotEqualTo(SlotName.of(new NodeId(stem + "-2")));
    }

    @Test
    void retainsOldDataAndRestoresItAfterInterruptedSwap() throws Exception {
        DataDirectorySwap swap = new DataDirectorySwap(directory.resolve("data"));
        Files.createDirectory(directory.resolve("data"));
        Files.writeString(directory.resolve("data/PG_VERSION"), "old");
        Files.createDirectory(swap.stagingDirectory());
        Files.writeString(swap.stagingDirectory().resolve("PG_VERSION"), "new");

        Path retained = swap.swapIn(Instant.parse("2026-01-01T12:00:00Z")).orElseThrow();
        assertThat(directory.resolve("data/PG_VERSION")).hasContent("new");
        assertThat(retained.resolve("PG_VERSION")).hasContent("old");

        Files.move(directory.resolve("data"), swap.stagingDirectory());
        swap.recover();
        assertThat(directory.resolve("data/PG_VERSION")).hasContent("old");

        swap.swapIn(Instant.parse("2026-01-01T13:00:00Z"));
        assertThat(swap.expiredDirectories(Duration.ofHours(1), 1, Instant.parse("2026-01-01T14:00:00Z")))
                .isEmpty();
        assertThat(swap.expiredDirectories(Duration.ofHours(1), 1, Instant.parse("2026-01-01T14:00:01Z")))
                .isEqualTo(swap.retainedDirectories());
    }

    @Test
    void retainsNewestCopiesDespiteClockChanges() throws Exception {
        DataDirectorySwap swap = new DataDirectorySwap(directory.resolve("data"));
        for (String copy : List.of("first", "second", "third", "fourth")) {
            Files.createDirectory(swap.stagingDirectory());
            Files.writeString(swap.stagingDirectory().resolve("PG_VERSION"), copy);
            swap.swapIn(Instant.parse("2026-01-01T12:00:00Z").minusSeconds(copy.length()));
        }

        List<Path> expired = swap.expiredDirectories(Duration.ofDays(1), 2, Instant.parse("2026-01-01T12:00:00Z"));
        assertThat(expired)
                .singleElement()
                .satisfies(path -> assertThat(path.resolve("PG_VERSION")).hasContent("first"));
        swap.delete(expired.getFirst());

        assertThat(swap.retainedDirectories())
                .hasSize(2)
                .last()
                .satisfies(path -> assertThat(path.resolve("PG_VERSION")).hasContent("third"));
        try (Stream<Path> all = Files.list(directory)) {
            assertThat(all).hasSize(3);
        }
    }

    @Test
    void savedWalDoesNotDisplaceReplacedDatabase() throws Exception {
        Path database = Files.createDirectory(directory.resolve("data.replaced-20260101T120000.000Z"));
        Files.writeString(database.resolve("PG_VERSION"), "18");
        Path olderWal = Files.createDirectory(directory.resolve("data.replaced-20260101T120001.000Z"));
        Files.createDirectory(directory.resolve("data.replaced-20260101T120002.000Z"));

        assertThat(new DataDirectorySwap(directory.resolve("data"))
                        .expiredDirectories(Duration.ofDays(1), 1, Instant.parse("2026-01-01T13:00:00Z")))
                .containsExactly(olderWal);
    }

    @Test
    void swapDoesNotTakeLinkToUnmountedVolumeForAbsentData() throws Exception {
        Path data = Files.createSymbolicLink(directory.resolve("data"), directory.resolve("unmounted/data"));
        DataDirectorySwap swap = new DataDirectorySwap(data);
        Files.createDirectory(swap.stagingDirectory());

        assertThat(swap.doubtAboutAbsence()).isPresent();
        assertThatThrownBy(() -> swap.swapIn(Instant.EPOCH)).isInstanceOf(PostgresException.class);
        assertThat(data).isSymbolicLink();
    }

    @Test
    void rejectsCopyWithoutEnoughSpace() throws Exception {
        DataDirectorySwap swap = new DataDirectorySwap(directory.resolve("data"));
        Path retained = Files.createDirectory(directory.resolve("data.replaced-20260101T120000.000Z"));

        swap.requireSpace(1);
        assertThatThrownBy(() -> swap.requireSpace(Long.MAX_VALUE))
                .isInstanceOf(PostgresException.class)
                .hasMessageContaining("MB are free in " + directory)
                .hasMessageContaining(retained.toString());
    }

    private static Result compare(long timeline, String end, boolean recordStart) throws PostgresException {
        return WalDivergence.compare(
                new Local(timeline, Lsn.parse(end), recordStart),
                new Upstream(TimelineHistory.parse(3, HISTORY), Lsn.parse("0/6000000")));
    }

    @Test
    void managedSettingsCannotBeDeclared() {
        ManagedSettings settings = new ManagedSettings("*", Map.of(), Optional.empty(), Optional.of(""));

        Set<String> mayBeDeclared = Set.of("wal_keep_size", "recovery_init_sync_method");
        assertThat(settings.render()
                        .lines()
                        .filter(line -> line.contains(" = "))
                        .map(line -> line.substring(0, line.indexOf(" = "))))
                .allSatisfy(name -> assertThat(
                                ServerParameters.rejectionReason(name, "x").isPresent())
                        .as(name)
                        .isNotEqualTo(mayBeDeclared.contains(name)));
    }
}
