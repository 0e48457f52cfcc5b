package dev.holdfast.agent.postgres;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The server's first process: started here, or found running after the agent itself was away. */
final class Postmaster {

    private static final Logger log = LoggerFactory.getLogger(Postmaster.class);

    /** An immediate stop takes moments; what still runs then is stuck and is killed. */
    private static final Duration IMMEDIATE_LIMIT = Duration.ofSeconds(5);

    /** What a server gets to end its sessions that may not run any more. */
    private static final Duration ABRUPT_LIMIT = Duration.ofMillis(200);

    private static final Duration KILL_LIMIT = Duration.ofSeconds(10);

    private static final Duration SIGNAL_LIMIT = Duration.ofSeconds(5);

    /** What waits for a switchover waits for this, so the system is to tell of it; later, looking now and then will do. */
    private static final Duration QUICK_END = Duration.ofMillis(500);

    /** The system tells only of the end of a process that was started here. */
    private static final Duration LOOK_AGAIN = Duration.ofMillis(20);

    /**
     * What a server gets, once it has written its last, to hand that on to its standbys. One that is well has it long before;
     * if the successor of a primary hasn't, the other standbys are asked.
     */
    private static final Duration HANDING_ON = Duration.ofSeconds(1);

    /** How a server is stopped. */
    enum Manner {
        /** As a crash ends it. */
        IMMEDIATE,
        /** In good order; standbys that are slow to take the end of the log do without. */
        FAST,
        /** In good order, with as much time for standbys to take the end of the log as there is: nothing else has it. */
        HANDING_ALL_ON
    }

    private final EngineSettings settings;
    private final Patience patience;
    private final Runnable onExit;
    private final PidFile pidFile;
    private final AtomicReference<@Nullable ProcessHandle> known = new AtomicReference<>();

    /** @param onExit told, on some thread, of the end of the process */
    Postmaster(EngineSettings settings, Patience patience, Runnable onExit) {
        this.settings = settings;
        this.patience = patience;
        this.onExit = onExit;
        this.pidFile = new PidFile(settings.data());
    }

    /** Starts the server. It outlives the agent, and nothing that is typed into the agent's terminal reaches it. */
    void start(Programs programs) throws PostgresException, InterruptedException {
        if (isRunning()) {
            return;
        }
        if (!patience.until(
                IMMEDIATE_LIMIT, () -> ServerFamily.in(settings.data()).isEmpty())) {
            // After a crash the archiver stays for as long as its command takes, and lets no other server start.
            endWhatIsLeft();
        }
        List<String> arguments = new ArrayList<>();
        arguments.addAll(List.of("-D", settings.data().toString()));
        arguments.addAll(List.of("-p", Integer.toString(settings.network().port())));
        settings.configuration()
                .ifPresent(
                        folder -> arguments.addAll(List.of("-c", "config_file=" + folder.resolve("postgresql.conf"))));
        List<String> command = new ArrayList<>(List.of("setsid"));
        command.addAll(programs.command("postgres", arguments));
        try {
            Process process = Programs.process(command)
                    .redirectErrorStream(true)
                    .redirectOutput(
                            ProcessBuilder.Redirect.appendTo(settings.log().toFile()))
                    .start();
            known.set(process.toHandle());
            // Nobody waits for it: the listener is told on the thread that notices the end.
            CompletableFuture<Void> _ = process.onExit().thenRun(onExit);
        } catch (IOException e) {
            throw new PostgresException("PostgreSQL can't be started: " + e.getMessage(), e);
        }
    }

    boolean isRunning() {
        return process().isPresent();
    }

    /** Whoever runs in the data directory, also when another has started it. */
    Optional<ProcessHandle> process() {
        ProcessHandle process = known.get();
        if (process != null && ServerFamily.isAlive(process)) {
            return Optional.of(process);
        }
        Optional<ProcessHandle> found = pidFile.process().flatMap(pid -> ServerFamily.member(pid, settings.data()));
        // Another thread may just have started a server that has not written its PID file yet.
        known.compareAndSet(process, found.orElse(null));
        found.ifPresent(this::tellOfEnd);
        return found;
    }

