package dev.holdfast.quickstart.process;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A small shell process that outlives a killed launcher and stops its child processes. It receives their PIDs through a
 * pipe, and detects the launcher's exit when the pipe closes.
 */
final class OrphanWatchdog implements AutoCloseable {

    private static final long EXIT_TIMEOUT_SECONDS = 5;

    private static final String SCRIPT = """
            trap '' HUP INT TERM
            pids=
            while read -r line; do pids=$line; done
            [ -n "$pids" ] || exit 0
            echo "$(date -u +%Y-%m-%dT%H:%M:%SZ) the launcher has exited: stopping $pids"
            kill -s TERM $pids
            kill -s CONT $pids
            for second in 1 2 3 4 5 6 7 8 9 10; do
              sleep 1
              alive=
              for pid in $pids; do kill -s 0 "$pid" && alive="$alive $pid"; done
              [ -n "$alive" ] || exit 0
            done
            echo "killing$alive"
            kill -s KILL $alive
            """;

    private final Process process;
    private final OutputStream pipe;

    OrphanWatchdog(Path log) throws IOException {
        process = new ProcessBuilder(SessionWrapper.wrap(List.of("/bin/sh", "-c", SCRIPT, "holdfast-quickstart-guard")))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.to(log.toFile()))
                .start();
        pipe = process.getOutputStream();
    }

    /** Replaces the list of processes to stop. */
    void watch(List<Long> pids) throws IOException {
        if (process.isAlive()) {
            String line = pids.stream().map(String::valueOf).collect(Collectors.joining(" ")) + "\n";
            pipe.write(line.getBytes(StandardCharsets.US_ASCII));
            pipe.flush();
        }
    }

    /** Closes the pipe, and waits for the watchdog to stop the listed processes and exit. */
    @Override
    public void close() throws IOException {
        pipe.close();
        try {
            if (!process.waitFor(EXIT_TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
        }
    }
}
