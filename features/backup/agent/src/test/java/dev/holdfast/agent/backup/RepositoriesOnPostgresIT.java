package dev.holdfast.agent.backup;

import static dev.holdfast.model.recovery.RecoveryTarget.LATEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.agent.TestPostgresBinaries;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.backup.ArchiveStatus;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.api.backup.RepositoryListing;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.recovery.RecoveryPlanner;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.testing.OptionalTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests two repositories, pgBackRest's options and slow listings with real servers and real pgBackRest. */
@Tag("system")
class RepositoriesOnPostgresIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final JobAction FULL = new JobAction.TakeBackup(BackupType.FULL, Optional.empty());

    @TempDir
    Path directory;

    private static BackupLocation location(Map<String, Object> backup) {
        return new BackupLocation(
                new ClusterId("orders"), HoldfastJson.jsonMapper().convertValue(backup, BackupSettings.class));
    }

    private Map<String, Object> repository(String name) throws IOException {
        return Map.of(
                "directory", Files.createDirectories(directory.resolve(name)).toString());
    }

    private BackupLocation twoRepositories(boolean async) throws IOException {
        return location(Map.of(
                "repository", repository("first"),
                "secondRepository", repository("second"),
                "pgbackrest", Map.of("archiveAsync", async)));
    }

    private BackupNode node(String name) throws IOException {
        return node(name, OptionalTools.pgbackrest());
    }

    private BackupNode node(String name, Path pgbackrest) throws IOException {
        return new BackupNode(name, directory, TestPostgresBinaries.binDir(), pgbackrest.toString());
    }

    private void unmount(String name) throws IOException {
        Files.move(directory.resolve(name), directory.resolve(name + ".away"));
    }

    private void mount(String name) throws IOException {
        Files.move(directory.resolve(name + ".away"), directory.resolve(name));
    }

    /** Writes each row to a segment of its own, and returns the last segment. */
    private static String writeSegments(BackupNode node, int firstRow, int lastRow) throws Exception {
        String segment = "";
        for (int row = firstRow; row <= lastRow; row++) {
            node.insert(row, row);
            segment = node.agent.sql("SELECT pg_walfile_name(pg_switch_wal())");
        }
        return segment;
    }

    private List<String> files(Path root) throws IOException {
        try (Stream<Path> files = Files.walk(root)) {
            return files.map(file -> root.relativize(file).toString()).toList();
        }
    }

    private static boolean hasContinuousWal(BackupNode node, BackupLocation location) {
        var catalog = node.api().catalog(location);
        return new RecoveryPlanner(catalog)
                .findMissingWal(catalog.backups().getFirst())
                .isEmpty();
    }

    /** With both in one configuration, pgBackRest 2.55.1 gives the working one no later segment in synchronous mode. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void failedRepositoryNeitherStopsOtherOneNorMissesWal(boolean async) throws Exception {
        BackupLocation both = twoRepositories(async);
        BackupLocation first = both.all().getFirst();
        BackupLocation second = both.all().getLast();
        try (BackupNode node = node("db-1").create(first)) {
            node.configure(second);
            node.succeed(second, FULL);
            unmount("second");
            writeSegments(node, 1, 3);

            node.succeed(first, FULL);

            assertThat(node.fail(second, new JobAction.ArchiveWal())).contains("WAL archiving is failing", "second");
            assertThat(node.api().configureArchive(first).error()).isEmpty();
            ArchiveStatus failing = node.api().configureArchive(second);
            assertThat(failing.error()).isPresent();
            assertThat(failing.pendingSegments()).isGreaterThan(3);
            await().atMost(TIMEOUT)
                    .until(() -> node.api().configureArchive(first).pendingSegments() == 0);

            mount("second");
            node.succeed(second, new JobAction.ArchiveWal());
            node.restore(2, second, LATEST.withRepository(second.selected()));
            assertThat(node.ledger()).isEqualTo("3/3");
            node.succeed(second, new JobAction.ArchiveWal());
            assertThat(files(node.agent.directory.resolve("pgdata.backup")))
                    .noneMatch(file -> file.contains(".ahead/"));
        }
    }

    @Test
    void restoresFromSecondRepositoryIfFirstIsLostOrBehind() throws Exception {
        BackupLocation both = twoRepositories(false);
        try (BackupNode node = node("db-1").create(both)) {
            both.all().forEach(location -> node.succeed(location, FULL));
            unmount("first");
            writeSegments(node, 1, 2);
            node.succeed(both, new JobAction.ArchiveWal());
        }
        try (BackupNode replacement = node("db-2")) {
            replacement.agent.start();
            assertThat(replacement.succeed(both, BackupNode.stage(LATEST)).detail())
                    .contains(directory.resolve("second").toString(), "The other repository could not be read");

            mount("first");
            replacement.restore(1, both, LATEST);

            assertThat(replacement.ledger()).isEqualTo("2/2");
        }
    }

    /**
     * The first repository has the last segment, which is evidence neither for the second repository nor, with parallel
     * uploads, for an earlier segment.
     */
    @Test
    void leftoverWalReachesBothRepositoriesWithAsynchronousArchiving() throws Exception {
        BackupLocation both = twoRepositories(true);
        BackupLocation second = both.all().getLast();
        try (BackupNode old = node("db-1").create(both);
                BackupNode promoted = node("db-2")) {
            old.configure(second);
            promoted.agent.start().execute(1, 2, old.agent.followAction());
            promoted.agent.execute(1, 3, new CommandAction.Configure(BackupSettings.PARAMETERS));
            promoted.agent.execute(1, 4, new CommandAction.Restart("archive_mode"));
            both.all().forEach(promoted::configure);
            old.succeed(second, FULL);
            String overtaken = writeSegments(old, 1, 1);
            old.succeed(second, new JobAction.ArchiveWal());
            unmount("second");
            String last = writeSegments(old, 2, 3);
            old.succeed(both, new JobAction.ArchiveWal());
            await().atMost(TIMEOUT).until(() -> promoted.ledger().equals("3/3"));
            old.agent.execute(2, 5, new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE));
            Path first = directory.resolve("first");
            Files.delete(first.resolve(files(first).stream()
                    .filter(file -> file.contains(overtaken + "-"))
                    .findFirst()
                    .orElseThrow()));
            promoted.agent.execute(2, 5, new CommandAction.Detach());
            promoted.agent.execute(2, 6, new CommandAction.Promote(SyncQuorum.NONE));
            assertThat(files(directory.resolve("second.away"))).noneMatch(file -> file.contains(last));

            mount("second");

            promoted.succeed(second, new JobAction.ArchiveWal());
            await().atMost(TIMEOUT).pollInterval(Duration.ofSeconds(1)).until(() -> hasContinuousWal(promoted, second));
            assertThat(files(directory.resolve("second"))).anyMatch(file -> file.contains(last));
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> files(first).stream().anyMatch(file -> file.contains(overtaken + "-")));
        }
    }

    @Test
    void continuesExistingStanzaWithDeclaredOptionsOnceItHasNoOwner() throws Exception {
        Map<String, Object> repository = repository("first");
        BackupLocation existing = new BackupLocation(
                new ClusterId("main"),
                location(Map.of("repository", repository)).settings());
        BackupLocation adopted = location(Map.of(
                "repository",
                repository,
                "pgbackrest",
                Map.of("stanza", "main", "archiveAsync", true, "compressType", "GZ", "compressLevel", 3)));
        try (BackupNode node = node("db-1").create(existing)) {
            node.succeed(existing, FULL);
            assertThat(node.api().configureArchive(adopted).error().orElse("")).contains("belongs to another cluster");
            assertThat(node.fail(adopted, BackupNode.stage(LATEST))).contains("belongs to another cluster");
            Files.delete(directory.resolve("first/archive/main/holdfast-owner-main"));
            node.configure(adopted);

            String segment = writeSegments(node, 1, 3);
            node.succeed(adopted, new JobAction.ArchiveWal());

            assertThat(files(directory.resolve("first")))
                    .anyMatch(file -> file.matches("archive/main/.*/" + segment + "-.*\\.gz"))
                    .filteredOn(file -> file.contains("orders"))
                    .containsExactly("archive/main/holdfast-owner-orders");
            assertThat(files(node.agent.directory.resolve("pgdata.backup/spool")))
                    .as("acknowledgments of the asynchronous process")
                    .anyMatch(file -> file.endsWith(".ok"));
            node.restore(2, adopted, LATEST);
            assertThat(node.ledger()).isEqualTo("3/3");
            // The asynchronous process would otherwise still write while the directory is deleted.
            node.succeed(adopted, new JobAction.ArchiveWal());
        }
    }

    @Test
    void slowListingBlocksNoRequestAndRunsOnce() throws Exception {
        Path gate = Files.createFile(directory.resolve("gate"));
        Path calls = Files.createFile(directory.resolve("calls"));
        Path wrapper = Files.writeString(
                directory.resolve("slow-pgbackrest"), """
                #!/bin/sh
                case "$*" in *repo-ls*--recurse*) echo >>'%s'; while [ -e '%s' ]; do sleep 0.2; done ;; esac
                exec '%s' "$@"
                """.formatted(calls, gate, OptionalTools.pgbackrest()));
        Files.setPosixFilePermissions(wrapper, PosixFilePermissions.fromString("rwxr-xr-x"));
        BackupLocation location = location(Map.of("repository", repository("first")));
        try (BackupNode node = node("db-1", wrapper).create(location)) {
            Files.delete(gate);
            node.succeed(location, FULL);
            Files.createFile(gate);
            Files.writeString(calls, "");

            node.configure(
                    new BackupLocation(location.cluster(), location.settings().withParallelism(Optional.of(2))));
            RepositoryListing unknown = node.api().listing(location);

            assertThat(unknown.state()).isEqualTo(RepositoryListing.State.IN_PROGRESS);
            assertThat(node.api().listing(location)).isEqualTo(unknown);
            assertThat(Files.readAllLines(calls)).hasSize(1);

            Files.delete(gate);
            await().atMost(TIMEOUT)
                    .until(() -> node.api().listing(location).catalog().isPresent());
            assertThat(node.api().listing(location).catalog().orElseThrow().backups())
                    .hasSize(1);
        }
    }
}
