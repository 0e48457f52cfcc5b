package dev.holdfast.failover.upgrade;

import dev.holdfast.api.upgrade.UpgradeTask;
import dev.holdfast.failover.backup.BackupOperations;
import dev.holdfast.failover.upgrade.decision.Upgrade;
import dev.holdfast.failover.upgrade.decision.UpgradeSteps;
import dev.holdfast.model.backup.BackupType;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.operation.OperationRules;
import dev.holdfast.platform.operation.StepGraph;
import dev.holdfast.platform.operation.StepHandler;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.operation.polling.PolledStep;
import dev.holdfast.platform.operation.polling.StepCall;
import dev.holdfast.platform.operation.polling.StepCalls;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.OperationStep;
import dev.holdfast.platform.store.operation.StepState;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** The steps of an upgrade. Whenever it stops, the serving cluster stays the same, and both are cleaned up. */
final class UpgradeRules implements OperationRules<StepCall> {

    /** Copies, comparisons and approvals take as long as they need. A step that keeps failing ends much earlier. */
    private static final Duration TIMEOUT = Duration.ofDays(365);

    /** A subscriber that cannot keep up would otherwise start the cutover at an unexpected time. */
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofHours(1);

    private static final int BACKUP_ATTEMPTS = 3;

    private final UpgradeCalls steps;
    private final StateView view;
    private final StepGraph graph;
    private final StepCalls calls;
    private final Upgrade upgrade;

    UpgradeRules(UpgradeCalls steps, StateView view, StepGraph graph, StepCalls calls) {
        this.steps = steps;
        this.view = view;
        this.graph = graph;
        this.calls = calls;
        this.upgrade = UpgradeStore.upgradeOf(graph.operation());
    }

    @Override
    public StepHandler<StepCall> handler(OperationStep step) {
        PolledStep polled = polled(step);
        return polled.withProgress(steps.detailOf(step)
                .map(detail -> polled.requiresApproval() ? polled.runningDetail() + " " + detail : detail));
    }

    private PolledStep polled(OperationStep step) {
        ClusterId serving = upgrade.serving();
        ClusterId subscriber = upgrade.subscriber();
        return switch (step.kind()) {
            case UpgradeSteps.PREPARE ->
                step(step, "Freezing the schema, and publishing the tables.", () -> steps.prepare(step));
            case UpgradeSteps.COPY_SCHEMA ->
                step(step, "Copying roles and schemas.", () -> steps.replicate(step, UpgradeTask.COPY_SCHEMA));
            case UpgradeSteps.COPY_DATA ->
                step(step, "Copying the tables.", () -> steps.replicate(step, UpgradeTask.COPY_DATA));
            case UpgradeSteps.ANALYZE ->
                step(step, "Collecting statistics.", () -> steps.replicate(step, UpgradeTask.ANALYZE));
            case UpgradeSteps.AWAIT_STANDBYS ->
                step(step, "Waiting for the standbys of cluster " + subscriber + ".", () -> steps.awaitStandbys(step));
            case UpgradeSteps.BACK_UP ->
                step(step, "Taking a backup of cluster " + subscriber + ".", Optional::empty)
                        .withChild(Optional.of(() ->
                                BackupOperations.backUp(view, upgrade.target(), BackupType.FULL, Optional.empty())))
                        .withMaxAttempts(BACKUP_ATTEMPTS)
                        .withSkipReason(
                                view.cluster(subscriber)
                                                .flatMap(BackupOperations::location)
                                                .isEmpty()
                                        ? Optional.of("Cluster " + subscriber + " declares no backups.")
                                        : Optional.empty());
            case UpgradeSteps.COMPARE -> step(step, "Comparing the data.", () -> steps.compare(step));
            case UpgradeSteps.AWAIT_APPROVAL ->
                step(step, invitation(), () -> steps.monitor(step)).withRequiresApproval(true);
            case UpgradeSteps.CATCH_UP ->
                afterSuccess(step(step, "Catching up before the pause.", () -> steps.catchUp(step)))
                        .withTimeout(CATCH_UP_TIMEOUT)
                        .withTimeoutResult(
                                PolledStep.skipped("Cluster " + subscriber + " did not catch up within an hour."));
            case UpgradeSteps.CUTOVER, UpgradeSteps.ROLLBACK ->
                afterSuccess(step(
                                step,
                                "Moving the listeners to cluster " + subscriber + ".",
                                () -> steps.moveListeners(step)))
                        .withNeeded(step.attempts() > 0);
            case UpgradeSteps.FOLLOW ->
                step(
                                step,
                                "Letting cluster " + subscriber + " follow cluster " + serving + ".",
                                () -> steps.follow(step))
                        .withSkipReason(
                                upgrade.attemptOf(step.dependsOn().getFirst()).isEmpty()
                                        ? Optional.of("Nothing has changed.")
                                        : Optional.empty());
            case UpgradeSteps.CLEAN_UP_SERVING -> cleanUp(step, serving, UpgradeTask.CLEAN_UP);
            // The target of a finished upgrade does not need the source, which may have been shut down.
            case UpgradeSteps.CLEAN_UP_SUBSCRIBER ->
                cleanUp(step, subscriber, upgrade.hasCutOver() ? UpgradeTask.RETIRE : UpgradeTask.DISCARD)
                        .withOptional(upgrade.hasCutOver());
            default -> throw new IllegalArgumentException("Unknown step " + step.kind());
        };
    }

