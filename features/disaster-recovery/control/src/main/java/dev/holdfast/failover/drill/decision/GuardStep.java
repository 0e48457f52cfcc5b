package dev.holdfast.failover.drill.decision;

import dev.holdfast.failover.drplan.decision.PlanCall;
import dev.holdfast.failover.drplan.decision.RunSnapshot;
import dev.holdfast.failover.drplan.decision.RunStep;
import dev.holdfast.failover.drplan.model.DrillSettings;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.store.operation.OperationStep;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Runs alongside the steps of a live drill and during its hold. Its failure aborts the drill. */
final class GuardStep extends RunStep {

    /** A cluster that was down at the end of the hold, which shows that the plan did not recover it. */
    static final String UNRECOVERED = "unrecoveredCluster";

    private static final String SERVING = "servingClusters";

    private final ErrorWindow window;
    private final Instant observedSince;
    private final DrillSettings settings;

    GuardStep(RunSnapshot snapshot, OperationStep step, ErrorWindow window, Instant observedSince) {
        super(snapshot, step);
        this.window = window;
        this.observedSince = observedSince;
        this.settings = snapshot.run().declaration().drills();
    }

    /** The other steps bound the drill. */
    @Override
    public Duration timeout() {
        return Duration.ofDays(30);
    }

    @Override
    public String runningDetail() {
        return "Aborts the drill if more than " + settings.maxErrorPercent() + "% of a cluster's responses are errors.";
    }

    @Override
    public Map<String, String> checkpoint() {
        if (stored(SERVING).isPresent()) {
            // An application may fail its checks while its database moves, so only the end of the hold counts.
            List<ClusterId> down = hasHoldEnded() ? DrillPlanner.downClusters(snapshot.view()) : List.of();
            return down.isEmpty()
                    ? Map.of()
                    : Map.of(UNRECOVERED, down.getFirst().value());
        }
        return Map.of(
                SERVING,
                DrillPlanner.affectedClusters(snapshot.view(), snapshot.run().declaration()).stream()
                        .filter(cluster -> cluster.primary().isEmpty() && isServing(cluster))
                        .map(cluster -> cluster.cluster().id().value())
                        .collect(Collectors.joining(",")));
    }

    private static boolean isServing(ClusterSnapshot cluster) {
        return cluster.nodes().stream().anyMatch(cluster::takesTraffic);
    }

    /** The error rate does not show the outage of a cluster that has few requests. */
    private Optional<String> clusterWithoutNodes() {
        return Arrays.stream(stored(SERVING).orElseThrow().split(",", -1))
                .filter(id -> !id.isEmpty())
                .flatMap(id -> snapshot.view().clusterSnapshot(new ClusterId(id)).stream())
                .filter(cluster -> !isServing(cluster))
                .findFirst()
                .map(cluster -> "Cluster " + cluster.cluster().id() + " has no serving node left.");
    }

    @Override
    public Optional<StepResult> evaluate() {
        return skipIfStopping("Stopped watching the gateways.")
                .or(() -> window.violation(settings.maxErrorPercent(), this::isMeantToServe)
                        .or(this::clusterWithoutNodes)
                        .or(this::missingReports)
                        .or(() -> stored(UNRECOVERED).map("Cluster %s was down at the end of the hold."::formatted))
                        .flatMap(reason -> failed(reason)))
                .or(() -> hasHoldEnded()
                        ? succeeded("The drill was not aborted. " + window.describe())
                        : Optional.empty());
    }

    /** Every request fails for a cluster that is empty, drained or turned off, with or without a drill. */
    private boolean isMeantToServe(ClusterId id) {
        return snapshot.view()
                .clusterSnapshot(id)
                .filter(cluster -> cluster.nodes().stream().anyMatch(cluster::isMeantToServe))
                .isPresent();
    }

    private Optional<String> missingReports() {
        Instant last = window.completeAt().orElse(observedSince);
        return snapshot.view().now().isAfter(last.plus(ErrorWindow.LENGTH))
                ? Optional.of("The error rate is unknown, because not every gateway has responded since " + last + ".")
                : Optional.empty();
    }

    private boolean hasHoldEnded() {
        List<OperationStep> declared = snapshot.run().declaration().steps().stream()
                .map(each -> snapshot.graph().step(each.id()).orElseThrow())
                .toList();
        if (!declared.stream().allMatch(each -> each.state().isFinal())) {
            return false;
        }
        Instant end = declared.stream()
                .map(each -> each.endedAt().orElseThrow())
                .max(Comparator.naturalOrder())
                .orElseThrow()
                .plus(settings.hold());
        return window.completeAt().filter(sampled -> !sampled.isBefore(end)).isPresent();
    }

    @Override
    public Optional<PlanCall> action() {
        return call(new DrillAction.SampleTraffic());
    }
}
