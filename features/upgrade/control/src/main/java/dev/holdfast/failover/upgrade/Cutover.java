package dev.holdfast.failover.upgrade;

import static dev.holdfast.platform.operation.polling.PolledStep.skipped;

import dev.holdfast.api.upgrade.UpgradeTask;
import dev.holdfast.failover.pooler.PauseRound;
import dev.holdfast.failover.pooler.PoolerPause;
import dev.holdfast.failover.upgrade.decision.TaskOutcome;
import dev.holdfast.failover.upgrade.decision.TaskOutcome.State;
import dev.holdfast.failover.upgrade.decision.Upgrade;
import dev.holdfast.failover.upgrade.decision.UpgradeDecider;
import dev.holdfast.failover.upgrade.decision.UpgradeDecision;
import dev.holdfast.failover.upgrade.decision.UpgradeSnapshot;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.policy.Pooler;
import dev.holdfast.platform.operation.StepResult;
import dev.holdfast.platform.operation.polling.PolledStep;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.StoreException;
import dev.holdfast.platform.store.operation.OperationStep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Moves the listeners to the subscriber, as one step of an upgrade. The whole pause runs on one thread, so that it waits
 * for no tick of the engine.
 *
 * <p>Only the thread that began an attempt can commit it. Whoever else finds it undecided aborts it. In either case, the
 * cluster that the store names as serving is then unfenced, and gets the listeners. See ADR 72.
 */
final class Cutover {

    /** How long poolers stay paused after the time limit, so that another replica or another primary can take over. */
    private static final Duration POOLER_GRACE = Duration.ofSeconds(60);

    private final UpgradeClients clients;
    private final UpgradeStore store;
    private final String step;
    private final Duration timeLimit;
    private Optional<PauseRound> poolers = Optional.empty();
    private long deadline;

    /** The step's rules are created for each decision, but its calls must share this object. They never overlap. */
    Cutover(UpgradeClients clients, UpgradeStore store, OperationStep step) {
        this.clients = clients;
        this.store = store;
        this.step = step.id();
        this.timeLimit = Duration.parse(String.valueOf(step.parameters().get(UpgradeOperations.TIME_LIMIT)));
    }

    /** What the pause needs from the store, which may fail during it. */
    private record Plan(
            Upgrade upgrade,
            List<Pooler> poolers,
            Optional<UpgradeAgents.Call> fence,
            Optional<UpgradeAgents.Call> catchUp,
            Optional<UpgradeAgents.Call> resume) {}

    /**
     * Begins the attempt if it may, and commits or aborts it. Writes resume with {@link #settle}.
     *
     * @param declarations the versions of the declarations that were found equivalent
     */
    void attempt(List<Revision> declarations) {
        Optional<Plan> begun = clients.store().change(change -> begin(change, declarations));
        if (begun.isEmpty()) {
            return;
        }
        Plan plan = begun.get();
        deadline = clients.nanoClock().getAsLong() + timeLimit.toNanos();
        Upgrade upgrade = plan.upgrade();
        Optional<String> failure = pause(plan)
                .or(() -> await("Fencing cluster " + upgrade.serving(), upgrade.serving(), plan.fence()))
                .or(() -> await("Catching up cluster " + upgrade.subscriber(), upgrade.subscriber(), plan.catchUp()));
        if (failure.isEmpty()) {
            store.decide(snapshot -> UpgradeDecider.commit(snapshot, step, declarations));
            return;
        }
        // The attempt can no longer be committed, so writes can resume even if the store is down.
        if (clients.agents().run(upgrade.serving(), plan.resume()).state() == State.SUCCEEDED) {
            resumePoolers();
        }
        store.decide(snapshot -> UpgradeDecider.abort(snapshot, step, failure.get()));
    }

    private Optional<Plan> begin(StateChange change, List<Revision> declarations) {
        UpgradeSnapshot before = store.snapshot(change);
        return UpgradeStore.decide(
                        change, before, snapshot -> UpgradeDecider.begin(snapshot, step, declarations, timeLimit))
                .map(decision -> {
                    Upgrade upgrade = decision.upgrade();
                    UpgradeSnapshot after =
                            new UpgradeSnapshot(before.now(), before.operation(), upgrade, before.clusters());
                    return new Plan(
                            upgrade,
                            after.cluster(upgrade.source())
                                    .orElseThrow()
                                    .cluster()
                                    .spec()
                                    .poolers(),
                            UpgradeAgents.call(change, after, upgrade.serving(), UpgradeTask.FENCE, step),
                            UpgradeAgents.call(change, after, upgrade.subscriber(), UpgradeTask.CATCH_UP, step),
                            UpgradeAgents.call(change, after, upgrade.serving(), UpgradeTask.ACTIVATE, step));
                });
    }

