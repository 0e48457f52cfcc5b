package dev.holdfast.failover.publication;

import dev.holdfast.failover.publication.PublicationMetrics.Outcome;
import dev.holdfast.failover.publication.plan.Endpoints;
import dev.holdfast.failover.publication.plan.PublicationStep;
import dev.holdfast.failover.publication.plan.Standing;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.model.topology.ClusterId;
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
 * Keeps one cluster published at one place, on a thread of its own, as long as this replica keeps the cluster. That spreads the
 * work; what keeps an older state from replacing a newer one is that each change insists on what was seen, stamp included.
 */
final class Publisher implements AutoCloseable {

    private static final Logger log = LoggerFactory.getLogger(Publisher.class);

    /** Somebody else may come between a look and the change that follows it; not for ever. */
    private static final int MAX_ATTEMPTS = 4;

    /** A single failure is retried before anybody is told. */
    private static final int FAILURES_UNTIL_TOLD = 2;

    private final ClusterId cluster;
    private final Shared shared;
    private final PublicationJournal journal;
    private final Semaphore news = new Semaphore(0);
    private final Thread thread;
    private volatile Assignment assignment;
    private volatile boolean closed;
    private volatile boolean ended;
    private volatile OptionalLong behindSince = OptionalLong.empty();

    // Of the thread alone.
    private @Nullable Standing seen;
    private long seenAt;
    private int failures;
    private boolean keeps;
    private boolean missed;
    private @Nullable Gauge gauge;

    /**
     * What all publishers share.
     *
     * @param keptHere whether this replica keeps a cluster
     * @param nanoClock for lengths of time
     */
    record Shared(
            ClusterStateStore store,
            Predicate<ClusterId> keptHere,
            PublicationTimings timings,
            LongSupplier nanoClock,
            PublicationMetrics metrics) {}

    /**
     * What is to stand published.
     *
     * @param endedBy the revision of the state that first had nothing stand there any more; empty while something is to
     * @param endpoints empty while nothing can be said about them
     */
    record Assignment(PublicationPlace place, Optional<Revision> endedBy, Optional<Endpoints> endpoints) {

        boolean declared() {
            return endedBy.isEmpty();
        }

        Assignment ended(Revision revision) {
            return declared() ? new Assignment(place, Optional.of(revision), Optional.empty()) : this;
        }

        /** What is to be seen there, whatever state says so. */
        private Optional<SortedMap<String, SortedSet<String>>> content() {
            return endpoints.map(place::content);
        }

        private Optional<Long> epoch() {
            return endpoints.map(wanted -> wanted.stamp().epoch());
        }

        private boolean differsFrom(Assignment other) {
            return declared() != other.declared()
                    || !epoch().equals(other.epoch())
                    || !content().equals(other.content());
        }
    }

    Publisher(ClusterId cluster, Assignment assignment, Shared shared) {
        this.cluster = cluster;
        this.assignment = assignment;
        this.shared = shared;
        this.journal = new PublicationJournal(shared.store(), cluster);
        this.thread = Thread.ofVirtual()
                .name("publisher-" + cluster + "-" + assignment.place().kind())
                .start(this::run);
    }

    /** Tells what is to stand published from now on, at the same place. False when this publisher has ended. */
    synchronized boolean follow(Assignment newer) {
        if (ended) {
            return false;
        }
        boolean isNews = newer.differsFrom(assignment);
        assignment = newer;
        if (isNews) {
            news.release();
        }
        return true;
    }

    /**
     * Tells that by the state of that revision nothing is to stand published here any more. False when this publisher has done
     * that, and ended.
     */
    synchronized boolean leave(Revision revision) {
        return follow(assignment.ended(revision));
    }

    /** Ends it, unless it has been told something else meanwhile. */
    private synchronized void end() {
        if (!assignment.declared()) {
            over();
        }
    }

    /** Before anybody can see that it has ended, its gauge is gone: the one who comes after it has another of that name. */
    private synchronized void over() {
        rest();
        ended = true;
    }

    /** Ends it and leaves what is published as it is. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }

    private void run() {
        try {
            while (!closed && !ended) {
                Duration pause = step();
                journal.flush();
                if (news.tryAcquire(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                    news.drainPermits();
                }
            }
        } catch (InterruptedException e) {
            // Closing is the only one who interrupts.
            closed = true;
        } finally {
            // Only an Error gets here before it is time: the next change of the state finds it ended, and another
            // begins.
            over();
        }
    }

    /** Does what is to be done now, and returns after which time to look again. No exception gets out of it. */
    private Duration step() {
        Assignment now = assignment;
        try {
            return publish(now);
        } catch (PublicationException e) {
            return failed(now.place(), String.valueOf(e.getMessage()));
        } catch (RuntimeException e) {
            log.error(
                    "publishing {} in the {} failed unexpectedly",
                    cluster,
                    now.place().name(),
                    e);
            return failed(now.place(), e.toString());
        }
    }

