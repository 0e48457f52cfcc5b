package dev.holdfast.agent.backup.storage;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.backup.Timeline;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Caches timeline history files, because fetching one starts a process. Thread-safe. */
final class HistoryCache {

    private static final int CAPACITY = 10_000;

    private final Map<String, Timeline> timelines = new ConcurrentHashMap<>();

    interface Loader {
        Timeline load() throws IOException, PostgresException, InterruptedException;
    }

    /** The key must change whenever the file does. */
    Timeline get(String key, Loader loader) throws IOException, PostgresException, InterruptedException {
        Timeline timeline = timelines.get(key);
        if (timeline == null) {
            timeline = loader.load();
            if (timelines.size() >= CAPACITY) {
                timelines.clear();
            }
            timelines.put(key, timeline);
        }
        return timeline;
    }
}
