package dev.holdfast.failover.publication;

import dev.holdfast.failover.publication.PublicationMetrics.Outcome;
import dev.holdfast.failover.publication.plan.DesiredEndpoints;
import dev.holdfast.failover.publication.plan.PublicationDecision;
import dev.holdfast.failover.publication.plan.PublishedState;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.platform.store.ClusterStateStore;
import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes one cluster to one provider, on its own thread, while this replica owns the cluster. Ownership only
 * distributes the work. An older state cannot replace a newer one because each update is conditional on the state that
 * was read, including its version.
 */
final class EndpointPublisher implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(EndpointPublisher.class);

    /** Bounds the retries when another writer intervenes between a read and the following update. */
    private static final int MAX_ATTEMPTS = 4;

    /** A single failure is retried without recording an event. */
    private static final int FAILURES_BEFORE_EVENT = 2;

    private final ClusterId cluster;
    private final Context context;
    private final PublicationJournal journal;
    private final Semaphore wakeUps = new Semaphore(0);
    private final Thread thread;
    private volatile Assignment assignment;
    private volatile boolean closed;
    private volatile boolean terminated;
    private volatile OptionalLong behindSince = OptionalLong.empty();

    // Accessed only by the publisher thread.
    private @Nullable PublishedState cachedState;
    private long cachedAt;
    private int failures;
    private boolean owner;
    private boolean ownershipMissed;
    private @Nullable Gauge gauge;

    /**
     * The dependencies shared by all publishers.
     *
     * @param ownsCluster whether this replica owns a cluster
     * @param nanoClock a monotonic clock
     */
    record Context(
            ClusterStateStore store,
            Predicate<ClusterId> ownsCluster,
            PublicationTimings timings,
            LongSupplier nanoClock,
            PublicationMetrics metrics) {}

    /**
     * The desired state.
     *
     * @param withdrawalRevision the first revision in which the publication was no longer declared; empty while it is declared
     * @param endpoints empty while the endpoints are unknown
     */
    record Assignment(
            EndpointProvider provider, Optional<Revision> withdrawalRevision, Optional<DesiredEndpoints> endpoints) {

        boolean isDeclared() {
            return withdrawalRevision.isEmpty();
        }

        Assignment withdrawnAt(Revision revision) {
            return isDeclared() ? new Assignment(provider, Optional.of(revision), Optional.empty()) : this;
        }

        /** Returns the provider's representation of the endpoints, without the version. */
        private Optional<SortedMap<String, SortedSet<String>>> content() {
            return endpoints.map(provider::content);
        }

        private Optional<Long> epoch() {
            return endpoints.map(desired -> desired.version().epoch());
        }

        private boolean differsFrom(Assignment other) {
            return isDeclared() != other.isDeclared()
                    || !epoch().equals(other.epoch())
                    || !content().equals(other.content());
        }
    }

    EndpointPublisher(ClusterId cluster, Assignment assignment, Context context) {
        this.cluster = cluster;
        this.assignment = assignment;
        this.context = context;
        this.journal = new PublicationJournal(context.store(), cluster);
        this.thread = Thread.ofVirtual()
                .name("publisher-" + cluster + "-" + assignment.provider().kind())
                .start(this::run);
    }

    /** Sets the desired state for the same provider. Returns false if this publisher has terminated. */
    synchronized boolean update(Assignment newer) {
        if (terminated) {
            return false;
        }
        boolean changed = newer.differsFrom(assignment);
        assignment = newer;
        if (changed) {
            wakeUps.release();
        }
        return true;
    }

    /**
     * Requests withdrawal as of the given revision. Returns false if this publisher has completed it and terminated.
     */
    synchronized boolean requestWithdrawal(Revision revision) {
        return update(assignment.withdrawnAt(revision));
    }

    /** Terminates, unless the publication has been declared again. */
    private synchronized void terminateIfWithdrawn() {
        if (!assignment.isDeclared()) {
            terminate();
        }
    }

    /**
     * Removes the gauge before the termination becomes visible, because a new publisher registers one with the same
     * name.
     */
    private synchronized void terminate() {
        releaseOwnership();
        terminated = true;
    }

    /** Stops the publisher and leaves the published endpoints unchanged. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }

    private void run() {
        try {
            while (!closed && !terminated) {
                Duration delay = reconcile();
                journal.flush();
                if (wakeUps.tryAcquire(delay.toMillis(), TimeUnit.MILLISECONDS)) {
                    wakeUps.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            // Only close() interrupts this thread.
            closed = true;
        } finally {
            // Only an Error ends the loop early. The next state change then starts a new publisher.
            terminate();
        }
    }

    /** Reconciles once and returns the delay until the next reconciliation. Catches all exceptions. */
    private Duration reconcile() {
        Assignment now = assignment;
        try {
            return publish(now);
        } catch (PublicationException e) {
            return handleFailure(now.provider(), String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            log.error(
                    "publishing {} to {} failed unexpectedly",
                    cluster,
                    now.provider().name(),
                    e);
            return handleFailure(now.provider(), e.toString());
        }
    }

    private Duration publish(Assignment now) throws PublicationException {
        if (now.isDeclared() && !context.ownsCluster().test(cluster)) {
            if (ownershipMissed) {
                releaseOwnership();
            }
            // Release on the second miss, because a deleted cluster loses its owner shortly before withdrawal is
            // requested.
            ownershipMissed = true;
            return context.timings().ownershipCheckInterval();
        }
        ownershipMissed = false;
        if (!now.isDeclared() && !owner) {
            // The replica that owned the publication withdraws it.
            terminateIfWithdrawn();
            return Duration.ZERO;
        }
        takeOwnership(now.provider());
        converge(now);
        if (failures > 0) {
            log.info(
                    "publishing {} to {} has recovered", cluster, now.provider().name());
        }
        failures = 0;
        behindSince = OptionalLong.empty();
        journal.recordSuccess(now.provider());
        if (!now.isDeclared()) {
            terminateIfWithdrawn();
        }
        return context.timings().ownershipCheckInterval();
    }

    private void converge(Assignment now) throws PublicationException {
        EndpointProvider provider = now.provider();
        now.endpoints().ifPresent(journal::updateDesired);
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            PublishedState published = readCached(provider);
            PublicationDecision decision = now.withdrawalRevision()
                    .map(revision -> PublicationDecision.forWithdrawal(revision, published))
                    .orElseGet(() -> PublicationDecision.forDesired(
                            now.endpoints(), now.content().orElseGet(published::content), published));
            switch (decision) {
                case PublicationDecision.InEffect ignored -> {
                    return;
                }
                case PublicationDecision.Retain ignored -> {
                    return;
                }
                case PublicationDecision.Replace ignored ->
                    replace(provider, published, now.endpoints().orElseThrow());
                case PublicationDecision.Withdraw ignored -> withdraw(provider, published);
                case PublicationDecision.Outdated outdated ->
                    throw new PublicationException("the published state (" + outdated.newer()
                            + ") is newer than the store's; if the store was restored or the cluster was"
                            + " redeclared, remove the published records");
            }
            // Read again to verify the update.
            cachedState = null;
        }
        throw new PublicationException("the published state is repeatedly modified by another writer");
    }

    private void replace(EndpointProvider provider, PublishedState published, DesiredEndpoints endpoints)
            throws PublicationException {
        markBehind();
        if (provider.replace(published, endpoints)) {
            context.metrics().countUpdate(cluster, provider.kind(), Outcome.PUBLISHED);
            journal.recordPublished(provider, published, endpoints);
        }
    }

    private void withdraw(EndpointProvider provider, PublishedState published) throws PublicationException {
        markBehind();
        if (provider.withdraw(published)) {
            context.metrics().countUpdate(cluster, provider.kind(), Outcome.WITHDRAWN);
            journal.recordWithdrawn(provider, published);
        }
    }

    /** Returns the cached published state, or reads it if the cache has expired or was invalidated. */
    private PublishedState readCached(EndpointProvider provider) throws PublicationException {
        long now = context.nanoClock().getAsLong();
        PublishedState cached = cachedState;
        if (cached != null
                && failures == 0
                && now - cachedAt < context.timings().resyncInterval().toNanos()) {
            return cached;
        }
        PublishedState current = provider.read();
        cachedState = current;
        cachedAt = now;
        return current;
    }

    private Duration handleFailure(EndpointProvider provider, String cause) {
        markBehind();
        failures++;
        cachedState = null;
        context.metrics().countUpdate(cluster, provider.kind(), Outcome.FAILED);
        if (failures == 1) {
            log.warn("failed to publish {} to {}: {}", cluster, provider.name(), cause);
        }
        if (failures >= FAILURES_BEFORE_EVENT) {
            journal.recordFailure(provider, cause);
        }
        return context.timings().backoff(failures);
    }

    private void markBehind() {
        if (behindSince.isEmpty()) {
            behindSince = OptionalLong.of(context.nanoClock().getAsLong());
        }
    }

    private double behindSeconds() {
        OptionalLong since = behindSince;
        return since.isEmpty()
                ? 0
                : Duration.ofNanos(context.nanoClock().getAsLong() - since.getAsLong())
                                .toMillis()
                        / 1000.0;
    }

    private void takeOwnership(EndpointProvider provider) {
        owner = true;
        if (gauge == null) {
            gauge = context.metrics().registerLagGauge(cluster, provider.kind(), this::behindSeconds);
        }
    }

    /** Discards the cached state, which becomes stale once another replica owns the cluster. */
    private void releaseOwnership() {
        owner = false;
        cachedState = null;
        failures = 0;
        behindSince = OptionalLong.empty();
        journal.reset();
        if (gauge != null) {
            context.metrics().remove(gauge);
            gauge = null;
        }
    }
}
