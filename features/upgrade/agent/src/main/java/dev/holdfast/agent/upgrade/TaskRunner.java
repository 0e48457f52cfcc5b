package dev.holdfast.agent.upgrade;

import dev.holdfast.agent.postgres.Job;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.api.VisibleText;
import dev.holdfast.api.upgrade.UpgradeTask;
import dev.holdfast.api.upgrade.UpgradeTaskRequest;
import dev.holdfast.api.upgrade.UpgradeTaskStatus;
import dev.holdfast.api.upgrade.UpgradeTaskStatus.State;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one task at a time in the background. Nothing is persisted, because tasks are idempotent. Thread-safe. */
final class TaskRunner {

    private static final Logger log = LoggerFactory.getLogger(TaskRunner.class);

    private static final Duration WAIT = Duration.ofSeconds(1);
    private static final int MAX_DETAIL_LENGTH = 2000;

    /** No caller waits for the monitor, which runs for days, so its failures are a problem of the node. */
    private static final String FOLLOWING = "follow the serving cluster of an upgrade, so the listeners cannot move";

    private record Run(TaskContext context, Job<UpgradeTaskStatus> job) {}

    private final LocalServer server;
    private final PostgresBinaries binaries;
    private Optional<Run> current = Optional.empty();

    /** The last task, if it has left its sessions open for the next one, which may run while writes are paused. */
    private Optional<TaskContext> warm = Optional.empty();

    /** A request that was delayed must not create objects after they have been removed. */
    private Optional<UUID> endedUpgrade = Optional.empty();

    TaskRunner(LocalServer server, PostgresBinaries binaries) {
        this.server = server;
        this.binaries = binaries;
    }

    /** Implements {@link UpgradeAgentApi#run}. */
    UpgradeTaskStatus run(UpgradeTaskRequest request) throws InterruptedException {
        Optional<Run> run = findOrStart(request);
        if (run.isEmpty()) {
            return new UpgradeTaskStatus(State.RUNNING, "");
        }
        Optional<UpgradeTaskStatus> result = run.get().job().await(WAIT);
        result.ifPresent(_ -> forget(run.get()));
        return result.orElseGet(
                () -> new UpgradeTaskStatus(State.RUNNING, run.get().context().progress()));
    }

    /** Returns empty if the request must yield to the running task, or to the end of its upgrade. */
    private synchronized Optional<Run> findOrStart(UpgradeTaskRequest request) {
        if (current.filter(run -> run.context().request().equals(request)).isPresent()) {
            return current;
        }
        TaskContext context = new TaskContext(server, request);
        if (Set.of(UpgradeTask.CLEAN_UP, UpgradeTask.DISCARD, UpgradeTask.RETIRE)
                .contains(request.task())) {
            endedUpgrade = Optional.of(request.upgrade());
        } else if (endedUpgrade.equals(Optional.of(request.upgrade()))
                || current.filter(run -> run.job().result().isEmpty() && outranks(run.context(), context))
                        .isPresent()) {
            return Optional.empty();
        }
        current.filter(run -> run.job().result().isEmpty()).ifPresent(run -> {
            run.context().abort();
            run.job().cancel("Another task has replaced this one");
        });
        warm.ifPresent(finished -> {
            // Only these tasks follow at once. Before any other, the sessions may have been idle for hours.
            if (Set.of(UpgradeTask.CATCH_UP, UpgradeTask.ACTIVATE).contains(request.task())
                    && finished.request().upgrade().equals(request.upgrade())
                    && finished.request().peer().equals(request.peer())) {
                context.inherit(finished);
            } else {
                finished.abort();
            }
        });
        warm = Optional.empty();
        Job<UpgradeTaskStatus> job = new Job<>(
                Thread.ofPlatform().daemon().name("upgrade-task"),
                () -> execute(context),
                error -> failure(State.FAILED, error),
                result -> release(context, result));
        job.start();
        current = Optional.of(new Run(context, job));
        return current;
    }

    private static boolean outranks(TaskContext running, TaskContext requested) {
        return running.request().upgrade().equals(requested.request().upgrade())
                && running.generation() > requested.generation();
    }

    private synchronized void forget(Run run) {
        current = current.filter(other -> !other.equals(run));
    }

    private synchronized UpgradeTaskStatus release(TaskContext context, UpgradeTaskStatus result) {
        UpgradeTask task = context.request().task();
        boolean isCurrent = current.filter(run -> run.context().equals(context)).isPresent();
        if (result.state() == State.SUCCEEDED) {
            server.problems().clear(FOLLOWING);
        } else if (task == UpgradeTask.MONITOR && isCurrent) {
            server.problems().recordFailure(FOLLOWING, result.detail());
        }
        if (result.state() == State.SUCCEEDED
                && (task == UpgradeTask.SYNCHRONIZE || task == UpgradeTask.CATCH_UP)
                && isCurrent) {
            warm = Optional.of(context);
        } else {
            context.close();
        }
        return result;
    }

    private UpgradeTaskStatus execute(TaskContext context)
            throws SQLException, PostgresException, IOException, InterruptedException {
        try {
            return new UpgradeTaskStatus(State.SUCCEEDED, new UpgradeTasks(context, binaries).run());
        } catch (UpgradeInvalidatedException e) {
            log.warn("The upgrade is invalid: {}", e.getMessage());
            return failure(State.INVALIDATED, e.getMessage());
        }
    }

    private static UpgradeTaskStatus failure(State state, @Nullable String message) {
        String text = VisibleText.sanitize(
                String.valueOf(message).replaceAll("\\s+", " ").strip(), MAX_DETAIL_LENGTH);
        return new UpgradeTaskStatus(state, text.endsWith(".") ? text : text + ".");
    }
}
