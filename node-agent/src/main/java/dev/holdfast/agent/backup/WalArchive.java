package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.Repositories;
import dev.holdfast.agent.backup.storage.Repository;
import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.api.backup.ArchiveStatus;
import dev.holdfast.api.backup.BackupLocation;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.postgres.Digest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Maintains the scripts that {@code archive_command} and {@code restore_command} run. They work without the agent, so
 * archiving continues while it or the control plane is down. Thread-safe.
 */
final class WalArchive {

    /** PostgreSQL tries each file three times before it pauses. */
    private static final int ATTEMPTS_PER_FILE = 3;

    private static final Duration POLL_LIMIT = Duration.ofDays(365);

    /** Keeps the output of a failure for the agent, and turns every exit code into one that PostgreSQL retries. */
    private static final String WRAPPER = """
            if output=$(archive "$@" 2>&1); then rm -f "${0%/*}/archive.error"; exit 0; fi
            printf '%s\\n' "$output" | tee "${0%/*}/archive.error" >&2
            exit 1
            """;

    private final LocalServer local;
    private final Repositories repositories;
    private final Path directory;

    WalArchive(LocalServer local, Repositories repositories) {
        this.local = local;
        this.repositories = repositories;
        this.directory = local.settings().backupDirectory();
    }

    /**
     * Points the scripts at the repository, unless it is unusable or holds another database. Settings that were accepted
     * before are not checked again, so a directory that is temporarily unmounted is never initialized.
     */
    synchronized void configure(BackupLocation location) throws IOException, PostgresException, InterruptedException {
        String database = local.dataDirectory().readControlFile().systemIdentifier();
        String fingerprint = HoldfastJson.jsonMapper()
                .writeValueAsString(List.of(
                        location.cluster(),
                        location.repository(),
                        location.settings().engine(),
                        location.settings().pgbackrest(),
                        location.settings().parallelism(),
                        database,
                        directory.toString()));
        String header = "# Written by the Holdfast node-agent for settings " + Digest.of(fingerprint, 8) + "\n";
        Path script = directory.resolve("archive");
        if (Files.exists(script) && Files.readString(script).startsWith(header)) {
            return;
        }
        Repository repository = repositories.open(location);
        Optional<String> stored = repository.list().systemIdentifier();
        if (stored.isEmpty()) {
            if (local.observe().inRecovery()) {
                throw new PostgresException("The " + location + " is not initialized yet, or node "
                        + local.settings().node() + " does not see the same storage as the primary");
            }
            repository.initialize();
        } else if (!stored.get().equals(database)) {
            throw new PostgresException("The " + location + " holds backups of another database (system identifier "
                    + stored.get() + ", not " + database + "); restore from it, or declare another location");
        }
        DurableFile.write(
                directory.resolve("restore"),
                header + repository.restoreScript(local.settings().data()));
        DurableFile.write(script, header + "archive() {\n" + repository.archiveScript() + "}\n" + WRAPPER);
    }

    /** Deletes the scripts, which contain the repository's secrets, unless the server still uses them. */
    synchronized ArchiveStatus remove() throws IOException, PostgresException {
        ArchiveStatus status = status();
        if (!status.enabled()) {
            for (String name : List.of("archive", "restore", "archive.error")) {
                DurableFile.delete(directory.resolve(name));
            }
            repositories.deleteCredentials();
        }
        return status;
    }

    ArchiveStatus status() throws IOException, PostgresException {
        boolean enabled = local.queryValue(
                        "SELECT 1 WHERE current_setting('archive_mode') = 'on' AND current_setting('archive_command') = ?",
                        BackupSettings.ARCHIVE_COMMAND)
                .isPresent();
        int pending = count("SELECT count(*) FROM pg_ls_archive_statusdir()"
                + " WHERE name LIKE '%.ready' AND NOT pg_is_in_recovery()");
        return new ArchiveStatus(enabled, pending, pending > 0 ? lastError() : Optional.empty());
    }

    /** Commits a transaction, switches to a new segment, and waits until the old one is archived or archiving fails. */
    String archiveCurrentSegment() throws IOException, PostgresException, InterruptedException {
        if (local.observe().inRecovery()) {
            throw new PostgresException("Node " + local.settings().node() + " is not the primary");
        }
        if (!status().enabled()) {
            throw new PostgresException("WAL archiving is not enabled on the primary yet. If archive_mode awaits a"
                    + " restart, switch over or restart the primary");
        }
        String failures = "SELECT failed_count FROM pg_stat_archiver";
        int limit = count(failures) + ATTEMPTS_PER_FILE;
        local.queryValue("SELECT set_config('synchronous_commit', 'local', true), pg_current_xact_id()");
        String segment = local.sqlClient()
                .queryValue(local.timeouts().start(), "SELECT pg_walfile_name(pg_switch_wal())")
                .orElseThrow();
        Path ready = local.settings().data().resolve("pg_wal/archive_status/" + segment + ".ready");
        local.poller().pollUntil(POLL_LIMIT, () -> Files.notExists(ready) || count(failures) >= limit);
        if (Files.exists(ready)) {
            throw new PostgresException("WAL archiving is failing, and the primary keeps the WAL until it works again: "
                    + lastError().orElse("see the server log"));
        }
        return segment;
    }

    private int count(String query) throws PostgresException {
        return local.queryValue(query).map(Integer::parseInt).orElse(0);
    }

    private Optional<String> lastError() throws IOException {
        return ScriptOutput.read(directory.resolve("archive.error"));
    }
}
