package dev.holdfast.gateway.balancing.activity;

import dev.holdfast.api.gateway.RequestOutcomesView;
import dev.holdfast.api.gateway.RequestOutcomesView.FailingNodeView;
import dev.holdfast.api.gateway.RequestOutcomesView.OutcomesInSecond;
import dev.holdfast.model.id.ClusterId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.springframework.http.HttpHeaders;

/** Counts the good and bad client requests of each cluster by the second in which they end. Thread-safe. */
public final class RequestOutcomes {

    /** Marks a request that a global gateway forwards and counts. The regional gateway removes it. */
    public static final String RELAYED_HEADER = "Holdfast-Relayed";

    private final InstantSource clock;
    private final Instant startedAt;
    private final Map<ClusterId, Counts> clusters = new ConcurrentHashMap<>();

    private record Counts(Series direct, Series relayed) {}

    public RequestOutcomes(InstantSource clock) {
        this.clock = clock;
        this.startedAt = clock.instant();
    }

    /** Returns whether a request with these headers has come from a global gateway. */
    public static boolean isRelayed(HttpHeaders headers) {
        return headers.containsHeader(RELAYED_HEADER);
    }

    public void recordGood(ClusterId cluster, boolean relayed) {
        series(cluster, relayed).record(clock.millis(), true, 0);
    }

    public void recordBad(ClusterId cluster, long nanos, boolean relayed) {
        series(cluster, relayed).record(clock.millis(), false, TimeUnit.NANOSECONDS.toMillis(nanos));
    }

    private Series series(ClusterId cluster, boolean relayed) {
        Counts counts = clusters.get(cluster);
        if (counts == null) {
            counts = clusters.computeIfAbsent(cluster, _ -> new Counts(new Series(), new Series()));
        }
        return relayed ? counts.relayed() : counts.direct();
    }

    void remove(ClusterId cluster) {
        clusters.remove(cluster);
    }

    /** Returns the counts of the last {@code seconds}, and the failing nodes, for the clusters that match. */
    public RequestOutcomesView view(boolean global, int seconds, Predicate<ClusterId> filter, NodeActivity nodes) {
        Instant now = clock.instant();
        long first = now.getEpochSecond() - seconds;
        Map<ClusterId, List<OutcomesInSecond>> all = new TreeMap<>();
        Map<ClusterId, List<OutcomesInSecond>> direct = new TreeMap<>();
        clusters.forEach((cluster, counts) -> {
            List<OutcomesInSecond> own = counts.direct().since(first);
            List<OutcomesInSecond> relayed = counts.relayed().since(first);
            Map<Long, OutcomesInSecond> sums = new TreeMap<>();
            Stream.concat(own.stream(), relayed.stream())
                    .forEach(each -> sums.merge(each.second(), each, OutcomesInSecond::plus));
            if (!sums.isEmpty() && filter.test(cluster)) {
                all.put(cluster, List.copyOf(sums.values()));
                if (!relayed.isEmpty()) {
                    direct.put(cluster, own);
                }
            }
        });
        List<FailingNodeView> failing = nodes.failingNodes(now, Instant.ofEpochSecond(first)).stream()
                .filter(node -> filter.test(node.cluster()))
                .toList();
        return new RequestOutcomesView(global, startedAt, now, all, Optional.of(direct), Optional.of(failing));
    }

    private static final class Series {

        private final Deque<OutcomesInSecond> completed = new ArrayDeque<>();
        private long second;
        private long good;
        private long bad;
        private long waitedMillis;

        synchronized void record(long now, boolean isGood, long waited) {
            // Another thread may have read the clock later, but taken the lock first.
            if (now / 1000 != second && now / 1000 != second - 1) {
                startSecond(now / 1000);
            }
            if (isGood) {
                good++;
            } else {
                bad++;
                waitedMillis = Math.max(waitedMillis, waited);
            }
        }

        private void startSecond(long next) {
            if (good + bad > 0) {
                completed.add(current());
            }
            if (completed.size() > RequestOutcomesView.RETENTION.toSeconds()) {
                completed.remove();
            }
            second = next;
            good = 0;
            bad = 0;
            waitedMillis = 0;
        }

        private OutcomesInSecond current() {
            return new OutcomesInSecond(second, good, bad, waitedMillis);
        }

        synchronized List<OutcomesInSecond> since(long first) {
            return Stream.concat(completed.stream(), Stream.of(current()))
                    .filter(counts -> counts.second() >= first && counts.good() + counts.bad() > 0)
                    .toList();
        }
    }
}
