package dev.holdfast.failover.drplan.decision;

import dev.holdfast.failover.drplan.model.DrStep;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.util.Map;
import java.util.Optional;

/** Stores the instance count of an application, changes it, and waits until that many nodes are healthy. */
public final class ScaleStep extends DeclaredStep {

    private static final String PREVIOUS_NODES = "previousNodes";

    private final DrStep.Scale scale;

    ScaleStep(RunSnapshot snapshot, OperationStep step) {
        super(snapshot, step);
        this.scale = declared.scale().orElseThrow();
    }

    /** Returns the count that the step found; empty if it ended before it could change anything. */
    public static Optional<Integer> previousNodes(OperationStep step) {
        return stored(step, PREVIOUS_NODES).map(Integer::valueOf);
    }

    @Override
    public Map<String, String> checkpoint() {
        return result(PlanAction.ReadScale.class)
                .flatMap(CallResult::value)
                .map(nodes -> Map.of(PREVIOUS_NODES, nodes))
                .orElse(Map.of());
    }

    @Override
    public Optional<StepResult> evaluate() {
        if (previousNodes(step).isEmpty()) {
            return failure(PlanAction.ReadScale.class).or(() -> skipIfStopping("Stopped before scaling."));
        }
        if (!isScaled()) {
            return failure(PlanAction.SetScale.class);
        }
        return healthyNodes() >= scale.nodes()
                ? succeeded("Scaled %s in region %s to %d. %s"
                        .formatted(scale.application(), scale.region(), scale.nodes(), describeHealth()))
                : skipIfStopping("Stopped waiting for the instances. " + describeHealth());
    }

    private boolean isScaled() {
        return result(PlanAction.SetScale.class)
                .filter(result -> result.status() == CallResult.Status.SUCCEEDED)
                .isPresent();
    }

    /** Ignores routing controls, because a region is usually scaled before it is turned on. */
    private long healthyNodes() {
        return snapshot.view().clusterSnapshot(scale.application()).stream()
                .flatMap(cluster -> cluster.nodes().stream().filter(cluster::couldTakeTraffic))
                .filter(node -> node.region().equals(scale.region()))
                .count();
    }

    private String describeHealth() {
        return "Healthy nodes: " + healthyNodes() + ".";
    }

    @Override
    public StepResult onTimeout() {
        return isScaled()
                ? new StepResult(
                        StepState.FAILED,
                        "Timed out after %s waiting for %d instances. %s"
                                .formatted(Durations.format(timeout()), scale.nodes(), describeHealth()))
                : super.onTimeout();
    }

    @Override
    public Optional<PlanCall> action() {
        return call(previousNodes(step).isEmpty() ? new PlanAction.ReadScale(scale) : new PlanAction.SetScale(scale));
    }
}
