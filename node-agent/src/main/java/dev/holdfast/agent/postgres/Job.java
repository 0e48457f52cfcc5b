package dev.holdfast.agent.postgres;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Work that runs on a thread of its own, while the control plane polls for its result. Thread-safe.
 *
 * @param <R> the result, which also describes a failure
 */
public final class Job<R> {

    private static final Logger log = LoggerFactory.getLogger(Job.class);

    /** The work of a job. An interrupt cancels it. */
    public interface Work<R> {
        /**
         * Runs the work to its end.
         *
         * @throws IOException if a file cannot be used
         * @throws SQLException if a statement fails
         * @throws PostgresException if the server or one of its tools fails
         * @throws InterruptedException if the job is canceled
         */
        R run() throws IOException, SQLException, PostgresException, InterruptedException;
    }

    private final Thread thread;
    private volatile Optional<R> result = Optional.empty();
    private volatile Optional<String> cancelReason = Optional.empty();

    /**
     * Creates a job that is not started yet.
     *
     * @param failure turns the description of an error into a result
     * @param onEnd receives every result on the job's thread, and returns the one to report
     */
    public Job(Thread.Builder threads, Work<R> work, Function<String, R> failure, UnaryOperator<R> onEnd) {
        this.thread = threads.unstarted(() -> result = Optional.of(onEnd.apply(run(work, failure))));
    }

    private static <R> R run(Work<R> work, Function<String, R> failure) {
        try {
            return work.run();
        } catch (IOException | SQLException | PostgresException | InterruptedException e) {
            log.debug("The job failed", e);
            return failure.apply(describe(e));
        } catch (RuntimeException e) {
            log.error("Unexpected error in a job", e);
            return failure.apply("Unexpected error: " + e);
        }
    }

    /** Returns the message for an operator. That of a file system error is only a path, so it gets its type. */
    public static String describe(Exception failure) {
        return switch (failure) {
            case PostgresException _, SQLException _ -> String.valueOf(failure.getMessage());
            case InterruptedException _ -> "The job was interrupted";
            default -> failure.toString();
        };
    }

    public void start() {
        thread.start();
    }

    /** Returns the result, or empty while the job is running. */
    public Optional<R> result() {
        return result;
    }

    /**
     * Waits for the result, and returns empty if the job is still running after the timeout.
     *
     * @throws InterruptedException if the caller is interrupted; the job continues
     */
    public Optional<R> await(Duration timeout) throws InterruptedException {
        thread.join(timeout);
        return result;
    }

    /** Interrupts the job only once, so that it can clean up. */
    public synchronized void cancel(String reason) {
        if (cancelReason.isEmpty()) {
            cancelReason = Optional.of(reason);
            thread.interrupt();
        }
    }

    public Optional<String> cancelReason() {
        return cancelReason;
    }
}
