package dev.holdfast.failover.availability.decision;

import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.id.ClusterId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects the measurements and incidents of one cluster until they are stored. Not thread-safe. */
public abstract sealed class ClusterTimeline permits WriteTimeline, RequestTimeline {

    /** An outage that returns sooner is the same incident. This also keeps IDs unique. */
    private static final Duration MERGE_GAP = Duration.ofSeconds(1);

    /** What was observed since the last call of {@link #drain}. */
    public record Changes(List<Rollup> measurements, List<Incident> incidents) {}

    private final ClusterId cluster;
    private final List<Rollup> measurements = new ArrayList<>();
    private final List<Incident> changed = new ArrayList<>();
    private Optional<Incident> latest = Optional.empty();
    private Optional<Instant> firstAvailableAt = Optional.empty();

    ClusterTimeline(ClusterId cluster) {
        this.cluster = cluster;
    }

    public ClusterId cluster() {
        return cluster;
    }

    /** Returns whether it is known yet if the cluster is available, which {@link #resume} requires. */
    public boolean hasEvidence() {
        return latest.isPresent() || firstAvailableAt.isPresent();
    }

    /** Continues or ends the outage that an earlier observer left ongoing. Call it before the first {@link #drain}. */
    public void resume(Incident stored) {
        Instant firstSeenAt = Stream.concat(
                        firstAvailableAt.stream(), changed.stream().map(Incident::startedAt))
                .min(Comparator.naturalOrder())
                .orElseThrow();
        boolean continues = firstAvailableAt.equals(Optional.of(firstSeenAt))
                ? !changed.isEmpty()
                        && changed.getFirst()
                                .startedAt()
                                .isBefore(stored.until().plus(stablePeriod()))
                : !stored.lapsesBefore(firstSeenAt);
        if (!continues) {
            Incident ended = stored.endBy(firstSeenAt);
            changed.addFirst(ended);
            latest = latest.or(() -> Optional.of(ended));
            return;
        }
        Incident own = changed.getFirst();
        Incident joined = stored.with()
                .until(own.until())
                .ongoing(own.ongoing())
                .uncertainty(stored.endBy(firstSeenAt).uncertainty().plus(own.uncertainty()))
                .failedRequests(stored.failedRequests() + own.failedRequests())
                .build();
        changed.set(0, joined);
        latest = latest.map(last -> last.equals(own) ? joined : last);
    }

    /** Returns how long the cluster must be available between two outages for them to be separate incidents. */
    Duration stablePeriod() {
        return Duration.ZERO;
    }

    /** Ends an outage that a former observer has stored as ongoing after this timeline had resumed. */
    public void endIfOrphaned(Incident stored) {
        if (Stream.concat(ongoing().stream(), changed.stream())
                .noneMatch(own -> own.id().equals(stored.id()))) {
            changed.addFirst(stored.endBy(stored.until()));
        }
    }

    /** Ends the ongoing outage, because the cluster is no longer meant to be available. Returns whether there was one. */
    public boolean suspend() {
        Optional<Incident> ended = ongoing().map(incident -> incident.endBy(incident.until()));
        ended.ifPresent(this::update);
        return ended.isPresent();
    }

    public Changes drain() {
        Changes changes = new Changes(List.copyOf(measurements), List.copyOf(changed));
        measurements.clear();
        changed.clear();
        return changes;
    }

    final Optional<Incident> latest() {
        return latest;
    }

    final Optional<Incident> ongoing() {
        return latest.filter(Incident::ongoing);
    }

    final void markAvailable(Instant at) {
        firstAvailableAt = firstAvailableAt.or(() -> Optional.of(at));
    }

    final Incident startIncident(Instant at, Duration uncertainty, String cause) {
        Incident started = latest.filter(last -> at.isBefore(last.until().plus(MERGE_GAP)))
                .map(last -> last.withOngoing(true))
                .orElseGet(() -> Incident.start(cluster, at, uncertainty, cause));
        update(started);
        return started;
    }

    final void update(Incident incident) {
        if (!changed.isEmpty() && changed.getLast().id().equals(incident.id())) {
            changed.removeLast();
        }
        changed.add(incident);
        latest = Optional.of(incident);
    }

    /** Adds a measurement that lies within one minute. */
    final void add(Rollup measurement) {
        Rollup.Resolution minute = Rollup.Resolution.MINUTE;
        boolean sameMinute = !measurements.isEmpty()
                && minute.startOf(measurements.getLast().start()).equals(minute.startOf(measurement.start()));
        measurements.add(sameMinute ? measurements.removeLast().plus(measurement) : measurement);
    }
}
