package dev.holdfast.failover.upgrade;

import dev.holdfast.api.upgrade.UpgradeObstacle;
import dev.holdfast.api.upgrade.UpgradeTask;
import dev.holdfast.failover.upgrade.decision.FailureHistory;
import dev.holdfast.failover.upgrade.decision.FailureHistory.Limits;
import dev.holdfast.failover.upgrade.decision.TaskOutcome;
import dev.holdfast.failover.upgrade.decision.TaskOutcome.State;
import dev.holdfast.failover.upgrade.decision.Upgrade;
import dev.holdfast.failover.upgrade.decision.UpgradeDecider;
import dev.holdfast.failover.upgrade.decision.UpgradeEvent;
import dev.holdfast.failover.upgrade.decision.UpgradeSnapshot;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.operation.polling.PolledStep;
import dev.holdfast.platform.store.StateView;
import dev.holdfast.platform.store.operation.Operation;
import dev.holdfast.platform.store.operation.OperationId;
import dev.holdfast.platform.store.operation.OperationStep;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Runs the calls of one upgrade on this replica, and keeps their progress in memory. Each call returns empty in order to
 * be repeated. Thread-safe.
 */
final class UpgradeCalls {

    /** Precedes the reason in the progress of the waiting step while its checks fail. */
    private static final String STALLED = "The listeners cannot be moved now: ";

    /** Giving up discards the copy, so a host gets the time to restart. */
    private static final Limits COPY_LIMITS = new Limits(Duration.ofMinutes(1), Duration.ofMinutes(10));

    /** An operator waits for these steps, and can repeat them. */
    private static final Limits CHECK_LIMITS = new Limits(Duration.ZERO, Duration.ofMinutes(1));

    /** The subscriber may be down for long, while the publisher's slots keep its changes. */
    private static final Limits FOLLOW_LIMITS = new Limits(Duration.ofMinutes(10), Duration.ofMinutes(10));

