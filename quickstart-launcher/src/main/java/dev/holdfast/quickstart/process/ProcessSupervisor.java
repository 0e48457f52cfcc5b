package dev.holdfast.quickstart.process;

import dev.holdfast.quickstart.data.QuickstartDirectory;
import dev.holdfast.quickstart.process.ProcessTable.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Starts processes, maintains {@code processes.json}, restarts failed processes with exponential backoff, and stops
 * them in sequence. Thread-safe.
 */
public final class ProcessSupervisor implements AutoCloseable {

    /** Users can add receivers, an identity provider and secret files. Other settings could conflict. */
    private static final Pattern INHERITED_VARIABLES = Pattern.compile(
            "PATH|HOME|USER|LANG|LC_ALL|TZ|TMPDIR|HOLDFAST_(ALERTS_RECEIVERS|ACCESS_OIDC|SECRETFILES)_.*");

    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** Probes of a slow start become less frequent, by a millisecond each, because they compete with it for CPU time. */
    private static final Duration MAX_POLL_INTERVAL = Duration.ofSeconds(1);

    private static final Duration INITIAL_BACKOFF = Duration.ofMillis(500);

    private static final Duration MAX_BACKOFF = Duration.ofSeconds(30);

    /** A process that has run this long has recovered, so its backoff is reset. */
    private static final Duration BACKOFF_RESET_AFTER = Duration.ofMinutes(1);

    /** How long to wait for a restarted process to become ready. A later recovery is not reported. */
    private static final Duration RECOVERY_TIMEOUT = Duration.ofMinutes(3);

    private static final Duration KILL_TIMEOUT = Duration.ofSeconds(5);

