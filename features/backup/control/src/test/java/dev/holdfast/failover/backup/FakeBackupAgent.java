package dev.holdfast.failover.backup;

import dev.holdfast.api.backup.ArchiveStatus;
import dev.holdfast.api.backup.BackupAgentApi;
import dev.holdfast.api.backup.CommitHorizon;
import dev.holdfast.api.backup.JobAction;
import dev.holdfast.api.backup.JobRequest;
import dev.holdfast.api.backup.JobStatus;
import dev.holdfast.api.backup.PreviewStatus;
import dev.holdfast.api.backup.RepositoryListing;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.failover.primary.FailoverApiTestBase;
import dev.holdfast.failover.primary.FakeAgent;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.postgres.Timeline;
import dev.holdfast.model.recovery.ArchivedCommit;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.BackupDefect;
import dev.holdfast.model.recovery.BackupIntegrity;
import dev.holdfast.model.recovery.TablespaceUse;
import dev.holdfast.model.recovery.VerificationReport;
import dev.holdfast.model.recovery.WalRange;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Profile;
import org.springframework.http.HttpStatus;
import org.springframework.web.client.HttpClientErrorException;

/** The backup API of a {@link FakeAgent}. A job finishes when it is polled, unless the test holds it. */
public final class FakeBackupAgent implements BackupAgentApi {

    /** The storage that the nodes of a cluster share, and the faults of their jobs. */
    public static final class Repository {

        private final InstantSource clock;
        public final List<Backup> backups = new CopyOnWriteArrayList<>();
        /** Jobs of these types keep running. */
        public final Set<Class<? extends JobAction>> held = ConcurrentHashMap.newKeySet();
        /** Jobs of these types fail. */
        public final Set<Class<? extends JobAction>> failing = ConcurrentHashMap.newKeySet();

        public volatile RepositoryListing.State listing = RepositoryListing.State.CURRENT;
        public final List<Timeline> histories = new CopyOnWriteArrayList<>();

        /** Only the agents that have been configured can tell that from a new repository. */
        public volatile boolean isUnmounted;

        public final List<TablespaceUse> tablespaces = new CopyOnWriteArrayList<>();
        public volatile boolean hasTablespaces;
        public volatile boolean hasInvalidPages;
        public volatile Optional<String> error = Optional.empty();
        public volatile Optional<Duration> oldestPendingAge = Optional.empty();
        /** What the primary says about the commits that are not archived. */
        public volatile Optional<Instant> completeUntil = Optional.empty();

        private @Nullable Repository second;

        public Repository(InstantSource clock) {
            this.clock = clock;
        }

        /** Returns the storage of {@code secondRepository}. */
        public synchronized Repository second() {
            if (second == null) {
                second = new Repository(clock);
            }
            return second;
        }

        /** Adds a backup that ended a minute ago. The nth backup lies in the nth WAL segment. */
        public synchronized Backup add(BackupType type, Optional<String> snapshot) {
            int number = backups.size() + 1;
            long start = number * BackupCatalog.DEFAULT_SEGMENT_SIZE;
            Instant completedAt = clock.instant().minusSeconds(60);
            backups.add(new Backup(
                    "B" + number,
                    type,
                    completedAt.minusSeconds(10),
                    completedAt,
                    1,
                    new Lsn(start),
                    new Lsn(start + 100),
                    1000,
                    100,
                    List.of(),
                    snapshot,
                    Optional.empty(),
                    Optional.empty(),
                    BackupIntegrity.CLEAN,
                    Optional.empty()));
            return backups.getLast();
        }

        /** Adds the history file of a copy that was promoted just after the first backup. */
        public void addForeignTimeline() {
            Lsn fork = new Lsn(BackupCatalog.DEFAULT_SEGMENT_SIZE + 200);
            histories.add(
                    new Timeline(2, List.of(new Timeline.Start(1, Lsn.ZERO), new Timeline.Start(2, fork)), List.of()));
        }

