package dev.holdfast.agent.postgres.wal;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.ControlFile;
import dev.holdfast.agent.postgres.PostgresException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The state files of prepared transactions in {@code pg_twophase}.
 *
 * <p>A rewind, a base backup or a crash during a checkpoint can leave the file of a transaction that began after the
 * checkpoint from which recovery starts. PostgreSQL means to remove such a file, and to recover the transaction from WAL.
 * Versions 17.10 and 18.6 fail to remove it, and then skip the WAL record because the file exists. The transaction is
 * missing until the next restart, also after a promotion.
 */
public final class TwoPhaseFiles {

    private static final Logger log = LoggerFactory.getLogger(TwoPhaseFiles.class);

    /** Versions before 17 use eight digits, and are not affected. */
    private static final String NAME_PATTERN = "[0-9A-F]{16}";

    private final Path data;
    private final Path directory;

    public TwoPhaseFiles(Path data) {
        this.data = data;
        this.directory = data.resolve("pg_twophase");
    }

    /**
     * Returns the 64-bit IDs of the transactions that have a state file; none before PostgreSQL 17.
     *
     * @throws PostgresException if the directory cannot be listed
     */
    public List<Long> transactionIds() throws PostgresException {
        try {
            return FileTree.list(directory).stream()
                    .map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> name.matches(NAME_PATTERN))
                    .map(name -> Long.parseUnsignedLong(name, 16))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new PostgresException("Cannot list " + directory + ": " + e, e);
        }
    }

    /**
     * Removes the files that are newer than the checkpoint from which the stopped server will recover. The WAL after that
     * checkpoint has their content.
     *
     * @return false if there are files, but the checkpoint of a backup is not in {@code pg_wal}; nothing is removed then
     * @throws PostgresException if the files, the backup label, the control file or the WAL cannot be read, or a file
     *     cannot be deleted
     */
    public boolean removeNewerThanCheckpoint() throws PostgresException {
        List<Long> transactions = transactionIds();
        if (transactions.isEmpty()) {
            return true;
        }
        Optional<BackupLabel> label = BackupLabel.read(data);
        Optional<Long> next = label.isPresent()
                ? new WalDirectory(data).readNextTransactionId(label.get().checkpoint())
                : Optional.of(ControlFile.readCheckpoint(data).nextTransactionId());
        if (next.isEmpty()) {
            return false;
        }
        for (long transaction : transactions) {
            if (transaction >= next.get()) {
                remove(transaction);
            }
        }
        return true;
    }

    private void remove(long transaction) throws PostgresException {
        Path file = directory.resolve(String.format(Locale.ROOT, "%016X", transaction));
        try {
            DurableFile.delete(file);
        } catch (IOException e) {
            throw new PostgresException("Cannot delete " + file + ": " + e, e);
        }
        log.info("Removed the state file of prepared transaction {}, which is recovered from WAL", transaction);
    }
}
