package dev.holdfast.quickstart.process;

import dev.holdfast.quickstart.data.QuickstartDirectory;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** Stops the processes of an earlier launcher that was killed before it could stop them. */
public final class OrphanedProcesses {

    private static final Duration GRACE_PERIOD = Duration.ofSeconds(10);

    /** Start times are derived from the boot time, which shifts slightly when the clock is set. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofSeconds(5);

    private OrphanedProcesses() {}

    /**
     * Stops the processes and reports them. Unrelated processes that have reused a PID are ignored.
     *
     * @throws IOException if the process list cannot be read or cleared, or the shell that sends signals cannot be
     *     started
     * @throws InterruptedException if interrupted while waiting for the processes to exit; they stay listed for the
     *     next start
     */
    public static void stop(QuickstartDirectory data, Consumer<String> progress)
            throws IOException, InterruptedException {
        ProcessTable table = new ProcessTable(data);
        List<ProcessHandle> orphans = new ArrayList<>();
        List<String> names = new ArrayList<>();
        for (ProcessTable.StartTimeEntry earlier : table.readPrevious()) {
            Optional<ProcessHandle> running = ProcessHandle.of(earlier.pid())
                    .filter(process -> hasStartTime(process, Instant.ofEpochMilli(earlier.startedAtMillis())));
            running.ifPresent(process -> {
                orphans.add(process);
                names.add(earlier.name());
            });
        }
        if (!orphans.isEmpty()) {
            progress.accept("an earlier run was killed; stopping its orphaned processes: " + String.join(", ", names));
            for (ProcessHandle process : orphans) {
                Signals.requestStop(process, "TERM");
            }
            awaitExit(orphans);
            orphans.forEach(Signals::kill);
            awaitExit(orphans);
        }
        table.write(List.of());
    }

    private static boolean hasStartTime(ProcessHandle process, Instant expected) {
        return process.info()
                .startInstant()
                .map(actual -> Duration.between(expected, actual).abs().compareTo(CLOCK_TOLERANCE) <= 0)
                .orElse(false);
    }

    private static void awaitExit(List<ProcessHandle> processes) throws InterruptedException {
        CompletableFuture<?>[] exits =
                processes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new);
        try {
            CompletableFuture.allOf(exits).get(GRACE_PERIOD.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            // Processes that ignore SIGTERM are killed next. Any that survive are reported as busy ports.
        } catch (ExecutionException e) {
            throw new IllegalStateException("Waiting for a process exit must not fail", e);
        }
    }
}
