package dev.holdfast.agent.postgres;

import dev.holdfast.agent.disk.DurableFile;
import dev.holdfast.api.json.HoldfastJson;
import dev.holdfast.model.replication.DivergedTail;
import dev.holdfast.model.replication.DivergedTail.Extent;
import dev.holdfast.model.replication.Lsn;
import dev.holdfast.model.replication.OrderNumber;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Measures what a server has beyond the history that replaces its own, and remembers that. */
final class LostLog {

    private static final Logger log = LoggerFactory.getLogger(LostLog.class);

    private static final JsonMapper JSON = HoldfastJson.jsonMapper();

    /** A controller that has been away looks for the one of its epoch; more replacements hardly happen before it is back. */
    private static final int REMEMBERED = 8;

    /** Characters. Each report has all of them, and a program that fails may say much; the agent's log has the rest. */
    private static final int LONGEST_WORD = 500;

    private final Path file;
    private final LocalServer local;

    /** @param file where the newest are remembered, outside the data directory */
    LostLog(Path file, LocalServer local) {
        this.file = file;
        this.local = local;
    }

    /**
     * Measures it, before data that don't run are replaced. What can't be measured is told in the agent's log, and replaced all
     * the same: the cluster needs its standby, and the old data are kept.
     */
    Optional<Extent> measure(Server source, Observation primary, OrderNumber number) throws PostgresException {
        if (!local.data().exists() || local.isRunning() || local.unusableData().isSet()) {
            return Optional.empty();
        }
        // What was measured before and not replaced since is measured anew.
        List<DivergedTail> tails = new ArrayList<>(newest());
        tails.removeIf(tail -> tail.kept().isEmpty());
        Optional<Extent> extent = extent(source, primary);
        tails.add(new DivergedTail(number.epoch(), extent, Optional.empty()));
        remember(tails.subList(Math.max(0, tails.size() - REMEMBERED), tails.size()));
        return extent;
    }

    /** Whether the server, which was not shut down, may have log that the upstream lacks. */
    boolean mayLack(Server source, Observation primary) {
        try {
            Optional<Lsn> from = fork(source, primary);
            return from.isEmpty() || local.log().goesOn(from.get());
        } catch (PostgresException e) {
            log.warn("whether the upstream lacks some of this server's log can't be told: {}", e.getMessage());
            return true;
        }
    }

    private Optional<Extent> extent(Server source, Observation primary) {
        try {
            Optional<Lsn> from = fork(source, primary);
            if (from.isEmpty()) {
                log.warn("it can't be told where the upstream's history left this server's");
                return Optional.empty();
            }
            Extent found = local.log().tail(from.get());
            log.info(
                    "the upstream lacks {} bytes of this server's log from {} on, with {} committed transactions",
                    found.bytes(),
                    found.from(),
                    found.transactions());
            return Optional.of(found);
        } catch (PostgresException e) {
            log.warn("what the upstream lacks of this server's log can't be measured: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /** Where history left this server's: of what it has there was never more than one copy, and it is about to be replaced. */
    private Optional<Lsn> fork(Server source, Observation primary) throws PostgresException {
        Optional<Long> own = local.log().newestTimeline();
        if (own.isEmpty()) {
            return Optional.empty();
        }
        TimelineHistory theirs = source.history(local.limits().call(), primary.timeline());
        return local.log().history(own.get()).flatMap(ours -> ours.sharedWith(theirs));
    }

    /** Notes where the data are now that had what was measured last, and how they were replaced. */
    void keptIn(Optional<Path> folder, String how) throws PostgresException {
        List<DivergedTail> tails = new ArrayList<>(newest());
        if (folder.isPresent() && !tails.isEmpty() && tails.getLast().kept().isEmpty()) {
            tails.set(tails.size() - 1, tails.getLast().keptIn(folder.get().toString(), shortened(how)));
            remember(tails);
        }
    }

    private static String shortened(String how) {
        return how.length() <= LONGEST_WORD ? how : how.substring(0, LONGEST_WORD) + "…";
    }

    /** Oldest first. */
    List<DivergedTail> newest() throws PostgresException {
        try {
            return Files.exists(file)
                    ? List.of(JSON.readValue(Files.readString(file), DivergedTail[].class))
                    : List.of();
        } catch (IOException | JacksonException e) {
            throw new PostgresException(file + " can't be read: " + e.getMessage(), e);
        }
    }

    private void remember(List<DivergedTail> tails) throws PostgresException {
        try {
            DurableFile.write(file, JSON.writeValueAsString(tails));
        } catch (IOException e) {
            throw new PostgresException(file + " can't be written: " + e.getMessage(), e);
        }
    }
}
