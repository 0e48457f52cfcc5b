package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.clone.BaseBackup;
import dev.holdfast.agent.postgres.process.PostgresClient;
import dev.holdfast.model.postgres.Lsn;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Verifies the pages that a {@link BaseBackup} copies from a primary with data checksums. Use it for one backup. */
public final class PageVerifier implements BaseBackup.Inspector {

    private static final int MAX_REPORTED = 5;

    /** The groups are the path without a fork, and the segment number. Temporary relations do not match. */
    private static final Pattern RELATION_FILE =
            Pattern.compile("((?:global|base/\\d+)/\\d+)(?:_fsm|_vm)?(?:\\.(\\d+))?");

    /** Recovery resets an unlogged relation, and replaces every page that changed during the backup. */
    private static final String IS_DAMAGED = """
            SELECT 1 WHERE pg_read_binary_file(?, ?, ?, true) = ?
                AND ?::pg_lsn NOT BETWEEN ?::pg_lsn AND pg_current_wal_insert_lsn()
                AND (pg_stat_file(?, true)).size IS NULL""";

    private final int blockSize;
    private final long blocksPerSegment;
    private final List<String> invalidPages = new ArrayList<>();

    /** Takes the server's {@code block_size} in bytes, and its {@code segment_size} in blocks. */
    public PageVerifier(int blockSize, long blocksPerSegment) {
        this.blockSize = blockSize;
        this.blocksPerSegment = blocksPerSegment;
    }

    /** Returns the first invalid pages, such as {@code "block 3 of base/5/16384"}. */
    public List<String> invalidPages() {
        return List.copyOf(invalidPages);
    }

    @Override
    public void inspect(Connection connection, Lsn start, String path, long offset, byte[] chunk) throws SQLException {
        Matcher file = RELATION_FILE.matcher(path);
        if (!file.matches()) {
            return;
        }
        long firstBlock =
                Optional.ofNullable(file.group(2)).map(Long::parseLong).orElse(0L) * blocksPerSegment;
        for (int at = 0; at + blockSize <= chunk.length && invalidPages.size() < MAX_REPORTED; at += blockSize) {
            byte[] page = Arrays.copyOfRange(chunk, at, at + blockSize);
            long block = (offset + at) / blockSize;
            // A page that the server was writing is torn, and differs when it is read again.
            if (!PageChecksum.isValid(page, firstBlock + block)
                    && PostgresClient.queryValue(
                                    connection,
                                    IS_DAMAGED,
                                    path,
                                    offset + at,
                                    (long) blockSize,
                                    page,
                                    PageChecksum.lsn(page).toString(),
                                    start.toString(),
                                    file.group(1) + "_init")
                            .isPresent()) {
                invalidPages.add("block " + block + " of " + path);
            }
        }
    }
}
