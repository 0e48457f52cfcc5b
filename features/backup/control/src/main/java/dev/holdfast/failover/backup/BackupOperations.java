package dev.holdfast.failover.backup;

import dev.holdfast.api.backup.JobAction;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.backup.RepositoryName;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.Timeline;
import dev.holdfast.model.recovery.ClusterHistory;
import dev.holdfast.model.recovery.RecoveryTarget;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.PrimaryState;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.operation.StepGraph;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.OperationSubject;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/** Defines the operations on a cluster's repository. They exclude each other, but no failover, drain or restart. */
public final class BackupOperations {

    public static final String BACKUP = "BACKUP";
    public static final String VERIFICATION = "BACKUP_VERIFICATION";
    public static final String BACKUP_DELETION = "BACKUP_DELETION";
    public static final String SNAPSHOT_DELETION = "SNAPSHOT_DELETION";

    /** The operation type of restores, and the parameter that names the cluster whose backups they read. */
    public static final String RESTORE = "RESTORE";

    public static final String RESTORE_SOURCE = "source";

    public static final ProblemType NOT_CONFIGURED =
            ProblemType.of(409, "backups-not-configured", "The cluster has no backup repository");

    public static final ProblemType STILL_NEEDED =
            ProblemType.of(409, "backup-still-needed", "The backup is still needed");

    static final String TAKE_BACKUP = "backup";
    static final String APPLY_RETENTION = "apply-retention";
    static final String DELETE_BACKUPS = "delete-backups";
    static final String VERIFY = "verify";
    static final String RELEASE_SNAPSHOT = "release-snapshot";

    /** The parameter that names the repository of an operation, as in a {@link RecoveryTarget}. Absent for the first. */
    private static final String REPOSITORY = "repository";

    /** The parameters that say where a backup was written, because a repository can be declared elsewhere later. */
    private static final String LOCATION = "location";

    private static final String STANZA = "stanza";

    private static final JsonMapper MAPPER = HoldfastJson.tolerantMapper();

    private BackupOperations() {}

    static List<String> locks(ClusterId cluster) {
        return List.of("backups/" + cluster);
    }

    /**
     * Returns the cluster's repository.
     *
     * @throws ProblemException with {@code backups-not-configured} if the cluster declares no backups
     */
    public static BackupLocation requireLocation(Cluster cluster) {
        return location(cluster)
                .orElseThrow(() -> new ProblemException(
                        NOT_CONFIGURED, "Cluster " + cluster.id() + " has no backups; declare backup."));
    }

    /**
     * Returns the location with this selection.
     *
     * @throws ProblemException with {@code backups-not-configured} if the selected repository is not declared
     */
    public static BackupLocation select(BackupLocation location, Optional<RepositoryName> repository) {
        return location.select(repository)
                .orElseThrow(() -> new ProblemException(
                        NOT_CONFIGURED,
                        "Cluster " + location.cluster() + " has only one repository; declare"
                                + " backup.secondRepository."));
    }

    /**
     * Makes a backup or deletion work on this repository.
     *
     * @throws ProblemException with {@code backups-not-configured} if the repository is not declared
     */
    public static OperationDefinition inRepository(
            StateView view, RepositoryName repository, OperationDefinition definition) {
        ClusterId cluster = definition.subject().cluster().orElseThrow();
        BackupLocation location = select(requireLocation(view.cluster(cluster).orElseThrow()), Optional.of(repository));
        Map<String, Object> parameters = new HashMap<>(definition.parameters());
        if (definition.type().equals(BACKUP)) {
            parameters.put(LOCATION, location.repository().location());
            parameters.put(STANZA, location.stanza());
        }
        if (repository != RepositoryName.FIRST) {
            parameters.put(REPOSITORY, repository.name());
        }
        return new OperationDefinition(
                definition.type(), definition.subject(), definition.locks(), parameters, definition.steps());
    }

    /** Returns the repository of a backup, verification or deletion. */
    static RepositoryName repositoryOf(Operation operation) {
        return RepositoryName.valueOf(
                String.valueOf(operation.parameters().getOrDefault(REPOSITORY, RepositoryName.FIRST)));
    }

