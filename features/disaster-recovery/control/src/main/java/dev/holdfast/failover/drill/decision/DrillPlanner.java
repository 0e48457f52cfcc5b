package dev.holdfast.failover.drill.decision;

import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.api.problem.ProblemType;
import dev.holdfast.failover.drplan.decision.PlanRun;
import dev.holdfast.failover.drplan.model.DrPlan;
import dev.holdfast.failover.drplan.model.DrPlanSpec;
import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.failover.drplan.model.DrillMode;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.policy.FailoverPolicy;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.routing.RoutingControlId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.PostgresClusterSpec;
import dev.holdfast.platform.operation.OperationDefinition;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationStep;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a plan into the steps of a drill. The IDs of added steps contain a colon, which declared IDs cannot. */
public final class DrillPlanner {

    /** The operation type of a drill. */
    public static final String TYPE = "DRILL";

    static final String PREFLIGHT = "drill:preflight";
    static final String GUARD = "drill:guard";
    static final String UNDO_PREFIX = "undo:";

    private static final ProblemType INCIDENT = ProblemType.of(409, "incident-in-progress", "Incident in progress");

    private DrillPlanner() {}

    /**
     * Plans a drill.
     *
     * @throws ProblemException with {@code validation-failed} if a live drill could lose data, or with
     *     {@code incident-in-progress} if it would start during an incident
     */
    public static OperationDefinition define(StateView view, DrPlan plan, DrillMode mode, Optional<String> reason) {
        PlanRun run = PlanRun.of(plan, Optional.of(mode), reason);
        if (mode != DrillMode.LIVE) {
            String lock = "drill/" + plan.id() + "/" + mode.name().toLowerCase(Locale.ROOT);
            return run.define(TYPE, List.of(lock), checkSteps(run));
        }
        requireLossless(view, plan.declaration());
        requireNoIncident(incidents(view, plan.declaration()));
        return run.define(TYPE, List.of(PlanRun.lock(plan.id()), PlanRun.LIVE_DRILL_LOCK), liveSteps(run));
    }

    /**
     * Checks that no incident is in progress.
     *
     * @throws ProblemException with {@code incident-in-progress} unless the list is empty
     */
    public static void requireNoIncident(List<String> incidents) {
        if (!incidents.isEmpty()) {
            throw new ProblemException(INCIDENT, describe(incidents));
        }
    }

    static String describe(List<String> incidents) {
        return "A live drill does not start during an incident: "
                + incidents.stream().limit(10).collect(Collectors.joining("; ")) + ".";
    }

    /** Scratch restores run one at a time. The checks follow together, so that a failure does not hide the others. */
    private static List<OperationStep> checkSteps(PlanRun run) {
        List<OperationStep> declared = PlanRun.orderedSteps(run.declaration());
        List<OperationStep> steps = new ArrayList<>();
        List<String> lastRestore = List.of();
        for (OperationStep step : declared) {
            if (restoresIntoScratch(run, step.id())) {
                steps.add(pending(step.id(), step.kind(), lastRestore));
                lastRestore = List.of(step.id());
            }
        }
        for (OperationStep step : declared) {
            if (!restoresIntoScratch(run, step.id())) {
                steps.add(pending(step.id(), "check", lastRestore));
            }
        }
        return steps;
    }

    static boolean restoresIntoScratch(PlanRun run, String step) {
        return run.step(step).restore().isPresent() && run.drill().orElseThrow() != DrillMode.DRY_RUN;
    }

    /** The rollback is planned in advance, because it runs after a success as well as after a failure. */
    private static List<OperationStep> liveSteps(PlanRun run) {
        List<OperationStep> declared = PlanRun.orderedSteps(run.declaration());
        List<OperationStep> steps = new ArrayList<>();
        steps.add(pending(PREFLIGHT, "preflight", List.of()));
        steps.add(pending(GUARD, "guard", List.of(PREFLIGHT)));
        for (OperationStep step : declared) {
            steps.add(step.dependsOn().isEmpty() ? pending(step.id(), step.kind(), List.of(PREFLIGHT)) : step);
        }
        List<String> previous = steps.stream().map(OperationStep::id).toList();
        for (OperationStep step : declared.reversed()) {
            DrStep undone = run.step(step.id());
            if (undone.control().isPresent() || undone.scale().isPresent()) {
                steps.add(pending(UNDO_PREFIX + step.id(), "undo", previous));
                previous = List.of(UNDO_PREFIX + step.id());
            }
        }
        return steps;
    }

