package dev.holdfast.agent.postgres.wal;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.postgres.Lsn;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@code backup_label} of a base backup or a rewound directory, which says where its recovery starts.
 *
 * @param start the LSN from which WAL is replayed
 * @param checkpoint the start of the checkpoint record
 */
public record BackupLabel(Lsn start, Lsn checkpoint) {

    private static final Pattern LOCATIONS = Pattern.compile(
            "START WAL LOCATION: (\\p{XDigit}+/\\p{XDigit}+).*\\RCHECKPOINT LOCATION: (\\p{XDigit}+/\\p{XDigit}+)");

    /**
     * Returns the label of a data directory, or empty if it has none.
     *
     * @throws PostgresException if the file is unreadable or malformed
     */
    public static Optional<BackupLabel> read(Path data) throws PostgresException {
        Path file = data.resolve("backup_label");
        Optional<String> content;
        try {
            content = DurableFile.readIfExists(file);
        } catch (IOException e) {
            throw new PostgresException("Cannot read " + file + ": " + e, e);
        }
        if (content.isEmpty()) {
            return Optional.empty();
        }
        Matcher locations = LOCATIONS.matcher(content.get());
        if (!locations.find()) {
            throw new PostgresException(file + " has no start and checkpoint location");
        }
        return Optional.of(new BackupLabel(Lsn.parse(locations.group(1)), Lsn.parse(locations.group(2))));
    }
}
