package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.ProgressListener;
import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.postgres.ControlFile;
import dev.holdfast.agent.postgres.Job;
import dev.holdfast.agent.postgres.PostgresBinaries;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.clone.StagedRestore;
import dev.holdfast.agent.postgres.config.DataDirectory;
import dev.holdfast.agent.postgres.config.SettingOverrides;
import dev.holdfast.agent.postgres.engine.PostgresEngine;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.wal.TimelineHistory;
import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Serves a staged restore as a hot standby without any source of WAL, so that no session can change it. Files next to
 * the copy record whether the preview is open or closed, and every method can be repeated after a crash. Thread-safe.
 */
@Component
final class RestorePreview {

    private static final Logger log = LoggerFactory.getLogger(RestorePreview.class);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(100);
    private static final Duration RESTART_DELAY = Duration.ofSeconds(1);
    private static final int START_ATTEMPTS = 5;

    /** A standby has no source of WAL unless one is configured, and would log each search for one. */
    private static final Map<String, String> STANDBY = Map.of(
            "hot_standby", "on",
            "archive_mode", "off",
            "recovery_target_timeline", "current",
            "wal_retrieve_retry_interval", "1h",
            "cluster_name", "restore-preview");

    /** Supplies the server parameters that the data needs, which may have to be read from the node's own server. */
    @FunctionalInterface
    interface BaseParameters {
        Map<String, String> get() throws PostgresException;
    }

    private record Listener(UUID restore, int port) {}

    private final LocalServer local;
    private final PostgresBinaries binaries;
    private final StagedRestore staged;
    private final IsolatedServer server;
    private final DataDirectory copy;
    private final int preferredPort;

    /** Guards the server and its files. {@link #serve} holds it until another thread waits for it. */
    private final ReentrantLock lock = new ReentrantLock(true);

    private volatile Optional<Listener> listener = Optional.empty();

    /** {@code preferredPort} is 0 for any free port. */
    RestorePreview(PostgresEngine engine, BackupToolSettings settings) {
        this.local = engine.localServer();
        this.binaries = engine.binaries();
        this.staged = engine.stagedRestore();
        this.server = new IsolatedServer(staged.directory(), local.settings(), binaries, local.poller());
        this.copy = new DataDirectory(server.data(), server.data());
        this.preferredPort = settings.previewPort();
    }

    /** Returns the port on which the data that the job has staged is served; empty unless the server is ready. */
    Optional<Integer> port(UUID restore) {
        return listener.filter(current -> current.restore().equals(restore)).map(Listener::port);
    }

