package dev.holdfast.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.agent.AgentUnderTest;
import dev.holdfast.agent.TestPostgresBinaries;
import dev.holdfast.agent.postgres.clone.LeftoverWalArchiver;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.model.postgres.SlotName;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.SyncQuorum;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests servers that need WAL that has been removed, with and without an archive. */
@Tag("system")
class ArchiveOnPostgresIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private static final String DIVERGED_ROW = "row only on the former primary";

    @TempDir
    private Path tempDirectory;

    private Path archive;

    @BeforeEach
    void createArchive() throws IOException {
        archive = Files.createDirectory(tempDirectory.resolve("archive"));
    }

    @Test
    void standbyRestoresRemovedWalFromArchive() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = archiving("db-1", binDir).start();
                AgentUnderTest b = archiving("db-2", binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            a.sql("CREATE TABLE orders (id int PRIMARY KEY)");
            b.execute(1, 1, a.followAction());
            assertThat(b.sql("SHOW restore_command")).isEmpty();
            b.execute(1, 2, new CommandAction.Fence(CommandAction.FenceMode.FAST));
            a.execute(1, 2, new CommandAction.DropSlots(Set.of(SlotName.of(b.node))));
            String first = a.sql("SELECT pg_walfile_name(pg_current_wal_lsn())");
            for (int id = 1; id <= 3; id++) {
                a.sql("INSERT INTO orders VALUES (" + id + ")");
                a.sql("SELECT pg_switch_wal()");
            }
            awaitRemoval(a, first);
            a.sql("INSERT INTO orders VALUES (4)");

            assertThat(b.execute(1, 3, a.followAction()).detail()).contains("archive");

            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> b.sql("SELECT count(*) FROM orders").equals("4"));
            assertThat(b.sql("SHOW restore_command")).isEmpty();
            assertThat(b.execute(1, 4, a.followAction()).detail()).isEqualTo("already satisfied");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void formerPrimaryWithoutWalForRewindIsClonedUnlessArchived(boolean archived) throws Exception {
        Path binDir = TestPostgresBinaries.installedOrSkip();
        try (AgentUnderTest a = (archived ? archiving("db-1", binDir) : withoutWalRetention("db-1", binDir)).start();
                AgentUnderTest b = withoutWalRetention("db-2", binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            a.sql("CREATE TABLE orders (id text)");
            b.execute(1, 1, a.followAction());
            promote(b);
            a.sql("SELECT pg_drop_replication_slot('" + SlotName.of(b.node) + "')");
            String forkSegment = a.sql("SELECT pg_walfile_name(pg_current_wal_lsn())");
            a.sql("INSERT INTO orders VALUES ('" + DIVERGED_ROW + "')");
            a.sql("SELECT pg_switch_wal()");
            awaitRemoval(a, forkSegment);

            CommandResponse followed = a.execute(2, 4, b.followAction());

            assertThat(followed.detail()).startsWith(archived ? "rewound" : "cloned");
            assertThat(a.sql("SELECT count(*) FROM orders")).isEqualTo("0");
            assertThat(containsText(Path.of(followed.retainedDirectory().orElseThrow(), "base"), DIVERGED_ROW))
                    .isTrue();
            assertThat(containsText(a.data().resolve("base"), DIVERGED_ROW)).isFalse();
            // The diverged WAL cannot be measured, because its start has been removed.
            assertThat(followed.report().orElseThrow().exposure().divergedWal())
                    .singleElement()
                    .satisfies(wal -> assertThat(wal.extent()).isEmpty());
        }
    }

    /** The lost primary's disk may never return, and a standby treats all received WAL as archived. */
    @Test
    void newPrimaryArchivesLeftoverWalOfLostPrimary() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = withArchive("db-1", binDir).start();
                AgentUnderTest b = withArchive("db-2", binDir).start()) {
            Path closed = Files.createFile(archive.resolve("closed"));
            List<String> files = writeWalAndKillPrimary(a, b);
            a.stopAgent();
            Files.delete(closed);

            promote(b);

            awaitArchived(files, b);
        }
    }

    /**
     * A standby marks the incomplete last segment of a timeline as archived when it follows the next one (PostgreSQL 15
     * and 18). The former primary may have completed that segment, and an archive accepts only one version.
     */
    @Test
    void newPrimaryDoesNotArchiveIncompleteSegmentOfEarlierTimeline() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", tempDirectory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", tempDirectory, binDir).start();
                AgentUnderTest c = withArchive("db-3", binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            c.execute(1, 1, a.followAction());
            a.sql("CREATE TABLE first (id int)");
            String complete = a.sql("SELECT pg_walfile_name(pg_switch_wal())");
            a.sql("CREATE TABLE last (id int)");
            String incomplete = a.sql("SELECT pg_walfile_name(pg_current_wal_lsn())");
            for (AgentUnderTest standby : List.of(b, c)) {
                Awaitility.await()
                        .atMost(TIMEOUT)
                        .until(() -> standby.sql("SELECT to_regclass('last') IS NOT NULL")
                                .equals("t"));
            }
            a.execute(1, 2, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
            promote(b);
            c.execute(2, 4, b.followAction());
            assertThat(c.data().resolve("pg_wal/archive_status/" + incomplete + ".done"))
                    .exists();

            c.execute(3, 5, new CommandAction.Detach());
            c.execute(3, 6, new CommandAction.Promote(SyncQuorum.NONE));

            awaitArchived(List.of(complete), c);
            Awaitility.await()
                    .during(Duration.ofSeconds(2))
                    .untilAsserted(() -> assertThat(archive.resolve(incomplete)).doesNotExist());
        }
    }

    @Test
    void formerPrimaryArchivesLeftoverWalAfterRejoin() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = withArchive("db-1", binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", tempDirectory, binDir).start()) {
            Path closed = Files.createFile(archive.resolve("closed"));
            List<String> files = writeWalAndKillPrimary(a, b);
            promote(b);

            a.execute(2, 4, b.followAction());

            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> a.report()
                            .stateDetail()
                            .filter(detail -> detail.contains("Cannot archive"))
                            .isPresent());
            Files.delete(closed);
            awaitArchived(files, b);
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> a.report().stateDetail().isEmpty());
        }
    }

    @Test
    void archivesLeftoverWalBeforeDeletingReplacedData() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        Path closed = Files.createFile(archive.resolve("closed"));
        Path hangs = Files.createFile(archive.resolve("hangs"));
        try (AgentUnderTest a = new AgentUnderTest("db-1", tempDirectory, binDir)
                        .with("holdfast.agent.retry-interval", "200ms")
                        .with("holdfast.agent.replaced-data-retention", "0s")
                        .with(
                                "holdfast.agent.postgres.archive-command",
                                "test ! -e " + closed + " && while test -e " + hangs + "; do sleep 0.1; done && cp %p "
                                        + archive + "/%f")
                        .start();
                AgentUnderTest b = new AgentUnderTest("db-2", tempDirectory, binDir).start()) {
            List<String> files = writeWalAndKillPrimary(a, b);
            promote(b);
            Files.delete(closed);
            Path replaced =
                    Path.of(a.execute(2, 4, new CommandAction.Reinitialize(b.node, b.address(), Optional.empty()))
                            .retainedDirectory()
                            .orElseThrow());

            // The agent looks for expired data every 10 s.
            Awaitility.await().during(Duration.ofSeconds(12)).atMost(TIMEOUT).until(() -> Files.exists(replaced));
            Files.delete(hangs);

            Awaitility.await().atMost(TIMEOUT).until(() -> Files.notExists(replaced));
            assertThat(files)
                    .allSatisfy(file -> assertThat(archive.resolve(file)).exists());
        }
    }

    @Test
    @Tag("system")
    void retainsExpiredDataUntilItsWalIsReadAndArchived() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = withArchive("db-1", binDir)
                        .with("holdfast.agent.replaced-data-retention", "0s")
                        .start();
                AgentUnderTest b = new AgentUnderTest("db-2", tempDirectory, binDir).start()) {
            Path closed = Files.createFile(archive.resolve("closed"));
            List<String> files = writeWalAndKillPrimary(a, b);
            promote(b);
            Path replaced =
                    Path.of(a.execute(2, 4, new CommandAction.Reinitialize(b.node, b.address(), Optional.empty()))
                            .retainedDirectory()
                            .orElseThrow());
            // The agent looks for expired data every 10 s.
            Awaitility.await().during(Duration.ofSeconds(12)).atMost(TIMEOUT).until(() -> Files.exists(replaced));

            // The volume that holds the WAL is not mounted.
            a.stopAgent();
            Path volume = Files.createDirectory(tempDirectory.resolve("volume"));
            Path unmounted = Files.move(replaced.resolve("pg_wal"), tempDirectory.resolve("unmounted"));
            Files.createSymbolicLink(replaced.resolve("pg_wal"), volume);
            Files.delete(closed);
            a.start();
            Awaitility.await().during(Duration.ofSeconds(12)).atMost(TIMEOUT).until(() -> Files.exists(replaced));
            assertThat(a.report().exposure().conditions().problems())
                    .anySatisfy(problem -> assertThat(problem.description()).contains(replaced.toString()));

            Files.move(unmounted, volume, StandardCopyOption.ATOMIC_MOVE);
            Awaitility.await().atMost(TIMEOUT).until(() -> Files.notExists(replaced));
            awaitArchived(files, b);
        }
    }

    @Test
    @Tag("system")
    void leftoverWalDoesNotChangeArchivingErrorOfServer() throws Exception {
        try (BackupNode node = new BackupNode("db-1", tempDirectory, TestPostgresBinaries.binDir(), "")) {
            node.create(BackupNode.location(Map.of("directory", archive.toString())));
            Path scripts = node.agent.directory.resolve("pgdata.backup");
            node.agent.execute(1, 2, new CommandAction.Fence(CommandAction.FenceMode.FAST));
            String repository =
                    Files.readString(scripts.resolve("repositories")).strip();
            Path error = Files.writeString(scripts.resolve("archive-" + repository + ".error"), "the server's error");
            String file = "00000009.history";
            ProcessBuilder command = new ProcessBuilder(
                            "sh", scripts.resolve("archive").toString(), file, file)
                    .directory(tempDirectory.toFile());
            command.environment().put(LeftoverWalArchiver.ENVIRONMENT_VARIABLE, "1");

            assertThat(command.start().waitFor()).isNotZero();
            Files.writeString(tempDirectory.resolve(file), "8\t0/1000000\ttest\n");
            assertThat(command.start().waitFor()).isZero();

            assertThat(error).hasContent("the server's error");
        }
    }

    /** With {@code archive_mode = on}, a standby removes old segments whether or not they are archived. */
    @Test
    @Tag("system")
    void formerPrimaryKeepsUnarchivedWalThatItsServerRemoves() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = withArchive("db-1", binDir)
                        .with("holdfast.agent.postgres.parameters.wal_keep_size", "0")
                        .start();
                AgentUnderTest b = new AgentUnderTest("db-2", tempDirectory, binDir).start()) {
            Path closed = Files.createFile(archive.resolve("closed"));
            List<String> files = writeWalAndKillPrimary(a, b);
            promote(b);
            a.execute(2, 4, b.followAction());
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> a.report().stateDetail().isPresent());
            Awaitility.await()
                    .pollInterval(Duration.ofSeconds(1))
                    .atMost(TIMEOUT)
                    .until(() -> {
                        b.sql("CHECKPOINT");
                        a.sql("CHECKPOINT");
                        return Files.notExists(a.data().resolve("pg_wal").resolve(files.getFirst()));
                    });

            Files.delete(closed);

            awaitArchived(files, b);
        }
    }

    /** Archive commands run in the data directory, but are not server processes. */
    @Test
    void hangingArchiveDoesNotBlockStopOrStart() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        Path closed = Files.createFile(archive.resolve("closed"));
        Path hangs = Files.createFile(archive.resolve("hangs"));
        Path started = archive.resolve("begun");
        Path finished = archive.resolve("ended");
        try (AgentUnderTest a = new AgentUnderTest("db-1", tempDirectory, binDir)
                        .with("holdfast.agent.retry-interval", "200ms")
                        .with(
                                "holdfast.agent.postgres.archive-command",
                                "test ! -e " + closed + " && echo %f >> " + started + " && while test -e " + hangs
                                        + "; do sleep 0.1; done && echo %f >> " + finished)
                        .start();
                AgentUnderTest b = new AgentUnderTest("db-2", tempDirectory, binDir).start()) {
            List<String> files = writeWalAndKillPrimary(a, b);
            promote(b);
            Files.delete(closed);
            a.execute(2, 4, b.followAction());
            Awaitility.await().atMost(TIMEOUT).until(() -> Files.exists(started));

            a.execute(2, 5, new CommandAction.Fence(CommandAction.FenceMode.FAST));
            a.execute(2, 6, new CommandAction.Resume());
            long killed = a.postmaster();
            a.signal("KILL");
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> Files.exists(a.data().resolve("postmaster.pid")) && a.postmaster() != killed);
            a.awaitProbe("/replica", 200);
            Files.delete(hangs);

            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> Files.exists(finished)
                            && Files.readAllLines(finished).containsAll(files)
                            && Files.mismatch(started, finished) < 0);
        }
    }

    /** pg_rewind follows tablespace links, and would modify data that must be retained. */
    @Test
    void clonesFormerPrimaryAndRetainsItsTablespaces() throws Exception {
        Path binDir = TestPostgresBinaries.installedOrSkip();
        Path tablespace = Files.createDirectory(tempDirectory.resolve("tablespace"));
        try (AgentUnderTest a = new AgentUnderTest("db-1", tempDirectory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", tempDirectory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            promote(b);
            a.sql("CREATE TABLESPACE elsewhere LOCATION '" + tablespace + "'");
            a.sql("CREATE TABLE orders TABLESPACE elsewhere AS SELECT '" + DIVERGED_ROW + "' AS id");

            CommandResponse followed = a.execute(2, 4, b.followAction());

            assertThat(followed.detail()).startsWith("cloned").contains("because the data directory has tablespaces");
            assertThat(containsText(tablespace, DIVERGED_ROW)).isTrue();
        }
    }

    /** pg_rewind also follows a {@code pg_wal} link. */
    @Test
    void rewindsFormerPrimaryAndRetainsWalOnSeparateDisk() throws Exception {
        Path binDir = TestPostgresBinaries.installedOrSkip();
        try (AgentUnderTest a = new AgentUnderTest("db-1", tempDirectory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", tempDirectory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            a.execute(1, 2, new CommandAction.Fence(CommandAction.FenceMode.FAST));
            Path wal = a.data().resolve("pg_wal");
            Path otherDisk = Files.move(wal, tempDirectory.resolve("other-disk"));
            Files.createSymbolicLink(wal, otherDisk);
            a.execute(1, 3, new CommandAction.Resume());
            b.execute(2, 4, new CommandAction.Detach());
            b.execute(2, 5, new CommandAction.Promote(SyncQuorum.NONE));
            a.sql("CREATE TABLE orders (id int)");

            CommandResponse followed = a.execute(2, 6, b.followAction());

            assertThat(followed.detail()).startsWith("rewound");
            assertThat(wal).isDirectory();
            assertThat(wal.toRealPath()).isEqualTo(otherDisk.toRealPath());
            assertThat(Path.of(followed.retainedDirectory().orElseThrow(), "pg_wal"))
                    .matches(retained -> !Files.isSymbolicLink(retained))
                    .isDirectoryContaining("regex:.*/00000001[0-9A-F]{16}");
        }
    }

    @Test
    void replacesNothingWithoutSpaceForCopy() throws Exception {
        Path binDir = TestPostgresBinaries.binDir();
        try (AgentUnderTest a = new AgentUnderTest("db-1", tempDirectory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", tempDirectory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            a.sql("ALTER FUNCTION pg_database_size(oid) RENAME TO actual_database_size");
            a.sql(
                    "CREATE FUNCTION pg_catalog.pg_database_size(oid) RETURNS bigint LANGUAGE sql RETURN 1::bigint << 60");

            CommandResponse response = b.api()
                    .execute(b.command(
                            1,
                            2,
                            new CommandAction.Reinitialize(a.node, a.address(), Optional.of(new FencingToken(1, 2)))));

            assertThat(response.outcome()).isEqualTo(CommandOutcome.FAILED);
            assertThat(response.detail()).contains("MB are free");
            assertThat(b.report().retainedDirectories()).isEmpty();
            b.awaitProbe("/replica", 200);
        }
    }

    @Test
    void standbyResumesStreamingAfterFailedClone() throws Exception {
        Path binDir = TestPostgresBinaries.installedOrSkip();
        try (AgentUnderTest a = new AgentUnderTest("db-1", tempDirectory, binDir).start();
                AgentUnderTest b = new AgentUnderTest("db-2", tempDirectory, binDir).start()) {
            a.execute(1, 1, new CommandAction.Create());
            b.execute(1, 1, a.followAction());
            // A base backup cannot contain a file name this long.
            Files.createFile(a.data().resolve("x".repeat(150)));

            CommandResponse response = b.api()
                    .execute(b.command(
                            1,
                            2,
                            new CommandAction.Reinitialize(a.node, a.address(), Optional.of(new FencingToken(1, 2)))));

            assertThat(response.outcome()).isEqualTo(CommandOutcome.FAILED);
            assertThat(response.detail()).contains("pg_basebackup");
            assertThat(b.report().retainedDirectories()).isEmpty();
            b.awaitProbe("/replica", 200);
        }
    }

    /** Completes several WAL segments that the standby receives, and kills the primary before they are archived. */
    private static List<String> writeWalAndKillPrimary(AgentUnderTest primary, AgentUnderTest standby)
            throws Exception {
        primary.execute(1, 1, new CommandAction.Create());
        standby.execute(1, 1, primary.followAction());
        List<String> files = new ArrayList<>();
        for (int table = 1; table <= 2; table++) {
            primary.sql("CREATE TABLE t" + table + " (id int)");
            files.add(primary.sql("SELECT pg_walfile_name(pg_current_wal_lsn())"));
            primary.sql("SELECT pg_switch_wal()");
        }
        primary.sql("CREATE TABLE last (id int)");
        Awaitility.await()
                .atMost(TIMEOUT)
                .until(() ->
                        standby.sql("SELECT to_regclass('last') IS NOT NULL").equals("t"));
        primary.signal("KILL");
        return files;
    }

    /** Promotes a standby in epoch 2, using commands 2 and 3. */
    private static void promote(AgentUnderTest standby) throws Exception {
        standby.execute(2, 2, new CommandAction.Detach());
        standby.execute(2, 3, new CommandAction.Promote(SyncQuorum.NONE));
    }

    private void awaitArchived(List<String> files, AgentUnderTest original) {
        for (String file : files) {
            Awaitility.await()
                    .atMost(TIMEOUT)
                    .until(() -> Files.exists(archive.resolve(file))
                            && Files.mismatch(
                                            archive.resolve(file),
                                            original.data().resolve("pg_wal").resolve(file))
                                    < 0);
        }
    }

    /** Creates an agent whose archive rejects files while the file {@code closed} exists. */
    private AgentUnderTest withArchive(String node, Path binDir) throws IOException {
        return new AgentUnderTest(node, tempDirectory, binDir)
                .with("holdfast.agent.retry-interval", "200ms")
                .with(
                        "holdfast.agent.postgres.archive-command",
                        "test ! -e " + archive + "/closed && test ! -f " + archive + "/%f && cp %p " + archive + "/%f")
                .with("holdfast.agent.postgres.restore-command", "cp " + archive + "/%f %p");
    }

    private AgentUnderTest withoutWalRetention(String node, Path binDir) throws IOException {
        return new AgentUnderTest(node, tempDirectory, binDir)
                .with("holdfast.agent.postgres.parameters.wal_keep_size", "0")
                .with("holdfast.agent.postgres.stream-timeout", "10s");
    }

    private AgentUnderTest archiving(String node, Path binDir) throws IOException {
        return withoutWalRetention(node, binDir)
                .with(
                        "holdfast.agent.postgres.archive-command",
                        "test ! -f " + archive + "/%f && cp %p " + archive + "/%f")
                .with("holdfast.agent.postgres.restore-command", "cp " + archive + "/%f %p");
    }

    /** A server removes WAL at checkpoints, and only after it has been archived. */
    private static void awaitRemoval(AgentUnderTest agent, String segment) {
        Awaitility.await().atMost(TIMEOUT).until(() -> {
            agent.sql("CHECKPOINT");
            return Files.notExists(agent.data().resolve("pg_wal").resolve(segment));
        });
    }

    private static boolean containsText(Path directory, String text) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(Files::isRegularFile)
                    .anyMatch(file -> content(file).contains(text));
        }
    }

    private static String content(Path file) {
        try {
            return Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
