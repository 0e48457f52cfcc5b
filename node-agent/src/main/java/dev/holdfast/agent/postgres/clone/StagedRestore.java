package dev.holdfast.agent.postgres.clone;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.ControlFile;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.config.DataDirectory;
import dev.holdfast.agent.postgres.config.HbaBlock;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.wal.TimelineHistory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A recovered database that waits next to the data directory. A marker inside it identifies the restore, and moves with
 * the data, so every step of the installation can be repeated after a crash.
 */
public final class StagedRestore {

    private static final String MARKER = "holdfast.restored-by";

    private final LocalServer local;
    private final DataDirectorySwap swap;
    private final DataDirectoryCopier copier;

    public StagedRestore(LocalServer local, DataDirectorySwap swap, DataDirectoryCopier copier) {
        this.local = local;
        this.swap = swap;
        this.copier = copier;
    }

    /** Returns the directory whose {@code data} subdirectory receives the database. */
    public Path directory() {
        Path data = local.settings().data();
        return data.resolveSibling(data.getFileName() + ".restore");
    }

    /**
     * Declares the recovered and cleanly stopped database complete.
     *
     * @throws IOException if the marker cannot be written durably
     */
    public void markStaged(UUID id) throws IOException {
        DurableFile.write(stagedData().resolve(MARKER), markerContent(id));
    }

    /**
     * Records in the history file of the recovered database which timeline it takes the place of.
     *
     * @throws IOException if the history file is missing or cannot be rewritten
     * @throws PostgresException if the control file of the recovered database cannot be read
     */
    public void recordReplacedTimeline(long replaced) throws IOException, PostgresException {
        long timeline = ControlFile.read(stagedData()).timeline();
        Path history = stagedData().resolve("pg_wal").resolve(TimelineHistory.fileName(timeline));
        String content = Files.readString(history, StandardCharsets.ISO_8859_1)
                + TimelineHistory.replacementComment(timeline, replaced);
        DurableFile.replaceContent(history, content.getBytes(StandardCharsets.ISO_8859_1));
    }

    /**
     * Returns whether the data of this restore is complete and waits to be installed.
     *
     * @throws PostgresException if the marker may exist but cannot be read
     */
    public boolean isStaged(UUID id) throws PostgresException {
        return hasMarker(stagedData(), id);
    }

    /** Returns whether the directory is known to hold no completed restore; false if that cannot be determined. */
    public boolean isIncomplete() {
        return Files.notExists(stagedData().resolve(MARKER));
    }

    /** Returns the file that exists while the staged data is set up for a preview, and so must not be installed. */
    public Path previewMarker() {
        return directory().resolve("preview-open");
    }

    /**
     * Returns whether the data directory holds the data that this restore has installed on this node.
     *
     * @throws PostgresException if the marker may exist but cannot be read
     */
    public boolean isInstalled(UUID id) throws PostgresException {
        return hasMarker(local.settings().data(), id);
    }

    /**
     * Removes the marker that a backup of an earlier restore contains.
     *
     * @throws IOException if the marker exists but cannot be deleted durably
     */
    public static void removeMarker(Path data) throws IOException {
        DurableFile.delete(data.resolve(MARKER));
    }

    /**
     * Makes the staged database the data directory. The server must be stopped.
     *
     * @param restoredAt the time for the history file
     * @param now the host's time, from which the old data is retained
     * @return where the old data is retained; empty if there was none, or if this was done before
     * @throws PostgresException if a server process is running, the data directory holds something other than a
     *     database, the staged data is missing or its preview is open, or a file operation fails. The old data is never
     *     deleted, and the call can be repeated
     * @throws InterruptedException if interrupted while WAL is moved to the target of a {@code pg_wal} link; the call
     *     can be repeated
     */
    public Optional<Path> install(UUID id, Instant restoredAt, Instant now)
            throws PostgresException, InterruptedException {
        if (isInstalled(id)) {
            local.unusableDataMarker().clear();
            return Optional.empty();
        }
        if (local.hasProcesses()) {
            throw new PostgresException("PostgreSQL is running; the node must be fenced before its data is replaced");
        }
        if (!local.dataDirectory().exists()) {
            local.requireNoData();
        }
        Path copy = swap.stagingDirectory();
        try {
            if (isStaged(id)) {
                if (!Files.notExists(previewMarker())) {
                    throw new PostgresException("The preview of the restored data has not been closed");
                }
                swap.discardStaging();
                DurableFile.rename(stagedData(), copy);
            } else if (!hasMarker(copy, id)) {
                throw new PostgresException("The restored data is missing from " + directory() + "; restore again");
            }
            FileTree.delete(directory());
            prepare(copy, restoredAt);
        } catch (IOException e) {
            throw new PostgresException("Cannot install the restored data in " + copy + ": " + e, e);
        }
        copier.preserveWalLink(local.unusableDataMarker());
        Optional<Path> retained = swap.swapIn(now);
        local.unusableDataMarker().clear();
        return retained;
    }

    private void prepare(Path copy, Instant restoredAt) throws IOException, PostgresException {
        EngineSettings settings = local.settings();
        DataDirectory restored =
                new DataDirectory(copy, settings.configuration().orElse(copy));
        if (local.dataDirectory().mayExist()) {
            restored.copyUserConfigurationFrom(
                    local.unusableDataMarker().savedDirectory().orElse(settings.data()));
        }
        for (String name : List.of("postgresql.conf", "pg_hba.conf", "pg_ident.conf")) {
            // The source may have kept its configuration outside the data directory.
            if (settings.configuration().isEmpty() && Files.notExists(copy.resolve(name))) {
                DurableFile.write(copy.resolve(name), "");
            }
        }
        if (settings.configuration().isEmpty() && !local.dataDirectory().mayExist()) {
            // The backup may come from a cluster that declared other records.
            restored.writeHba(HbaBlock.withDeclared(restored.readHba(), List.of()));
        }
        restored.disableInheritedCommands(settings.configuration().isEmpty());
        restored.markCloned(settings.node(), Optional.empty());
        long timeline = restored.readControlFile().timeline();
        Path history = copy.resolve("pg_wal").resolve(TimelineHistory.fileName(timeline));
        String content = new String(Files.readAllBytes(history), StandardCharsets.ISO_8859_1);
        if (TimelineHistory.restores(content).stream().noneMatch(restore -> restore.timeline() == timeline)) {
            DurableFile.replaceContent(
                    history,
                    (content + TimelineHistory.restoreComment(timeline, restoredAt))
                            .getBytes(StandardCharsets.ISO_8859_1));
        }
    }

    private Path stagedData() {
        return directory().resolve("data");
    }

    /** Includes the node, because a clone of the restored primary contains the marker too. */
    private String markerContent(UUID id) {
        return local.settings().node() + " " + id + "\n";
    }

    private boolean hasMarker(Path data, UUID id) throws PostgresException {
        Path file = data.resolve(MARKER);
        try {
            return Files.readString(file).equals(markerContent(id));
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw new PostgresException("Cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
