package dev.holdfast.failover.spare;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The recent outcomes of the requests to one node. A sample covers one polling interval with traffic, so that a busy
 * node and a quiet one are both judged on a sustained period and on several requests. Immutable.
 *
 * @param samples at most {@value #SIZE}, oldest first
 * @param succeedingSince since when the node has been {@link #isSucceeding succeeding} without interruption
 */
record RequestHistory(List<Sample> samples, Optional<Instant> succeedingSince) {

    static final RequestHistory EMPTY = new RequestHistory(List.of(), Optional.empty());

    private static final int SIZE = 10;

    /** These last longer than a first ejection, and are unlikely at an error rate well below the threshold. */
    private static final int MIN_FAILED = 8;

    private static final int MIN_SUCCEEDED = 3;
    private static final int SUCCEEDED_PER_FAILED = 4;
    private static final Duration MAX_AGE = Duration.ofMinutes(5);

    /** Whether the node's requests failed in the interval that ended at the given time. */
    record Sample(Instant at, boolean failed) {}

    RequestHistory {
        samples = List.copyOf(samples);
    }

    RequestHistory with(Sample sample) {
        List<Sample> recent = Stream.concat(samples.stream().skip(samples.size() < SIZE ? 0 : 1), Stream.of(sample))
                .filter(each -> each.at().plus(MAX_AGE).isAfter(sample.at()))
                .toList();
        long failed = countFailed(recent);
        boolean succeeding = recent.size() - failed >= Math.max(MIN_SUCCEEDED, SUCCEEDED_PER_FAILED * failed);
        return new RequestHistory(
                recent, succeeding ? succeedingSince.or(() -> Optional.of(sample.at())) : Optional.empty());
    }

    private static long countFailed(List<Sample> samples) {
        return samples.stream().filter(Sample::failed).count();
    }

    /** Returns whether the requests have failed in a sustained way, and still did after {@code time}. */
    boolean isFailing(Instant time) {
        return countFailed(samples) >= MIN_FAILED
                && samples.getLast().failed()
                && samples.getLast().at().isAfter(time);
    }

    /** Returns whether nearly all requests have succeeded, and still did after {@code time}. */
    boolean isSucceeding(Instant time) {
        return hasSucceededFor(Duration.ZERO) && samples.getLast().at().isAfter(time);
    }

    /** Returns whether nearly all requests have succeeded for the period. Time after the last sample does not count. */
    boolean hasSucceededFor(Duration period) {
        return succeedingSince
                .filter(since -> !samples.getLast().failed()
                        && !since.plus(period).isAfter(samples.getLast().at()))
                .isPresent();
    }
}
