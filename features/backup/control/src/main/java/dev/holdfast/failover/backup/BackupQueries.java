package dev.holdfast.failover.backup;

import dev.holdfast.api.backup.ArchiveStatus;
import dev.holdfast.api.backup.RepositoryListing;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.failover.backup.BackupStatus.RepositoryStatus;
import dev.holdfast.failover.clock.ClockHistory;
import dev.holdfast.failover.job.JobClient;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.backup.ClockSkewPeriod;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.postgres.ClockSkew;
import dev.holdfast.model.recovery.BackupCatalog;
import dev.holdfast.model.recovery.ClusterHistory;
import dev.holdfast.model.recovery.RecoveryPlan;
import dev.holdfast.model.recovery.RecoveryPlanner;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.operation.Operations;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClientException;

/** Collects the state of a cluster's backups from its agents. Methods block, so call them outside of transactions. */
@Component
public final class BackupQueries {

    private static final ProblemType LISTING_IN_PROGRESS =
            ProblemType.of(409, "listing-in-progress", "The backup repository is being listed");

    /** Why a cluster with tablespaces has no recovery window, in whole sentences. */
    public static final String TABLESPACES = "The database has tablespaces, so Holdfast cannot restore or verify it."
            + " Restore it with pgbackrest and --tablespace-map; see \"Without Holdfast\" in the backup guide.";

    static final String NO_BACKUP = "The repository has no backup yet.";
    static final String VERIFICATION_FAILED = "The last verification failed. ";
    static final String EARLIER_VERIFICATION_FAILED = "An earlier verification failed. ";

    private final ClusterStateStore store;
    private final JobClient jobs;

    BackupQueries(ClusterStateStore store, JobClient jobs) {
        this.store = store;
        this.jobs = jobs;
    }

    /** The inputs from the store. Neither a running nor a canceled operation hides the failure of an earlier one. */
    record StoredBackups(
            RepositoryName repository,
            ClusterSnapshot cluster,
            BackupState state,
            Optional<Operation> active,
            Optional<Operation> lastBackup,
            Optional<Operation> lastVerification,
            List<ClockSkewPeriod> clockSkews) {

        private static final int RECENT_OPERATIONS = 50;

        static StoredBackups read(StateView view, ClusterId id, RepositoryName repository) {
            return new StoredBackups(
                    repository,
                    FailoverCommands.requirePostgresCluster(view, id),
                    BackupState.of(view, id),
                    Operations.lockHolder(view, BackupOperations.locks(id)),
                    lastEnded(view, id, repository, BackupOperations.BACKUP),
                    lastEnded(view, id, repository, BackupOperations.VERIFICATION),
                    ClockHistory.of(view, id).periods());
        }

        private static Optional<Operation> lastEnded(
                StateView view, ClusterId id, RepositoryName repository, String type) {
            Optional<BackupLocation> declared = view.cluster(id)
                    .flatMap(BackupOperations::location)
                    .flatMap(location -> location.select(Optional.of(repository)));
            List<Operation> ended =
                    view.operationsOfType(type, Optional.of(id), Optional.empty(), RECENT_OPERATIONS).stream()
                            .filter(operation -> operation.state().isFinal()
                                    && BackupOperations.repositoryOf(operation) == repository)
                            .filter(operation -> declared.stream()
                                    .noneMatch(location -> BackupOperations.usedOtherLocation(operation, location)))
                            .toList();
            return ended.stream()
                    .filter(operation -> operation.state() != OperationState.CANCELLED)
                    .findFirst()
                    .filter(operation -> operation.state() == OperationState.FAILED)
                    .or(() -> ended.stream().findFirst());
        }

        /** A verification that timed out or lost its agent has no report, and leaves an older one in place. */
        Optional<String> verificationFailure() {
            return state.lastVerificationOf(repository)
                    .filter(report -> !report.problems().isEmpty())
                    .map(report -> String.join(" ", report.problems()))
                    .or(() -> lastVerification
                            .filter(operation -> operation.state() == OperationState.FAILED)
                            .map(operation -> operation.outcome().orElse("")));
        }
    }