    /**
     * Runs the server, and starts it again after a crash, until another method or an interrupt stops it.
     *
     * @param declared the cluster's declared server parameters
     * @throws PostgresException if the data is not staged, the server does not start, or the disk is almost full
     */
    String serve(UUID restore, BaseParameters base, Map<String, String> declared, ProgressListener progress)
            throws IOException, PostgresException, InterruptedException {
        lock.lockInterruptibly();
        try {
            requireStaged(restore);
            FileStore disk = Files.getFileStore(staged.directory());
            while (!lock.hasQueuedThreads() && Files.notExists(closedMarker())) {
                progress.report("Starting the read-only server");
                int port = startWithRetries(base, declared, disk);
                listener = Optional.of(new Listener(restore, port));
                progress.report("Serving the copy read-only on port " + port);
                while (!lock.hasQueuedThreads() && !server.awaitExit(CHECK_INTERVAL)) {
                    requireSpace(disk);
                }
                listener = Optional.empty();
                if (!lock.hasQueuedThreads()) {
                    log.warn("The read-only server of restore job {} has exited, and is started again", restore);
                    local.poller().sleep(RESTART_DELAY);
                }
            }
            return "The preview has ended.";
        } finally {
            listener = Optional.empty();
            boolean interrupted = Thread.interrupted();
            try {
                stopServer();
            } finally {
                lock.unlock();
                if (interrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    /**
     * Ends the preview for good, and leaves the copy as recovery did: promoted and cleanly stopped.
     *
     * @param replacedTimeline takes the place of the one that was recorded before the preview
     * @throws PostgresException if the data is not staged, may have been changed, or does not start
     */
    String close(UUID restore, Map<String, String> base, Optional<Integer> replacedTimeline)
            throws IOException, PostgresException, InterruptedException {
        lock.lockInterruptibly();
        try (server) {
            requireStaged(restore);
            if (Files.notExists(closedMarker())) {
                stopServer();
                requireNotPromoted();
                Files.deleteIfExists(autoConfiguration());
                copy.removeStandbySignal();
                Map<String, String> parameters = new HashMap<>(base);
                // Otherwise, a checkpoint would remove WAL that the restored cluster has yet to archive.
                parameters.put("archive_mode", "on");
                server.configure(parameters);
                server.start(() -> {});
                server.stop();
                if (replacedTimeline.isPresent()) {
                    staged.recordReplacedTimeline(replacedTimeline.get());
                }
                copyFile(savedAutoConfiguration(), autoConfiguration());
                DurableFile.rename(staged.previewMarker(), closedMarker());
            }
            return "Stopped the read-only server. The copy is unchanged.";
        } finally {
            lock.unlock();
        }
    }

    /** Stops any server on the staged data, including one that an earlier agent process started. */
    void stop() throws PostgresException, InterruptedException {
        lock.lockInterruptibly();
        try {
            stopServer();
        } finally {
            lock.unlock();
        }
    }

    /** Stops any server on the staged data, and deletes the data. */
    void discard() throws PostgresException, InterruptedException {
        lock.lockInterruptibly();
        try {
            stopServer();
            // First, so that what an interrupted deletion leaves behind is never taken for a complete copy.
            StagedRestore.removeMarker(server.data());
            server.discard();
        } catch (IOException e) {
            throw new PostgresException("Cannot delete " + staged.directory() + ": " + e, e);
        } finally {
            lock.unlock();
        }
    }

    /** The settings come from the node's own server, which may be restarting or being replaced at the same time. */
    private int startWithRetries(BaseParameters base, Map<String, String> declared, FileStore disk)
            throws IOException, PostgresException, InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                return start(base.get(), declared, disk);
            } catch (IOException | PostgresException e) {
                if (attempt == START_ATTEMPTS || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                log.warn("Cannot start the read-only server (attempt {}): {}", attempt, Job.describe(e));
                local.poller().sleep(RESTART_DELAY);
            }
        }
    }

    private int start(Map<String, String> base, Map<String, String> declared, FileStore disk)
            throws IOException, PostgresException, InterruptedException {
        stopServer();
        requireSpace(disk);
        if (Files.notExists(staged.previewMarker())) {
            copyFile(autoConfiguration(), savedAutoConfiguration());
            DurableFile.write(
                    staged.previewMarker(),
                    Long.toString(ControlFile.read(server.data()).timeline()));
        }
        requireNotPromoted();
        // The backup's ALTER SYSTEM settings may enable TLS, but must not apply to the server.
        copyFile(savedAutoConfiguration(), autoConfiguration());
        Map<String, String> parameters = new PreviewAccess(local, binaries, server, declared).prepare();
        Files.delete(autoConfiguration());
        parameters.putAll(base);
        parameters.putAll(STANDBY);
        long spareKilobytes = Math.max(0, disk.getUsableSpace() - Recovery.RESERVED_BYTES) >> 10;
        parameters.put("temp_file_limit", Math.min(spareKilobytes / 2, Integer.MAX_VALUE) + "kB");
        server.configure(parameters);
        copy.createStandbySignal();
        int port = selectPort();
        server.start(port, () -> {});
        // A standby still allows pg_promote, ALTER SYSTEM and new replication slots, which all create files here.
        changeMode("u-w");
        return port;
    }

    private void stopServer() throws PostgresException, InterruptedException {
        server.kill();
        if (!Files.notExists(staged.previewMarker())) {
            changeMode("u+w");
            try {
                // The server could not delete it, and its status would be taken for that of the next one.
                Files.deleteIfExists(server.data().resolve("postmaster.pid"));
            } catch (IOException e) {
                throw new PostgresException("Cannot delete the PID file in " + server.data() + ": " + e, e);
            }
        }
    }

    private void changeMode(String mode) throws PostgresException, InterruptedException {
        List<String> directories = Stream.of(server.data(), server.data().resolve("pg_replslot"))
                .filter(directory -> !Files.notExists(directory))
                .map(Path::toString)
                .toList();
        if (!directories.isEmpty()) {
            List<String> command = new ArrayList<>(List.of("chmod", mode));
            command.addAll(directories);
            binaries.runSystemCommand(command, local.timeouts().start());
        }
    }

    /** A port that is in use must not cost a recovery that may have taken hours. */
    private int selectPort() throws IOException {
        // The node's own server may be stopped, and its clients must not reach the copy.
        int wanted = preferredPort == local.settings().network().port() ? 0 : preferredPort;
        try (ServerSocket socket = new ServerSocket(wanted)) {
            return socket.getLocalPort();
        } catch (BindException e) {
            log.warn("Cannot use holdfast.agent.backup.preview-port {}: {}", wanted, e.getMessage());
            try (ServerSocket socket = new ServerSocket(0)) {
                return socket.getLocalPort();
            }
        }
    }

    private void requireStaged(UUID restore) throws PostgresException {
        if (!staged.isStaged(restore)) {
            throw new PostgresException("The restored data is missing from " + staged.directory() + "; restore again");
        }
    }

    /** A server accepts writes only after it has written the history file of the next timeline. */
    private void requireNotPromoted() throws IOException, PostgresException {
        long timeline = Long.parseLong(Files.readString(staged.previewMarker()));
        if (ControlFile.read(server.data()).timeline() != timeline
                || !Files.notExists(server.data().resolve("pg_wal").resolve(TimelineHistory.fileName(timeline + 1)))) {
            throw new PostgresException(
                    "The copy was promoted during its preview, and may have been changed; restore again");
        }
    }

    private void requireSpace(FileStore disk) throws IOException, PostgresException {
        long free = disk.getUsableSpace();
        if (free < Recovery.RESERVED_BYTES) {
            throw new PostgresException("The disk of " + staged.directory() + " is almost full (" + (free >> 20)
                    + " MB free), and the node's own server needs the space of the copy");
        }
    }

    /** Copies the bytes, whatever their encoding. A missing file becomes an empty one. */
    private static void copyFile(Path from, Path to) throws IOException {
        byte[] content = Files.notExists(from) ? new byte[0] : Files.readAllBytes(from);
        DurableFile.write(to, "");
        DurableFile.replaceContent(to, content);
    }

    private Path autoConfiguration() {
        return server.data().resolve(SettingOverrides.FILE);
    }

    private Path savedAutoConfiguration() {
        return staged.directory().resolve("preview-auto.conf");
    }

    private Path closedMarker() {
        return staged.directory().resolve("preview-closed");
    }
}
