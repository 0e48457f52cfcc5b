package dev.holdfast.model.traffic;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;

/**
 * The distribution of response times. Bucket 0 ends at 1 ms, and each further bucket ends 19% later than the one before,
 * so four buckets double the time. The last bucket has no upper bound.
 *
 * @param counts number of responses in each bucket. Bucket {@code i} ends at 2^(i/4) ms. Empty buckets at the end are
 *     omitted.
 */
public record LatencyHistogram(List<Long> counts) {

    /** The number of buckets. The last one starts at 110 s. */
    public static final int BUCKETS = 69;

    public static final LatencyHistogram EMPTY = new LatencyHistogram(List.of());

    private static final double FIRST_BOUND_NANOS = 1e6;
    private static final double LOG_GROWTH = Math.log(2) / 4;

    public LatencyHistogram {
        int size = counts.size();
        while (size > 0 && counts.get(size - 1) == 0) {
            size--;
        }
        counts = List.copyOf(counts.subList(0, size));
    }

    /** Returns the histogram that has {@code countInBucket.applyAsLong(i)} responses in bucket {@code i}. */
    public static LatencyHistogram of(IntToLongFunction countInBucket) {
        return of(BUCKETS, countInBucket);
    }

    private static LatencyHistogram of(int buckets, IntToLongFunction countInBucket) {
        return new LatencyHistogram(
                IntStream.range(0, buckets).mapToLong(countInBucket).boxed().toList());
    }

    /** Returns the index of the bucket for a response time in nanoseconds. */
    public static int bucketOf(long nanos) {
        double steps = Math.log(Math.max(1, nanos / FIRST_BOUND_NANOS)) / LOG_GROWTH;
        return (int) Math.min(BUCKETS - 1, Math.ceil(steps));
    }

    /** Returns the number of responses. */
    public long total() {
        return countFrom(0);
    }

    /** Returns the number of responses that certainly took longer than {@code limit}. */
    public long countSlowerThan(Duration limit) {
        return countFrom(bucketOf(limit.toNanos()) + 1);
    }

    /**
     * Returns a response time that the given fraction of the responses did not exceed. It overestimates the quantile by
     * up to 19%.
     *
     * @param fraction greater than 0 and at most 1
     * @return empty if there are no responses
     */
    public Optional<Duration> quantile(double fraction) {
        long remaining = (long) Math.ceil(total() * fraction);
        for (int bucket = 0; bucket < counts.size(); bucket++) {
            remaining -= counts.get(bucket);
            if (remaining <= 0) {
                return Optional.of(Duration.ofNanos((long) (FIRST_BOUND_NANOS * Math.exp(bucket * LOG_GROWTH))));
            }
        }
        return Optional.empty();
    }

    public LatencyHistogram plus(LatencyHistogram other) {
        return of(Math.max(counts.size(), other.counts.size()), bucket -> countIn(bucket) + other.countIn(bucket));
    }

    /** Returns the responses since {@code earlier}. No bucket becomes negative. */
    public LatencyHistogram minus(LatencyHistogram earlier) {
        return of(counts.size(), bucket -> Math.max(0, countIn(bucket) - earlier.countIn(bucket)));
    }

    private long countIn(int bucket) {
        return bucket < counts.size() ? counts.get(bucket) : 0;
    }

    private long countFrom(int bucket) {
        return counts.stream().skip(bucket).mapToLong(Long::longValue).sum();
    }
}
