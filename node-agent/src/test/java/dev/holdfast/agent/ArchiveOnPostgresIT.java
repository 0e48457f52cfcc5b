package dev.holdfast.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.agent.OrderAction;
import dev.holdfast.api.agent.OrderAnswer;
import dev.holdfast.api.agent.OrderOutcome;
import dev.holdfast.model.replication.OrderNumber;
import dev.holdfast.model.replication.SlotName;
import dev.holdfast.model.replication.Synchronous;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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

/** What becomes of servers that need log which is gone: with an archive, and without one. */
@Tag("system")
class ArchiveOnPostgresIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static final String ONLY_HERE = "nobody else has this row";

    @TempDir
    private Path folder;

    private Path archive;

    @BeforeEach
    void makeArchive() throws IOException {
        archive = Files.createDirectory(folder.resolve("archive"));
    }

    @Test
    void aStandbyRestoresWhatItsPrimaryHasRemoved() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = archiving("db-1", programs).start();
                AgentUnderTest b = archiving("db-2", programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            a.sql("CREATE TABLE orders (id int PRIMARY KEY)");
            b.obey(1, 1, a.followed());
            assertThat(b.sql("SHOW restore_command")).isEmpty();
            b.obey(1, 2, new OrderAction.Fence(OrderAction.FenceMode.FAST));
            a.obey(1, 2, new OrderAction.DropSlots(Set.of(SlotName.of(b.node))));
            String first = a.sql("SELECT pg_walfile_name(pg_current_wal_lsn())");
            for (int id = 1; id <= 3; id++) {
                a.sql("INSERT INTO orders VALUES (" + id + ")");
                a.sql("SELECT pg_switch_wal()");
            }
            awaitRemoval(a, first);
            a.sql("INSERT INTO orders VALUES (4)");

            assertThat(b.obey(1, 3, a.followed()).detail()).contains("archive");

            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> b.sql("SELECT count(*) FROM orders").equals("4"));
            assertThat(b.sql("SHOW restore_command")).isEmpty();
            assertThat(b.obey(1, 4, a.followed()).detail()).isEqualTo("holds already");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFormerPrimaryThatLacksLogToBeRewoundIsClonedUnlessTheArchiveHasIt(boolean archived) throws Exception {
        Path programs = PostgresForAgents.installedOrSkip();
        try (AgentUnderTest a = (archived ? archiving("db-1", programs) : keepingLittle("db-1", programs)).start();
                AgentUnderTest b = keepingLittle("db-2", programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            a.sql("CREATE TABLE orders (id text)");
            b.obey(1, 1, a.followed());
            b.obey(2, 2, new OrderAction.Detach());
            b.obey(2, 3, new OrderAction.Promote(Synchronous.NONE));
            a.sql("SELECT pg_drop_replication_slot('" + SlotName.of(b.node) + "')");
            String parted = a.sql("SELECT pg_walfile_name(pg_current_wal_lsn())");
            a.sql("INSERT INTO orders VALUES ('" + ONLY_HERE + "')");
            a.sql("SELECT pg_switch_wal()");
            awaitRemoval(a, parted);

            OrderAnswer followed = a.obey(2, 4, b.followed());

            assertThat(followed.detail()).startsWith(archived ? "rewound" : "cloned");
            assertThat(a.sql("SELECT count(*) FROM orders")).isEqualTo("0");
            assertThat(holds(Path.of(followed.keptDirectory().orElseThrow(), "base"), ONLY_HERE))
                    .isTrue();
            assertThat(holds(a.data().resolve("base"), ONLY_HERE)).isFalse();
            // Nobody can tell how much that was: where it begins is gone.
            assertThat(followed.report().orElseThrow().exposure().diverged())
                    .singleElement()
                    .satisfies(tail -> assertThat(tail.extent()).isEmpty());
        }
    }

    /** Its disk may never come back, and a standby takes for archived whatever it receives. */
    @Test
    void whatALostPrimaryHadNotArchivedIsArchivedByTheNodeInItsPlace() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = withArchive("db-1", programs).start();
                AgentUnderTest b = withArchive("db-2", programs).start()) {
            Path closed = Files.createFile(archive.resolve("closed"));
            List<String> files = writeAndLose(a, b);
            a.stopAgent();
            Files.delete(closed);

            b.obey(2, 2, new OrderAction.Detach());
            b.obey(2, 3, new OrderAction.Promote(Synchronous.NONE));

            awaitArchived(files, b);
        }
    }

    @Test
    void whatAFormerPrimaryHadNotArchivedItArchivesWhenItIsBack() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = withArchive("db-1", programs).start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start()) {
            Path closed = Files.createFile(archive.resolve("closed"));
            List<String> files = writeAndLose(a, b);
            b.obey(2, 2, new OrderAction.Detach());
            b.obey(2, 3, new OrderAction.Promote(Synchronous.NONE));

            a.obey(2, 4, b.followed());

            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> a.report()
                            .stateDetail()
                            .filter(detail -> detail.contains("can't be archived"))
                            .isPresent());
            Files.delete(closed);
            awaitArchived(files, b);
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> a.report().stateDetail().isEmpty());
        }
    }

    /** Its commands run where the server's processes do, and are none of them. */
    @Test
    void anArchiveThatHangsKeepsAFormerPrimaryNeitherFromStoppingNorFromStarting() throws Exception {
        Path programs = PostgresForAgents.programs();
        Path closed = Files.createFile(archive.resolve("closed"));
        Path hangs = Files.createFile(archive.resolve("hangs"));
        Path begun = archive.resolve("begun");
        Path ended = archive.resolve("ended");
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs)
                        .with("holdfast.agent.repair-pause", "200ms")
                        .with(
                                "holdfast.agent.postgres.archive-command",
                                "test ! -e " + closed + " && echo %f >> " + begun + " && while test -e " + hangs
                                        + "; do sleep 0.1; done && echo %f >> " + ended)
                        .start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start()) {
            List<String> files = writeAndLose(a, b);
            b.obey(2, 2, new OrderAction.Detach());
            b.obey(2, 3, new OrderAction.Promote(Synchronous.NONE));
            Files.delete(closed);
            a.obey(2, 4, b.followed());
            Awaitility.await().atMost(PATIENCE).until(() -> Files.exists(begun));

            a.obey(2, 5, new OrderAction.Fence(OrderAction.FenceMode.FAST));
            a.obey(2, 6, new OrderAction.Resume());
            long killed = a.postmaster();
            a.signal("KILL");
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> Files.exists(a.data().resolve("postmaster.pid")) && a.postmaster() != killed);
            a.awaitProbe("/replica", 200);
            Files.delete(hangs);

            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> Files.exists(ended)
                            && Files.readAllLines(ended).containsAll(files)
                            && Files.mismatch(begun, ended) < 0);
        }
    }

    /** pg_rewind follows the links to tablespaces, and would write there to what is to be kept. */
    @Test
    void aFormerPrimaryWithTablespacesIsClonedAndKeepsThem() throws Exception {
        Path programs = PostgresForAgents.installedOrSkip();
        Path tablespace = Files.createDirectory(folder.resolve("tablespace"));
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs).start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, a.followed());
            b.obey(2, 2, new OrderAction.Detach());
            b.obey(2, 3, new OrderAction.Promote(Synchronous.NONE));
            a.sql("CREATE TABLESPACE elsewhere LOCATION '" + tablespace + "'");
            a.sql("CREATE TABLE orders TABLESPACE elsewhere AS SELECT '" + ONLY_HERE + "' AS id");

            OrderAnswer followed = a.obey(2, 4, b.followed());

            assertThat(followed.detail()).startsWith("cloned").contains("because it has tablespaces");
            assertThat(holds(tablespace, ONLY_HERE)).isTrue();
        }
    }

    /** pg_rewind follows that link too. */
    @Test
    void aFormerPrimaryWhoseLogIsOnAnotherDiskIsRewoundAndKeepsIt() throws Exception {
        Path programs = PostgresForAgents.installedOrSkip();
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs).start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, a.followed());
            a.obey(1, 2, new OrderAction.Fence(OrderAction.FenceMode.FAST));
            Path log = a.data().resolve("pg_wal");
            Path otherDisk = Files.move(log, folder.resolve("other-disk"));
            Files.createSymbolicLink(log, otherDisk);
            a.obey(1, 3, new OrderAction.Resume());
            b.obey(2, 4, new OrderAction.Detach());
            b.obey(2, 5, new OrderAction.Promote(Synchronous.NONE));
            a.sql("CREATE TABLE orders (id int)");

            OrderAnswer followed = a.obey(2, 6, b.followed());

            assertThat(followed.detail()).startsWith("rewound");
            assertThat(log).isDirectory();
            assertThat(log.toRealPath()).isEqualTo(otherDisk.toRealPath());
            assertThat(Path.of(followed.keptDirectory().orElseThrow(), "pg_wal"))
                    .matches(kept -> !Files.isSymbolicLink(kept))
                    .isDirectoryContaining("regex:.*/00000001[0-9A-F]{16}");
        }
    }

    @Test
    void nothingIsReplacedWhereThereIsNoRoomForACopy() throws Exception {
        Path programs = PostgresForAgents.programs();
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs).start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, a.followed());
            a.sql("CREATE FUNCTION public.pg_database_size(oid) RETURNS bigint LANGUAGE sql RETURN 1::bigint << 60");
            a.sql("ALTER ROLE holdfast SET search_path = public, pg_catalog");

            OrderAnswer answer = b.api()
                    .order(b.order(
                            1,
                            2,
                            new OrderAction.Reinitialise(a.node, a.address(), Optional.of(new OrderNumber(1, 2)))));

            assertThat(answer.outcome()).isEqualTo(OrderOutcome.FAILED);
            assertThat(answer.detail()).contains("MB are free");
            assertThat(b.report().keptDirectories()).isEmpty();
            b.awaitProbe("/replica", 200);
        }
    }

    @Test
    void aStandbyThatCannotBeClonedGoesOnAsItWas() throws Exception {
        Path programs = PostgresForAgents.installedOrSkip();
        try (AgentUnderTest a = new AgentUnderTest("db-1", folder, programs).start();
                AgentUnderTest b = new AgentUnderTest("db-2", folder, programs).start()) {
            a.obey(1, 1, new OrderAction.Create());
            b.obey(1, 1, a.followed());
            // No backup can have a name this long.
            Files.createFile(a.data().resolve("x".repeat(150)));

            OrderAnswer answer = b.api()
                    .order(b.order(
                            1,
                            2,
                            new OrderAction.Reinitialise(a.node, a.address(), Optional.of(new OrderNumber(1, 2)))));

            assertThat(answer.outcome()).isEqualTo(OrderOutcome.FAILED);
            assertThat(answer.detail()).contains("pg_basebackup");
            assertThat(b.report().keptDirectories()).isEmpty();
            b.awaitProbe("/replica", 200);
        }
    }

    /** The primary finishes some files of its log that its standby has, and dies before they are archived. */
    private static List<String> writeAndLose(AgentUnderTest primary, AgentUnderTest standby) throws Exception {
        primary.obey(1, 1, new OrderAction.Create());
        standby.obey(1, 1, primary.followed());
        List<String> files = new ArrayList<>();
        for (int table = 1; table <= 2; table++) {
            primary.sql("CREATE TABLE t" + table + " (id int)");
            files.add(primary.sql("SELECT pg_walfile_name(pg_current_wal_lsn())"));
            primary.sql("SELECT pg_switch_wal()");
        }
        primary.sql("CREATE TABLE last (id int)");
        Awaitility.await()
                .atMost(PATIENCE)
                .until(() ->
                        standby.sql("SELECT to_regclass('last') IS NOT NULL").equals("t"));
        primary.signal("KILL");
        return files;
    }

    private void awaitArchived(List<String> files, AgentUnderTest original) {
        for (String file : files) {
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> Files.exists(archive.resolve(file))
                            && Files.mismatch(
                                            archive.resolve(file),
                                            original.data().resolve("pg_wal").resolve(file))
                                    < 0);
        }
    }

    /** One that takes nothing while it is closed. */
    private AgentUnderTest withArchive(String node, Path programs) throws IOException {
        return new AgentUnderTest(node, folder, programs)
                .with("holdfast.agent.repair-pause", "200ms")
                .with(
                        "holdfast.agent.postgres.archive-command",
                        "test ! -e " + archive + "/closed && test ! -f " + archive + "/%f && cp %p " + archive + "/%f")
                .with("holdfast.agent.postgres.restore-command", "cp " + archive + "/%f %p");
    }

    private AgentUnderTest keepingLittle(String node, Path programs) throws IOException {
        return new AgentUnderTest(node, folder, programs)
                .with("holdfast.agent.postgres.parameters.wal_keep_size", "0")
                .with("holdfast.agent.postgres.stream-timeout", "10s");
    }

    private AgentUnderTest archiving(String node, Path programs) throws IOException {
        return keepingLittle(node, programs)
                .with(
                        "holdfast.agent.postgres.archive-command",
                        "test ! -f " + archive + "/%f && cp %p " + archive + "/%f")
                .with("holdfast.agent.postgres.restore-command", "cp " + archive + "/%f %p");
    }

    /** A server removes log at checkpoints, and only what has been archived. */
    private static void awaitRemoval(AgentUnderTest agent, String segment) {
        Awaitility.await().atMost(PATIENCE).until(() -> {
            agent.sql("CHECKPOINT");
            return Files.notExists(agent.data().resolve("pg_wal").resolve(segment));
        });
    }

    private static boolean holds(Path directory, String text) throws IOException {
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