    /** Of a process that wasn't started here the system tells nothing, so it is looked at often, which costs next to nothing. */
    private void tellOfEnd(ProcessHandle process) {
        Thread.ofVirtual().name("end-of-" + process.pid()).start(() -> {
            try {
                while (ServerFamily.isAlive(process)) {
                    patience.rest(LOOK_AGAIN);
                }
                onExit.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }

    /** Stops the server and returns when none of its processes is left. */
    void stop(Manner manner) throws PostgresException, InterruptedException {
        Optional<ProcessHandle> process = process();
        if (process.isPresent()) {
            if (manner != Manner.IMMEDIATE && endsInGoodOrder(process.get(), manner)) {
                return;
            }
            signal("QUIT", process.get().pid());
            if (endsWithin(IMMEDIATE_LIMIT)) {
                return;
            }
            process.get().destroyForcibly();
        }
        endWhatIsLeft();
    }

    private void endWhatIsLeft() throws PostgresException, InterruptedException {
        ServerFamily.in(settings.data()).forEach(ProcessHandle::destroyForcibly);
        if (!endsWithin(KILL_LIMIT)) {
            throw new PostgresException("processes of the server in " + settings.data() + " can't be ended");
        }
    }

    /**
     * Tells the server to stop, and returns whether it has ended. It isn't waited for while it only waits itself: after its
     * last checkpoint it writes nothing any more, but stays until each standby has confirmed that, also one that is frozen, and
     * until all of its log is archived. Ended then, it has been shut down all the same. Only where all is to be handed on is
     * it left to its standbys until the time for a stop is over.
     */
    private boolean endsInGoodOrder(ProcessHandle first, Manner manner) throws PostgresException, InterruptedException {
        // One that has only just been started looks as it was left.
        boolean tells = isStopping() || !isShutDown();
        signal("INT", first.pid());
        long begun = patience.now();
        OptionalLong shutDown = OptionalLong.empty();
        while (isRunning()) {
            long now = patience.now();
            if (shutDown.isEmpty() && tells && isShutDown()) {
                shutDown = OptionalLong.of(now);
            }
            boolean onlyWaits = shutDown.isPresent()
                    && now - shutDown.getAsLong() >= HANDING_ON.toNanos()
                    && !(manner == Manner.HANDING_ALL_ON && ServerFamily.sendsLog(settings.data()));
            if (onlyWaits || now - begun >= settings.limits().stop().toNanos()) {
                log.info("the server {} is ended, {}", first.pid(), onlyWaits ? "having been shut down" : "as it is");
                return false;
            }
            awaitEnd(first, LOOK_AGAIN);
        }
        return endsWithin(IMMEDIATE_LIMIT);
    }

    /** Whether the last checkpoint of a server that stops is written. */
    private boolean isShutDown() {
        try {
            return ControlFile.read(settings.data()).state().isShutDown();
        } catch (PostgresException e) {
            log.debug("{}", e.getMessage());
            return false;
        }
    }

    /**
     * Has the archiver begin no other file, and waits until it is done with the one that it is at: a command that is ended
     * midway may leave half a file in the archive. If the server isn't stopped, it goes on after a minute or two.
     */
    void restArchiver(Duration limit) throws PostgresException, InterruptedException {
        Optional<ProcessHandle> archiver = ServerFamily.archiver(settings.data());
        if (archiver.isPresent()
                && archiver.get().destroy()
                && !patience.until(
                        limit, () -> archiver.get().children().findAny().isEmpty())) {
            log.debug("the archiver {} is still at a file", archiver.get().pid());
        }
    }

    /** Ends the server within moments and for certain, as a crash does. Unlike {@link #stop} it waits for nothing. */
    void endAtOnce() throws PostgresException, InterruptedException {
        Optional<ProcessHandle> process = process();
        if (process.isPresent()) {
            signal("QUIT", process.get().pid());
            if (endsWithin(ABRUPT_LIMIT)) {
                return;
            }
            process.get().destroyForcibly();
        }
        ServerFamily.in(settings.data()).forEach(ProcessHandle::destroyForcibly);
    }

    private boolean endsWithin(Duration limit) throws PostgresException, InterruptedException {
        long begun = patience.now();
        Optional<ProcessHandle> first = process();
        if (first.isPresent()) {
            awaitEnd(first.get(), limit.compareTo(QUICK_END) < 0 ? limit : QUICK_END);
        }
        return patience.until(
                limit.minusNanos(patience.now() - begun),
                () -> !isRunning() && ServerFamily.in(settings.data()).isEmpty());
    }

    /** Returns when the process has ended, told by the system where it was started here, or when the time is over. */
    private void awaitEnd(ProcessHandle process, Duration limit) throws InterruptedException {
        CompletableFuture<ProcessHandle> end = process.onExit();
        long begun = patience.now();
        while (ServerFamily.isAlive(process) && patience.now() - begun < limit.toNanos()) {
            try {
                end.get(LOOK_AGAIN.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                log.trace("the server {} still runs", process.pid());
            } catch (ExecutionException e) {
                throw new IllegalStateException("the end of a process is never a failure", e);
            }
        }
    }

    /**
     * Java by itself sends only two of them. Returns when the signal has been sent, also to a thread that is called off: whoever
     * comes next has to find the server told. An ended process is no failure.
     */
    private static void signal(String signal, long pid) throws PostgresException {
        try {
            // The shell builtin: minimal systems have no kill executable.
            Process kill = new ProcessBuilder("sh", "-c", "kill \"$@\"", "sh", "-s", signal, Long.toString(pid))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            kill.onExit()
                    .orTimeout(SIGNAL_LIMIT.toMillis(), TimeUnit.MILLISECONDS)
                    .join();
        } catch (CompletionException e) {
            throw new PostgresException("no signal can be sent to process " + pid, e);
        } catch (IOException e) {
            throw new PostgresException("no signal can be sent: " + e.getMessage(), e);
        }
    }

    /** Whether the server has been told to stop, by whoever it was, and hasn't ended yet. */
    boolean isStopping() {
        return status().filter("stopping"::equals).isPresent();
    }

    /** Whether the server has come up, by its own word, and hasn't been told to stop since. */
    boolean isReady() {
        return status().filter("ready"::equals).isPresent();
    }

    /** What the server says of itself. A file that was left by another, which was killed, says nothing of it. */
    private Optional<String> status() {
        return process()
                .filter(process ->
                        pidFile.process().filter(pid -> pid == process.pid()).isPresent())
                .flatMap(_ -> pidFile.status());
    }
}
