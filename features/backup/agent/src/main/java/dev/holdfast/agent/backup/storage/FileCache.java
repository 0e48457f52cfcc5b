package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.PostgresException;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Caches what was read from the files of a repository, because fetching one starts a process. Thread-safe. */
final class FileCache<T> {

    private static final int CAPACITY = 10_000;

    private final Map<String, T> values = new ConcurrentHashMap<>();

    interface Loader<T> {
        T load() throws IOException, PostgresException, InterruptedException;
    }

    /** The key must change whenever the file does. A failure is not cached. */
    T get(String key, Loader<T> loader) throws IOException, PostgresException, InterruptedException {
        T value = values.get(key);
        if (value == null) {
            value = loader.load();
            if (values.size() >= CAPACITY) {
                values.clear();
            }
            values.put(key, value);
        }
        return value;
    }
}