    private static final Limits CLEAN_UP_LIMITS = new Limits(Duration.ofMinutes(5), Duration.ofMinutes(5));
    private static final Limits MONITOR_LIMITS = new Limits(Duration.ZERO, Duration.ZERO);

    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);

    /** Each check reads the catalogs of both clusters. */
    private static final Duration MONITOR_INTERVAL = Duration.ofSeconds(10);

    /**
     * What is known about the calls of a running step. Times are those of the monotonic clock.
     *
     * @param detail empty before the first news
     */
    private record Progress(String detail, FailureHistory failures, long nextCallAt) {}

    private final UpgradeClients clients;
    private final UpgradeStore store;
    private final Map<String, Progress> progress = new ConcurrentHashMap<>();
    private final Map<String, Cutover> cutovers = new ConcurrentHashMap<>();

    UpgradeCalls(UpgradeClients clients, OperationId id) {
        this.clients = clients;
        this.store = new UpgradeStore(clients.store(), id);
    }

    /** Returns the latest news of a running step. */
    Optional<String> detailOf(OperationStep step) {
        return Optional.ofNullable(progress.get(step.id()))
                .map(Progress::detail)
                .filter(detail -> !detail.isEmpty());
    }

    Optional<StepResult> prepare(OperationStep step) {
        UpgradeSnapshot snapshot = store.readAndPublishHolds();
        ClusterId source = snapshot.upgrade().source();
        Predicate<StateView> lacksPassword = view -> view.cluster(source).isPresent()
                && store.snapshot(view).isRunning(step.id())
                && view.resource(UpgradePassword.TYPE, source).isEmpty();
        if (clients.store().read(lacksPassword::test)) {
            clients.store().change(change -> {
                if (lacksPassword.test(change)) {
                    UpgradeStore.record(
                            change,
                            source,
                            UpgradeEvent.UPGRADE_CHANGED,
                            "Generated the password of the upgrade's role");
                    change.put(
                            UpgradePassword.TYPE,
                            new UpgradePassword(source, clients.passwords().get(), Revision.NONE));
                }
                return source;
            });
        }
        // A switchover may have begun before the holds were published.
        if (waits(
                step,
                snapshot,
                snapshot.clusters().values().stream()
                        .flatMap(cluster -> UpgradeSnapshot.unsteadyReason(cluster).stream())
                        .findFirst())) {
            return Optional.empty();
        }
        Function<String, Optional<StepResult>> onSuccess = detail -> {
            store.decide(UpgradeDecider::prepared);
            return PolledStep.succeeded(detail);
        };
        return replicate(step, snapshot, UpgradeTask.PREPARE, step.id(), COPY_LIMITS, onSuccess, PolledStep::failed);
    }

    /** Polls a task that needs the replication. A task that keeps failing ends the step as failed. */
    Optional<StepResult> replicate(OperationStep step, UpgradeTask task) {
        return replicate(step, task, COPY_LIMITS, PolledStep::succeeded, PolledStep::failed);
    }

    /** A failure that an operator can repair must not discard the copy. Every cutover repeats this task. */
    Optional<StepResult> awaitStandbys(OperationStep step) {
        UpgradeSnapshot snapshot = store.readAndPublishHolds();
        return waits(
                        step,
                        snapshot,
                        snapshot.cluster(snapshot.upgrade().target()).flatMap(UpgradeSnapshot::unreadyReason))
                ? Optional.empty()
                : replicate(
                        step,
                        snapshot,
                        UpgradeTask.SYNCHRONIZE,
                        step.id(),
                        COPY_LIMITS,
                        PolledStep::succeeded,
                        PolledStep::skipped);
    }

    /** Shows the reason as the step's progress. Returns false if there is none, or waiting cannot help any more. */
    private boolean waits(OperationStep step, UpgradeSnapshot snapshot, Optional<String> reason) {
        reason.ifPresent(text -> note(step, text));
        return reason.isPresent() && UpgradeDecider.lostStream(snapshot).isEmpty();
    }

    /** The epochs are part of the request, so a failover starts the comparison again. */
    Optional<StepResult> compare(OperationStep step) {
        UpgradeSnapshot snapshot = store.readAndPublishHolds();
        String epochs = snapshot.epochs();
        Function<String, Optional<StepResult>> onSuccess = detail -> {
            store.decide(current -> UpgradeDecider.compared(current, step.id(), epochs, detail));
            return PolledStep.succeeded(detail);
        };
        return replicate(
                step,
                snapshot,
                UpgradeTask.COMPARE,
                step.id() + "/" + epochs,
                CHECK_LIMITS,
                onSuccess,
                PolledStep::skipped);
    }

    Optional<StepResult> catchUp(OperationStep step) {
        return replicate(step, UpgradeTask.SYNCHRONIZE, CHECK_LIMITS, PolledStep::succeeded, PolledStep::skipped);
    }

    /** Compares the declarations and makes the step's only attempt, or settles the one that has begun. */
    Optional<StepResult> moveListeners(OperationStep step) {
        Cutover cutover = cutovers.computeIfAbsent(step.id(), _ -> new Cutover(clients, store, step));
        UpgradeSnapshot snapshot = store.readAndPublishHolds();
        if (snapshot.upgrade().attemptOf(step.id()).isEmpty()) {
            List<Revision> declarations = snapshot.declarationVersions();
            Optional<String> refusal = UpgradeDecider.refusal(snapshot, step.id(), declarations);
            if (refusal.isPresent()) {
                return PolledStep.skipped(refusal.get());
            }
            Optional<TaskOutcome> compared = isDue(step)
                    ? resultOf(step, clients.agents().compareDeclarations(snapshot.upgrade()), CHECK_LIMITS)
                    : Optional.empty();
            if (compared.isEmpty() || compared.get().state() != State.SUCCEEDED) {
                return compared.flatMap(outcome -> PolledStep.skipped(outcome.detail()));
            }
            cutover.attempt(declarations);
        }
        return cutover.settle(detail -> note(step, detail));
    }

    Optional<StepResult> follow(OperationStep step) {
        return replicate(
                step, UpgradeTask.FOLLOW, FOLLOW_LIMITS, PolledStep::succeeded, reason -> invalidate(step, reason));
    }

    /** Watches the replication while the upgrade waits. Has a result only if the replication has ended for good. */
    Optional<StepResult> monitor(OperationStep step) {
        Function<String, Optional<StepResult>> report = detail -> {
            progress.put(step.id(), new Progress(detail, FailureHistory.NONE, now() + MONITOR_INTERVAL.toNanos()));
            return Optional.empty();
        };
        return replicate(step, UpgradeTask.MONITOR, MONITOR_LIMITS, report, detail -> report.apply(STALLED + detail));
    }

    /** Returns why the last check of {@link #monitor} on any replica has failed, or nothing if it has passed. */
    static List<UpgradeObstacle> findStall(Operation operation) {
        return operation.steps().stream()
                .filter(step -> !step.state().isFinal())
                .map(step -> step.detail().split(STALLED, 2))
                .filter(parts -> parts.length == 2)
                .map(parts -> new UpgradeObstacle("replication", parts[1]))
                .toList();
    }

    Optional<StepResult> cleanUp(OperationStep step, ClusterId cluster, UpgradeTask task) {
        UpgradeSnapshot snapshot = store.readAndPublishHolds();
        if (snapshot.primary(cluster).isEmpty()) {
            return PolledStep.skipped("Cluster " + cluster + " was deleted.");
        }
        return poll(step, snapshot, cluster, task, step.id(), CLEAN_UP_LIMITS)
                .flatMap(outcome -> outcome.state() == State.SUCCEEDED
                        ? PolledStep.succeeded(outcome.detail())
                        : PolledStep.failed(outcome.detail()));
    }

    private Optional<StepResult> replicate(
            OperationStep step,
            UpgradeTask task,
            Limits limits,
            Function<String, Optional<StepResult>> onSuccess,
            Function<String, Optional<StepResult>> onFailure) {
        return replicate(step, store.readAndPublishHolds(), task, step.id(), limits, onSuccess, onFailure);
    }

    private Optional<StepResult> replicate(
            OperationStep step,
            UpgradeSnapshot snapshot,
            UpgradeTask task,
            String request,
            Limits limits,
            Function<String, Optional<StepResult>> onSuccess,
            Function<String, Optional<StepResult>> onFailure) {
        Optional<String> lost = UpgradeDecider.lostStream(snapshot);
        if (lost.isPresent()) {
            return invalidate(step, lost.get());
        }
        Upgrade upgrade = snapshot.upgrade();
        ClusterId cluster = task == UpgradeTask.PREPARE ? upgrade.source() : upgrade.subscriber();
        return poll(step, snapshot, cluster, task, request, limits).flatMap(outcome -> switch (outcome.state()) {
            case SUCCEEDED -> onSuccess.apply(outcome.detail());
            case INVALIDATED -> invalidate(step, outcome.detail());
            case FAILED, UNREACHABLE, RUNNING -> onFailure.apply(outcome.detail());
        });
    }

    /** Returns the result of the task; empty while it runs, and until its failures exceed the limits. */
    private Optional<TaskOutcome> poll(
            OperationStep step,
            UpgradeSnapshot snapshot,
            ClusterId cluster,
            UpgradeTask task,
            String request,
            Limits limits) {
        // A late call must not interrupt the task of the next step, or run with the state of a later attempt.
        if (!isDue(step) || !snapshot.isRunning(step.id())) {
            return Optional.empty();
        }
        TaskOutcome outcome = clients.agents().run(snapshot, cluster, task, request);
        return resultOf(step, UpgradeDecider.classify(snapshot, outcome), limits);
    }

    private Optional<TaskOutcome> resultOf(OperationStep step, TaskOutcome outcome, Limits limits) {
        Progress known = progressOf(step);
        long now = now();
        FailureHistory failures = known.failures().after(outcome, now);
        if (outcome.state() == State.RUNNING) {
            progress.put(
                    step.id(),
                    new Progress(outcome.detail().isEmpty() ? known.detail() : outcome.detail(), failures, now));
            return Optional.empty();
        }
        if ((outcome.state() == State.FAILED || outcome.state() == State.UNREACHABLE)
                && !failures.exceeds(limits, now)) {
            progress.put(
                    step.id(), new Progress("Retrying: " + outcome.detail(), failures, now + RETRY_INTERVAL.toNanos()));
            return Optional.empty();
        }
        return Optional.of(outcome);
    }

    /** Before the cutover, this fails the upgrade. After it, only the rollback is lost, and the upgrade finishes. */
    private Optional<StepResult> invalidate(OperationStep step, String reason) {
        return clients.store().change(change -> {
            UpgradeSnapshot snapshot = store.snapshot(change);
            // A call that has outlived its step can have seen the next step's work.
            if (!snapshot.isRunning(step.id())) {
                return Optional.empty();
            }
            return UpgradeStore.decide(change, snapshot, current -> UpgradeDecider.loseRollback(current, reason))
                    .map(decision -> PolledStep.skipped(decision.message()))
                    .orElseGet(() -> PolledStep.failed(reason));
        });
    }

    private boolean isDue(OperationStep step) {
        long next = progressOf(step).nextCallAt();
        return now() - next >= 0;
    }

    private void note(OperationStep step, String detail) {
        Progress known = progressOf(step);
        progress.put(step.id(), new Progress(detail, known.failures(), known.nextCallAt()));
    }

    private Progress progressOf(OperationStep step) {
        return progress.getOrDefault(step.id(), new Progress("", FailureHistory.NONE, now()));
    }

    private long now() {
        return clients.nanoClock().getAsLong();
    }
}
