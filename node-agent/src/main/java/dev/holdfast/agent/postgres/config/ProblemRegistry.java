package dev.holdfast.agent.postgres.config;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.model.postgres.NodeProblem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds the node's current problems for the agent's reports, which take them to readiness and alerts. Code that detects
 * a problem records it here instead of logging it; the registry logs each new problem once.
 *
 * <p>Problems are grouped by their <em>source</em>, the name of the check or task that found them. Thread-safe.
 */
public final class ProblemRegistry {

    private static final Logger log = LoggerFactory.getLogger(ProblemRegistry.class);

    /** Exceeds the interval at which any task is retried. */
    static final Duration FAILURE_RETENTION = Duration.ofSeconds(30);

    private final LongSupplier nanoClock;
    private final Map<String, Entry> entries = new TreeMap<>();

    private record Entry(List<NodeProblem> problems, OptionalLong expiresAt) {}

    /** A task that can fail. */
    @FunctionalInterface
    public interface Task {
        /**
         * Performs the task once.
         *
         * @throws PostgresException if the task fails; its message becomes part of the reported problem
         */
        void run() throws PostgresException;
    }

    public ProblemRegistry(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Replaces the problems of a source. They are reported until the source is updated or cleared. */
    public void update(String source, List<NodeProblem> problems) {
        put(source, new Entry(List.copyOf(problems), OptionalLong.empty()));
    }

    /** Removes the problems of a source. */
    public synchronized void clear(String source) {
        entries.remove(source);
    }

    /**
     * Reports that a task has failed, until it is cleared or has not failed for 30 seconds.
     *
     * @param task a phrase that follows "cannot", such as "rotate the server log"
     */
    public void recordFailure(String task, String error) {
        NodeProblem problem = new NodeProblem(NodeProblem.Type.TASK_FAILING, "cannot " + task + ": " + error);
        report(task, problem, FAILURE_RETENTION);
    }

    /** Replaces the problems of a source with one that expires unless it is reported again. */
    public void report(String source, NodeProblem problem, Duration retention) {
        put(source, new Entry(List.of(problem), OptionalLong.of(nanoClock.getAsLong() + retention.toNanos())));
    }

    /** Runs a task, and records its failure as {@link #recordFailure} does, or clears an earlier one. */
    public void run(String task, Task body) {
        try {
            body.run();
            clear(task);
        } catch (PostgresException e) {
            recordFailure(task, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the current problems, ordered by source. */
    public synchronized List<NodeProblem> current() {
        long now = nanoClock.getAsLong();
        entries.values().removeIf(entry -> entry.expiresAt().stream().anyMatch(end -> now - end >= 0));
        return entries.values().stream()
                .flatMap(entry -> entry.problems().stream())
                .distinct()
                .toList();
    }

    private void put(String source, Entry entry) {
        Entry previous;
        synchronized (this) {
            previous = entries.put(source, entry);
        }
        // Outside the lock, because a stalled disk blocks logging, and reports must still be built.
        entry.problems().stream()
                .filter(problem -> previous == null || !previous.problems().contains(problem))
                .forEach(problem -> log.warn("This node {}", problem.description()));
    }
}