    private final Path workingDirectory;
    private final ProcessTable table;
    private final OrphanWatchdog watchdog;
    private final Consumer<String> progress;
    private final LongSupplier nanoClock;
    private final ScheduledExecutorService restarts = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("restarts").factory());

    private final Map<String, SupervisedProcess> supervised = new LinkedHashMap<>();
    private boolean stopping;

    /**
     * Starts the watchdog, which stops the supervised processes if the launcher is killed.
     *
     * @throws IOException if the watchdog cannot be started, or its log cannot be created
     */
    public ProcessSupervisor(QuickstartDirectory data, Consumer<String> progress, LongSupplier nanoClock)
            throws IOException {
        this.workingDirectory = data.root();
        this.table = new ProcessTable(data);
        this.watchdog = new OrphanWatchdog(data.logFile("guard"));
        this.progress = progress;
        this.nanoClock = nanoClock;
    }

    /**
     * Starts a process for the first time, with a new log. The previous run's log is kept next to it.
     *
     * @throws IOException if the previous log cannot be renamed, or the operating system cannot start the command
     * @throws ProcessFailedException if {@link #stopAll} has been called
     */
    public synchronized void start(ProcessDefinition definition) throws IOException, ProcessFailedException {
        if (Files.exists(definition.log())) {
            Path previous = definition.log().resolveSibling(definition.log().getFileName() + ".previous");
            Files.move(definition.log(), previous, StandardCopyOption.REPLACE_EXISTING);
        }
        SupervisedProcess entry = new SupervisedProcess(definition);
        supervised.put(definition.name(), entry);
        launch(entry);
    }

    /**
     * Waits until the process is ready.
     *
     * @throws ProcessFailedException if it exits or is stopped first, or the timeout expires; a timeout leaves it
     *     running
     * @throws InterruptedException if interrupted during the wait, which does not affect the process
     */
    public void awaitReady(String name, Duration timeout) throws ProcessFailedException, InterruptedException {
        SupervisedProcess entry = requireEntry(name);
        long deadline = nanoClock.getAsLong() + timeout.toNanos();
        for (long probes = 0; !entry.definition.readiness().isReady(); probes++) {
            Process process = processOf(entry);
            if (process.waitFor(
                    Math.clamp(probes, POLL_INTERVAL.toMillis(), MAX_POLL_INTERVAL.toMillis()),
                    TimeUnit.MILLISECONDS)) {
                throw new ProcessFailedException(name + " did not start: it exited with "
                        + describeExit(process.exitValue()) + ".\n" + LogTail.of(entry.definition.log()));
            }
            if (nanoClock.getAsLong() - deadline > 0) {
                throw new ProcessFailedException(name + " did not start within " + timeout.toSeconds() + " s.\n"
                        + LogTail.of(entry.definition.log()));
            }
        }
        synchronized (this) {
            entry.hasBeenReady = true;
        }
    }

    /**
     * Runs a process to completion, and then removes it.
     *
     * @throws IOException if the process cannot be started or signaled
     * @throws InterruptedException if interrupted while the process runs, which stops it
     * @throws ProcessFailedException if its exit code is not 0, the timeout expires, or {@link #stopAll} has been
     *     called
     */
    public void runToCompletion(ProcessDefinition definition, Duration timeout)
            throws IOException, InterruptedException, ProcessFailedException {
        start(definition);
        SupervisedProcess entry = requireEntry(definition.name());
        try {
            Process process = processOf(entry);
            long deadline = nanoClock.getAsLong() + timeout.toNanos();
            while (!process.waitFor(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
                if (nanoClock.getAsLong() - deadline > 0) {
                    throw new ProcessFailedException(definition.name() + " did not finish within " + timeout.toSeconds()
                            + " s; see " + definition.log());
                }
            }
            if (process.exitValue() != 0) {
                throw new ProcessFailedException(definition.name() + " exited with " + describeExit(process.exitValue())
                        + ".\n" + LogTail.of(definition.log()));
            }
        } finally {
            stop(definition.name());
            synchronized (this) {
                supervised.remove(definition.name());
            }
        }
    }

    /** Returns the PID, if the process is running. */
    public synchronized Optional<Long> pid(String name) {
        return Optional.ofNullable(supervised.get(name))
                .flatMap(SupervisedProcess::liveProcess)
                .map(Process::pid);
    }

    /** Returns the names of all started processes, including those that are no longer running. */
    public synchronized Set<String> names() {
        return Set.copyOf(supervised.keySet());
    }

    /**
     * Stops one process. It is not restarted automatically.
     *
     * @throws IOException if the shell that sends the stop signal cannot be started
     * @throws InterruptedException if interrupted while waiting for the exit; the process is not killed then
     */
    public void stop(String name) throws IOException, InterruptedException {
        SupervisedProcess entry = requireEntry(name);
        synchronized (this) {
            entry.shouldRun = false;
        }
        stopGroup(List.of(entry));
    }

    /** Kills the processes and their descendants, as in a power failure. They are not restarted automatically. */
    public synchronized void kill(List<String> names) {
        List<SupervisedProcess> entries = names.stream().map(this::requireEntry).toList();
        entries.forEach(entry -> entry.shouldRun = false);
        entries.stream().flatMap(entry -> entry.liveProcess().stream()).forEach(process -> {
            List<ProcessHandle> descendants = process.descendants().toList();
            Signals.kill(process.toHandle());
            descendants.forEach(Signals::kill);
        });
    }

    /**
     * Stops the process if it is running, starts it again, and waits until it is ready.
     *
     * @throws IOException if the process cannot be signaled or started
     * @throws InterruptedException if interrupted while waiting for the old process to exit or the new one to become
     *     ready
     * @throws ProcessFailedException if the new process exits or is not ready in time, or {@link #stopAll} has been
     *     called
     */
    public void restart(String name, Duration timeout)
            throws IOException, InterruptedException, ProcessFailedException {
        stop(name);
        synchronized (this) {
            SupervisedProcess entry = requireEntry(name);
            if (entry.liveProcess().isEmpty()) {
                launch(entry);
            }
        }
        awaitReady(name, timeout);
    }

    /**
     * Stops all processes group by group, and prevents further starts. Processes in no group stop last.
     *
     * @throws IOException if the shell that sends a stop signal cannot be started; later groups keep running
     * @throws InterruptedException if interrupted while waiting for a process to exit; later groups keep running
     */
    public void stopAll(List<List<String>> stopOrder) throws IOException, InterruptedException {
        List<List<SupervisedProcess>> groups = new ArrayList<>();
        synchronized (this) {
            stopping = true;
            Map<String, SupervisedProcess> remaining = new LinkedHashMap<>(supervised);
            for (List<String> names : stopOrder) {
                groups.add(names.stream()
                        .flatMap(name -> Optional.ofNullable(remaining.remove(name)).stream())
                        .toList());
            }
            groups.add(List.copyOf(remaining.values()));
        }
        for (List<SupervisedProcess> group : groups) {
            stopGroup(group);
        }
    }

    /**
     * Stops supervising. The watchdog stops any processes that are still running.
     *
     * @throws IOException if the pipe to the watchdog cannot be closed
     */
    @Override
    public void close() throws IOException {
        restarts.shutdownNow();
        watchdog.close();
    }

    private synchronized SupervisedProcess requireEntry(String name) {
        @Nullable SupervisedProcess entry = supervised.get(name);
        if (entry == null) {
            throw new IllegalArgumentException("unknown process \"" + name + "\"");
        }
        return entry;
    }

    private synchronized Process processOf(SupervisedProcess entry) throws ProcessFailedException {
        if (entry.process == null || !entry.shouldRun) {
            throw new ProcessFailedException(entry.definition.name() + " was stopped");
        }
        return entry.process;
    }

    /** The caller must hold the lock. */
    private void launch(SupervisedProcess entry) throws IOException, ProcessFailedException {
        if (stopping) {
            throw new ProcessFailedException("the quickstart is shutting down");
        }
        ProcessDefinition definition = entry.definition;
        ProcessBuilder builder = new ProcessBuilder(SessionWrapper.wrap(definition.command()))
                .directory(workingDirectory.toFile())
                .redirectErrorStream(true)
                .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
                .redirectOutput(
                        ProcessBuilder.Redirect.appendTo(definition.log().toFile()));
        builder.environment()
                .keySet()
                .removeIf(name -> !INHERITED_VARIABLES.matcher(name).matches());
        builder.environment().putAll(definition.environment());
        Process process = builder.start();
        entry.process = process;
        entry.exitHandled = false;
        entry.shouldRun = true;
        entry.startedAt = nanoClock.getAsLong();
        publishProcessList();
        Thread.ofVirtual()
                .name(definition.name())
                .start(() -> process.onExit()
                        .thenAccept(exited -> handleExit(entry, exited))
                        .join());
    }

    private synchronized void handleExit(SupervisedProcess entry, Process process) {
        if (!process.equals(entry.process) || entry.exitHandled) {
            return;
        }
        entry.exitHandled = true;
        publishProcessList();
        if (stopping || !entry.shouldRun || !entry.hasBeenReady) {
            return;
        }
        String message = entry.definition.name() + " (process " + process.pid() + ") exited with "
                + describeExit(process.exitValue());
        if (!entry.definition.autoRestart()) {
            progress.accept(message + "; the gateway continues without it");
            return;
        }
        boolean stable = nanoClock.getAsLong() - entry.startedAt >= BACKOFF_RESET_AFTER.toNanos();
        entry.consecutiveFailures = stable ? 1 : entry.consecutiveFailures + 1;
        Duration backoff = backoff(entry.consecutiveFailures);
        progress.accept(message + "; restarting in " + backoff.toMillis() + " ms");
        scheduleRestart(backoff, entry);
    }

    /** Returns the restart delay, which doubles with each consecutive failure. */
    static Duration backoff(int consecutiveFailures) {
        Duration backoff = INITIAL_BACKOFF;
        for (int failure = 1; failure < consecutiveFailures && backoff.compareTo(MAX_BACKOFF) < 0; failure++) {
            backoff = backoff.multipliedBy(2);
        }
        return backoff.compareTo(MAX_BACKOFF) < 0 ? backoff : MAX_BACKOFF;
    }

    private void scheduleRestart(Duration backoff, SupervisedProcess entry) {
        // The task reports its own failures, so its future is not needed.
        var _ = restarts.schedule(() -> relaunch(entry), backoff.toMillis(), TimeUnit.MILLISECONDS);
    }

    private synchronized void relaunch(SupervisedProcess entry) {
        if (stopping || !entry.shouldRun || entry.liveProcess().isPresent()) {
            return;
        }
        try {
            launch(entry);
            Thread.ofVirtual().start(() -> reportRecovery(entry));
        } catch (IOException | ProcessFailedException e) {
            progress.accept("could not restart " + entry.definition.name() + ": " + e.getMessage());
            entry.consecutiveFailures++;
            scheduleRestart(backoff(entry.consecutiveFailures), entry);
        }
    }

    private void reportRecovery(SupervisedProcess entry) {
        try {
            awaitReady(entry.definition.name(), RECOVERY_TIMEOUT);
            progress.accept(entry.definition.name() + " has recovered");
        } catch (ProcessFailedException e) {
            // The exit handler reports the failure.
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** On return, the process list is up to date, also for processes that had just exited by themselves. */
    private void stopGroup(List<SupervisedProcess> group) throws IOException, InterruptedException {
        Map<SupervisedProcess, Process> processes = new LinkedHashMap<>();
        synchronized (this) {
            for (SupervisedProcess entry : group) {
                Process process = entry.process;
                if (process == null) {
                    continue;
                }
                if (process.isAlive()) {
                    processes.put(entry, process);
                } else {
                    handleExit(entry, process);
                }
            }
        }
        long stopStartedAt = nanoClock.getAsLong();
        for (Map.Entry<SupervisedProcess, Process> each : processes.entrySet()) {
            Signals.requestStop(
                    each.getValue().toHandle(), each.getKey().definition.stopSignal());
        }
        for (Map.Entry<SupervisedProcess, Process> each : processes.entrySet()) {
            ProcessDefinition definition = each.getKey().definition;
            Process process = each.getValue();
            long remainingNanos = definition.stopGrace().toNanos() - (nanoClock.getAsLong() - stopStartedAt);
            if (!process.waitFor(Math.max(0, remainingNanos), TimeUnit.NANOSECONDS)) {
                progress.accept(definition.name() + " (process " + process.pid() + ") did not stop within "
                        + definition.stopGrace().toSeconds() + " s; killing it");
                Signals.kill(process.toHandle());
                process.waitFor(KILL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            }
            handleExit(each.getKey(), process);
        }
    }

    /** The caller must hold the lock. A write failure is reported, and does not affect the processes. */
    private void publishProcessList() {
        List<RunningProcess> running = supervised.values().stream()
                .flatMap(entry -> entry.liveProcess().map(process -> toRunningProcess(entry, process)).stream())
                .toList();
        try {
            watchdog.watch(running.stream().map(RunningProcess::pid).toList());
            table.write(running);
        } catch (IOException e) {
            progress.accept("could not write the process list: " + e.getMessage());
        }
    }

    private static RunningProcess toRunningProcess(SupervisedProcess entry, Process process) {
        long startedAt =
                process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
        return new RunningProcess(entry.definition.name(), process.pid(), entry.definition.port(), startedAt);
    }

    private static String describeExit(int exitValue) {
        return exitValue > 128 ? "signal " + (exitValue - 128) : "code " + exitValue;
    }

    /** Guarded by the supervisor's lock. */
    private static final class SupervisedProcess {

        private final ProcessDefinition definition;
        private @Nullable Process process;
        private boolean exitHandled;
        private boolean shouldRun;
        private boolean hasBeenReady;
        private int consecutiveFailures;
        private long startedAt;

        SupervisedProcess(ProcessDefinition definition) {
            this.definition = definition;
        }

        Optional<Process> liveProcess() {
            return Optional.ofNullable(process).filter(Process::isAlive);
        }
    }
}
