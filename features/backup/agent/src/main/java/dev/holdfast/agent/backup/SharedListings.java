package dev.holdfast.agent.backup;

import dev.holdfast.agent.backup.storage.Repository;
import dev.holdfast.agent.postgres.Job;
import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.api.backup.RepositoryListing;
import dev.holdfast.api.backup.RepositoryListing.State;
import dev.holdfast.model.backup.BackupEngine;
import dev.holdfast.model.backup.BackupLocation;
import dev.holdfast.model.backup.BackupRepository;
import dev.holdfast.model.recovery.Backup;
import dev.holdfast.model.recovery.BackupCatalog;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Lists repositories for requests, which cannot wait for a large archive. Each repository has at most one listing at a
 * time, which all callers share and which continues after they have left. Jobs list for themselves, because a deletion
 * or a restore needs current evidence. Thread-safe.
 */
final class SharedListings implements AutoCloseable {

    /** With a multiple of its duration, this covers the time until the next listing has been requested and has ended. */
    private static final Duration MIN_LIFETIME = Duration.ofMinutes(2);

    interface Opener {
        Repository open(BackupLocation location) throws IOException, PostgresException, InterruptedException;
    }

    /** Adds to a listing what only the content of the WAL shows. */
    interface Sampler {
        BackupCatalog addCommits(BackupLocation location, Repository repository, BackupCatalog catalog)
                throws InterruptedException;
    }

    private record Key(String stanza, BackupEngine engine, BackupRepository repository) {}

    private final Opener repositories;
    private final Sampler sampler;
    private final InstantSource clock;
    private final LongSupplier nanoClock;
    private final Duration wait;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<Key, Listing> newest = new HashMap<>();
    private final Map<Key, Listing> finished = new HashMap<>();

    /** A request waits for at most twice {@code wait}. */
    SharedListings(Opener repositories, Sampler sampler, InstantSource clock, LongSupplier nanoClock, Duration wait) {
        this.repositories = repositories;
        this.sampler = sampler;
        this.clock = clock;
        this.nanoClock = nanoClock;
        this.wait = wait;
    }

    /**
     * Returns a listing that started after this call, or if that takes too long, a recent one or none.
     *
     * @throws PostgresException if that listing, or the recent one, failed
     */
    RepositoryListing list(BackupLocation location) throws PostgresException, InterruptedException {
        Key key = new Key(location.stanza(), location.settings().engine(), location.repository());
        Optional<Listing> startedEarlier = running(key);
        if (recent(key)
                .filter(listing -> listing.duration().compareTo(wait) > 0)
                .isEmpty()) {
            long deadline = nanoClock.getAsLong() + wait.toNanos();
            if (startedEarlier.isEmpty() || isDone(startedEarlier.get().catalog, deadline)) {
                Listing own = startOrJoin(key, location);
                if (isDone(own.catalog, deadline)) {
                    return new RepositoryListing(State.CURRENT, own.startedAt, Optional.of(resultOf(own.catalog)));
                }
            }
        }
        Listing next = startOrJoin(key, location);
        Optional<Listing> recent = recent(key);
        if (recent.isPresent()) {
            BackupCatalog catalog = resultOf(recent.get().catalog);
            if (isStillValid(catalog, location)) {
                return new RepositoryListing(State.EARLIER, recent.get().startedAt, Optional.of(catalog));
            }
        }
        return new RepositoryListing(State.IN_PROGRESS, next.startedAt, Optional.empty());
    }

    /** Reading only the backups is fast. If one has been deleted, WAL that the catalog lists may be gone too. */
    private boolean isStillValid(BackupCatalog catalog, BackupLocation location)
            throws PostgresException, InterruptedException {
        Future<Repository.Summary> summary =
                executor.submit(() -> repositories.open(location).summarize());
        try {
            if (!isDone(summary, nanoClock.getAsLong() + wait.toNanos())) {
                return false;
            }
            Set<String> existing = resultOf(summary).labels();
            Set<String> listed = catalog.backups().stream().map(Backup::label).collect(Collectors.toSet());
            return existing.containsAll(listed) && listed.isEmpty() == existing.isEmpty();
        } finally {
            summary.cancel(true);
        }
    }

    private synchronized Optional<Listing> running(Key key) {
        return Optional.ofNullable(newest.get(key)).filter(listing -> !listing.catalog.isDone());
    }

    private synchronized Optional<Listing> recent(Key key) {
        newest.forEach((other, listing) -> {
            if (listing.catalog.isDone()) {
                finished.put(other, listing);
            }
        });
        newest.entrySet().removeIf(entry -> entry.getValue() == finished.get(entry.getKey()));
        finished.values().removeIf(Listing::hasExpired);
        return Optional.ofNullable(finished.get(key));
    }

    private synchronized Listing startOrJoin(Key key, BackupLocation location) {
        Optional<Listing> running = running(key);
        if (running.isPresent()) {
            return running.get();
        }
        Listing started = new Listing(location);
        Optional.ofNullable(newest.put(key, started)).ifPresent(previous -> finished.put(key, previous));
        return started;
    }

    private boolean isDone(Future<?> future, long deadlineNanos) throws InterruptedException {
        try {
            future.get(deadlineNanos - nanoClock.getAsLong(), TimeUnit.NANOSECONDS);
            return true;
        } catch (ExecutionException _) {
            // Reported by resultOf.
            return true;
        } catch (TimeoutException _) {
            return false;
        }
    }

    private static <T> T resultOf(Future<T> done) throws PostgresException, InterruptedException {
        try {
            return done.get();
        } catch (ExecutionException e) {
            throw new PostgresException(
                    e.getCause() instanceof Exception cause ? Job.describe(cause) : e.toString(), e);
        }
    }

    /** Stops the listings, so that no process outlives the agent. */
    @Override
    public void close() {
        executor.shutdownNow();
        try {
            executor.awaitTermination(wait.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private final class Listing {

        private final Instant startedAt = clock.instant();
        private final AtomicReference<Instant> endedAt = new AtomicReference<>(startedAt);
        private final Future<BackupCatalog> catalog;

        Listing(BackupLocation location) {
            catalog = executor.submit(() -> {
                try {
                    Repository repository = repositories.open(location);
                    return sampler.addCommits(location, repository, repository.list());
                } finally {
                    endedAt.set(clock.instant());
                }
            });
        }

        Duration duration() {
            return Duration.between(startedAt, endedAt.get());
        }

        boolean hasExpired() {
            return clock.instant()
                    .isAfter(startedAt.plus(duration().multipliedBy(3)).plus(MIN_LIFETIME));
        }
    }
}