    /** Pauses the poolers, and then holds new connections. PgBouncer would count a held connection as a failed login. */
    private Optional<String> pause(Plan plan) {
        Upgrade upgrade = plan.upgrade();
        Instant startedAt = upgrade.lastCutover().orElseThrow().startedAt();
        try {
            if (!plan.poolers().isEmpty()) {
                poolers = Optional.of(new PauseRound(
                        new PauseRound.Request(
                                upgrade.source(),
                                plan.poolers(),
                                PoolerPause.UNTIL_EXPIRY,
                                "holdfast-upgrade-" + startedAt.toEpochMilli(),
                                startedAt.plus(timeLimit).plus(POOLER_GRACE),
                                view -> store.snapshot(view).isUndecided(step)),
                        clients.secrets(),
                        clients.nanoClock()));
                List<String> problems = poolers.get()
                        .pause(timeLimit.dividedBy(2), clients.store()::change)
                        .problems();
                if (!problems.isEmpty()) {
                    return Optional.of("PgBouncer could not be paused: " + String.join("; ", problems) + ".");
                }
            }
            return store.decide(snapshot -> UpgradeDecider.holdListeners(snapshot, step))
                            .isPresent()
                    ? Optional.empty()
                    : Optional.of("Another replica has aborted the attempt.");
        } catch (StoreException e) {
            return Optional.of("The store failed: " + e.getMessage() + ".");
        }
    }

    /** Runs the task until the deadline, and returns why it did not succeed. */
    private Optional<String> await(String activity, ClusterId cluster, Optional<UpgradeAgents.Call> call) {
        String detail = "";
        while (clients.nanoClock().getAsLong() - deadline < 0) {
            TaskOutcome outcome = clients.agents().run(cluster, call);
            if (outcome.state() == State.SUCCEEDED) {
                return Optional.empty();
            }
            if (outcome.state() != State.RUNNING) {
                return Optional.of(activity + " failed: " + outcome.detail());
            }
            detail = outcome.detail();
        }
        return Optional.of((activity + " did not complete within the time limit of " + UpgradeDecider.seconds(timeLimit)
                        + ". " + detail)
                .strip());
    }

    /**
     * Aborts an undecided attempt, and lets the serving cluster accept writes. Returns empty until it does, and passes on
     * why. An aborted attempt only skips the step, so that the operator can try again.
     */
    Optional<StepResult> settle(Consumer<String> progress) {
        UpgradeSnapshot snapshot = store.read();
        if (snapshot.isUndecided(step)) {
            store.decide(current -> UpgradeDecider.abort(
                    current, step, "The attempt was interrupted by a failure of failover-service or the store."));
            snapshot = store.read();
        }
        Upgrade upgrade = snapshot.upgrade();
        if (upgrade.attemptOf(step).isEmpty() || snapshot.isUndecided(step)) {
            return Optional.empty();
        }
        if (upgrade.pausesWrites()) {
            if (snapshot.primary(upgrade.serving()).isEmpty()) {
                return PolledStep.failed("Cluster " + upgrade.serving() + " was deleted.");
            }
            TaskOutcome outcome = clients.agents().run(snapshot, upgrade.serving(), UpgradeTask.ACTIVATE, step);
            if (outcome.state() != State.SUCCEEDED) {
                progress.accept(("Waiting until cluster " + upgrade.serving() + " accepts writes. " + outcome.detail())
                        .strip());
                return Optional.empty();
            }
        }
        Optional<Upgrade.Attempt> ended = clients.store().change(this::release);
        resumePoolers();
        return ended.flatMap(attempt -> {
            String pause = "Writes paused for at most "
                    + UpgradeDecider.seconds(attempt.pause().orElseThrow()) + ".";
            return attempt.committed()
                    ? PolledStep.succeeded("Cluster " + upgrade.serving() + " is serving. " + pause)
                    : skipped(attempt.failure().orElseThrow() + " Cluster " + upgrade.serving() + " has resumed. "
                            + pause);
        });
    }

    private Optional<Upgrade.Attempt> release(StateChange change) {
        UpgradeSnapshot before = store.snapshot(change);
        Optional<UpgradeDecision> released =
                UpgradeStore.decide(change, before, snapshot -> UpgradeDecider.release(snapshot, step));
        released.ifPresent(
                decision -> PoolerPause.expire(change, decision.upgrade().source()));
        return released.map(UpgradeDecision::upgrade)
                .orElse(before.upgrade())
                .attemptOf(step)
                .filter(attempt -> attempt.pause().isPresent());
    }

    private void resumePoolers() {
        poolers.ifPresent(PauseRound::resume);
    }
}