    private PolledStep step(OperationStep step, String detail, Supplier<Optional<StepResult>> call) {
        return PolledStep.of(graph, step, calls, detail, TIMEOUT, call)
                .withSkipReason(upgrade.rollbackLost().map(_ -> "A rollback is no longer possible."));
    }

    /** Skips the step unless the one before it has succeeded, and repeats the reason. */
    private PolledStep afterSuccess(PolledStep polled) {
        OperationStep previous =
                graph.step(polled.step().dependsOn().getFirst()).orElseThrow();
        return polled.withSkipReason(
                previous.state() != StepState.SUCCEEDED ? Optional.of(previous.detail()) : Optional.empty());
    }

    private PolledStep cleanUp(OperationStep step, ClusterId cluster, UpgradeTask task) {
        return PolledStep.of(
                        graph,
                        step,
                        calls,
                        "Cleaning up cluster " + cluster + ".",
                        TIMEOUT,
                        () -> steps.cleanUp(step, cluster, task))
                .withNeeded(true);
    }

    private String invitation() {
        return upgrade.hasCutOver()
                ? "Cluster " + upgrade.target() + " is serving. Finish the upgrade, or roll back."
                : "Cluster " + upgrade.source() + " is serving. Cut over, or cancel the upgrade.";
    }

    @Override
    public String describeSuccess() {
        return describeSubject()
                + upgrade.rollbackLost()
                        .map(reason ->
                                " The upgrade finished by itself, because a rollback was no longer possible. " + reason)
                        .orElse("");
    }

    @Override
    public String describeSubject() {
        if (view.cluster(upgrade.serving()).isEmpty()) {
            return "Cluster %s was deleted while it was serving. Cluster %s has what it had received; see \"Failures\" in the upgrade guide."
                    .formatted(upgrade.serving(), upgrade.subscriber());
        }
        String state = upgrade.hasCutOver()
                ? "Cluster %s is serving. Cluster %s keeps its data, and rejects writes."
                        .formatted(upgrade.target(), upgrade.source())
                : "Cluster %s is serving, and has all data. Cluster %s keeps an outdated copy, which is closed to applications."
                        .formatted(upgrade.source(), upgrade.target());
        return state
                + leftover(UpgradeSteps.CLEAN_UP_SERVING, upgrade.serving())
                + leftover(UpgradeSteps.CLEAN_UP_SUBSCRIBER, upgrade.subscriber());
    }

    private String leftover(String step, ClusterId cluster) {
        return graph.step(step).orElseThrow().state() == StepState.SUCCEEDED
                ? ""
                : " Objects of the upgrade may remain in cluster " + cluster
                        + "; the upgrade guide shows how to remove them.";
    }
}
