package dev.holdfast.agent.backup;

import dev.holdfast.agent.postgres.PostgresException;
import dev.holdfast.agent.postgres.wal.SegmentScan;
import dev.holdfast.agent.postgres.wal.SegmentScan.Commit;
import dev.holdfast.model.backup.ClockSkewPeriod;
import dev.holdfast.model.postgres.ClockSkew;
import dev.holdfast.model.postgres.Lsn;
import dev.holdfast.model.recovery.RecoveryPlan;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the last commit at or before a time by bisecting the archived WAL. With {@code recovery_target_time}, PostgreSQL
 * would replay everything up to the <em>next</em> commit, including what no rollback undoes: {@code DROP DATABASE}
 * removes the files before it commits.
 *
 * <p>Bisection needs rising timestamps, so the result is checked against the measured skew of the primary's clock, and
 * against the order of the commits. Reading all WAL could take longer than the recovery. Therefore, only the nearby
 * segments and those that a known skew can have misdated are read, and more distant ones at doubling intervals.
 */
final class StopPoint {

    private static final Logger log = LoggerFactory.getLogger(StopPoint.class);

    /** Reads the segments of the plan. */
    interface Scanner {
        /** Scans a segment up to the first commit after the limit. */
        SegmentScan scan(long segment, Instant limit) throws IOException, PostgresException, InterruptedException;

        /** Returns all commits of a segment. */
        List<Commit> readCommits(long segment) throws IOException, PostgresException, InterruptedException;
    }

    /** More failures mean that the repository is unavailable. */
    private static final int MAX_FAILURES = 8;

    private static final int NEARBY_SEGMENTS = 16;

    private final RecoveryPlan plan;
    private final Instant time;
    private final Scanner scanner;
    private final long firstSegment;
    private final Map<Long, SegmentScan> scans = new HashMap<>();

    /** A damaged segment matters only if the commit that is sought could be in it. */
    private final Map<Long, PostgresException> failures = new HashMap<>();

    /**
     * The result of a bisection.
     *
     * @param stop empty if no commit after the end of the backup is dated up to the time
     * @param isComplete whether the archive extends to the time
     */
    private record Result(Optional<Commit> stop, boolean isComplete) {}

    private StopPoint(RecoveryPlan plan, Instant time, Scanner scanner) {
        this.plan = plan;
        this.time = time;
        this.scanner = scanner;
        this.firstSegment = segmentOf(plan.backup().stopLsn());
    }

    /**
     * Returns the last commit at or before the time, or empty if there is none after the end of the backup.
     *
     * @param now a time after the end of the archive, by the store's clock
     * @param skews the periods of clock skew that affect the time
     * @throws AmbiguousTimeException if a wrong clock may have put a commit on the other side of the time
     * @throws PostgresException unless the WAL proves that there is no other commit up to the time
     */
    static Optional<Commit> find(
            RecoveryPlan plan, Instant time, Instant now, List<ClockSkewPeriod> skews, Scanner scanner)
            throws IOException, PostgresException, InterruptedException {
        StopPoint search = new StopPoint(plan, time, scanner);
        Result result = search.bisect();
        for (ClockSkewPeriod skew : skews) {
            Optional<Instant> endOfBackup = skew.trueTimeOf(plan.backup().recoverableFrom());
            if (skew.contains(time) || endOfBackup.filter(time::isBefore).isPresent()) {
                search.requireSameStop(result.stop(), skew);
            }
        }
        search.requireOrder(result.stop(), now, search.withoutThoseBeforeBackup(skews));
        if (!result.isComplete()) {
            throw new PostgresException(
                    "The archive has no commit after " + time + ", so it may lack commits up to that"
                            + " time; choose an earlier target, or omit it to restore everything.");
        }
        return result.stop();
    }

    /** A period that ended before the backup began has dated none of the commits that recovery replays. */
    private List<ClockSkewPeriod> withoutThoseBeforeBackup(List<ClockSkewPeriod> skews) {
        Instant start = plan.backup().startedAt();
        return skews.stream().anyMatch(skew -> skew.trueTimeOf(start).isPresent())
                ? skews
                : skews.stream()
                        .filter(skew -> skew.until().filter(start::isAfter).isEmpty())
                        .toList();
    }

    private Result bisect() throws IOException, PostgresException, InterruptedException {
        Optional<Long> later = findLaterCommit(firstSegment, plan.lastSegment());
        Optional<Commit> last = Optional.empty();
        Optional<PostgresException> failure = Optional.empty();
        for (long segment = later.orElse(plan.lastSegment()); segment >= firstSegment && last.isEmpty(); segment--) {
            last = scan(segment).flatMap(SegmentScan::last);
            failure = failure.isPresent() ? failure : Optional.ofNullable(failures.get(segment));
        }
        boolean isExact = last.filter(commit -> commit.time().equals(time)).isPresent();
        if (!isExact && failure.isPresent()) {
            throw failure.get();
        }
        return new Result(last.filter(this::followsBackup), isExact || later.isPresent());
    }

