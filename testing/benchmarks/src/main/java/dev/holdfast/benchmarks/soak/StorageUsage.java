package dev.holdfast.benchmarks.soak;

import dev.holdfast.benchmarks.soak.UsageHistory.Series;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** Measures the store and the directories of a running installation. */
final class StorageUsage {

    /** {@code query_to_xml} runs a query for each table, so that a new table is measured without a change here. */
    private static final String STORE_USAGE = """
            SELECT relname::text, 'ROWS',
                (xpath('//count/text()', query_to_xml('SELECT count(*) FROM ' || relid::regclass, false, false, '')))[1]::text::bigint
            FROM pg_stat_user_tables WHERE relname <> 'resource'
            UNION ALL SELECT kind, 'ROWS', count(*) FROM resource GROUP BY kind
            UNION ALL SELECT 'store', 'DATABASE', pg_database_size(current_database())""";

    private StorageUsage() {}

    /** Returns the size of the database, and the rows of each table and each kind of resource. */
    static Map<Series, Long> ofStore(Connection store) throws SQLException {
        Map<Series, Long> usage = new HashMap<>();
        try (Statement statement = store.createStatement();
                ResultSet rows = statement.executeQuery(STORE_USAGE)) {
            while (rows.next()) {
                usage.put(new Series(rows.getString(1), Resource.valueOf(rows.getString(2))), rows.getLong(3));
            }
        }
        return usage;
    }

    /** Returns the size of all files below the directory in bytes, apart from those that are deleted meanwhile. */
    static long ofDirectory(Path directory) throws IOException {
        AtomicLong bytes = new AtomicLong();
        Files.walkFileTree(directory, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                bytes.addAndGet(attributes.size());
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException && !file.equals(directory)) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
        return bytes.get();
    }
}
