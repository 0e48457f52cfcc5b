package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.Repositories;
import dev.holdfast.agent.backup.storage.Repository;
import dev.holdfast.agent.clock.StoreClock;
import dev.holdfast.agent.postgres.Job;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.agent.postgres.wal.SegmentScan;
import dev.holdfast.api.backup.ArchiveStatus;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.postgres.Digest;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.secret.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;

/**
 * Maintains the scripts that {@code archive_command} and {@code restore_command} run. They work without the agent, so
 * archiving continues while it or the control plane is down. Thread-safe.
 */
@Component
final class WalArchive {

    private static final Logger log = LoggerFactory.getLogger(WalArchive.class);

    /** PostgreSQL tries each file three times before it pauses. */
    private static final int ATTEMPTS_PER_FILE = 3;

    private static final int MAX_SCANNED_SEGMENTS = 8;
    private static final int WAL_PAGE_SIZE = 8192;

    private static final Duration POLL_LIMIT = Duration.ofDays(365);

    /** Includes the secrets, so that the scripts are rewritten when one changes. */
    private static final JsonMapper FINGERPRINTS =
            HoldfastJson.writingSecrets(HoldfastJson.jsonMapper(), Secret::reveal);

    private final LocalServer local;
    private final Repositories repositories;
    private final ArchiveScripts scripts;
    private final Map<RepositoryName, Object> initializationLocks = new ConcurrentHashMap<>();
    private final StoreClock clock;

    WalArchive(LocalServer local, Repositories repositories, StoreClock clock) {
        this.clock = clock;
        this.local = local;
        this.repositories = repositories;
        this.scripts = new ArchiveScripts(local.settings());
    }

    /**
     * Points the scripts at the selected repository, unless it is unusable or holds another database. A repository that
     * was accepted before is never initialized again, because its directory may only be unmounted.
     */
    void configure(BackupLocation location) throws IOException, PostgresException, InterruptedException {
        scripts.select(location);
        String database = local.dataDirectory().readControlFile().systemIdentifier();
        BackupSettings settings = location.settings();
        String fingerprint = FINGERPRINTS.writeValueAsString(List.of(
                location.cluster(),
                location.repository(),
                settings.engine(),
                settings.pgbackrest(),
                settings.parallelism(),
                local.settings().data().toString()));
        String owner = "# Written by the Holdfast node-agent for database " + database;
        String header = owner + " with settings " + Digest.of(fingerprint, 8) + "\n";
        Optional<String> script = scripts.read(location);
        if (script.filter(text -> text.startsWith(header)).isPresent()) {
            return;
        }
        Repository repository = repositories.open(location);
        Optional<String> stored = repository.summarize().systemIdentifier();
        if (stored.isEmpty()) {
            if (script.filter(text -> text.startsWith(owner)).isPresent()) {
                throw nowEmpty(location);
            }
            initialize(location, repository);
        } else if (!stored.get().equals(database)) {
            throw new PostgresException("The " + location + " holds backups of another database (system identifier "
                    + stored.get() + ", not " + database + "); restore from it, or declare another location");
        }
        claim(repository);
        scripts.install(
                location,
                header + repository.archiveScript(),
                header + repository.restoreScript(local.settings().data()));
    }

    /** A standby may be unable to write to the repository, and leaves the claim to its primary then. */
    private void claim(Repository repository) throws IOException, PostgresException, InterruptedException {
        try {
            repository.claim();
        } catch (PostgresException e) {
            if (!local.observe().inRecovery()) {
                throw e;
            }
            log.warn("Cannot record the owner of the repository: {}", e.getMessage());
        }
    }

    /**
     * Checks that a listing without a database is that of a new repository. An empty mount point looks the same.
     *
     * @throws PostgresException if this node has accepted the repository before, and it is empty now
     */
    void requirePresent(BackupLocation location, BackupCatalog listed)
            throws IOException, PostgresException, InterruptedException {
        // The repository is read again, because it may have been initialized since the listing.
        if (listed.systemIdentifier().isEmpty()
                && scripts.read(location).isPresent()
                && repositories.open(location).summarize().systemIdentifier().isEmpty()) {
            throw nowEmpty(location);
        }
    }

    private static PostgresException nowEmpty(BackupLocation location) {
        return new PostgresException(
                "The " + location + " was in use, but is now empty; mount it, or declare another location");
    }

    private void initialize(BackupLocation location, Repository repository)
            throws IOException, PostgresException, InterruptedException {
        if (local.observe().inRecovery()) {
            throw new PostgresException("The " + location + " is not initialized yet, or node "
                    + local.settings().node() + " does not see the same storage as the primary");
        }
        synchronized (initializationLocks.computeIfAbsent(location.name(), _ -> new Object())) {
            repository.initialize();
        }
    }

    /** Deletes the scripts, which contain the repositories' secrets, unless the server still uses them. */
    ArchiveStatus remove() throws IOException, PostgresException {
        boolean enabled = isEnabled();
        if (!enabled) {
            scripts.delete();
            repositories.deleteCredentials();
        }
        return new ArchiveStatus(enabled, 0, Optional.empty());
    }

    /** Until {@link #configure} writes the scripts again, {@code archive_command} fails and the server keeps its WAL. */
    void deleteScripts() throws IOException {
        scripts.delete();
    }

