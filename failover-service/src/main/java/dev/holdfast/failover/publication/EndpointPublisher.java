package dev.holdfast.failover.publication;

import dev.holdfast.failover.publication.PublicationMetrics.Outcome;
import dev.holdfast.failover.publication.decision.DesiredEndpoints;
import dev.holdfast.failover.publication.decision.PublicationDecision;
import dev.holdfast.failover.publication.decision.PublishedState;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.platform.store.ClusterStateStore;
import io.micrometer.core.instrument.Gauge;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes one cluster to one provider. An older state cannot replace a newer one, because each update is conditional
 * on the state that was read, including its version. Not thread-safe.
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
    private final Gauge gauge;
    private volatile OptionalLong behindSince = OptionalLong.empty();
    private Assignment assignment;
    private @Nullable PublishedState cachedState;
    private long cachedAt;

    /** The dependencies shared by all publishers. */
    record Context(
            ClusterStateStore store, PublicationTimings timings, LongSupplier nanoClock, PublicationMetrics metrics) {}

    /**
     * The desired state.
     *
     * @param withdrawalRevision the first known revision without the publication; empty while it is declared
     * @param endpoints empty while the endpoints are unknown
     */
    private record Assignment(
            EndpointProvider provider, Optional<Revision> withdrawalRevision, Optional<DesiredEndpoints> endpoints) {

        /** Returns the provider's representation of the endpoints, without the version. */
        Optional<SortedMap<String, SortedSet<String>>> content() {
            return endpoints.map(provider::toContent);
        }
    }

    EndpointPublisher(ClusterId cluster, EndpointProvider provider, Context context) {
        this.cluster = cluster;
        this.assignment = new Assignment(provider, Optional.empty(), Optional.empty());
        this.context = context;
        this.journal = new PublicationJournal(context.store(), cluster);
        this.gauge = context.metrics().registerLagGauge(cluster, provider.kind(), this::behindSeconds);
    }

    /** Sets the desired endpoints, which are empty while they are unknown. */
    void declare(EndpointProvider provider, Optional<DesiredEndpoints> endpoints) {
        assignment = new Assignment(provider, Optional.empty(), endpoints);
    }

    /** Requests withdrawal as of the given revision, unless it is already requested. */
    void undeclare(Revision revision) {
        if (assignment.withdrawalRevision().isEmpty()) {
            assignment = new Assignment(assignment.provider(), Optional.of(revision), Optional.empty());
        }
    }

    /**
     * Brings the provider to the desired state and journals the outcome.
     *
     * @param failures the number of consecutive failed attempts before this one
     * @return whether the attempt succeeded
     */
    boolean publish(int failures) {
        EndpointProvider provider = assignment.provider();
        try {
            converge(assignment);
            if (failures > 0) {
                log.info("publishing {} to {} has recovered", cluster, provider.name());
            }
            behindSince = OptionalLong.empty();
            journal.recordSuccess(provider);
            return true;
        } catch (PublicationException e) {
            handleFailure(provider, String.valueOf(e.getMessage()), failures + 1);
        } catch (RuntimeException e) {
            log.error("publishing {} to {} failed unexpectedly", cluster, provider.name(), e);
            handleFailure(provider, e.toString(), failures + 1);
        } finally {
            journal.flush();
        }
        return false;
    }

    /** Returns whether the withdrawal is requested and journaled. Call it only after a successful attempt. */
    boolean isFinished() {
        return assignment.withdrawalRevision().isPresent() && !journal.hasPendingEvents();
    }

    /** Removes the gauge and leaves the published endpoints unchanged. */
    @Override
    public void close() {
        context.metrics().remove(gauge);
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
                case PublicationDecision.InEffect _, PublicationDecision.Retain _ -> {
                    return;
                }
                case PublicationDecision.Replace _ ->
                    replace(provider, published, now.endpoints().orElseThrow());
                case PublicationDecision.Withdraw _ -> withdraw(provider, published);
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
                && now - cachedAt < context.timings().resyncInterval().toNanos()) {
            return cached;
        }
        PublishedState current = provider.read();
        cachedState = current;
        cachedAt = now;
        return current;
    }

    private void handleFailure(EndpointProvider provider, String cause, int failures) {
        markBehind();
        cachedState = null;
        context.metrics().countUpdate(cluster, provider.kind(), Outcome.FAILED);
        if (failures == 1) {
            log.warn("failed to publish {} to {}: {}", cluster, provider.name(), cause);
        }
        if (failures >= FAILURES_BEFORE_EVENT) {
            journal.recordFailure(provider, cause);
        }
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
}