    /**
     * Returns the status, after sending the declared repository to each agent. Unreachable agents and repositories are
     * listed as problems.
     *
     * @throws ProblemException as for {@link FailoverCommands#requirePostgresCluster}, or with
     *     {@code backups-not-configured} if the cluster declares no backups
     */
    public BackupStatus status(ClusterId id) {
        List<StoredBackups> stored = store.read(view ->
                BackupOperations.requireLocation(FailoverCommands.requirePostgresCluster(view, id)
                                .cluster())
                        .all()
                        .stream()
                        .map(location -> StoredBackups.read(view, id, location.name()))
                        .toList());
        RepositoryStatus first = statusOf(stored.getFirst());
        Optional<RepositoryStatus> second = stored.stream().skip(1).findFirst().map(this::statusOf);
        List<String> problems = new ArrayList<>(first.problems());
        second.ifPresent(status -> status.problems().forEach(problem -> problems.add("Second repository: " + problem)));
        List<Node> nodes = BackupOperations.standbysFirst(stored.getFirst().cluster());
        return new BackupStatus(
                id,
                first.repository(),
                first.archiving(),
                first.pendingSegments(),
                first.listedAt(),
                first.backups(),
                first.windows(),
                first.archivedUntil(),
                first.lastVerification(),
                second,
                stored.getFirst()
                        .active()
                        .map(operation -> new BackupStatus.RunningBackup(
                                operation.id(), operation.type(), jobs.progress(operation, nodes))),
                problems,
                stored.getFirst().clockSkews());
    }

    private RepositoryStatus statusOf(StoredBackups stored) {
        BackupLocation location = locationOf(stored.cluster(), stored.repository());
        List<String> problems = new ArrayList<>();
        Optional<ArchiveStatus> primary = configureArchiving(stored.cluster(), location, problems);
        Optional<ClusterHistory> history = BackupOperations.history(stored.cluster())
                .map(known -> known.identifiedBy(primary.flatMap(ArchiveStatus::systemIdentifier)));
        BackupCatalog catalog = BackupCatalog.EMPTY;
        Optional<Instant> listedAt = Optional.empty();
        try {
            RepositoryListing listing = jobs.listing(BackupOperations.standbysFirst(stored.cluster()), location);
            catalog = listing.catalog()
                    .orElseThrow(() -> listingInProgress(listing, "Its backups and recovery windows are unknown."));
            listedAt = Optional.of(listing.startedAt());
            problems.addAll(findCatalogProblems(catalog, history, location.settings()));
            if (catalog.backups().isEmpty()
                    && stored.lastBackup().map(Operation::state).equals(Optional.of(OperationState.SUCCEEDED))) {
                problems.add("Backups were taken earlier. Unless the repository is new, check that it is mounted.");
            }
        } catch (ProblemException e) {
            problems.add(e.detail());
        }
        stored.lastBackup()
                .filter(operation -> operation.state() == OperationState.FAILED)
                .ifPresent(operation -> problems.add(
                        "The last backup failed. " + operation.outcome().orElse("")));
        stored.verificationFailure().ifPresent(failure -> problems.add(VERIFICATION_FAILED + failure));
        if (stored.verificationFailure().isEmpty()) {
            catalog.findFailedVerifications().forEach(failure -> problems.add(EARLIER_VERIFICATION_FAILED + failure));
        }
        boolean hasTablespaces = primary.flatMap(ArchiveStatus::hasTablespaces).orElse(false);
        if (hasTablespaces) {
            problems.add(TABLESPACES);
        }
        // Read after the listing, so that nothing in it can be later unless a clock is wrong.
        Instant now = store.read(StateView::now);
        findMisdatedBackup(catalog, now).ifPresent(problems::add);
        RecoveryPlanner planner = new RecoveryPlanner(hasTablespaces ? BackupCatalog.EMPTY : catalog, history);
        planner.findTablespaceProblem().ifPresent(problems::add);
        boolean isWalReadable = catalog.walErrors().isEmpty();
        return new RepositoryStatus(
                location.repository().location(),
                primary.filter(ArchiveStatus::works).isPresent(),
                primary.filter(status -> status.enabled() || status.error().isEmpty())
                        .map(ArchiveStatus::pendingSegments),
                listedAt,
                catalog.backups(),
                planner.windows().stream()
                        .flatMap(window -> window.correctedFor(stored.clockSkews()).stream())
                        .flatMap(window -> window.endingBy(now).stream())
                        .toList(),
                planner.currentTimeline().isPresent()
                        ? planner.furthestPlan()
                                .map(plan -> archivedUntil(plan, isWalReadable, stored.cluster()))
                                .map(until -> until.isAfter(now.plus(ClockSkew.TOLERANCE)) ? now : until)
                        : Optional.empty(),
                stored.state().lastVerificationOf(stored.repository()),
                problems);
    }

    /** Such a backup does not count as recent, and it opens no window. */
    private static Optional<String> findMisdatedBackup(BackupCatalog catalog, Instant now) {
        return catalog.backups().reversed().stream()
                .findFirst()
                .filter(backup -> backup.isDatedAfter(now))
                .map(backup ->
                        "The newest backup, %s, is dated in the future (%s). Synchronize the clocks, and take a backup."
                                .formatted(backup.label(), backup.completedAt()));
    }

