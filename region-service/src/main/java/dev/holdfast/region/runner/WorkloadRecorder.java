package dev.holdfast.region.runner;

import dev.holdfast.model.deployment.Deployment;
import dev.holdfast.model.deployment.DeploymentState;
import dev.holdfast.model.deployment.Instance;
import dev.holdfast.model.deployment.Rollout;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.rollout.WorkloadDecider;
import dev.holdfast.region.rollout.WorkloadSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Stores one decision about an application, and journals it in words. */
final class WorkloadRecorder {

    private static final String SERVICE = "region-service";

    private final WorkloadSnapshot snapshot;
    private final WorkloadDecider.Decision decision;

    WorkloadRecorder(WorkloadSnapshot snapshot, WorkloadDecider.Decision decision) {
        this.snapshot = snapshot;
        this.decision = decision;
    }

    /** Returns what was journaled. */
    String record(StateChange change) {
        JournalEntry entry = JournalEntry.of(type(), SERVICE, text()).with(evidence());
        change.record(snapshot.members().isPresent() ? entry.about(snapshot.cluster()) : entry);
        decision.forgotten().forEach(change.workloads()::deleteInstance);
        change.deleteNodes(decision.removedNodes());
        change.putNodes(decision.nodes());
        decision.instances().forEach(change.workloads()::put);
        decision.endedPods().forEach(change.workloads()::delete);
        decision.pods().forEach(change.workloads()::put);
        decision.deployment().ifPresent(change.workloads()::put);
        return entry.message();
    }

    private EventType type() {
        return decision.deployment()
                .map(next -> next.state() == before().map(Deployment::state).orElse(next.state())
                        ? EventType.DEPLOYMENT_CHANGED
                        : type(next.state()))
                .orElse(EventType.INSTANCES_CHANGED);
    }

    private static EventType type(DeploymentState entered) {
        return switch (entered) {
            case SUCCEEDED -> EventType.DEPLOYMENT_SUCCEEDED;
            case FAILED -> EventType.DEPLOYMENT_FAILED;
            case ABORTED -> EventType.DEPLOYMENT_ABORTED;
            case RUNNING, PAUSED, HALTED, RETURNING -> EventType.DEPLOYMENT_CHANGED;
        };
    }

    private Optional<Deployment> before() {
        return snapshot.current().map(WorkloadSnapshot.Current::newest);
    }

    private String text() {
        List<String> parts = new ArrayList<>();
        decision.deployment().ifPresent(next -> {
            Deployment former = before().orElse(next);
            if (next.state() != former.state()) {
                parts.add("it is " + next.state()
                        + next.outcome().map(why -> " (" + why + ")").orElse(""));
            }
            new TreeMap<>(next.regions()).forEach((region, rollout) -> {
                if (!rollout.equals(former.regions().get(region))) {
                    parts.add(region + " " + told(rollout));
                }
            });
        });
        count(Instance.State.RUNNING, "begin", parts);
        count(Instance.State.DRAINING, "finish their requests", parts);
        count(Instance.State.STOPPING, "end", parts);
        if (!decision.forgotten().isEmpty()) {
            parts.add(decision.forgotten().size() + " instances have ended");
        }
        decision.pods()
                .forEach(pods -> parts.add(
                        "Kubernetes in " + pods.region() + " is to run " + pods.replicas() + " of " + pods.name()));
        decision.endedPods().forEach(pods -> parts.add(pods.name() + " has ended in " + pods.region()));
        if (parts.isEmpty()) {
            parts.add("traffic is shared otherwise");
        }
        String subject = before().map(deployment -> deployment.id().toString())
                .orElseGet(() -> snapshot.cluster().toString());
        return subject + ": " + String.join(", ", parts);
    }

    private static String told(Rollout rollout) {
        String ready = rollout.ready() + " ready";
        return switch (rollout.phase()) {
            case WAITING -> "waits";
            case DEPLOYING ->
                "is deploying, " + ready + (rollout.share() > 0 ? ", " + rollout.share() + " % of the traffic" : "");
            case KEEPING -> "has the new release, and keeps the one before";
            case DONE -> "has the new release";
            case RETURNING ->
                "goes back" + rollout.failure().map(why -> ": " + why).orElse("");
            case RETURNED -> "has gone back";
        };
    }

    private void count(Instance.State state, String verb, List<String> parts) {
        long count = decision.instances().stream()
                .filter(instance -> instance.state() == state)
                .count();
        if (count > 0) {
            parts.add(count + " instances " + verb);
        }
    }

    private Map<String, Object> evidence() {
        Map<String, Object> evidence = new HashMap<>();
        before().ifPresent(
                        deployment -> evidence.put("deployment", deployment.id().value()));
        Map<RegionId, Rollout> regions =
                decision.deployment().map(Deployment::regions).orElse(Map.of());
        regions.forEach((region, rollout) -> evidence.put("region." + region, rollout.phase() + " " + rollout.step()));
        decision.instances()
                .forEach(instance -> evidence.put(
                        "instance." + instance.node(),
                        instance.state() + " on " + instance.host() + ":" + instance.port()));
        return evidence;
    }
}