    /** The operator may have read the time from either clock, so both must lead to the same commit. */
    private void requireSameStop(Optional<Commit> stop, ClockSkewPeriod skew)
            throws IOException, PostgresException, InterruptedException {
        Instant shifted = time.plus(skew.offset());
        Optional<Commit> other = new StopPoint(plan, shifted, scanner).bisect().stop();
        boolean precedesBackup = shifted.isBefore(plan.backup().recoverableFrom());
        if (precedesBackup || !other.equals(stop)) {
            throw new AmbiguousTimeException(
                    plan,
                    time,
                    "%s By that clock, the target was at %s%s."
                            .formatted(
                                    skew.describe(),
                                    shifted,
                                    precedesBackup ? ", which may need an earlier target.backup" : ""),
                    Stream.of(stop, other)
                            .distinct()
                            .sorted(Comparator.comparing(this::positionOf))
                            .toList());
        }
    }

    private void requireOrder(Optional<Commit> stop, Instant now, List<ClockSkewPeriod> skews)
            throws IOException, PostgresException, InterruptedException {
        NavigableSet<Long> segments = new TreeSet<>(scans.keySet());
        addSamples(segments, positionOf(stop));
        for (ClockSkewPeriod skew : skews) {
            // The other times of a large offset would need days of WAL, and the samples find the backward step.
            if (skew.contains(time) || skew.trueTimeOf(time).isPresent()) {
                addSkewedSegments(segments, skew);
            }
        }
        CommitOrder order = readOrder(new CommitOrder(time, stop, now, skews), segments);
        if (order.conflict().isEmpty()) {
            return;
        }
        CommitOrder.Conflict conflict = order.conflict().get();
        // The clock may have been corrected, and have passed the target again, in segments that were skipped.
        if (addSamples(segments, conflict.position())) {
            order = readOrder(new CommitOrder(time, stop, now, skews), segments);
        }
        Optional<Long> crossing =
                findLaterCommit(segmentOf(positionOf(order.lastUpToTarget())) + 1, plan.lastSegment());
        if (crossing.isPresent() && segments.addAll(List.of(crossing.get() - 1, crossing.get()))) {
            order = readOrder(new CommitOrder(time, stop, now, skews), segments);
        }
        throw new AmbiguousTimeException(plan, time, conflict.description(), order.choices());
    }

    /**
     * Adds the segments with the commits that the skew can have dated on the other side of the time: those of the period
     * that are within the offset of the time. Their timestamps are wrong by the offset, so the bounds are widened by it.
     */
    private void addSkewedSegments(NavigableSet<Long> segments, ClockSkewPeriod skew)
            throws IOException, InterruptedException {
        Duration error = skew.offset().abs().plus(ClockSkew.TOLERANCE);
        Instant earliest = time.minus(error);
        Instant latest = time.plus(error);
        Instant from = skew.from().isAfter(earliest) ? skew.from() : earliest;
        Instant until = skew.until().filter(latest::isAfter).orElse(latest);
        long first = firstSegmentAfter(from.minus(error));
        long last = firstSegmentAfter(until.plus(error));
        LongStream.rangeClosed(first, last).forEach(segments::add);
    }

    /** Returns the first segment with a commit after the limit, or the last segment if there is none. */
    private long firstSegmentAfter(Instant limit) throws IOException, InterruptedException {
        return new StopPoint(plan, limit, scanner)
                .findLaterCommit(firstSegment, plan.lastSegment())
                .orElse(plan.lastSegment());
    }

    /** Adds the segments around the position, and the first and last one. Returns whether any was new. */
    private boolean addSamples(NavigableSet<Long> segments, Lsn position) {
        long center = segmentOf(position);
        boolean isChanged = segments.addAll(List.of(firstSegment, plan.lastSegment()));
        for (long distance = 0;
                center - distance >= firstSegment || center + distance <= plan.lastSegment();
                distance = distance < NEARBY_SEGMENTS ? distance + 1 : 2 * distance) {
            isChanged |= segments.addAll(List.of(
                    Math.max(firstSegment, center - distance), Math.min(plan.lastSegment(), center + distance)));
        }
        return isChanged;
    }

    private CommitOrder readOrder(CommitOrder order, NavigableSet<Long> segments)
            throws IOException, InterruptedException {
        int unreadable = 0;
        for (long segment : segments) {
            try {
                scanner.readCommits(segment).stream()
                        .filter(this::followsBackup)
                        .forEach(order::add);
            } catch (PostgresException e) {
                // Damage after the target must not prevent the restore, and replay finds any before it.
                log.warn("Cannot check the commit timestamps in WAL segment {}", plan.segmentName(segment), e);
                if (++unreadable > MAX_FAILURES) {
                    throw new IOException(e.getMessage(), e);
                }
            }
        }
        return order;
    }

    private boolean followsBackup(Commit commit) {
        return !commit.start().isBefore(plan.backup().stopLsn());
    }

    private Lsn positionOf(Optional<Commit> stop) {
        return stop.map(Commit::start).orElse(plan.backup().stopLsn());
    }

    private long segmentOf(Lsn lsn) {
        return lsn.value() / plan.segmentSize();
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
                scans.put(segment, scanner.scan(segment, time));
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
