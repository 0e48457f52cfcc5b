package dev.holdfast.failover.drill.decision;

import dev.holdfast.api.gateway.GatewayTrafficView;
import dev.holdfast.model.id.ClusterId;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The responses that the gateways have counted during the last {@link #LENGTH}. Immutable.
 *
 * @param counters the last cumulative counters of each gateway, by its address
 * @param completeAt when every gateway last responded
 */
public record ErrorWindow(
        Map<String, Map<ClusterId, Counts>> counters, List<Increase> increases, Optional<Instant> completeAt) {

    public static final ErrorWindow EMPTY = new ErrorWindow(Map.of(), List.of(), Optional.empty());

    static final Duration LENGTH = Duration.ofSeconds(30);

    /** With fewer responses, a single error would abort a drill. */
    static final int MIN_RESPONSES = 20;

    /** A number of responses, and how many of them were errors. */
    public record Counts(long responses, long errors) {

        private static final Counts ZERO = new Counts(0, 0);

        Counts plus(Counts other) {
            return new Counts(responses + other.responses, errors + other.errors);
        }

        /** Lower counters mean that the gateway has restarted and counts from zero. */
        Counts since(Counts before) {
            return responses < before.responses || errors < before.errors
                    ? this
                    : new Counts(responses - before.responses, errors - before.errors);
        }
    }

    /** The responses of all gateways since the preceding sample. */
    public record Increase(Instant at, Map<ClusterId, Counts> byCluster) {}

    /**
     * Returns the window with another sample. The first report of a gateway is only its baseline.
     *
     * @param reports by gateway address
     * @param complete whether there are gateways and all of them have responded
     */
    public ErrorWindow with(Instant at, Map<String, GatewayTrafficView> reports, boolean complete) {
        Map<String, Map<ClusterId, Counts>> latest = new HashMap<>(counters);
        Map<ClusterId, Counts> added = new HashMap<>();
        reports.forEach((address, report) -> {
            Map<ClusterId, Counts> current = countsOf(report);
            Map<ClusterId, Counts> before = latest.put(address, current);
            if (before != null) {
                current.forEach((cluster, counts) ->
                        added.merge(cluster, counts.since(before.getOrDefault(cluster, Counts.ZERO)), Counts::plus));
            }
        });
        List<Increase> recent = Stream.concat(increases.stream(), Stream.of(new Increase(at, added)))
                .filter(increase -> increase.at().plus(LENGTH).isAfter(at))
                .toList();
        return new ErrorWindow(latest, recent, complete ? Optional.of(at) : completeAt);
    }

    /** A request that reached no node, as when the remaining ones are overloaded, is an error too. */
    private static Map<ClusterId, Counts> countsOf(GatewayTrafficView report) {
        Map<ClusterId, Counts> counts = new HashMap<>();
        report.unforwarded().forEach((cluster, rejected) -> counts.put(cluster, new Counts(rejected, rejected)));
        for (GatewayTrafficView.Forwarded forwarded : report.forwarded()) {
            counts.merge(forwarded.cluster(), new Counts(forwarded.responses(), forwarded.errors()), Counts::plus);
        }
        return counts;
    }

    private Map<ClusterId, Counts> totals() {
        Map<ClusterId, Counts> totals = new TreeMap<>();
        increases.forEach(increase ->
                increase.byCluster().forEach((cluster, counts) -> totals.merge(cluster, counts, Counts::plus)));
        return totals;
    }

    /** Describes a watched cluster whose error rate exceeds the limit, if there is one. */
    Optional<String> violation(int maxErrorPercent, Predicate<ClusterId> watched) {
        return totals().entrySet().stream()
                .filter(entry -> entry.getValue().responses() >= MIN_RESPONSES
                        && entry.getValue().errors() * 100 > entry.getValue().responses() * maxErrorPercent)
                .filter(entry -> watched.test(entry.getKey()))
                .findFirst()
                .map(entry -> "%d of the last %d responses of cluster %s were errors, which exceeds the limit of %d%%."
                        .formatted(
                                entry.getValue().errors(),
                                entry.getValue().responses(),
                                entry.getKey(),
                                maxErrorPercent));
    }

    String describe() {
        Counts all = totals().values().stream().reduce(Counts.ZERO, Counts::plus);
        return "The last window had %d responses and %d errors.".formatted(all.responses(), all.errors());
    }
}
