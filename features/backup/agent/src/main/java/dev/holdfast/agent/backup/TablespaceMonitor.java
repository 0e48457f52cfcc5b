package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.Repositories;
import dev.holdfast.agent.backup.storage.WalFiles;
import dev.holdfast.agent.clock.StoreClock;
import dev.holdfast.agent.disk.JsonFile;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.process.LocalServer;
import dev.holdfast.agent.postgres.process.ServerObservation;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.recovery.TablespaceUse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Marks in the repository where the WAL creates or drops a tablespace. Either changes the modification time of
 * {@code pg_tblspc}, so even a tablespace that existed only between two checks is noticed. Standbys check too, because
 * the primary can be lost before its next check. Thread-safe.
 */
@Component
final class TablespaceMonitor {

    private static final Logger log = LoggerFactory.getLogger(TablespaceMonitor.class);

    /**
     * The result of the last check.
     *
     * @param directory the identity of {@code pg_tblspc}, which changes when the data is cloned or restored
     * @param modified its modification time, which is only compared for equality
     * @param emptyAt the last LSN at which it was empty
     * @param emptyAtTime the time of that observation
     */
    record State(String directory, String modified, Lsn emptyAt, Instant emptyAtTime) {}

    private final LocalServer local;
    private final Repositories repositories;
    private final StoreClock clock;

    TablespaceMonitor(LocalServer local, Repositories repositories, StoreClock clock) {
        this.local = local;
        this.repositories = repositories;
        this.clock = clock;
    }

    /**
     * Marks any change since the last check in the selected repository.
     *
     * @throws PostgresException if the server cannot be queried, or the mark cannot be written; the next check repeats it
     */
    synchronized void check(BackupLocation location) throws IOException, PostgresException, InterruptedException {
        // PostgreSQL changes the directory before it writes the WAL record, so the position is read first.
        Instant now = clock.now();
        Lsn position = positionOf(local.observe());
        BasicFileAttributes attributes =
                Files.readAttributes(local.settings().data().resolve("pg_tblspc"), BasicFileAttributes.class);
        boolean isEmpty = !local.dataDirectory().hasTablespaces();
        String directory = String.valueOf(attributes.fileKey());
        String modified = attributes.lastModifiedTime().toString();
        JsonFile<State> file = new JsonFile<>(
                local.settings()
                        .backupDirectory()
                        .resolve("tablespaces-" + location.name().name().toLowerCase(Locale.ROOT) + ".json"),
                State.class);
        Optional<State> previous = file.read().filter(state -> state.directory().equals(directory));
        Lsn from = previous.map(State::emptyAt).orElse(Lsn.ZERO);
        Instant fromTime = previous.map(State::emptyAtTime).orElse(Instant.EPOCH);
        if (previous.map(state -> !state.modified().equals(modified)).orElse(!isEmpty)) {
            ServerObservation server = local.observe();
            TablespaceUse use =
                    new TablespaceUse(Math.toIntExact(server.timeline()), from, fromTime, positionOf(server));
            repositories
                    .open(location)
                    .putMark(WalFiles.tablespaceMark(use, server.inRecovery(), server.segmentSize()));
        }
        try {
            file.write(
                    isEmpty
                            ? new State(directory, modified, position, now)
                            : new State(directory, modified, from, fromTime));
        } catch (IOException e) {
            // A full disk is no fault of the archive. The older state only makes the next mark wider.
            log.warn("Cannot write {}", file.path(), e);
        }
    }

    private static Lsn positionOf(ServerObservation server) throws PostgresException {
        return server.replayed()
                .or(server::flushed)
                .orElseThrow(() -> new PostgresException("The server reports no WAL position"));
    }
}
