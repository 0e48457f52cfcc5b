package dev.holdfast.region.deployment;

import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.region.deployment.decision.WorkloadDecider;
import dev.holdfast.region.deployment.decision.WorkloadSnapshot;
import dev.holdfast.region.model.deployment.Deployment;
import dev.holdfast.region.model.deployment.ForcedRestart;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.model.deployment.Rollout;
import dev.holdfast.region.store.RegionResources;
import dev.holdfast.region.store.Workloads;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Persists one workload decision and records a journal event that describes it. */
record WorkloadDecisionWriter(WorkloadSnapshot snapshot, WorkloadDecider.Decision decision) {

    private static final String ACTOR = "region-service";

    /** Stores the decision and returns the message of the event. */
    String record(StateChange change) {
        JournalEntry entry = JournalEntry.of(eventType(), ACTOR, eventMessage()).with(eventDetails());
        change.record(snapshot.clusterSnapshot().isPresent() ? entry.about(snapshot.cluster()) : entry);
        Workloads.deleteInstances(change, decision.deletedInstances());
        change.deleteNodes(decision.removedNodes());
        change.putNodes(decision.nodes());
        Workloads.putInstances(change, decision.instances());
        change.deleteResources(decision.deletedPods().stream()
                .map(RegionResources.POD_SET::idOf)
                .toList());
        change.putResources(RegionResources.POD_SET, decision.pods());
        change.putResources(RegionResources.FORCED_RESTART, decision.restarts());
        decision.deployment().ifPresent(deployment -> change.put(RegionResources.DEPLOYMENT, deployment));
        return entry.message();
    }

    private EventType eventType() {
        return decision.deployment()
                .map(next -> next.state()
                                == previousDeployment().map(Deployment::state).orElse(next.state())
                        ? EventType.DEPLOYMENT_CHANGED
                        : next.state().eventType())
                .orElse(EventType.INSTANCES_CHANGED);
    }

    private Optional<Deployment> previousDeployment() {
        return snapshot.deployedApplication().map(WorkloadSnapshot.DeployedApplication::newest);
    }

    private String eventMessage() {
        List<String> parts = new ArrayList<>();
        decision.deployment().ifPresent(next -> {
            Deployment previous = previousDeployment().orElse(next);
            if (next.state() != previous.state()) {
                parts.add("state changed to " + next.state()
                        + next.outcome().map(reason -> " (" + reason + ")").orElse(""));
            }
            new TreeMap<>(next.regions()).forEach((region, rollout) -> {
                if (!rollout.equals(previous.regions().get(region))) {
                    parts.add(region + " " + describe(rollout) + describeAnalysis(rollout));
                }
            });
        });
        decision.restarts().forEach(restart -> parts.add(describe(restart)));
        decision.instances().stream()
                .filter(instance -> instance.state() == Instance.State.DRAINING
                        && snapshot.observed().processes().hasPortConflict(instance))
                .forEach(instance -> parts.add("removing %s because another process holds port %d of host %s"
                        .formatted(instance.node(), instance.port(), instance.host())));
        describeInstances(each -> each.state() == Instance.State.RUNNING && each.unverified(), "are starting", parts);
        describeInstances(each -> each.state() == Instance.State.RUNNING && !each.unverified(), "are listening", parts);
        describeInstances(each -> each.state() == Instance.State.DRAINING, "are draining", parts);
        describeInstances(each -> each.state() == Instance.State.STOPPING, "are stopping", parts);
        if (!decision.deletedInstances().isEmpty()) {
            parts.add(decision.deletedInstances().size() + " instances have stopped");
        }
        decision.pods()
                .forEach(pods -> parts.add(
                        "set " + pods.name() + " to " + pods.replicas() + " pods in region " + pods.region()));
        decision.deletedPods()
                .forEach(pods -> parts.add("removed the pods of " + pods.name() + " from region " + pods.region()));
        if (parts.isEmpty()) {
            parts.add("updated traffic weights");
        }
        String subject = previousDeployment()
                .map(deployment -> deployment.id().toString())
                .orElseGet(() -> snapshot.cluster().toString());
        return subject + ": " + String.join(", ", parts);
    }

    private static String describe(Rollout rollout) {
        if (rollout.catchingUp() && rollout.failure().isEmpty()) {
            return rollout.hasEnded() ? "is catching up" : "is skipped because it was off";
        }
        String ready = rollout.ready() + " ready";
        return switch (rollout.phase()) {
            case WAITING -> "is waiting";
            case DEPLOYING ->
                "is deploying, " + ready
                        + (rollout.actualShare() > 0 ? ", " + rollout.actualShare() + "% of the traffic" : "");
            case BAKING -> "is baking";
            case AWAITING_SCALE_DOWN -> "runs the new release and retains the previous one until scale-down";
            case DONE -> "runs the new release";
            case ROLLING_BACK ->
                "is rolling back"
                        + rollout.failure().map(reason -> ": " + reason).orElse("");
            case ROLLED_BACK ->
                "has rolled back"
                        + rollout.failure().map(reason -> ": " + reason).orElse("");
        };
    }

    /** The reason for a failed analysis is already part of the rollback. */
    private static String describeAnalysis(Rollout rollout) {
        if (rollout.hasStartedRollback()) {
            return "";
        }
        return rollout.analysis()
                .map(report -> " (analysis %s: %s)".formatted(report.result(), report.message()))
                .orElse("");
    }

    private String describe(ForcedRestart restart) {
        Instant unhealthySince = snapshot.clusterSnapshot()
                .flatMap(cluster -> cluster.healthOf(restart.node()))
                .orElseThrow()
                .since();
        return "restarting %s, which has been unhealthy for %d s (attempt %d in region %s)"
                .formatted(
                        restart.node(),
                        Duration.between(unhealthySince, restart.at()).toSeconds(),
                        restart.attempt(),
                        restart.region());
    }

    private void describeInstances(Predicate<Instance> matches, String verb, List<String> parts) {
        long count = decision.instances().stream().filter(matches).count();
        if (count > 0) {
            parts.add(count + " instances " + verb);
        }
    }

    private Map<String, Object> eventDetails() {
        Map<String, Object> details = new HashMap<>();
        previousDeployment()
                .ifPresent(
                        deployment -> details.put("deployment", deployment.id().value()));
        Map<RegionId, Rollout> regions =
                decision.deployment().map(Deployment::regions).orElse(Map.of());
        regions.forEach((region, rollout) -> details.put("region." + region, rollout.phase() + " " + rollout.step()));
        decision.instances()
                .forEach(instance -> details.put(
                        "instance." + instance.node(),
                        instance.state() + " on " + instance.host() + ":" + instance.port()));
        decision.restarts().forEach(restart -> details.put("restart." + restart.node(), restart.attempt()));
        return details;
    }
}
