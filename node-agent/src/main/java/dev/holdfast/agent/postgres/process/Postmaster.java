package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.postgres.ControlFile;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.Poller;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.process.ProcessExit;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Controls the postmaster process, which this agent either started or found running after its own restart. */
public final class Postmaster {

    private static final Logger log = LoggerFactory.getLogger(Postmaster.class);

    /** An immediate shutdown is quick. Processes that remain after this time are stuck, and are killed. */
    private static final Duration IMMEDIATE_TIMEOUT = Duration.ofSeconds(5);

    /** The time that a server that must no longer run gets to terminate its sessions. */
    private static final Duration KILL_GRACE_PERIOD = Duration.ofMillis(200);

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(10);

    private static final Duration SIGNAL_TIMEOUT = Duration.ofSeconds(5);

    /** Bounds one wait for an exit, in case the PID was reused just before it. */
    private static final Duration EXIT_WAIT = Duration.ofSeconds(10);

    /** How long the exit notification is awaited, because a switchover needs it promptly. Polling follows. */
    private static final Duration EXIT_NOTIFICATION_WAIT = Duration.ofMillis(500);

    /** The operating system reports the exit only of child processes. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** Applies at the start of a fast shutdown, whose end clients are waiting for. */
    private static final Duration SHUTDOWN_POLL_INTERVAL = Duration.ofMillis(4);

    /**
     * The time that a server gets after its shutdown checkpoint to send the remaining WAL. A healthy standby has it
     * much sooner. If the candidate does not, it fetches the WAL from the other standbys.
     */
    private static final Duration FINAL_WAL_TIMEOUT = Duration.ofSeconds(1);

    /**
     * The time that logical consumers get to confirm the end of WAL. The shutdown checkpoint waits for that, but a consumer
     * that confirms only the changes that it has processed never does it.
     */
    private static final Duration LOGICAL_SENDER_TIMEOUT = Duration.ofSeconds(1);

    /**
     * The process IDs of the physical WAL senders just before a shutdown. Any other sender is logical or has just connected.
     *
     * @param standbys those that serve a node of the cluster
     */
    record PhysicalSenders(Set<Long> all, Set<Long> standbys) {}

    /** The ways to stop a server. */
    public enum ShutdownMode {
        /** An immediate shutdown, equivalent to a crash. */
        IMMEDIATE,
        /** A fast shutdown that does not wait for slow standbys to receive the last WAL. */
        FAST,
        /** A fast shutdown that gives standbys the whole stop timeout to receive the only copy of the last WAL. */
        FAST_AWAIT_STANDBYS
    }

    private final EngineSettings settings;
    private final Poller poller;
    private final Runnable onExit;
    private final PidFile pidFile;
    private final AtomicReference<@Nullable ProcessHandle> cachedProcess = new AtomicReference<>();
    private volatile boolean exiting;

    /** Calls {@code onExit} on an arbitrary thread when the postmaster exits or {@linkplain #isExiting is about to}. */
    Postmaster(EngineSettings settings, Poller poller, Runnable onExit) {
        this.settings = settings;
        this.poller = poller;
        this.onExit = onExit;
        this.pidFile = new PidFile(settings.data());
    }

    /** Starts the server in a new session, so that it outlives the agent and gets no signals from its terminal. */
    void start(PostgresBinaries binaries) throws PostgresException, InterruptedException {
        if (isRunning()) {
            return;
        }
        if (!poller.pollUntil(
                IMMEDIATE_TIMEOUT, () -> PostgresProcesses.list(settings.data()).isEmpty())) {
            // After a crash, the archiver remains until its command finishes, and prevents a new server from starting.
            killRemainingProcesses();
        }
        List<String> arguments = new ArrayList<>(List.of("-D", settings.data().toString()));
        arguments.addAll(List.of("-p", Integer.toString(settings.network().port())));
        arguments.addAll(settings.configFileArguments());
        List<String> command = new ArrayList<>(List.of("setsid"));
        command.addAll(binaries.commandLine("postgres", arguments));
        try {
            Process process = PostgresBinaries.processBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(
                            ProcessBuilder.Redirect.appendTo(settings.logFile().toFile()))
                    .start();
            cachedProcess.set(process.toHandle());
            // The future is not needed, because the listener runs on the thread that detects the exit.
            CompletableFuture<Void> _ = process.onExit().thenRun(onExit);
        } catch (IOException e) {
            throw new PostgresException("Cannot start PostgreSQL: " + e.getMessage(), e);
        }
    }

    /** Signals the server to reload its configuration, and returns whether it has started far enough to handle that. */
    boolean reload() throws PostgresException {
        Optional<ProcessHandle> process = process();
        if (process.isEmpty() || status().isEmpty()) {
            return false;
        }
        signal("HUP", process.get().pid());
        return true;
    }

    boolean isRunning() {
        return process().isPresent();
    }

