package dev.holdfast.region.status;

import static dev.holdfast.api.Condition.Status.FALSE;
import static dev.holdfast.api.Condition.Status.TRUE;
import static dev.holdfast.api.Condition.Status.UNKNOWN;

import dev.holdfast.api.Condition;
import dev.holdfast.model.backup.BackupSettings;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.postgres.ServerParameters;
import dev.holdfast.model.replication.MaintenanceTasks.Rollout;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.ClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.model.topology.PostgresClusterSpec.PrimaryUpdateStrategy;
import dev.holdfast.model.topology.RoutedClusterSpec;
import dev.holdfast.platform.declaration.AppliedBackups;
import dev.holdfast.platform.objects.ObjectsState;
import dev.holdfast.platform.store.StateView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Derives the conditions that tell whether the spec of a cluster is in effect. Evidence counts only if it is
 * about the current spec, so a condition is never true for a change that failover-service has not seen (ADR 65).
 */
public final class AppliedConditions {

    private static final String PARAMETERS = "PARAMETERS_APPLIED";
    private static final String BACKUPS = "BACKUPS_APPLIED";
    private static final String ROUTES = "ROUTES_APPLIED";

    private AppliedConditions() {}

    /** Returns no condition for a cluster that is hibernated and so cannot apply anything. */
    public static List<Condition> of(StateView view, ClusterSnapshot cluster) {
        if (cluster.hibernates()) {
            return List.of();
        }
        List<Condition> conditions = new ArrayList<>();
        if (!cluster.nodes().isEmpty()) {
            ClusterSpec declared = cluster.cluster().spec();
            if (declared instanceof PostgresClusterSpec spec) {
                conditions.add(parameters(spec, cluster));
                spec.backup()
                        .ifPresent(settings -> conditions.add(backups(
                                settings,
                                view.resource(
                                        AppliedBackups.TYPE, cluster.cluster().id()))));
            } else if (declared instanceof RoutedClusterSpec spec
                    && !spec.routes().isEmpty()) {
                conditions.add(routes(cluster));
            }
        }
        ObjectsState.conditionOf(view, cluster).ifPresent(conditions::add);
        return List.copyOf(conditions);
    }

    /** A node that has failed its checks is not awaited, because the declaration may be meant to precede it. */
    private static Condition routes(ClusterSnapshot cluster) {
        if (cluster.nodes().stream().anyMatch(cluster::takesTraffic)) {
            return new Condition(ROUTES, TRUE, "APPLIED", "The routes lead to a serving node.");
        }
        List<NodeId> joining = cluster.nodes().stream()
                .filter(node -> cluster.isMeantToServe(node)
                        && node.weight() > 0
                        && cluster.healthOf(node.id())
                                .flatMap(NodeHealth::decided)
                                .filter(HealthStatus.UNHEALTHY::equals)
                                .isEmpty())
                .map(Node::id)
                .toList();
        return joining.isEmpty()
                ? new Condition(ROUTES, TRUE, "APPLIED", "The routes are in effect, but no node can serve them.")
                : new Condition(ROUTES, FALSE, "NODES_JOINING", "Waiting for the first of the nodes " + joining + ".");
    }

    private static Condition parameters(PostgresClusterSpec spec, ClusterSnapshot cluster) {
        if (cluster.primary().isEmpty()) {
            return new Condition(
                    PARAMETERS,
                    FALSE,
                    "NO_PRIMARY",
                    "The cluster has no primary yet; `holdfast describe cluster "
                            + cluster.cluster().id() + "` shows the reason.");
        }
        Optional<Rollout> stored =
                cluster.primary().get().record().maintenanceTasks().rollout();
        if (stored.isEmpty() && cluster.effectiveParameters().isEmpty()) {
            return new Condition(PARAMETERS, TRUE, "APPLIED", "No parameters are declared.");
        }
        String digest = ServerParameters.digest(cluster.effectiveParameters());
        if (stored.filter(known -> known.digest().equals(digest)).isEmpty()) {
            return new Condition(PARAMETERS, UNKNOWN, "NOT_STARTED", "failover-service has not started the rollout.");
        }
        Rollout rollout = stored.orElseThrow();
        List<NodeId> remaining = cluster.nodes().stream()
                .map(Node::id)
                .filter(node -> !rollout.appliedOn().contains(node))
                .toList();
        return switch (rollout.stage()) {
            case STOPPED -> new Condition(PARAMETERS, FALSE, Condition.REJECTED, rollout.detail());
            case RUNNING -> new Condition(PARAMETERS, FALSE, "ROLLING_OUT", describeProgress(spec, rollout));
            case DONE ->
                remaining.isEmpty()
                        ? new Condition(PARAMETERS, TRUE, "APPLIED", "The parameters have taken effect on every node.")
                        : new Condition(PARAMETERS, FALSE, "ROLLING_OUT", "Waiting for the nodes " + remaining + ".");
        };
    }

    private static String describeProgress(PostgresClusterSpec spec, Rollout rollout) {
        if (rollout.detail().isEmpty()) {
            return "The servers are being configured one at a time.";
        }
        return rollout.detail()
                + (spec.primaryUpdateStrategy() == PrimaryUpdateStrategy.SUPERVISED
                        ? ". Updates are supervised, so only an operator switches over or restarts the primary."
                        : ".");
    }

    private static Condition backups(BackupSettings settings, Optional<AppliedBackups> stored) {
        return stored.filter(applied -> applied.settings().equals(settings))
                .map(applied -> applied.running()
                        ? new Condition(BACKUPS, TRUE, "APPLIED", "Each repository receives WAL and has a backup.")
                        : new Condition(BACKUPS, FALSE, "NOT_RUNNING", String.join(" ", applied.problems())))
                .orElseGet(() -> new Condition(
                        BACKUPS,
                        UNKNOWN,
                        "NOT_CONFIRMED",
                        "Backups with the declared settings are not confirmed yet."));
    }
}
