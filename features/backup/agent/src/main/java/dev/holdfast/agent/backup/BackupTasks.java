package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.DamagedBackupException;
import dev.holdfast.agent.backup.storage.ProgressListener;
import dev.holdfast.agent.backup.storage.Repositories;
import dev.holdfast.agent.backup.storage.Repository;
import dev.holdfast.agent.clock.StoreClock;
import dev.holdfast.agent.command.CommandExecutor;
import dev.holdfast.agent.postgres.Job;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.clone.StagedRestore;
import dev.holdfast.agent.postgres.engine.ConsistencyCheckExecutor;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.agent.postgres.wal.WalDirectory;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.api.backup.JobRequest;
import dev.holdfast.api.backup.JobStatus;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.policy.ConsistencyCheck;
import dev.holdfast.model.postgres.ClockSkew;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.BackupDefect;
import dev.holdfast.model.recovery.ClusterHistory;
import dev.holdfast.model.recovery.RecoveryPlan;
import dev.holdfast.model.recovery.RecoveryPlanner;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.recovery.UnrecoverableTargetException;
import dev.holdfast.model.recovery.VerificationReport;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/** Performs the actions of jobs. Each can be repeated after a crash, and an interrupt cancels it. */
@Component
final class BackupTasks implements JobRunner {

    private static final Logger log = LoggerFactory.getLogger(BackupTasks.class);
    private static final String LIBRARIES = "shared_preload_libraries";

    /** Longer than after a failover, because the scratch instance has a cold cache and blocks nobody. */
    private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(10);

    private static final Duration LEFTOVER_WAL_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration LISTING_INTERVAL = Duration.ofSeconds(2);

    private final ClusterId cluster;
    private final LocalServer local;
    private final PostgresBinaries binaries;
    private final StagedRestore staged;
    private final Repositories repositories;
    private final WalArchive archive;
    private final RestorePreview preview;
    private final CommitSampler commits;
    private final TablespaceMonitor tablespaces;
    private final List<CopyCleanup> cleanups;
    private final StoreClock clock;

    BackupTasks(
            CommandExecutor commands,
            PostgresEngine engine,
            Repositories repositories,
            WalArchive archive,
            RestorePreview preview,
            CommitSampler commits,
            TablespaceMonitor tablespaces,
            List<CopyCleanup> cleanups,
            StoreClock clock) {
        this.cluster = commands.record().cluster();
        this.local = engine.localServer();
        this.binaries = engine.binaries();
        this.staged = engine.stagedRestore();
        this.repositories = repositories;
        this.archive = archive;
        this.preview = preview;
        this.commits = commits;
        this.tablespaces = tablespaces;
        this.cleanups = List.copyOf(cleanups);
        this.clock = clock;
    }

    @Override
    public JobStatus run(UUID id, JobRequest request, ProgressListener progress)
            throws IOException, PostgresException, InterruptedException {
        BackupLocation location = request.location();
        return switch (request.action()) {
            case JobAction.TakeBackup backup -> backUp(id, location, repositories.open(location), backup, progress);
            case JobAction.ApplyRetention(var now) ->
                succeeded(id, removal(location).applyRetention(location.settings(), now, progress));
            case JobAction.DeleteBackups(var labels) ->
                succeeded(id, removal(location).delete(labels, progress));
            case JobAction.ReleaseSnapshot(var name) -> succeeded(id, releaseSnapshot(location, name));
            case JobAction.ArchiveWal _ ->
                succeeded(id, "Archived WAL up to segment " + archive.archiveCurrentSegment(location) + ".");
            case JobAction.StageRestore restore -> succeeded(id, stage(id, location, restore, progress));
            case JobAction.VerifyBackup verify -> verify(id, location, repositories.open(location), verify, progress);
            case JobAction.OpenPreview(var restore, var parameters) ->
                succeeded(id, preview.serve(restore, () -> copyParameters(parameters), parameters, progress));
            case JobAction.ClosePreview(var restore, var parameters, var replaced) ->
                succeeded(id, preview.close(restore, copyParameters(parameters), replaced));
        };
    }

    private BackupRemoval removal(BackupLocation location) throws PostgresException, InterruptedException {
        return new BackupRemoval(local, repositories.open(location), commits.segments());
    }

    private static JobStatus succeeded(UUID id, String detail) {
        return JobStatus.of(id, JobStatus.State.SUCCEEDED, detail);
    }

