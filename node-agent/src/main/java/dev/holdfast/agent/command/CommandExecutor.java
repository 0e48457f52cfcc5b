package dev.holdfast.agent.command;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.ProblemRegistry;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.CommandOutcome;
import dev.holdfast.api.agent.CommandResponse;
import dev.holdfast.api.problem.ProblemCode;
import dev.holdfast.api.problem.ProblemException;
import dev.holdfast.model.postgres.NodeProblem;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes commands. Each command is persisted before it is executed, and only one task runs at a time, including the
 * agent's own background actions. A command that repeats the running one, possibly with a higher step, joins it. A
 * command that is already satisfied succeeds after a check. Thread-safe.
 */
public final class CommandExecutor {

    private static final Logger log = LoggerFactory.getLogger(CommandExecutor.class);

    private static final String RECORD_SOURCE = "agent record";

    private final AgentRecordStore store;
    private final CommandHandler handler;
    private final Duration responseWait;
    private final ThreadFactory threads;
    private final Runnable onCompletion;
    private final ProblemRegistry problems;
    private volatile AgentRecord record;
    private volatile boolean fencePersisted;
    private @Nullable Task running;
    private boolean saveFailed;

    /**
     * Loads the agent record.
     *
     * @param responseWait how long {@link #submit} blocks before it reports that the command is in progress
     * @param onCompletion called after each task; must not block
     * @throws IOException if the stored record is unreadable, or belongs to another node
     */
    public CommandExecutor(
            AgentRecordStore store,
            CommandHandler handler,
            Duration responseWait,
            ThreadFactory threads,
            Runnable onCompletion,
            ProblemRegistry problems)
            throws IOException {
        this.store = store;
        this.handler = handler;
        this.responseWait = responseWait;
        this.threads = threads;
        this.onCompletion = onCompletion;
        this.problems = problems;
        this.record = store.load();
        this.fencePersisted = record.fenced().isPresent();
    }

    public AgentRecord record() {
        return record;
    }

    /** Returns whether the stored record has a fence, which then survives a restart of the agent. */
    public boolean isFencePersisted() {
        return fencePersisted;
    }

    public synchronized boolean isIdle() {
        return running == null;
    }

    /** Returns whether the server is being stopped for a switchover. This is recorded as a fence from the start. */
    public synchronized boolean isSteppingDown() {
        return running != null
                && running.command()
                        .filter(command ->
                                command.action().equals(new CommandAction.Fence(CommandAction.FenceMode.FAST)))
                        .isPresent();
    }

    /**
     * Executes the command unless it is already satisfied. The response contains no report.
     *
     * @throws InterruptedException if interrupted while waiting for the result; the command keeps running
     * @throws ProblemException with {@code wrong-node}, {@code stale-command} or {@code command-in-progress} if the
     *     command is rejected, or with {@code command-not-persisted} if the agent record cannot be written. The command
     *     was not started, except that a lease may have been acquired, and that an immediate fence stops the server
     */
    public CommandResponse submit(AgentCommand command) throws InterruptedException {
        Task task;
        synchronized (this) {
            Task current = running;
            Optional<AgentCommand> currentCommand = Optional.ofNullable(current).flatMap(Task::command);
            switch (CommandDecider.decide(record, currentCommand, command)) {
                case CommandDecision.Rejected(var code, var reason) -> throw new ProblemException(code, reason);
                case CommandDecision.Declined(var next, var reason) -> {
                    persist(next, command);
                    return CommandResponse.of(command, CommandOutcome.FAILED, reason);
                }
                case CommandDecision.Joined(var next) -> {
                    persist(next, command);
                    task = Objects.requireNonNull(current);
                    task.command = Optional.of(command);
                }
                case CommandDecision.Immediate(var next) -> {
                    return executeImmediately(command, next);
                }
                case CommandDecision.Accepted(var next) -> {
                    if (!next.equals(record)) {
                        log.info("Accepted command {}: {}", command.fencingToken(), command.action());
                    }
                    persist(next, command);
                    task = startTask(Optional.of(command), () -> execute(command));
                }
            }
        }
        return task.awaitResult(responseWait)
                .map(taskResult -> taskResult.toResponse(command))
                .orElseGet(() -> CommandResponse.of(command, CommandOutcome.IN_PROGRESS, "in progress"));
    }

