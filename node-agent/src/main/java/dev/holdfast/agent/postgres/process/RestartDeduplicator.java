package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.PostgresException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Records the ID of the last restart and the server run that it stopped, so that a repeated command never restarts the
 * server twice. The file is outside the data directory, so that a clone does not copy another node's.
 */
public final class RestartDeduplicator {

    /** The run ID of a server that was not running. */
    private static final String NOT_RUNNING = "none";

    private final Path file;
    private final Path pidFile;

    public RestartDeduplicator(EngineSettings settings) {
        this.file = settings.logFile().resolveSibling("restart");
        this.pidFile = settings.data().resolve("postmaster.pid");
    }

    private record RestartRecord(String id, String stoppedRunId) {}

    /**
     * Returns the ID of the last restart, if the server is running and was started after that restart began.
     *
     * @throws PostgresException if the record of the last restart or {@code postmaster.pid} exists but cannot be read
     */
    public Optional<String> lastCompletedId(boolean running) throws PostgresException {
        if (!running) {
            return Optional.empty();
        }
        String currentRun = currentRunId();
        return load().filter(last -> !last.stoppedRunId().equals(currentRun)).map(RestartRecord::id);
    }

    /**
     * Records durably that this restart stops the current run of the server.
     *
     * @throws PostgresException if the record cannot be read or written, or {@code postmaster.pid} is unreadable. The
     *     server must not be stopped then
     */
    public void begin(String id) throws PostgresException {
        if (load().filter(last -> last.id().equals(id)).isPresent()) {
            return;
        }
        try {
            DurableFile.write(file, id + "\n" + currentRunId() + "\n");
        } catch (IOException e) {
            throw new PostgresException("Cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    private Optional<RestartRecord> load() throws PostgresException {
        try {
            if (!FileTree.exists(file)) {
                return Optional.empty();
            }
            List<String> lines = Files.readAllLines(file);
            return lines.size() == 2 ? Optional.of(new RestartRecord(lines.get(0), lines.get(1))) : Optional.empty();
        } catch (IOException e) {
            throw new PostgresException("Cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /** Reads the PID and start time from {@code postmaster.pid}, so that an unresponsive server can be restarted. */
    private String currentRunId() throws PostgresException {
        try {
            if (!FileTree.exists(pidFile)) {
                return NOT_RUNNING;
            }
            List<String> lines = Files.readAllLines(pidFile);
            return lines.size() > 2 ? lines.get(0).strip() + " " + lines.get(2).strip() : NOT_RUNNING;
        } catch (IOException e) {
            throw new PostgresException("Cannot read " + pidFile + ": " + e.getMessage(), e);
        }
    }
}
