package dev.holdfast.agent.postgres.config;

import dev.holdfast.agent.disk.FileTree;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.postgres.SlotName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Selects {@code synchronized_standby_slots} for a primary without synchronous standbys. Consumers of failover slots wait
 * for every listed standby, so that they get no change that a promotion could lose. Thread-safe.
 */
public final class AsyncStandbySlots {

    /**
     * How long consumers wait for a standby that does not stream. A primary that is cut off from the standbys and the
     * control plane stops sooner, when its lease of 10 s by default expires.
     */
    static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

    private final Path slotDirectory;
    private final LongSupplier nanoClock;

    /** For each listed slot, since when its standby has not streamed; empty while it does or is unobserved. */
    private final Map<String, OptionalLong> listed = new TreeMap<>();

    private boolean initialized;

    public AsyncStandbySlots(Path data, LongSupplier nanoClock) {
        this.slotDirectory = data.resolve("pg_replslot");
        this.nanoClock = nanoClock;
    }

    /**
     * Returns the value of the parameter. After a start of the agent, it lists every standby's slot until the standbys
     * have been observed.
     *
     * @throws PostgresException if the slots cannot be listed
     */
    public synchronized String setting() throws PostgresException {
        initialize();
        return String.join(",", listed.keySet());
    }

    /**
     * Records an observation of the server.
     *
     * @param existing the names of all standbys' slots
     * @param streaming the names of those whose standby has caught up and streams
     * @throws PostgresException if the slots cannot be listed
     */
    public synchronized void update(Collection<String> existing, Collection<String> streaming)
            throws PostgresException {
        initialize();
        long now = nanoClock.getAsLong();
        listed.replaceAll((_, since) -> OptionalLong.of(since.orElse(now)));
        streaming.forEach(slot -> listed.put(slot, OptionalLong.empty()));
        listed.keySet().retainAll(existing);
        listed.values().removeIf(since -> now - since.orElse(now) >= GRACE_PERIOD.toNanos());
    }

    private void initialize() throws PostgresException {
        if (initialized || Files.notExists(slotDirectory)) {
            return;
        }
        try {
            FileTree.list(slotDirectory).stream()
                    .map(slot -> String.valueOf(slot.getFileName()))
                    .filter(name -> name.matches(SlotName.PATTERN))
                    .forEach(name -> listed.put(name, OptionalLong.empty()));
        } catch (IOException e) {
            throw new PostgresException("Cannot list " + slotDirectory + ": " + e, e);
        }
        initialized = true;
    }
}
