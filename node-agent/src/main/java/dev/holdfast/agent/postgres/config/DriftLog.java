package dev.holdfast.agent.postgres.config;

import dev.holdfast.model.postgres.Drift;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds the most recent drift in memory, for the agent's reports. Thread-safe. */
public final class DriftLog {

    private static final Logger log = LoggerFactory.getLogger(DriftLog.class);

    private static final int CAPACITY = 16;

    /** Drift that recurs within this time is one entry. A terminated WAL receiver reconnects after 5 s by default. */
    static final Duration ONGOING_FOR = Duration.ofSeconds(10);

    private final InstantSource clock;
    private final LongSupplier nanoClock;
    private final List<Entry> entries = new ArrayList<>();

    private record Entry(Instant detectedAt, String description, boolean weakensDurability, long lastSeenNanos) {}

    public DriftLog(InstantSource clock, LongSupplier nanoClock) {
        this.clock = clock;
        this.nanoClock = nanoClock;
    }

    public synchronized void record(String description, boolean weakensDurability) {
        long now = nanoClock.getAsLong();
        for (int index = 0; index < entries.size(); index++) {
            Entry entry = entries.get(index);
            if (isOngoing(entry, now)
                    && entry.description().equals(description)
                    && entry.weakensDurability() == weakensDurability) {
                entries.set(index, new Entry(entry.detectedAt(), description, weakensDurability, now));
                return;
            }
        }
        log.warn("Drift detected: {}", description);
        entries.add(new Entry(nextTimestamp(), description, weakensDurability, now));
        if (entries.size() > CAPACITY) {
            entries.removeFirst();
        }
    }

    /** Returns the entries, oldest first. */
    public synchronized List<Drift> recentDrifts() {
        long now = nanoClock.getAsLong();
        return entries.stream()
                .map(entry -> new Drift(
                        entry.detectedAt(), entry.description(), entry.weakensDurability(), isOngoing(entry, now)))
                .toList();
    }

    private static boolean isOngoing(Entry entry, long now) {
        return now - entry.lastSeenNanos() < ONGOING_FOR.toNanos();
    }

    /** The timestamp identifies an entry, so no two may be equal. */
    private Instant nextTimestamp() {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        return entries.isEmpty() || now.isAfter(entries.getLast().detectedAt())
                ? now
                : entries.getLast().detectedAt().plusMillis(1);
    }
}