        public synchronized BackupCatalog catalog() {
            return backups.isEmpty()
                    ? BackupCatalog.EMPTY
                    : new BackupCatalog(
                            Optional.of("1"),
                            BackupCatalog.DEFAULT_SEGMENT_SIZE,
                            backups,
                            List.of(new WalRange(1, 1, backups.size() + 1, clock.instant())),
                            histories,
                            List.of(new ArchivedCommit(
                                    1,
                                    new Lsn((backups.size() + 1) * BackupCatalog.DEFAULT_SEGMENT_SIZE),
                                    clock.instant().minusSeconds(10))),
                            List.of(),
                            List.of(),
                            tablespaces);
        }
    }

    /** Lets the service call these fakes. */
    @Configuration(proxyBeanMethods = false)
    @Profile(FailoverApiTestBase.PROFILE)
    static class Wiring {

        @Bean
        @Primary
        JobClient fakeJobClient() {
            return new JobClient(address -> of(FailoverApiTestBase.CLUSTERS.agent(
                    new NodeId(address.endpoint().host()))));
        }
    }

    private static final Map<FakeAgent, FakeBackupAgent> INSTANCES = new HashMap<>();

    private final FakeAgent agent;
    private final Map<UUID, JobStatus> statuses = new HashMap<>();
    private final Map<UUID, JobRequest> requests = new LinkedHashMap<>();
    public final Repository repository;

    /** The staged jobs whose data is served. */
    public final Set<UUID> previews = ConcurrentHashMap.newKeySet();

    volatile Optional<BackupLocation> archive = Optional.empty();

    private FakeBackupAgent(FakeAgent agent, Repository repository) {
        this.agent = agent;
        this.repository = repository;
    }

    /** Returns the backup API of an agent. All agents of a cluster share a repository. */
    public static synchronized FakeBackupAgent of(FakeAgent agent) {
        if (!INSTANCES.containsKey(agent)) {
            Repository repository = new Repository(agent.clock);
            agent.peers().forEach(peer -> INSTANCES.put(peer, new FakeBackupAgent(peer, repository)));
        }
        return Objects.requireNonNull(INSTANCES.get(agent));
    }

    /** Returns the request of each distinct job of this type, oldest first. */
    public synchronized List<JobRequest> jobs(Class<? extends JobAction> type) {
        return requests.values().stream()
                .filter(request -> type.isInstance(request.action()))
                .toList();
    }

    private Repository repositoryOf(BackupLocation location) {
        return location.name() == RepositoryName.FIRST ? repository : repository.second();
    }

    @Override
    public ArchiveStatus configureArchive(BackupLocation location) {
        Repository repository = repositoryOf(location);
        agent.requireReachable();
        archive = Optional.of(location);
        return new ArchiveStatus(
                agent.isArchiving(),
                repository.error.isPresent() ? 7 : 0,
                repository.error,
                repository.oldestPendingAge,
                Optional.empty(),
                Optional.of(this.repository.hasTablespaces));
    }

    @Override
    public CommitHorizon commitHorizon(String lsn) {
        agent.requireReachable();
        return new CommitHorizon(repository.completeUntil);
    }

    @Override
    public ArchiveStatus removeArchive() {
        agent.requireReachable();
        boolean archiving = agent.isArchiving();
        archive = archive.filter(_ -> archiving);
        return new ArchiveStatus(archiving, 0, Optional.empty());
    }

    @Override
    public RepositoryListing listing(BackupLocation location) {
        BackupCatalog catalog = catalog(location);
        RepositoryListing.State state = repositoryOf(location).listing;
        return new RepositoryListing(
                state,
                repository.clock.instant(),
                Optional.of(catalog).filter(_ -> state != RepositoryListing.State.IN_PROGRESS));
    }

