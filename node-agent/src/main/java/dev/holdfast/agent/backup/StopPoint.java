package dev.holdfast.agent.backup;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.wal.SegmentScan;
import dev.holdfast.model.backup.RecoveryPlan;
import java.io.IOException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the last commit at or before a time by bisecting the archived WAL. With {@code recovery_target_time}, PostgreSQL
 * would replay everything up to the <em>next</em> commit, including what no rollback undoes: {@code DROP DATABASE}
 * removes the files before it commits.
 */
final class StopPoint {

    /** Scans a segment of the plan up to the first commit after the time. */
    interface Scanner {
        SegmentScan scan(long segment) throws IOException, PostgresException, InterruptedException;
    }

    /** More failures mean that the repository is unavailable. */
    private static final int MAX_FAILURES = 8;

    private final Scanner scanner;
    private final Map<Long, SegmentScan> scans = new HashMap<>();

    /** A damaged segment matters only if the commit that is sought could be in it. */
    private final Map<Long, PostgresException> failures = new HashMap<>();

    private StopPoint(Scanner scanner) {
        this.scanner = scanner;
    }

    /**
     * Returns the last commit at or before the time, or empty if there is none after the end of the backup.
     *
     * @throws PostgresException unless the WAL proves that there is no other commit up to the time
     */
    static Optional<SegmentScan.Commit> find(RecoveryPlan plan, Instant time, Scanner scanner)
            throws IOException, PostgresException, InterruptedException {
        StopPoint search = new StopPoint(scanner);
        long first = plan.backup().stopLsn().value() / plan.segmentSize();
        Optional<Long> later = search.findLaterCommit(first, plan.lastSegment());
        Optional<SegmentScan.Commit> last = Optional.empty();
        Optional<PostgresException> failure = Optional.empty();
        for (long segment = later.orElse(plan.lastSegment()); segment >= first && last.isEmpty(); segment--) {
            last = search.scan(segment).flatMap(SegmentScan::last);
            failure = failure.isPresent() ? failure : Optional.ofNullable(search.failures.get(segment));
        }
        boolean isExact = last.filter(commit -> commit.time().equals(time)).isPresent();
        if (!isExact && failure.isPresent()) {
            throw failure.get();
        }
        if (!isExact && later.isEmpty()) {
            throw new PostgresException(
                    "The archive has no commit after " + time + ", so it may lack commits up to that"
                            + " time; choose an earlier target, or omit it to restore everything.");
        }
        return last.filter(commit -> !commit.start().isBefore(plan.backup().stopLsn()));
    }

    /** Returns the first segment with a commit after the time. */
    private Optional<Long> findLaterCommit(long first, long last) throws IOException, InterruptedException {
        Optional<Long> found = Optional.empty();
        long low = first;
        long high = last + 1;
        while (low < high) {
            long middle = low + (high - low) / 2;
            long probe = middle;
            while (probe < high && scan(probe).filter(SegmentScan::hasCommits).isEmpty()) {
                probe++;
            }
            if (probe == high) {
                high = middle;
            } else if (scan(probe).flatMap(SegmentScan::next).isPresent()) {
                found = Optional.of(probe);
                high = middle;
            } else {
                low = probe + 1;
            }
        }
        return found;
    }

    private Optional<SegmentScan> scan(long segment) throws IOException, InterruptedException {
        if (!scans.containsKey(segment) && !failures.containsKey(segment)) {
            try {
                scans.put(segment, scanner.scan(segment));
            } catch (PostgresException e) {
                failures.put(segment, e);
                if (failures.size() > MAX_FAILURES) {
                    throw new IOException(e.getMessage(), e);
                }
            }
        }
        return Optional.ofNullable(scans.get(segment));
    }
}