    /** Returns whether the operation is known to have been started for another location. */
    static boolean usedOtherLocation(Operation operation, BackupLocation location) {
        Map<String, Object> parameters = operation.parameters();
        return parameters.containsKey(LOCATION)
                && !(location.repository().location().equals(parameters.get(LOCATION))
                        && location.stanza().equals(parameters.get(STANZA)));
    }

    /** Returns the job of a backup or deletion. */
    static JobAction actionOf(StepGraph graph) {
        Map<String, Object> parameters = new HashMap<>(graph.operation().parameters());
        List.of(REPOSITORY, LOCATION, STANZA).forEach(parameters::remove);
        return MAPPER.convertValue(parameters, JobAction.class);
    }

    public static Optional<BackupLocation> location(Cluster cluster) {
        return cluster.spec().backup().map(settings -> new BackupLocation(cluster.id(), settings));
    }

    /** Returns the cluster's primary, unless it has none or is being replaced. */
    public static Optional<Node> primaryNode(ClusterSnapshot cluster) {
        return cluster.primary()
                .map(stored -> stored.record().primaryState())
                .filter(PrimaryState::confirmed)
                .flatMap(state -> cluster.nodes().stream()
                        .filter(node -> node.id().equals(state.primary()))
                        .findFirst());
    }

    /** Returns the timelines of the cluster's primaries, unless the record may lack the newest one. */
    public static Optional<ClusterHistory> history(ClusterSnapshot cluster) {
        return cluster.primary()
                .map(ClusterPrimary::record)
                .filter(record ->
                        !record.blocked().map(Rejection::code).equals(Optional.of(Rejection.Code.STALE_RECORD)))
                .map(PrimaryRecord::primaryState)
                .filter(PrimaryState::confirmed)
                .map(state -> new ClusterHistory(
                        state.history().stream()
                                .map(start -> new Timeline.Start(start.timeline(), start.at()))
                                .toList(),
                        state.highestTimeline(),
                        Optional.empty()));
    }

    /** Returns whether a failover or switchover is in progress, or the verdict on the primary is about to start one. */
    static boolean isReplacingPrimary(ClusterSnapshot cluster) {
        return cluster.primary()
                .map(ClusterPrimary::record)
                .filter(record -> (record.phase() != FailoverPhase.STEADY && record.phase() != FailoverPhase.RECOVERING)
                        || cluster.healthOf(record.primaryState().primary())
                                .map(NodeHealth::status)
                                .equals(Optional.of(HealthStatus.UNHEALTHY)))
                .isPresent();
    }

    /** Returns the nodes with the healthy ones first, and among those the standbys first. */
    public static List<Node> standbysFirst(ClusterSnapshot cluster) {
        Optional<Node> primary = primaryNode(cluster);
        return cluster.nodes().stream()
                .sorted(Comparator.comparing((Node node) -> !isHealthy(cluster, node))
                        .thenComparing(node -> primary.equals(Optional.of(node))))
                .toList();
    }

    public static boolean isHealthy(ClusterSnapshot cluster, Node node) {
        return cluster.healthOf(node.id()).map(NodeHealth::status).equals(Optional.of(HealthStatus.HEALTHY));
    }

    /** Defines a backup of the primary, followed by retention. A snapshot is a full backup with a name. */
    public static OperationDefinition backUp(
            StateView view, ClusterId cluster, BackupType type, Optional<String> snapshot) {
        requireLocation(FailoverCommands.requirePostgresCluster(view, cluster).cluster());
        FailoverCommands.requirePrimary(view, cluster);
        return define(
                BACKUP,
                cluster,
                new JobAction.TakeBackup(type, snapshot),
                step(TAKE_BACKUP, Optional.empty()),
                step(APPLY_RETENTION, Optional.empty(), TAKE_BACKUP));
    }

    /** Defines a restore into a scratch instance with checks, on a standby if one is healthy. */
    public static OperationDefinition verify(StateView view, ClusterId cluster, RecoveryTarget target) {
        ClusterSnapshot snapshot = FailoverCommands.requirePostgresCluster(view, cluster);
        select(requireLocation(snapshot.cluster()), target.repository());
        requireConsistent(target);
        Node node = standbysFirst(snapshot).stream()
                .findFirst()
                .orElseThrow(
                        () -> new ProblemException(ProblemCode.NODE_NOT_FOUND, "Cluster " + cluster + " has no node."));
        return define(VERIFICATION, cluster, target, step(VERIFY, Optional.of(node.id())));
    }