    @Override
    public BackupCatalog catalog(BackupLocation location) {
        Repository repository = repositoryOf(location);
        agent.requireReachable();
        if (repository.isUnmounted && archive.isEmpty()) {
            return BackupCatalog.EMPTY;
        }
        repository
                .error
                .or(() -> Optional.of("was in use, but is now empty").filter(_ -> repository.isUnmounted))
                .ifPresent(error -> {
                    throw new HttpClientErrorException(
                            HttpStatus.CONFLICT, "", error.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
                });
        return repository.catalog();
    }

    @Override
    public synchronized JobStatus runJob(UUID id, JobRequest request) {
        agent.requireReachable();
        requests.putIfAbsent(id, request);
        return statuses.compute(
                id,
                (_, known) -> known == null || known.state() == JobStatus.State.RUNNING
                        ? run(id, request.action(), repositoryOf(request.location()))
                        : known);
    }

    private JobStatus run(UUID id, JobAction action, Repository repository) {
        if (repository.held.contains(action.getClass())) {
            return new JobStatus(id, JobStatus.State.RUNNING, "Copying", Optional.of(40), Optional.empty());
        }
        boolean fails = repository.failing.contains(action.getClass());
        if (!fails && action instanceof JobAction.OpenPreview open) {
            previews.add(open.restore());
            return JobStatus.of(id, JobStatus.State.RUNNING, "Serving");
        }
        if (action instanceof JobAction.VerifyBackup) {
            return verify(id, repository, fails ? List.of("File base/1/1259 is damaged.") : List.of());
        }
        if (repository.hasInvalidPages && action instanceof JobAction.TakeBackup(var type, var snapshot)) {
            Backup backup = repository
                    .add(type, snapshot)
                    .withDefect(
                            Optional.of(new BackupDefect(BackupDefect.Kind.INVALID_PAGES, "It has invalid pages.")));
            repository.backups.set(repository.backups.size() - 1, backup);
            return new JobStatus(
                    id,
                    JobStatus.State.FAILED,
                    backup.describeCorruption(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(backup.label()));
        }
        return fails
                ? JobStatus.of(id, JobStatus.State.FAILED, "No space left on device")
                : JobStatus.of(id, JobStatus.State.SUCCEEDED, apply(id, action, repository));
    }

    private String apply(UUID id, JobAction action, Repository repository) {
        if (action instanceof JobAction.TakeBackup(var type, var snapshot)) {
            return "Took backup " + repository.add(type, snapshot).label() + ".";
        }
        if (action instanceof JobAction.ReleaseSnapshot(var name)) {
            repository.backups.replaceAll(
                    backup -> backup.withSnapshot(backup.snapshot().filter(other -> !other.equals(name))));
        } else if (action instanceof JobAction.ClosePreview close) {
            previews.remove(close.restore());
        } else if (action instanceof JobAction.DeleteBackups(var labels)) {
            repository.backups.removeIf(backup -> labels.contains(backup.label()));
        } else if (action instanceof JobAction.StageRestore restore) {
            agent.staged.put(id, Math.max(1, restore.reservedTimeline()) + 1);
        }
        return "Finished " + action.getClass().getSimpleName() + ".";
    }

    private JobStatus verify(UUID id, Repository repository, List<String> problems) {
        Instant now = repository.clock.instant();
        if (problems.isEmpty()) {
            repository.backups.replaceAll(backup -> backup.withVerifiedAt(Optional.of(now)));
        }
        VerificationReport report = new VerificationReport(
                now,
                Optional.of(repository.backups.getLast().label()),
                Optional.of(Duration.ofSeconds(3)),
                Duration.ofSeconds(5),
                Optional.of(new Lsn(1 << 25)),
                Optional.of(now.minusSeconds(10)),
                List.of("The WAL is continuous."),
                problems,
                List.of());
        return new JobStatus(
                id,
                problems.isEmpty() ? JobStatus.State.SUCCEEDED : JobStatus.State.FAILED,
                problems.isEmpty() ? "Verified." : problems.getFirst(),
                Optional.empty(),
                Optional.of(report));
    }

    @Override
    public synchronized JobStatus cancelJob(UUID id) {
        agent.requireReachable();
        JobStatus canceled = JobStatus.of(id, JobStatus.State.CANCELED, "Canceled.");
        agent.staged.remove(id);
        statuses.put(id, canceled);
        return canceled;
    }

    @Override
    public PreviewStatus preview(UUID id) {
        agent.requireReachable();
        return new PreviewStatus(Optional.of(5433).filter(_ -> previews.contains(id) && agent.staged.containsKey(id)));
    }

    @Override
    public synchronized List<JobStatus> runningJobs() {
        agent.requireReachable();
        return statuses.values().stream()
                .filter(status -> status.state() == JobStatus.State.RUNNING)
                .toList();
    }
}
