package dev.holdfast.agent.postgres.wal;

import dev.holdfast.agent.postgres.PostgresException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Computes how much WAL a primary retains for disconnected standbys. Without a limit, a standby that never returns
 * would fill the disk and stop the primary.
 */
public final class SlotWalLimit {

    /** The parameter that sets the limit. */
    public static final String SETTING = "max_slot_wal_keep_size";

    private static final int DISK_DIVISOR = 10;

    private static final long GIGABYTE = 1L << 30;

    private SlotWalLimit() {}

    /**
     * Returns a tenth of the disk size, and at least 1 GB. The data directory need not exist yet.
     *
     * @throws PostgresException if the size of the file system that holds {@code pg_wal} cannot be read
     */
    public static String computeLimit(Path data) throws PostgresException {
        Path walDirectory = data.resolve("pg_wal");
        Path existing = walDirectory;
        while (Files.notExists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        try {
            return computeLimit(Files.getFileStore(existing).getTotalSpace());
        } catch (IOException e) {
            throw new PostgresException("Cannot determine the disk size of " + walDirectory + ": " + e.getMessage(), e);
        }
    }

    /** Rounds down to a power of two, so that the value is stable if the reported disk size varies slightly. */
    public static String computeLimit(long diskBytes) {
        return Long.highestOneBit(Math.max(1, diskBytes / DISK_DIVISOR / GIGABYTE)) + "GB";
    }
}
