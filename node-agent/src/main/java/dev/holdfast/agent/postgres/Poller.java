package dev.holdfast.agent.postgres;

import io.github.resilience4j.core.IntervalFunction;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Polls until a deadline on a monotonic clock. */
public final class Poller {

    /** Grows, so that quick results are detected with little delay and slow ones are not polled too often. */
    private static final IntervalFunction INTERVAL =
            IntervalFunction.ofExponentialBackoff(Duration.ofMillis(5), 1.25, Duration.ofMillis(100));

    private final LongSupplier nanoClock;
    private final Sleeper sleeper;

    public Poller(LongSupplier nanoClock, Sleeper sleeper) {
        this.nanoClock = nanoClock;
        this.sleeper = sleeper;
    }

    /** Blocks the calling thread. */
    @FunctionalInterface
    public interface Sleeper {
        /**
         * Returns when the duration has passed.
         *
         * @throws InterruptedException if the thread is interrupted before then
         */
        void sleep(Duration duration) throws InterruptedException;
    }

    /** A condition to wait for. */
    @FunctionalInterface
    public interface Condition {
        /**
         * Evaluates the condition once.
         *
         * @throws PostgresException to end the wait with a failure, instead of being evaluated again
         * @throws InterruptedException if the evaluation blocks and is interrupted
         */
        boolean isMet() throws PostgresException, InterruptedException;
    }

    /** A lookup that eventually returns a value. */
    @FunctionalInterface
    public interface Search<T, E extends Exception> {
        /**
         * Looks for the value once, and returns empty if it is not available yet.
         *
         * @throws E to end the wait with a failure, instead of being called again
         * @throws InterruptedException if the lookup blocks and is interrupted
         */
        Optional<T> find() throws E, InterruptedException;
    }

    /** Returns the time on the monotonic clock, in nanoseconds. */
    public long now() {
        return nanoClock.getAsLong();
    }

    /**
     * Blocks the calling thread for the duration.
     *
     * @throws InterruptedException if the thread is interrupted before the duration has passed
     */
    public void sleep(Duration duration) throws InterruptedException {
        sleeper.sleep(duration);
    }

    /**
     * Returns whether the condition was met before the timeout.
     *
     * @throws PostgresException as soon as the condition throws it
     * @throws InterruptedException if the thread is interrupted on entry or during the wait
     */
    public boolean pollUntil(Duration timeout, Condition condition) throws PostgresException, InterruptedException {
        return find(timeout, () -> condition.isMet() ? Optional.of(true) : Optional.empty())
                .isPresent();
    }

    /**
     * Returns the first result of the search, or empty after the timeout.
     *
     * @throws E as soon as the search throws it
     * @throws InterruptedException if the thread is interrupted on entry or during the wait
     */
    public <T, E extends Exception> Optional<T> find(Duration timeout, Search<T, E> search)
            throws E, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException("canceled");
        }
        long deadline = nanoClock.getAsLong() + timeout.toNanos();
        for (int attempt = 1; ; attempt++) {
            Optional<T> found = search.find();
            if (found.isPresent() || nanoClock.getAsLong() - deadline >= 0) {
                return found;
            }
            sleeper.sleep(Duration.ofMillis(INTERVAL.apply(attempt)));
        }
    }
}