    /** Returns up to which time the WAL before the LSN has every commit, or empty if this node cannot tell. */
    Optional<Instant> completeUntil(Lsn end) throws PostgresException {
        // The time is read first, so that every commit before it is in the WAL that is scanned.
        Instant now = clock.now();
        ServerObservation server = local.observe();
        if (server.inRecovery()
                || server.flushed().filter(flushed -> !flushed.isBefore(end)).isEmpty()) {
            return Optional.empty();
        }
        long size = server.segmentSize();
        Lsn flushed = server.flushed().orElseThrow();
        Lsn from = end;
        for (int scanned = 0; from.isBefore(flushed); scanned++) {
            SegmentScan scan = local.walDirectory().findCommit(from, size);
            if (scan.next().isPresent()) {
                return Optional.of(scan.next().get().time().minus(1, ChronoUnit.MICROS));
            }
            // The flushed WAL can end inside a record, and that record has then not been acknowledged.
            boolean isAtEnd = flushed.value() - scan.end().value() < WAL_PAGE_SIZE;
            if (!isAtEnd && (scan.ending() != SegmentScan.Ending.COMPLETE || scanned >= MAX_SCANNED_SEGMENTS)) {
                return Optional.empty();
            }
            from = new Lsn((from.value() / size + 1) * size);
        }
        return Optional.of(now);
    }

    /** Returns the state of archiving to the selected repository. */
    ArchiveStatus status(BackupLocation location) throws IOException, PostgresException {
        String[] backlog = local.queryValue(
                        "SELECT count(*) || ' ' || greatest(0, floor(extract(epoch FROM now() - min(modification))))"
                                + " FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'"
                                + " AND NOT pg_is_in_recovery() AND left(name, -6) <> ALL (string_to_array(?, ' '))",
                        String.join(" ", scripts.archivedAhead(location)))
                .orElseThrow()
                .split(" ", 2);
        int pending = Integer.parseInt(backlog[0]);
        Optional<String> error = pending > 0 ? scripts.lastError(location) : Optional.empty();
        return new ArchiveStatus(
                isEnabled(),
                pending,
                error.isPresent() ? error : findAlias(location),
                pending > 0 ? Optional.of(Duration.ofSeconds(Long.parseLong(backlog[1]))) : Optional.empty(),
                Optional.of(local.dataDirectory().readControlFile().systemIdentifier()),
                Optional.of(local.dataDirectory().hasTablespaces()));
    }

    /** Reported without rejecting the repository, which would stop archiving and fill the primary's disk. */
    private static Optional<String> findAlias(BackupLocation location) throws IOException {
        Optional<Path> first =
                location.settings().repository().directory().map(Path::of).filter(Files::exists);
        Optional<Path> own = location.repository().directory().map(Path::of).filter(Files::exists);
        return location.name() == RepositoryName.SECOND
                        && first.isPresent()
                        && own.isPresent()
                        && Files.isSameFile(first.get(), own.get())
                ? Optional.of(own.get() + " is the same directory as the first repository; declare another location")
                : Optional.empty();
    }

    private boolean isEnabled() throws PostgresException {
        return local.queryValue(
                        "SELECT 1 WHERE current_setting('archive_mode') = 'on' AND current_setting('archive_command') = ?",
                        BackupSettings.ARCHIVE_COMMAND)
                .isPresent();
    }

    /**
     * Commits a transaction, switches to a new segment, and waits until the old one is archived or archiving fails. If the
     * location selects no repository, either one is enough.
     */
    String archiveCurrentSegment(BackupLocation location) throws IOException, PostgresException, InterruptedException {
        List<BackupLocation> usable = configureAny(location.candidates());
        if (local.observe().inRecovery()) {
            throw new PostgresException("Node " + local.settings().node() + " is not the primary");
        }
        if (!isEnabled()) {
            throw new PostgresException("WAL archiving is not enabled on the primary yet. If archive_mode awaits a"
                    + " restart, switch over or restart the primary");
        }
        String failures = "SELECT failed_count FROM pg_stat_archiver";
        int limit = count(failures) + ATTEMPTS_PER_FILE;
        local.queryValue("SELECT set_config('synchronous_commit', 'local', true), pg_current_xact_id()");
        String segment = local.sqlClient()
                .queryValue(local.timeouts().start(), "SELECT pg_walfile_name(pg_switch_wal())")
                .orElseThrow();
        local.poller().pollUntil(POLL_LIMIT, () -> isArchived(segment, usable) || count(failures) >= limit);
        if (!isArchived(segment, usable)) {
            throw new PostgresException("WAL archiving is failing, and the primary keeps the WAL until it works again: "
                    + scripts.lastError(usable.getFirst()).orElse("see the server log"));
        }
        return segment;
    }

    private List<BackupLocation> configureAny(List<BackupLocation> candidates)
            throws PostgresException, InterruptedException {
        List<BackupLocation> usable = new ArrayList<>();
        List<String> errors = new ArrayList<>();
        for (BackupLocation candidate : candidates) {
            try {
                configure(candidate);
                usable.add(candidate);
            } catch (IOException | PostgresException e) {
                errors.add(Job.describe(e));
            }
        }
        if (usable.isEmpty()) {
            throw new PostgresException(String.join(". ", errors));
        }
        return usable;
    }

    private boolean isArchived(String segment, List<BackupLocation> locations) {
        return Files.notExists(local.settings().data().resolve("pg_wal/archive_status/" + segment + ".ready"))
                || locations.stream().anyMatch(location -> scripts.isArchivedAhead(location, segment));
    }

    private int count(String query) throws PostgresException {
        return local.queryValue(query).map(Integer::parseInt).orElse(0);
    }
}