    /** Returns the postmaster of the data directory, even if another process started it. */
    Optional<ProcessHandle> process() {
        ProcessHandle process = cachedProcess.get();
        if (process != null && PostgresProcesses.isAlive(process)) {
            return Optional.of(process);
        }
        Optional<ProcessHandle> found = pidFile.pid().flatMap(pid -> PostgresProcesses.find(pid, settings.data()));
        // Another thread may just have started a server that has not written its PID file yet.
        cachedProcess.compareAndSet(process, found.orElse(null));
        found.ifPresent(this::watchForExit);
        return found;
    }

    /** Waits for the exit of a server that this agent did not start. Polls where Linux does not report it. */
    private void watchForExit(ProcessHandle process) {
        Thread.ofPlatform().daemon().name("end-of-" + process.pid()).start(() -> {
            try {
                while (PostgresProcesses.isAlive(process)) {
                    if (!ProcessExit.await(process.pid(), EXIT_WAIT)) {
                        poller.sleep(POLL_INTERVAL);
                    }
                }
                onExit.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /**
     * Stops the server, and returns when none of its processes remains.
     *
     * @param senders empty if they are unknown, in which case every sender is treated as that of a standby
     */
    void stop(ShutdownMode mode, Optional<PhysicalSenders> senders) throws PostgresException, InterruptedException {
        try {
            stopProcesses(mode, senders);
        } finally {
            exiting = false;
        }
    }

    /**
     * Returns whether {@link #stop} only waits for processes to exit. The shutdown checkpoint is written, no session
     * remains, and each standby has received all WAL or was disconnected.
     */
    boolean isExiting() {
        return exiting;
    }

    private void stopProcesses(ShutdownMode mode, Optional<PhysicalSenders> senders)
            throws PostgresException, InterruptedException {
        Optional<ProcessHandle> process = process();
        if (process.isPresent()) {
            if (mode != ShutdownMode.IMMEDIATE && tryFastShutdown(process.get(), mode, senders)) {
                return;
            }
            signal("QUIT", process.get().pid());
            if (awaitAllExited(IMMEDIATE_TIMEOUT)) {
                return;
            }
            process.get().destroyForcibly();
        }
        killRemainingProcesses();
    }

    private void killRemainingProcesses() throws PostgresException, InterruptedException {
        PostgresProcesses.list(settings.data()).forEach(ProcessHandle::destroyForcibly);
        if (!awaitAllExited(KILL_TIMEOUT)) {
            throw new PostgresException("Cannot kill the PostgreSQL processes in " + settings.data());
        }
    }

    /**
     * Requests a fast shutdown, and returns whether the server has exited. After its shutdown checkpoint the server
     * writes nothing, but it remains until all WAL is archived and every standby, even a frozen one, has confirmed it.
     * This method does not wait for that, because the shutdown is clean even if the server is then terminated. Only
     * {@link ShutdownMode#FAST_AWAIT_STANDBYS} waits for standbys until the stop timeout.
     */
    private boolean tryFastShutdown(ProcessHandle postmaster, ShutdownMode mode, Optional<PhysicalSenders> senders)
            throws PostgresException, InterruptedException {
        // The control file of a server that has only just started still shows the previous shutdown.
        boolean controlFileIsCurrent = isStopping() || !isShutDown();
        signal("INT", postmaster.pid());
        long startedAt = poller.now();
        OptionalLong checkpointWrittenAt = OptionalLong.empty();
        while (isRunning()) {
            long now = poller.now();
            if (checkpointWrittenAt.isEmpty() && controlFileIsCurrent && isShutDown()) {
                checkpointWrittenAt = OptionalLong.of(now);
            }
            if (checkpointWrittenAt.isEmpty() && now - startedAt >= LOGICAL_SENDER_TIMEOUT.toNanos()) {
                senders.ifPresent(this::terminateLogicalSenders);
            }
            if (!exiting
                    && checkpointWrittenAt.isPresent()
                    && senders.filter(this::haveExited).isPresent()) {
                exiting = true;
                onExit.run();
            }
            boolean onlyWaiting = checkpointWrittenAt.isPresent()
                    && now - checkpointWrittenAt.getAsLong() >= FINAL_WAL_TIMEOUT.toNanos()
                    && !(mode == ShutdownMode.FAST_AWAIT_STANDBYS && hasStandbySender(senders));
            if (onlyWaiting || now - startedAt >= settings.timeouts().stop().toNanos()) {
                log.info(
                        "Forcing an immediate shutdown of postmaster {}: {}",
                        postmaster.pid(),
                        onlyWaiting ? "the shutdown checkpoint is already written" : "the fast shutdown timed out");
                return false;
            }
            boolean isLate = now - startedAt >= EXIT_NOTIFICATION_WAIT.toNanos();
            awaitExit(postmaster, isLate ? POLL_INTERVAL : SHUTDOWN_POLL_INTERVAL);
        }
        return awaitAllExited(IMMEDIATE_TIMEOUT);
    }

    private boolean haveExited(PhysicalSenders senders) {
        return senders.all().stream()
                .flatMap(pid -> ProcessHandle.of(pid).stream())
                .noneMatch(PostgresProcesses::isAlive);
    }

    /** Uses signals, because a stopping server accepts no queries. The consumers resume from their slots. */
    private void terminateLogicalSenders(PhysicalSenders physical) {
        PostgresProcesses.walSenders(settings.data()).stream()
                .filter(sender -> !physical.all().contains(sender.pid()))
                .forEach(sender -> {
                    log.info("Terminating logical WAL sender {}, which delays the shutdown", sender.pid());
                    sender.destroy();
                });
    }

    private boolean hasStandbySender(Optional<PhysicalSenders> senders) {
        return PostgresProcesses.walSenders(settings.data()).stream()
                .anyMatch(sender -> senders.map(known -> known.standbys().contains(sender.pid()))
                        .orElse(true));
    }

    /** Returns whether a stopping server has written its shutdown checkpoint. */
    private boolean isShutDown() {
        try {
            return ControlFile.read(settings.data()).state().isShutDown();
        } catch (PostgresException e) {
            log.debug("{}", e.getMessage());
            return false;
        }
    }

    /**
     * Tells the archiver to start no new file, and waits for it to finish the current one, because an interrupted
     * command can leave a partial file in the archive. If the server is not stopped, archiving resumes after a minute
     * or two.
     */
    void pauseArchiver(Duration timeout) throws InterruptedException {
        Optional<ProcessHandle> archiver = PostgresProcesses.findArchiver(settings.data());
        if (archiver.isPresent()
                && archiver.get().destroy()
                && poller.find(
                                timeout,
                                () -> archiver.filter(
                                        process -> process.children().findAny().isEmpty()))
                        .isEmpty()) {
            log.debug(
                    "The archiver (PID {}) is still archiving a file",
                    archiver.get().pid());
        }
    }

    /** Kills the server promptly, as in a crash. Unlike {@link #stop}, it does not wait for the processes to exit. */
    void kill() throws PostgresException, InterruptedException {
        Optional<ProcessHandle> process = process();
        if (process.isPresent()) {
            signal("QUIT", process.get().pid());
            if (awaitAllExited(KILL_GRACE_PERIOD)) {
                return;
            }
            process.get().destroyForcibly();
        }
        PostgresProcesses.list(settings.data()).forEach(ProcessHandle::destroyForcibly);
    }

    private boolean awaitAllExited(Duration timeout) throws PostgresException, InterruptedException {
        long startedAt = poller.now();
        Optional<ProcessHandle> postmaster = process();
        if (postmaster.isPresent()) {
            awaitExit(
                    postmaster.get(), timeout.compareTo(EXIT_NOTIFICATION_WAIT) < 0 ? timeout : EXIT_NOTIFICATION_WAIT);
        }
        return poller.pollUntil(
                timeout.minusNanos(poller.now() - startedAt),
                () -> !isRunning() && PostgresProcesses.list(settings.data()).isEmpty());
    }

    /** Waits until the process exits or the timeout expires. Uses the exit notification for a child process. */
    private void awaitExit(ProcessHandle process, Duration timeout) throws InterruptedException {
        CompletableFuture<ProcessHandle> exit = process.onExit();
        long startedAt = poller.now();
        while (PostgresProcesses.isAlive(process) && poller.now() - startedAt < timeout.toNanos()) {
            try {
                exit.get(Math.min(timeout.toMillis(), POLL_INTERVAL.toMillis()), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                log.trace("Postmaster {} is still running", process.pid());
            } catch (ExecutionException e) {
                throw new IllegalStateException("Waiting for a process exit must not fail", e);
            }
        }
    }

    /**
     * Sends a signal; Java itself can send only SIGTERM and SIGKILL. Waits until the signal is sent, even if the thread
     * is interrupted, because the next task relies on it. A process that has already exited is not an error.
     *
     * @throws PostgresException if the signal cannot be sent
     */
    public static void signal(String signal, long pid) throws PostgresException {
        try {
            // The shell builtin: minimal systems have no kill executable.
            Process kill = new ProcessBuilder("sh", "-c", "kill \"$@\"", "sh", "-s", signal, Long.toString(pid))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            kill.onExit()
                    .orTimeout(SIGNAL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException e) {
            throw new PostgresException("Cannot send SIG" + signal + " to process " + pid, e);
        } catch (IOException e) {
            throw new PostgresException("Cannot send SIG" + signal + " to process " + pid + ": " + e.getMessage(), e);
        }
    }

    /** Returns whether the server is shutting down, regardless of who requested it. */
    boolean isStopping() {
        return status().filter("stopping"::equals).isPresent();
    }

    /** Returns whether {@code postmaster.pid} reports the server as ready. */
    boolean isReady() {
        return status().filter("ready"::equals).isPresent();
    }

    /** Returns the status from {@code postmaster.pid}. Ignores a stale file that a killed server left behind. */
    private Optional<String> status() {
        return process()
                .filter(process ->
                        pidFile.pid().filter(pid -> pid == process.pid()).isPresent())
                .flatMap(_ -> pidFile.status());
    }
}
