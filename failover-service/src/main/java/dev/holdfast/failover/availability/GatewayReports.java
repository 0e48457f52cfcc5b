package dev.holdfast.failover.availability;

import dev.holdfast.api.gateway.RequestOutcomesView;
import dev.holdfast.api.gateway.RequestOutcomesView.FailingNodeView;
import dev.holdfast.api.gateway.RequestOutcomesView.OutcomesInSecond;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.platform.client.TrafficClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the request outcomes of all gateways on the store's clock, so that each request is counted once, also if its
 * gateway misses a poll. Seconds are counted from 1970. Not thread-safe.
 */
final class GatewayReports {

    private static final int MAX_CLOCK_SKEW_SECONDS = 2;

    /** An overloaded gateway has the errors that matter most. A lost one must not hold up the others for longer. */
    private static final int MAX_WAIT_SECONDS = 25;

    /**
     * What is known about a gateway that has responded.
     *
     * @param skew how many seconds its clock is ahead of the store's
     * @param readUntil the first second that has not been read from it
     */
    private record Gateway(boolean global, long skew, long readUntil) {}

    private record Response(RequestOutcomesView view, Instant sentAt, Instant receivedAt) {}

    /** @param unreadFrom the first second that was not read before */
    private record Report(RequestOutcomesView view, long skew, long unreadFrom) {}

    /** The responses to one poll. */
    static final class Round {

        private final List<Report> reports;
        private final long end;
        private final boolean allResponded;
        private final boolean hasGlobal;

        private Round(List<Report> reports, long end, boolean allResponded, boolean hasGlobal) {
            this.reports = reports;
            this.end = end;
            this.allResponded = allResponded;
            this.hasGlobal = hasGlobal;
        }

        /** Returns the first second that this round does not cover. */
        long end() {
            return end;
        }

        boolean hasAllResponses() {
            return allResponded;
        }

        /** Returns the first second for which no counts are missing. A restarted gateway has lost the earlier ones. */
        long completeFrom() {
            if (!allResponded) {
                return Long.MAX_VALUE;
            }
            return reports.stream()
                    .mapToLong(report -> report.view().startedAt().getEpochSecond() + 1 - report.skew())
                    .max()
                    .orElse(Long.MAX_VALUE);
        }

        /** Returns the sums of all gateways by second. */
        Map<Long, OutcomesInSecond> secondsOf(ClusterId cluster) {
            return reports.stream()
                    .flatMap(report -> secondsOf(report, cluster))
                    .collect(Collectors.toMap(OutcomesInSecond::second, counts -> counts, OutcomesInSecond::plus));
        }

        /** Returns the sum of the counts before {@code start} that were missing when their seconds were collected. */
        Optional<OutcomesInSecond> lateCountsOf(ClusterId cluster, long start) {
            return reports.stream()
                    .flatMap(report -> secondsOf(report, cluster)
                            .filter(counts -> counts.second() >= report.unreadFrom() && counts.second() < start))
                    .reduce(OutcomesInSecond::plus);
        }

        private Stream<OutcomesInSecond> secondsOf(Report report, ClusterId cluster) {
            List<OutcomesInSecond> counts = report.view().clusters().getOrDefault(cluster, List.of());
            if (hasGlobal && !report.view().global()) {
                // An older gateway neither marks nor tells which requests the global one has counted.
                counts = report.view().direct().isPresent() && !hasOlderGlobal()
                        ? report.view().direct().get().getOrDefault(cluster, counts)
                        : isServedGlobally(cluster) ? List.of() : counts;
            }
            return counts.stream()
                    .map(each -> new OutcomesInSecond(
                            each.second() - report.skew(), each.good(), each.bad(), each.waitedMillis()));
        }

        private boolean hasOlderGlobal() {
            return reports.stream()
                    .anyMatch(report ->
                            report.view().global() && report.view().direct().isEmpty());
        }

        private boolean isServedGlobally(ClusterId cluster) {
            return reports.stream()
                    .anyMatch(report ->
                            report.view().global() && report.view().clusters().containsKey(cluster));
        }

        List<FailingNodeView> failingNodesOf(ClusterId cluster) {
            return reports.stream()
                    .flatMap(report -> report.view().failingNodes().orElse(List.of()).stream())
                    .filter(node -> node.cluster().equals(cluster))
                    .toList();
        }
    }

    private final TrafficClient client;
    private final Map<String, Gateway> known = new HashMap<>();

    GatewayReports(TrafficClient client) {
        this.client = client;
    }

    /** Forgets what has been read, because another replica continues. */
    void reset() {
        known.clear();
    }

    /** Reads the seconds from {@code start} to {@code end}, exclusive, or none while it waits for a gateway. */
    Round poll(long start, long end, Supplier<Instant> clock) {
        Set<String> listed = client.gateways();
        known.keySet().retainAll(listed);
        long first = known.values().stream().mapToLong(Gateway::readUntil).reduce(start, Math::min);
        int seconds = (int) Math.min(
                clock.get().getEpochSecond() - first + MAX_CLOCK_SKEW_SECONDS + 1,
                RequestOutcomesView.RETENTION.toSeconds());
        TrafficClient.Responses<Response> responses = client.query(gateway -> {
            Instant sentAt = clock.get();
            return new Response(gateway.outcomes(seconds), sentAt, clock.get());
        });
        boolean waits = responses.failures().keySet().stream()
                .map(known::get)
                .anyMatch(gateway -> gateway != null && end - gateway.readUntil() < MAX_WAIT_SECONDS);
        long until = waits ? start : end;
        List<Report> reports = new ArrayList<>();
        responses.received().forEach((address, response) -> {
            Gateway before = known.getOrDefault(address, new Gateway(false, 0, start));
            long skew = skewOf(response, before.skew());
            known.put(
                    address,
                    new Gateway(response.view().global(), skew, waits ? Math.min(before.readUntil(), start) : end));
            reports.add(new Report(response.view(), skew, before.readUntil()));
        });
        return new Round(
                reports,
                until,
                responses.failures().isEmpty(),
                known.values().stream().anyMatch(Gateway::global));
    }

    /** Changing the correction repeats or skips seconds, so it changes only when it is clearly wrong. */
    private static long skewOf(Response response, long assumed) {
        long least =
                Duration.between(response.receivedAt(), response.view().now()).toSeconds();
        long most = Duration.between(response.sentAt(), response.view().now()).toSeconds();
        return assumed >= least - MAX_CLOCK_SKEW_SECONDS && assumed <= most + MAX_CLOCK_SKEW_SECONDS ? assumed : least;
    }
}