    /** Persists only after success, so that a server never requires a lease that it has not acquired. */
    private CommandResponse executeImmediately(AgentCommand command, AgentRecord next) throws InterruptedException {
        try {
            CommandHandler.Result result = handler.execute(command, record);
            persist(next, command);
            return CommandResponse.of(command, CommandOutcome.DONE, result.detail());
        } catch (PostgresException e) {
            return CommandResponse.of(command, CommandOutcome.FAILED, String.valueOf(e.getMessage()));
        }
    }

    /** Releases the primary lease unless the record requires one. No command can acquire a lease meanwhile. */
    public synchronized void releaseUnneededLease() {
        if (record.leasedIn().isEmpty()) {
            handler.releaseLease();
        }
    }

    /** Resumes or fails the command that was in progress when the previous agent process was killed. */
    public synchronized void resumeAfterRestart() {
        record.last()
                .filter(last -> last.response().outcome() == CommandOutcome.IN_PROGRESS)
                .map(AgentRecord.LastCommand::command)
                .ifPresent(command -> {
                    if (CommandDecider.isResumedAfterRestart(command.action())) {
                        log.info("Resuming command {}: {}", command.fencingToken(), command.action());
                        startTask(Optional.of(command), () -> execute(command));
                    } else {
                        recordResult(
                                TaskResult.of(
                                        CommandOutcome.FAILED,
                                        "the agent restarted during the command; resend the command if it is still needed"),
                                command);
                    }
                });
    }

    /** Fences the server on the agent's initiative. Unlike a command, this works even if it cannot be persisted. */
    public synchronized void fenceSelf(String reason) {
        if (record.fenced().isPresent() && !isSteppingDown()) {
            return;
        }
        log.warn("Self-fencing at fencing token {}: {}", record.accepted(), reason);
        saveBestEffort(record.withFence(reason));
        startTask(Optional.empty(), () -> {
            handler.fence();
            return TaskResult.of(CommandOutcome.DONE, reason);
        });
    }

    /** An action that the agent performs on its own initiative. */
    @FunctionalInterface
    public interface BackgroundAction {
        /**
         * Performs the action, given the current agent record.
         *
         * @throws PostgresException if the action fails, which the executor reports as a problem of the node
         * @throws InterruptedException if a command or a self-fence cancels the action
         */
        void run(AgentRecord record) throws PostgresException, InterruptedException;
    }

    /** Starts the action unless a task is running, and returns whether it did. Any command cancels the action. */
    public synchronized boolean runIfIdle(String description, BackgroundAction action) {
        if (running != null) {
            return false;
        }
        log.info("Starting background action: {}", description);
        startTask(Optional.empty(), () -> {
            try {
                action.run(record);
                problems.clear(description);
            } catch (PostgresException e) {
                if (Thread.currentThread().isInterrupted()) {
                    log.info("Canceled background action: {}: {}", description, e.getMessage());
                } else {
                    problems.recordFailure(description, String.valueOf(e.getMessage()));
                }
            }
            return TaskResult.of(CommandOutcome.DONE, description);
        });
        return true;
    }

    private interface TaskBody {
        TaskResult run() throws PostgresException, InterruptedException;
    }

    /** The outcome of a task. */
    private record TaskResult(CommandOutcome outcome, CommandHandler.Result result) {

        static TaskResult of(CommandOutcome outcome, String detail) {
            return new TaskResult(outcome, new CommandHandler.Result(detail, Optional.empty(), Optional.empty()));
        }

        CommandResponse toResponse(AgentCommand command) {
            return new CommandResponse(
                    command.fencingToken(),
                    outcome,
                    result.detail(),
                    result.retainedDirectory().map(Path::toString),
                    Optional.empty());
        }
    }

    /** A running command or background action. */
    private static final class Task {

        /** Empty for a background action. Replaced when the command is repeated with a higher fencing token. */
        private volatile Optional<AgentCommand> command;

        private final CompletableFuture<TaskResult> completion = new CompletableFuture<>();
        private @Nullable Thread thread;

        Task(Optional<AgentCommand> command) {
            this.command = command;
        }

        Optional<AgentCommand> command() {
            return command;
        }

        void cancel() {
            if (thread != null) {
                thread.interrupt();
            }
        }

        Optional<TaskResult> awaitResult(Duration timeout) throws InterruptedException {
            try {
                return Optional.of(completion.get(timeout.toMillis(), TimeUnit.MILLISECONDS));
            } catch (TimeoutException e) {
                return Optional.empty();
            } catch (ExecutionException e) {
                throw new IllegalStateException("A task must not complete exceptionally", e);
            }
        }
    }

