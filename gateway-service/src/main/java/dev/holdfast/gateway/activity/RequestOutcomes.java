package dev.holdfast.gateway.activity;

import dev.holdfast.api.gateway.RequestOutcomesApi;
import dev.holdfast.api.gateway.RequestOutcomesView;
import dev.holdfast.api.gateway.RequestOutcomesView.OutcomesInSecond;
import dev.holdfast.model.id.ClusterId;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Counts the good and bad client requests of each cluster by the second in which they end. Thread-safe. */
public final class RequestOutcomes {

    /** A client that gives up sooner has not been waiting for a cluster that hangs. */
    private static final long MIN_ABANDONED_MILLIS = 1000;

    private final InstantSource clock;
    private final Instant startedAt;
    private final Map<ClusterId, Series> clusters = new ConcurrentHashMap<>();

    public RequestOutcomes(InstantSource clock) {
        this.clock = clock;
        this.startedAt = clock.instant();
    }

    public void recordGood(ClusterId cluster) {
        series(cluster).record(clock.millis(), true, 0);
    }

    public void recordBad(ClusterId cluster, long nanos) {
        series(cluster).record(clock.millis(), false, TimeUnit.NANOSECONDS.toMillis(nanos));
    }

    /**
     * Records a request whose client left before the response. It is bad if the client waited and no other request
     * succeeded meanwhile. Otherwise it does not count, so that abandoned long polls are no errors.
     */
    public void recordAbandoned(ClusterId cluster, long nanos) {
        long millis = TimeUnit.NANOSECONDS.toMillis(nanos);
        if (millis >= MIN_ABANDONED_MILLIS
                && series(cluster).lastGoodAt < clock.millis() - millis + MIN_ABANDONED_MILLIS / 10) {
            recordBad(cluster, nanos);
        }
    }

    private Series series(ClusterId cluster) {
        Series known = clusters.get(cluster);
        return known != null ? known : clusters.computeIfAbsent(cluster, _ -> new Series());
    }

    void remove(ClusterId cluster) {
        clusters.remove(cluster);
    }

    /** Returns the counts of the last {@code seconds} for the clusters that match. */
    public RequestOutcomesView view(boolean global, int seconds, Predicate<ClusterId> filter) {
        Instant now = clock.instant();
        Map<ClusterId, List<OutcomesInSecond>> recent = new TreeMap<>();
        clusters.forEach((cluster, series) -> {
            List<OutcomesInSecond> counts = series.since(now.getEpochSecond() - seconds);
            if (!counts.isEmpty() && filter.test(cluster)) {
                recent.put(cluster, counts);
            }
        });
        return new RequestOutcomesView(global, startedAt, now, recent);
    }

    private static final class Series {

        private final Deque<OutcomesInSecond> completed = new ArrayDeque<>();
        private volatile long lastGoodAt;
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
                lastGoodAt = now;
            } else {
                bad++;
                waitedMillis = Math.max(waitedMillis, waited);
            }
        }

        private void startSecond(long next) {
            if (good + bad > 0) {
                completed.add(current());
            }
            if (completed.size() > RequestOutcomesApi.RETENTION.toSeconds()) {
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
                    .filter(counts -> counts.second() >= first)
                    .toList();
        }
    }
}
