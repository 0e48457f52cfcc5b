package dev.holdfast.benchmarks.chaos;

import dev.holdfast.endtoend.site.History;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import tools.jackson.databind.JsonNode;

/**
 * Compares the database's incidents with the outages that its clients measured.
 *
 * @param reportedRatio the total of the incidents of a second or more, divided by that of the clients' outages
 * @param unmatched the number of outages over 2 s that overlap no incident, or several
 */
record DowntimeComparison(double reportedRatio, long unmatched) {

    private static final Duration LONG_OUTAGE = Duration.ofSeconds(2);

    /** @param incidents the items of {@code GET /api/v1/incidents}; the store must run on this machine's clock */
    static DowntimeComparison of(History clients, JsonNode incidents, long from, long to) {
        Instant now = Instant.now();
        long nanos = System.nanoTime();
        ToLongFunction<JsonNode> toNanos = time -> nanos
                - Duration.between(Instant.parse(time.asString(now.toString())), now)
                        .toNanos();
        List<History.Gap> reported = incidents
                .valueStream()
                .map(incident -> new History.Gap(
                        toNanos.applyAsLong(incident.path("startedAt")), toNanos.applyAsLong(incident.path("endedAt"))))
                .filter(gap -> gap.to() > from)
                .toList();
        List<History.Gap> measured = clients.outages(from, to);
        long unmatched = 0;
        for (History.Gap outage : measured) {
            List<String> overlapping = reported.stream()
                    .filter(outage::overlaps)
                    .map(gap -> "%d ms starting at %+d ms"
                            .formatted(
                                    TimeUnit.NANOSECONDS.toMillis(gap.nanos()),
                                    TimeUnit.NANOSECONDS.toMillis(gap.from() - outage.from())))
                    .toList();
            System.out.println(
                    "outage of " + TimeUnit.NANOSECONDS.toMillis(outage.nanos()) + " ms, incidents of " + overlapping);
            unmatched += outage.nanos() > LONG_OUTAGE.toNanos() && overlapping.size() != 1 ? 1 : 0;
        }
        long total = reported.stream()
                .filter(gap -> gap.nanos() >= History.MIN_OUTAGE.toNanos()
                        || measured.stream().anyMatch(gap::overlaps))
                .mapToLong(History.Gap::nanos)
                .sum();
        long expected = measured.stream().mapToLong(History.Gap::nanos).sum();
        return new DowntimeComparison(total == expected ? 1 : (double) total / Math.max(1, expected), unmatched);
    }
}
