package dev.holdfast.endtoend;

import dev.holdfast.endtoend.OpenLoopLoad.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The client-side results of a load run. */
public record LoadReport(List<Outcome> outcomes) {

    LoadReport(Collection<Outcome> outcomes) {
        this(List.copyOf(outcomes));
    }

    public List<Outcome> errors() {
        return outcomes.stream().filter(Outcome::isError).toList();
    }

    public double errorRate() {
        return (double) errors().size() / outcomes.size();
    }

    /**
     * Counts the requests that were in flight between the first and the last error. Requests can reach the gateway in
     * another order than they were scheduled, so the scheduled times alone do not delimit that period.
     */
    long requestsInFlightDuringErrors() {
        Instant from =
                Collections.min(errors().stream().map(Outcome::scheduledAt).toList());
        Instant to = Collections.max(errors().stream().map(Outcome::completedAt).toList());
        return outcomes.stream()
                .filter(outcome -> !outcome.completedAt().isBefore(from)
                        && !outcome.scheduledAt().isAfter(to))
                .count();
    }

    /** Counts the requests scheduled in the time range that the node served. */
    long countServedBy(String node, Instant from, Instant to) {
        return outcomes.stream()
                .filter(outcome -> outcome.servedBy().equals(node))
                .filter(outcome -> !outcome.scheduledAt().isBefore(from)
                        && outcome.scheduledAt().isBefore(to))
                .count();
    }

    Map<String, Long> responsesByNode() {
        return outcomes.stream().collect(Collectors.groupingBy(Outcome::servedBy, TreeMap::new, Collectors.counting()));
    }

    /** Returns a latency percentile. A failed request counts as the client timeout, however quickly it failed. */
    public Duration percentile(double percent) {
        List<Duration> sorted =
                outcomes.stream().map(Outcome::effectiveLatency).sorted().toList();
        return sorted.get((int) Math.min(sorted.size() - 1, Math.ceil(sorted.size() * percent / 100)));
    }

    @Override
    public String toString() {
        String summary = "%d requests, %d errors (%.3f %%), p50 %d ms, p99 %d ms, p99.9 %d ms, max %d ms, responses %s"
                .formatted(
                        outcomes.size(),
                        errors().size(),
                        100 * errorRate(),
                        percentile(50).toMillis(),
                        percentile(99).toMillis(),
                        percentile(99.9).toMillis(),
                        percentile(100).toMillis(),
                        responsesByNode());
        return errors().isEmpty()
                ? summary
                : summary + "; first errors: " + errors().stream().limit(5).toList();
    }
}