    private void persist(AgentRecord next, AgentCommand command) {
        if (next.equals(record)) {
            return;
        }
        try {
            save(next);
            record = next;
            // Otherwise, the watchdog could kill a server that this command or the next one starts.
            releaseUnneededLease();
        } catch (IOException e) {
            log.error("Rejected command {}, because the agent record cannot be written", command.fencingToken(), e);
            // A fast fence is planned, and is better abandoned: no command could start the server again.
            if (command.action().equals(new CommandAction.Fence(CommandAction.FenceMode.IMMEDIATE))) {
                fenceSelf("requested by the control plane");
            }
            throw new ProblemException(
                    ProblemCode.COMMAND_NOT_PERSISTED,
                    "The command was rejected, because the agent record cannot be written: " + e.getMessage());
        }
    }

    /** Updates the record even if it cannot be written. After a restart the older, more conservative one applies. */
    private void saveBestEffort(AgentRecord next) {
        if (next.equals(record)) {
            return;
        }
        record = next;
        try {
            save(next);
        } catch (IOException e) {
            log.error("Cannot write the agent record", e);
        }
    }

    /** Writes the record again if the last attempt failed, so that the problem ends with its cause. */
    public synchronized void retryFailedSave() {
        if (saveFailed) {
            try {
                save(record);
            } catch (IOException e) {
                log.debug("The agent record still cannot be written", e);
            }
        }
    }

    private void save(AgentRecord next) throws IOException {
        try {
            store.save(next);
            fencePersisted = next.fenced().isPresent();
            saveFailed = false;
            problems.clear(RECORD_SOURCE);
        } catch (IOException e) {
            saveFailed = true;
            String description = "rejects commands, because it cannot write its state directory: " + e.getMessage();
            problems.update(RECORD_SOURCE, List.of(new NodeProblem(NodeProblem.Type.MISCONFIGURED, description)));
            throw e;
        }
    }

    private Task startTask(Optional<AgentCommand> command, TaskBody body) {
        Optional<Task> previous = Optional.ofNullable(running);
        Task task = new Task(command);
        running = task;
        Thread thread = threads.newThread(() -> run(task, previous, body));
        task.thread = thread;
        previous.ifPresent(Task::cancel);
        thread.start();
        return task;
    }

    private void run(Task task, Optional<Task> previous, TaskBody body) {
        TaskResult taskResult = TaskResult.of(CommandOutcome.FAILED, "the command was not started");
        try {
            previous.ifPresent(earlier -> earlier.completion.join());
            taskResult = body.run();
        } catch (PostgresException e) {
            log.warn("{}", e.getMessage(), e);
            taskResult = TaskResult.of(CommandOutcome.FAILED, String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            taskResult = TaskResult.of(CommandOutcome.SUPERSEDED, "superseded by a later command");
        } catch (RuntimeException e) {
            log.error("Unexpected error while executing a task", e);
            taskResult = TaskResult.of(CommandOutcome.FAILED, "unexpected error: " + e);
        } finally {
            complete(task, taskResult);
        }
    }

    private synchronized void complete(Task task, TaskResult taskResult) {
        task.command.ifPresent(command -> recordResult(taskResult, command));
        if (running == task) {
            running = null;
        }
        task.completion.complete(taskResult);
        onCompletion.run();
    }

    /** Records the result. A command that was superseded after it completed no longer assigns a role. */
    private void recordResult(TaskResult taskResult, AgentCommand command) {
        if (!record.isLast(command)) {
            return;
        }
        boolean done = taskResult.outcome() == CommandOutcome.DONE;
        AgentRecord next = record;
        if (!done || !record.isDone(command)) {
            log.info(
                    "Command {} finished: {}, {}",
                    command.fencingToken(),
                    taskResult.outcome(),
                    taskResult.result().detail());
            next = record.withResponse(command, taskResult.toResponse(command));
        }
        saveBestEffort(
                done
                        ? CommandDecider.recordAfterExecution(
                                next, command, taskResult.result().runningRole())
                        : next);
        releaseUnneededLease();
    }

    private TaskResult execute(AgentCommand command) throws PostgresException, InterruptedException {
        AgentRecord current = record;
        if (isSatisfied(command, current)) {
            return TaskResult.of(CommandOutcome.DONE, "already satisfied");
        }
        return new TaskResult(CommandOutcome.DONE, handler.execute(command, current));
    }

    private boolean isSatisfied(AgentCommand command, AgentRecord current) throws InterruptedException {
        try {
            return handler.isSatisfied(command, current);
        } catch (PostgresException e) {
            log.debug("{}", e.getMessage());
            return false; // If the state is unknown, execute the command.
        }
    }
}