    private static OperationStep pending(String id, String kind, List<String> dependsOn) {
        return OperationStep.pending(id, kind, Optional.empty(), Map.of(), dependsOn);
    }

    private static void requireLossless(StateView view, DrPlanSpec plan) {
        for (DrStep step : plan.steps()) {
            boolean async = step.failover()
                    .flatMap(failover -> view.cluster(failover.cluster()))
                    .flatMap(cluster -> cluster.spec().as(PostgresClusterSpec.class))
                    .filter(settings -> settings.failover().durability() == FailoverPolicy.Durability.ASYNC)
                    .isPresent();
            if (async) {
                throw ProblemException.ofField(
                        ProblemCode.VALIDATION_FAILED,
                        "mode",
                        "must not be LIVE, because step " + step.id() + " fails over a cluster in async durability,"
                                + " which can lose writes; drill a plan with a switchover instead");
            }
        }
    }

    /** Returns the incidents that the store shows. Only region-service knows of failed regions and evacuations. */
    static List<String> incidents(StateView view, DrPlanSpec plan) {
        List<String> incidents = new ArrayList<>();
        for (Operation operation : view.activeOperations()) {
            if (operation.type().equals(PlanRun.EXECUTION)) {
                incidents.add("DR plan " + operation.subject().name() + " is being executed");
            }
        }
        for (ClusterPrimary primary : view.primaries()) {
            if (primary.record().phase() != FailoverPhase.STEADY) {
                incidents.add("cluster %s is in failover phase %s"
                        .formatted(primary.cluster(), primary.record().phase()));
            }
        }
        for (ClusterSnapshot cluster : affectedClusters(view, plan)) {
            cluster.nodes().stream()
                    .filter(node -> node.adminState() == AdminState.ENABLED)
                    .flatMap(node -> cluster.healthOf(node.id()).stream())
                    .filter(health -> health.status() != HealthStatus.HEALTHY)
                    .forEach(health -> incidents.add("node " + health.node() + " is " + health.status()));
        }
        downClusters(view).forEach(id -> incidents.add("cluster " + id + " is down (repair its nodes, or drain them)"));
        return incidents;
    }

    /**
     * Returns the clusters without a primary that are down because of failed checks. This covers all clusters,
     * because a plan does not say which applications depend on its databases.
     */
    static List<ClusterId> downClusters(StateView view) {
        // A snapshot takes several queries, and the caller may hold the revision lock.
        List<NodeId> unhealthy = view.health().stream()
                .filter(health -> health.decided().equals(Optional.of(HealthStatus.UNHEALTHY)))
                .map(NodeHealth::node)
                .toList();
        return view.nodes(unhealthy).stream()
                .filter(node -> node.adminState() == AdminState.ENABLED)
                .map(Node::cluster)
                .distinct()
                .sorted()
                .flatMap(id -> view.clusterSnapshot(id).stream())
                .filter(cluster -> cluster.cluster().spec().failoverPolicy().isEmpty() && cluster.unavailable())
                .map(cluster -> cluster.cluster().id())
                .toList();
    }

    /** Returns the clusters that the plan names, or that have a node in a region whose traffic it changes. */
    static List<ClusterSnapshot> affectedClusters(StateView view, DrPlanSpec plan) {
        Set<RegionId> regions = plan.steps().stream()
                .flatMap(step -> step.control().stream())
                .filter(control -> control.cluster().isEmpty())
                .map(RoutingControlId::region)
                .collect(Collectors.toSet());
        return Stream.concat(
                        plan.steps().stream().flatMap(step -> step.cluster().stream()),
                        view.nodes().stream()
                                .filter(node -> regions.contains(node.region()))
                                .map(Node::cluster))
                .distinct()
                .flatMap(id -> view.clusterSnapshot(id).stream())
                .toList();
    }
}
