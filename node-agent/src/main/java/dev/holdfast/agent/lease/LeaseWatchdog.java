package dev.holdfast.agent.lease;

import dev.holdfast.agent.disk.DurableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a separate process that kills the server when its lease expires, in case the agent has been killed. The watchdog
 * is a shell script that needs only standard tools and outlives the agent. It exits when the lease file is deleted, or
 * when the lease has expired and no server process remains.
 */
final class LeaseWatchdog {

    private static final Logger log = LoggerFactory.getLogger(LeaseWatchdog.class);

    private static final String SCRIPT = "lease-watchdog.sh";

    private final Path directory;
    private final Path lease;
    private final Path data;

    /** The script, its PID file and its log go to {@code directory}, the agent's state directory. */
    LeaseWatchdog(Path directory, Path lease, Path data) {
        this.directory = directory;
        this.lease = lease;
        this.data = data;
    }

    /** Starts the watchdog unless it is running. The lease file must exist. */
    void ensureRunning() throws IOException {
        if (findProcess().isPresent()) {
            return;
        }
        Path script = directory.resolve(SCRIPT);
        DurableFile.write(script, readScript());
        Process started = new ProcessBuilder("setsid", "sh", script.toString(), lease.toString(), data.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(
                        directory.resolve("lease-watchdog.log").toFile()))
                .start();
        DurableFile.write(pidFile(), Long.toString(started.pid()));
        log.info("Started the lease watchdog (PID {}), which stops the server if the lease expires", started.pid());
    }

    private Optional<ProcessHandle> findProcess() throws IOException {
        if (!Files.exists(pidFile())) {
            return Optional.empty();
        }
        String pid = Files.readString(pidFile()).strip();
        return pid.isEmpty() || !pid.chars().allMatch(Character::isDigit)
                ? Optional.empty()
                : ProcessHandle.of(Long.parseLong(pid)).filter(this::isWatchdog);
    }

    /** Checks the command line, because the PID may have been reused. A zombie has no command line. */
    private boolean isWatchdog(ProcessHandle process) {
        try {
            return process.isAlive()
                    && Files.readString(Path.of("/proc", Long.toString(process.pid()), "cmdline"))
                            .contains(directory.resolve(SCRIPT).toString());
        } catch (IOException e) {
            return false; // The process has just exited.
        }
    }

    private Path pidFile() {
        return directory.resolve("lease-watchdog.pid");
    }

    private static String readScript() throws IOException {
        try (InputStream script = LeaseWatchdog.class.getResourceAsStream(SCRIPT)) {
            if (script == null) {
                throw new IOException("Resource " + SCRIPT + " is missing from the agent's class path");
            }
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
