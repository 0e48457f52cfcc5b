package dev.holdfast.agent.postgres.process;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.EngineSettings;
import dev.holdfast.agent.postgres.PostgresException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Marks the data directory as unusable while it is changed in place. If the agent dies meanwhile, the server is not started,
 * and the node is cloned. The marker is kept outside the data directory, because {@code pg_rewind} deletes unknown files.
 */
public final class UnusableDataMarker {

    private final Path file;

    private final Path data;

    UnusableDataMarker(EngineSettings settings) {
        this.file = settings.logFile().resolveSibling("data-unusable");
        this.data = settings.data();
    }

    /**
     * Returns whether the data is marked as unusable.
     *
     * @throws PostgresException if that cannot be determined. The data must be neither used nor replaced then
     */
    public boolean isSet() throws PostgresException {
        try {
            return FileTree.exists(file);
        } catch (IOException e) {
            throw new PostgresException("Cannot read " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Sets the marker durably, and records the target of a {@code pg_wal} link in it.
     *
     * @param saved the directory with the node's diverged WAL and configuration files; empty if they are still in place
     * @throws PostgresException if the link cannot be resolved or the marker cannot be written. The data must not be
     *     changed then
     */
    public void set(Optional<Path> saved) throws PostgresException {
        try {
            DurableFile.write(
                    file,
                    walLinkTarget().map(Path::toString).orElse("") + "\n"
                            + saved.map(Path::toString).orElse(""));
        } catch (IOException e) {
            throw new PostgresException("Cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Removes the marker durably, so that the server may be started again.
     *
     * @throws PostgresException if the marker exists but cannot be deleted durably
     */
    public void clear() throws PostgresException {
        try {
            DurableFile.delete(file);
        } catch (IOException e) {
            throw new PostgresException("Cannot delete " + file + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the directory that {@code pg_wal} links to, or linked to when the marker was set; empty if it does not
     * exist.
     *
     * @throws PostgresException if the marker cannot be read, or the link cannot be resolved
     */
    public Optional<Path> walLinkTarget() throws PostgresException {
        if (isSet()) {
            return readRecordedPath(0);
        }
        Path link = data.resolve("pg_wal");
        try {
            return FileTree.isSymbolicLink(link) && FileTree.exists(link)
                    ? Optional.of(link.toRealPath())
                    : Optional.empty();
        } catch (IOException e) {
            throw new PostgresException("Cannot resolve " + link + ": " + e.getMessage(), e);
        }
    }

    /**
     * Returns the directory given to {@link #set}; empty if the marker is not set.
     *
     * @throws PostgresException if the marker is set but cannot be read
     */
    public Optional<Path> savedDirectory() throws PostgresException {
        return isSet() ? readRecordedPath(1) : Optional.empty();
    }

    private Optional<Path> readRecordedPath(int line) throws PostgresException {
        try {
            Optional<Path> recorded = Files.readAllLines(file).stream()
                    .skip(line)
                    .findFirst()
                    .filter(path -> !path.isEmpty())
                    .map(Path::of);
            return recorded.isPresent() && FileTree.exists(recorded.get()) ? recorded : Optional.empty();
        } catch (IOException e) {
            throw new PostgresException("Cannot read " + file + ": " + e.getMessage(), e);
        }
    }
}