    /** Defines the removal of a snapshot's name, followed by retention. */
    public static OperationDefinition deleteSnapshot(StateView view, ClusterId cluster, String name) {
        requireLocation(FailoverCommands.requirePostgresCluster(view, cluster).cluster());
        FailoverCommands.requirePrimary(view, cluster);
        return define(
                SNAPSHOT_DELETION,
                cluster,
                new JobAction.ReleaseSnapshot(name),
                step(RELEASE_SNAPSHOT, Optional.empty()),
                step(APPLY_RETENTION, Optional.empty(), RELEASE_SNAPSHOT));
    }

    /** Defines the deletion of backups. Their WAL is left to the next retention run. */
    public static OperationDefinition deleteBackups(StateView view, ClusterId cluster, List<String> labels) {
        requireLocation(FailoverCommands.requirePostgresCluster(view, cluster).cluster());
        FailoverCommands.requirePrimary(view, cluster);
        if (isBeingRestored(view, cluster)) {
            throw new ProblemException(STILL_NEEDED, "A restore is reading the repository. Wait until it has ended.");
        }
        return define(
                BACKUP_DELETION, cluster, new JobAction.DeleteBackups(labels), step(DELETE_BACKUPS, Optional.empty()));
    }

    /** Returns whether a restore may be reading the cluster's backups. It can name them by their stanza. */
    static boolean isBeingRestored(StateView view, ClusterId cluster) {
        List<BackupLocation> own = repositories(view.cluster(cluster).flatMap(BackupOperations::location));
        return view.activeOperations().stream()
                .filter(operation -> operation.type().equals(RESTORE))
                .anyMatch(restore -> {
                    ClusterId source =
                            new ClusterId(String.valueOf(restore.parameters().get(RESTORE_SOURCE)));
                    return source.equals(cluster)
                            || repositories(sourceLocation(
                                            view, restore.subject().cluster().orElseThrow(), source))
                                    .stream()
                                    .anyMatch(read -> own.stream().anyMatch(read::mayBeSameAs));
                });
    }

    private static List<BackupLocation> repositories(Optional<BackupLocation> location) {
        return location.map(BackupLocation::all).orElse(List.of());
    }

    /** Returns where a restore of the cluster finds the source's backups; empty if neither declares a repository. */
    public static Optional<BackupLocation> sourceLocation(StateView view, ClusterId cluster, ClusterId source) {
        return view.cluster(source)
                .flatMap(BackupOperations::location)
                .or(() -> view.cluster(cluster)
                        .flatMap(BackupOperations::location)
                        .map(own -> own.ofCluster(source)));
    }

    /**
     * Checks that the target's fields do not contradict each other.
     *
     * @throws ProblemException with {@code validation-failed} if they do
     */
    public static void requireConsistent(RecoveryTarget target) {
        target.conflict().ifPresent(conflict -> {
            throw ProblemException.ofField(ProblemCode.VALIDATION_FAILED, "target", conflict);
        });
    }

    /** Returns a step whose ID is its kind. */
    public static OperationStep step(String kind, Optional<NodeId> node, String... dependsOn) {
        return OperationStep.pending(kind, kind, node, Map.of(), List.of(dependsOn));
    }

    /** Converts a record to the parameters of an operation. */
    public static Map<String, Object> toParameters(Object value) {
        Map<String, Object> parameters = MAPPER.convertValue(value, new TypeReference<>() {});
        parameters.values().removeIf(Objects::isNull);
        return parameters;
    }

    public static <T> T parameters(StepGraph graph, Class<T> type) {
        return parameters(graph.operation(), type);
    }

    public static <T> T parameters(Operation operation, Class<T> type) {
        return MAPPER.convertValue(operation.parameters(), type);
    }

    private static OperationDefinition define(
            String type, ClusterId cluster, Object parameters, OperationStep... steps) {
        return new OperationDefinition(
                type,
                OperationSubject.of(cluster, Optional.empty()),
                locks(cluster),
                toParameters(parameters),
                List.of(steps));
    }
}