    @Override
    public void discard(UUID id) throws PostgresException, InterruptedException {
        if (staged.isStaged(id)) {
            preview.discard();
        }
    }

    @Override
    public void cleanUp() throws PostgresException, InterruptedException {
        scratchServer().discard();
        if (staged.isIncomplete()) {
            preview.discard();
        } else {
            preview.stop();
        }
    }

    private JobStatus backUp(
            UUID id,
            BackupLocation location,
            Repository repository,
            JobAction.TakeBackup request,
            ProgressListener progress)
            throws IOException, PostgresException, InterruptedException {
        BackupCatalog catalog = repository.list();
        if (takenBy(id, catalog).isEmpty()) {
            if (request.snapshot().flatMap(catalog::snapshot).isPresent()) {
                throw new PostgresException("The snapshot " + request.snapshot().get() + " already exists");
            }
            requireCorrectClock();
            progress.report("Checking WAL archiving");
            archive.archiveCurrentSegment(
                    location.select(Optional.of(location.name())).orElseThrow());
            tablespaces.check(location);
            Map<String, String> annotations = new HashMap<>(Map.of(Repository.JOB, id.toString()));
            request.snapshot().ifPresent(name -> annotations.put(Repository.SNAPSHOT, name));
            if (local.queryValue("SHOW data_checksums").equals(Optional.of("on"))) {
                annotations.put(Repository.PAGES_CHECKED, "true");
            }
            repository.protectDamaged(catalog);
            // Listed again, because the history file of a restore may have been archived only now.
            repository.backUp(effectiveType(request.type(), repository.list()), annotations, progress);
            catalog = repository.list();
        }
        Backup backup = takenBy(id, catalog)
                .orElseThrow(() -> new PostgresException("The backup finished, but the repository does not list it"));
        if (backup.corrupt()) {
            return new JobStatus(
                    id,
                    JobStatus.State.FAILED,
                    repository.explain(backup).describeCorruption(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(backup.label()));
        }
        try {
            new RecoveryPlanner(catalog).requireRestorable(backup);
        } catch (UnrecoverableTargetException e) {
            throw new PostgresException(String.valueOf(e.getMessage()), e);
        }
        openWindow(backup, location);
        return succeeded(
                id,
                "Took %s backup %s: %d MB of data, %d MB in the repository.%s"
                        .formatted(
                                backup.type().name().toLowerCase(Locale.ROOT),
                                backup.label(),
                                backup.databaseBytes() >> 20,
                                backup.repositoryBytes() >> 20,
                                backup.type() == request.type()
                                        ? ""
                                        : " Other types need the engine PGBACKREST and an undamaged full backup since the last restore."));
    }

    private void requireCorrectClock() throws PostgresException {
        Optional<ClockSkew> skew = clock.measureSkew().filter(found -> found.exceeds(ClockSkew.BACKUP_LIMIT));
        if (skew.isPresent()) {
            throw new PostgresException("The clock of node %s is %s, so the backup would get a wrong date."
                            .formatted(
                                    local.settings().node(),
                                    ClockSkew.describe(skew.get().offset()))
                    + " Synchronize the clocks, or switch over");
        }
    }

    /** A time is recoverable only if a later commit is archived, and an idle database has none. */
    private void openWindow(Backup backup, BackupLocation location) throws InterruptedException {
        // The backup's date is rounded up to a second, and may come from another clock than the agent's.
        local.poller().sleep(Duration.ofSeconds(1));
        try {
            archive.archiveCurrentSegment(location);
            tablespaces.check(location);
        } catch (IOException | PostgresException e) {
            // The backup is complete, and the status reports the failure to archive.
            log.warn("Cannot archive a commit after backup {}", backup.label(), e);
        }
    }

    /**
     * Returns {@code FULL} if the backup would depend on a damaged one, or on files of the data that a restore has
     * replaced. Invalid pages are no reason, because a full backup would copy them again.
     */
    private static BackupType effectiveType(BackupType requested, BackupCatalog catalog) {
        Optional<Backup> prior = catalog.backups().reversed().stream()
                .filter(backup -> requested == BackupType.INCREMENTAL || backup.type() == BackupType.FULL)
                .findFirst();
        if (prior.filter(backup -> backup.hasDefect(BackupDefect.Kind.DAMAGED_FILES))
                .isPresent()) {
            return BackupType.FULL;
        }
        int baseTimeline = catalog.backups().stream()
                .filter(backup -> backup.type() == BackupType.FULL)
                .mapToInt(Backup::timeline)
                .max()
                .orElse(0);
        return catalog.histories().stream()
                        .anyMatch(history -> history.id() > baseTimeline
                                && history.restoredAt().isPresent())
                ? BackupType.FULL
                : requested;
    }

    private static Optional<Backup> takenBy(UUID job, BackupCatalog catalog) {
        return catalog.backups().stream()
                .filter(backup -> backup.job().equals(Optional.of(job.toString())))
                .findFirst();
    }

    private String releaseSnapshot(BackupLocation location, String name)
            throws IOException, PostgresException, InterruptedException {
        Repository repository = repositories.open(location);
        BackupCatalog catalog = repository.list();
        archive.requirePresent(location, catalog);
        Optional<Backup> backup = catalog.snapshot(name);
        if (backup.isEmpty()) {
            return "The repository has no snapshot named " + name + ".";
        }
        repository.annotate(backup.get(), Repository.SNAPSHOT, "");
        return "Snapshot " + name + " is no longer exempt from retention.";
    }

    private String stage(UUID id, BackupLocation source, JobAction.StageRestore request, ProgressListener progress)
            throws IOException, PostgresException, InterruptedException {
        if (staged.isStaged(id) || staged.isInstalled(id)) {
            return "The data is already restored to " + request.target().describe() + ".";
        }
        requireUnusedArchives(request.archive(), source);
        Optional<ClusterHistory> history = identify(request.history(), source);
        RestoreSource chosen = RestoreSource.choose(
                source,
                history,
                request.target(),
                location -> listForRecovery(repositories.open(location), location, history, progress));
        Repository repository = repositories.open(chosen.location());
        RecoveryPlanner planner = new RecoveryPlanner(chosen.catalog(), history);
        RecoveryPlan plan = chosen.plan();
        if (!local.dataDirectory().mayExist()) {
            // They may be left from a time when the node belonged to the source.
            archive.deleteScripts();
        }
        // With an empty archive_command, the new timeline's files stay marked for archiving.
        Map<String, String> parameters =
                Map.of("archive_mode", "on", LIBRARIES, preloadLibraries(request.parameters()));
        int reserved = Math.max(
                Math.max(request.reservedTimeline(), chosen.highestTimeline()),
                history.map(ClusterHistory::highestTimeline).orElse(0));
        preview.discard();
        IsolatedServer server = server(staged.directory());
        Recovery recovery = new Recovery(local, binaries, repository, server, clock::now, progress);
        try (server) {
            Recovery.Result result =
                    recovery.run(plan, request.target(), request.clockSkews().orElse(List.of()), reserved, parameters);
            staged.recordReplacedTimeline(planner.currentTimeline()
                    .or(request.target()::timeline)
                    .orElse(plan.timeline().id()));
            boolean isCopy = !source.cluster().equals(cluster);
            server.adopt(isCopy);
            for (CopyCleanup cleanup : cleanups) {
                cleanup.clean(server);
            }
            recovery.restoreAutoConfiguration();
            new PreparedTransactionLimit(local, binaries).require(server, request.parameters());
            staged.markStaged(id);
            return "Restored backup %s to %s: %s. The copy continues on the unused timeline %d%s.%s"
                    .formatted(
                            plan.backup().label(),
                            request.target().describe(),
                            result.summary(),
                            reserved + 1,
                            isCopy ? ", with any subscriptions disabled" : "",
                            chosen.remarks());
        } catch (DamagedBackupException e) {
            throw new PostgresException(Job.describe(e) + ". " + VerificationMarks.recordDamage(repository, e), e);
        } finally {
            if (!staged.isStaged(id)) {
                discardUninterruptibly(server);
            }
            commits.segments().tryMarkFirstDamaged(repository, chosen.catalog(), recovery.suspectSegments());
        }
    }

    /** The restored data must not be archived to a repository that holds another history. */
    private void requireUnusedArchives(Optional<BackupLocation> declared, BackupLocation source)
            throws IOException, PostgresException, InterruptedException {
        for (BackupLocation location : declared.map(BackupLocation::all).orElse(List.of())) {
            if (source.all().stream().noneMatch(location::isSameAs)
                    && repositories
                            .open(location)
                            .summarize()
                            .systemIdentifier()
                            .isPresent()) {
                throw new PostgresException("The " + location + " is in use for the data that would be replaced."
                        + " Remove backup, restore, and then declare it with a new location");
            }
        }
    }

    private JobStatus verify(
            UUID id,
            BackupLocation location,
            Repository repository,
            JobAction.VerifyBackup request,
            ProgressListener progress)
            throws PostgresException, InterruptedException {
        Instant startedAt = clock.now();
        List<String> checks = new ArrayList<>();
        List<String> skipped = new ArrayList<>();
        Optional<VerificationMarks.Finding> finding = Optional.empty();
        Set<String> problems = new LinkedHashSet<>();
        Optional<RecoveryPlan> plan = Optional.empty();
        Optional<Lsn> reached = Optional.empty();
        Optional<Duration> restoreDuration = Optional.empty();
        BackupCatalog catalog = BackupCatalog.EMPTY;
        IsolatedServer server = scratchServer();
        Recovery recovery = new Recovery(local, binaries, repository, server, clock::now, progress);
        try (server) {
            Optional<ClusterHistory> history = identify(request.history(), location);
            catalog = listForRecovery(repository, location, history, progress);
            RecoveryPlanner planner = new RecoveryPlanner(catalog, history);
            problems.addAll(planner.findMissingRetainedWal(location.settings()));
            if (problems.isEmpty() && !catalog.backups().isEmpty()) {
                checks.add("The WAL that retention keeps is continuous.");
            }
            plan = Optional.of(plan(planner, request.target()));
            Map<String, String> parameters =
                    Map.of("archive_mode", "off", "fsync", "off", LIBRARIES, preloadLibraries(request.parameters()));
            reached = Optional.of(recovery.run(plan.get(), request.target(), List.of(), 0, parameters)
                    .end());
            checks.add("All file checksums match, and recovery reached "
                    + request.target().describe() + ".");
            server.adopt(false);
            PostgresClient client = server.start(() -> {});
            restoreDuration = Optional.of(Duration.between(startedAt, clock.now()));
            IntegrityCheck integrity = new IntegrityCheck(client);
            List<String> failures = new ArrayList<>(integrity.run(checks, skipped, progress));
            failures.addAll(runQueries(client, request.checks(), checks));
            problems.addAll(failures);
            // A gap before this backup is no finding: it must not keep retention from ever moving past that gap.
            if (!failures.isEmpty()) {
                finding = Optional.of(new VerificationMarks.Finding(
                        integrity.foundCorruptTable()
                                ? List.of(plan.get().backup().label())
                                : List.of(),
                        String.join(" ", failures)));
            }
        } catch (AmbiguousTimeException e) {
            // This says nothing about the backup, so it is marked neither as failed nor as verified.
            problems.add(Job.describe(e));
            plan = Optional.empty();
        } catch (IOException | SQLException | PostgresException e) {
            log.debug("Verification {} failed", id, e);
            String message = Job.describe(e);
            problems.removeIf(message::startsWith);
            problems.add(message);
            finding = Optional.of(new VerificationMarks.Finding(
                    e instanceof DamagedBackupException damage ? damage.labels() : List.of(), message));
        } finally {
            discardUninterruptibly(server);
        }
        // A canceled verification has found nothing.
        if (plan.isPresent() && !Thread.currentThread().isInterrupted()) {
            commits.segments().tryMarkFirstDamaged(repository, catalog, recovery.suspectSegments());
            Backup backup = plan.get().backup();
            Optional<Lsn> unreached = VerificationMarks.findUnreachedFailure(backup, request.target(), reached);
            if (finding.isPresent()) {
                // A failed replay shows no position. A snapshot has only one, so it needs none.
                boolean failedInWal = !recovery.suspectSegments().isEmpty()
                        && request.target().snapshot().isEmpty();
                Optional<Lsn> position = reached.isEmpty() && failedInWal ? plan.map(RecoveryPlan::endLsn) : reached;
                problems.addAll(VerificationMarks.recordFailure(repository, backup, finding.get(), position));
            } else if (unreached.isPresent()) {
                skipped.add(
                        "An earlier verification of this backup failed by LSN %s, after the target, and still counts."
                                .formatted(unreached.get()));
            } else {
                if (!problems.isEmpty()) {
                    problems.add("Backup " + backup.label() + " passed its checks. Put the missing WAL back, or delete"
                            + " the backups before the gap once there is one after it.");
                }
                problems.addAll(VerificationMarks.recordSuccess(repository, backup, startedAt));
            }
        }
        VerificationReport report = new VerificationReport(
                startedAt,
                plan.map(used -> used.backup().label()),
                restoreDuration,
                Duration.between(startedAt, clock.now()),
                reached,
                plan.map(RecoveryPlan::archivedUntil),
                checks,
                List.copyOf(problems),
                skipped);
        return new JobStatus(
                id,
                problems.isEmpty() ? JobStatus.State.SUCCEEDED : JobStatus.State.FAILED,
                problems.isEmpty()
                        ? "Verified backup %s in %d s. %s"
                                .formatted(
                                        report.backup().orElseThrow(),
                                        report.duration().toSeconds(),
                                        Stream.concat(checks.stream(), skipped.stream())
                                                .collect(Collectors.joining(" ")))
                        : String.join(" ", problems),
                Optional.empty(),
                Optional.of(report));
    }

    /** There is no second server to compare with, so a query fails by raising an error or by returning false. */
    private static List<String> runQueries(PostgresClient client, List<ConsistencyCheck> queries, List<String> checks) {
        List<String> problems = new ArrayList<>();
        for (ConsistencyCheck query : queries) {
            try {
                String result = ConsistencyCheckExecutor.execute(client, query, QUERY_TIMEOUT);
                (result.equals("f") ? problems : checks).add("Query " + query.name() + " returned " + result + ".");
            } catch (PostgresException e) {
                problems.add("Query " + query.name() + " failed: " + e.getMessage());
            }
        }
        return problems;
    }

    /** Lists the repository. Just after a promotion, waits for the agents to archive the former primary's last WAL. */
    private BackupCatalog listForRecovery(
            Repository repository, BackupLocation location, Optional<ClusterHistory> history, ProgressListener progress)
            throws IOException, PostgresException, InterruptedException {
        BackupCatalog catalog = repository.list();
        archive.requirePresent(location, catalog);
        // The node's timeline says nothing about promotions in another cluster.
        while (location.cluster().equals(cluster)
                && !new RecoveryPlanner(catalog, history)
                        .findMissingRetainedWal(location.settings())
                        .isEmpty()
                && hasNewTimeline()) {
            progress.report("Waiting for the WAL of the former primary");
            local.poller().sleep(LISTING_INTERVAL);
            catalog = repository.list();
        }
        return commits.addCommits(location, repository, catalog);
    }

    /** Adds the system identifier of the node's database, if the backups are supposed to be of that database. */
    private Optional<ClusterHistory> identify(Optional<ClusterHistory> history, BackupLocation source) {
        return history.map(
                known -> source.cluster().equals(cluster) ? known.identifiedBy(commits.localDatabase()) : known);
    }

    private boolean hasNewTimeline() throws PostgresException {
        if (!local.dataDirectory().mayExist()) {
            return false;
        }
        WalDirectory wal = local.walDirectory();
        return wal.timelineStartedAt(wal.newestTimeline().orElse(1L))
                .filter(start -> Duration.between(start, clock.hostTime()).abs().compareTo(LEFTOVER_WAL_TIMEOUT) < 0)
                .isPresent();
    }

    private static RecoveryPlan plan(RecoveryPlanner planner, RecoveryTarget target) throws PostgresException {
        try {
            return planner.plan(target, false);
        } catch (UnrecoverableTargetException e) {
            throw new PostgresException(String.valueOf(e.getMessage()), e);
        }
    }

    private Map<String, String> copyParameters(Map<String, String> declared) throws PostgresException {
        return Map.of(LIBRARIES, preloadLibraries(declared));
    }

    /** Extensions may need their libraries to replay WAL and to read their tables. */
    private String preloadLibraries(Map<String, String> declared) throws PostgresException {
        String libraries =
                declared.getOrDefault(LIBRARIES, local.settings().parameters().get(LIBRARIES));
        if (libraries != null) {
            return libraries;
        }
        return local.isReady() ? local.queryValue("SHOW " + LIBRARIES).orElse("") : "";
    }

    private IsolatedServer scratchServer() {
        Path data = local.settings().data();
        return server(data.resolveSibling(data.getFileName() + ".scratch"));
    }

    private IsolatedServer server(Path directory) {
        return new IsolatedServer(directory, local.settings(), binaries, local.poller());
    }

    private static void discardUninterruptibly(IsolatedServer server) throws PostgresException, InterruptedException {
        boolean interrupted = Thread.interrupted();
        try {
            server.discard();
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