    private Duration publish(Assignment now) throws PublicationException {
        if (now.declared() && !shared.keptHere().test(cluster)) {
            if (missed) {
                rest();
            }
            // Seen twice, because a cluster that was deleted is dropped shortly before it is told to be withdrawn here.
            missed = true;
            return shared.timings().attention();
        }
        missed = false;
        if (!now.declared() && !keeps) {
            // Whoever has kept it published takes it away.
            end();
            return Duration.ZERO;
        }
        begin(now.place());
        act(now);
        if (failures > 0) {
            log.info("{} can be published in the {} again", cluster, now.place().name());
        }
        failures = 0;
        behindSince = OptionalLong.empty();
        journal.succeeded(now.place());
        if (!now.declared()) {
            end();
        }
        return shared.timings().attention();
    }

    private void act(Assignment now) throws PublicationException {
        PublicationPlace place = now.place();
        now.endpoints().ifPresent(journal::wanted);
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            Standing standing = look(place);
            PublicationStep step = now.endedBy()
                    .map(revision -> PublicationStep.away(revision, standing))
                    .orElseGet(() -> PublicationStep.towards(
                            now.endpoints(), now.content().orElseGet(standing::content), standing));
            switch (step) {
                case PublicationStep.InForce ignored -> {
                    return;
                }
                case PublicationStep.Keep ignored -> {
                    return;
                }
                case PublicationStep.Replace ignored ->
                    replace(place, standing, now.endpoints().orElseThrow());
                case PublicationStep.Withdraw ignored -> withdraw(place, standing);
                case PublicationStep.Outdated outdated ->
                    throw new PublicationException("a newer state (" + outdated.newer()
                            + ") stands there than the store knows; if the store was restored or the cluster declared anew,"
                            + " remove it there");
            }
            // Looked at again, so that what is told to be published is.
            seen = null;
        }
        throw new PublicationException("somebody else keeps changing what stands there");
    }

    private void replace(PublicationPlace place, Standing standing, Endpoints endpoints) throws PublicationException {
        isBehind();
        if (place.replace(standing, endpoints)) {
            shared.metrics().count(cluster, place.kind(), Outcome.PUBLISHED);
            journal.published(place, standing, endpoints);
        }
    }

    private void withdraw(PublicationPlace place, Standing standing) throws PublicationException {
        isBehind();
        if (place.withdraw(standing)) {
            shared.metrics().count(cluster, place.kind(), Outcome.WITHDRAWN);
            journal.withdrawn(place, standing);
        }
    }

    /** What stands there: as seen before, unless that was long ago or has changed since. */
    private Standing look(PublicationPlace place) throws PublicationException {
        long now = shared.nanoClock().getAsLong();
        Standing known = seen;
        if (known != null
                && failures == 0
                && now - seenAt < shared.timings().look().toNanos()) {
            return known;
        }
        Standing looked = place.look();
        seen = looked;
        seenAt = now;
        return looked;
    }

    private Duration failed(PublicationPlace place, String cause) {
        isBehind();
        failures++;
        seen = null;
        shared.metrics().count(cluster, place.kind(), Outcome.FAILED);
        if (failures == 1) {
            log.warn("{} can't be published in the {}: {}", cluster, place.name(), cause);
        }
        if (failures >= FAILURES_UNTIL_TOLD) {
            journal.failed(place, cause);
        }
        return shared.timings().afterFailures(failures);
    }

    private void isBehind() {
        if (behindSince.isEmpty()) {
            behindSince = OptionalLong.of(shared.nanoClock().getAsLong());
        }
    }

    private double behindSeconds() {
        OptionalLong since = behindSince;
        return since.isEmpty()
                ? 0
                : Duration.ofNanos(shared.nanoClock().getAsLong() - since.getAsLong())
                                .toMillis()
                        / 1000.0;
    }

    private void begin(PublicationPlace place) {
        keeps = true;
        if (gauge == null) {
            gauge = shared.metrics().behind(cluster, place.kind(), this::behindSeconds);
        }
    }

    /** The cluster is kept elsewhere: what is known of the place grows old. */
    private void rest() {
        keeps = false;
        seen = null;
        failures = 0;
        behindSince = OptionalLong.empty();
        journal.rest();
        if (gauge != null) {
            shared.metrics().remove(gauge);
            gauge = null;
        }
    }
}