    private static BackupLocation locationOf(ClusterSnapshot cluster, RepositoryName repository) {
        return BackupOperations.select(BackupOperations.requireLocation(cluster.cluster()), Optional.of(repository));
    }

    /**
     * Returns what is known about a repository of the cluster.
     *
     * @throws ProblemException as for {@link FailoverCommands#requirePostgresCluster}, with
     *     {@code backups-not-configured} if the repository is not declared, or with {@code repository-unavailable} if
     *     it cannot be read
     */
    public RepositoryListing listing(ClusterId id, RepositoryName repository) {
        ClusterSnapshot cluster = store.read(view -> FailoverCommands.requirePostgresCluster(view, id));
        return jobs.listing(BackupOperations.standbysFirst(cluster), locationOf(cluster, repository));
    }

    /** Returns the problem for a request that needs a current listing. The detail is whole sentences. */
    public static ProblemException listingInProgress(RepositoryListing listing, String detail) {
        Instant startedAt = listing.startedAt().truncatedTo(ChronoUnit.SECONDS);
        return new ProblemException(
                LISTING_IN_PROGRESS,
                (listing.catalog().isPresent()
                                ? "The repository is being listed again; the last listing is from "
                                : "The repository is large or slow, and its listing has been running since ")
                        + startedAt + ". " + detail);
    }

    /** Returns why the backups must not be deleted, or empty if they may be. */
    public Optional<String> findDeletionObstacle(ClusterId id, BackupCatalog catalog, List<String> labels) {
        ClusterSnapshot cluster = store.read(view -> FailoverCommands.requirePostgresCluster(view, id));
        return new RecoveryPlanner(catalog, BackupOperations.history(cluster)).findDeletionObstacle(labels);
    }

    private static List<String> findCatalogProblems(
            BackupCatalog catalog, Optional<ClusterHistory> history, BackupSettings settings) {
        if (catalog.backups().isEmpty()) {
            return List.of(NO_BACKUP);
        }
        RecoveryPlanner planner = new RecoveryPlanner(catalog, history);
        return Stream.of(
                        catalog.findCorruptBackups(),
                        planner.findTimelineProblems(),
                        planner.findMissingRetainedWal(settings),
                        catalog.walErrors())
                .flatMap(List::stream)
                .toList();
    }

    /** Only the primary can show that there has been no commit since the last archived one. */
    private Instant archivedUntil(RecoveryPlan plan, boolean isWalReadable, ClusterSnapshot cluster) {
        if (!isWalReadable) {
            return plan.archivedUntil();
        }
        return BackupOperations.primaryNode(cluster)
                .flatMap(primary -> jobs.completeUntil(primary, plan.endLsn()))
                .filter(plan.archivedUntil()::isBefore)
                .orElse(plan.archivedUntil());
    }

    /** The primary comes first, because it initializes the repository. Returns its status. */
    private Optional<ArchiveStatus> configureArchiving(
            ClusterSnapshot cluster, BackupLocation location, List<String> problems) {
        Optional<Node> primary = BackupOperations.primaryNode(cluster);
        if (primary.isEmpty()) {
            problems.add("The cluster has no primary, so no WAL is archived.");
            return Optional.empty();
        }
        Optional<ArchiveStatus> status = configure(primary.get(), location, problems);
        // A standby would only repeat the primary's error.
        if (status.flatMap(ArchiveStatus::error).isEmpty()) {
            cluster.nodes().stream()
                    .filter(node -> !node.equals(primary.get()) && BackupOperations.isHealthy(cluster, node))
                    .forEach(node -> configure(node, location, problems));
        }
        return status;
    }

    private Optional<ArchiveStatus> configure(Node node, BackupLocation location, List<String> problems) {
        try {
            ArchiveStatus status = jobs.agentOf(node).configureArchive(location);
            if (status.error().isPresent()) {
                problems.add("Node " + node.id() + " cannot archive WAL: "
                        + status.error().get());
            } else if (status.enabled() && status.stalledFor().isPresent()) {
                problems.add(
                        "WAL archiving on node %s is stalled or too slow: the oldest of %d files has waited for %d s."
                                .formatted(
                                        node.id(),
                                        status.pendingSegments(),
                                        status.stalledFor().get().toSeconds()));
            } else if (!status.enabled()) {
                problems.add("Node " + node.id() + " must be restarted to enable WAL archiving. That happens"
                        + " automatically, except on the primary if primaryUpdateStrategy is SUPERVISED.");
            }
            return Optional.of(status);
        } catch (RestClientException e) {
            problems.add(JobClient.describeFailure(node, e));
            return Optional.empty();
        }
    }
}
