package dev.holdfast.agent.backup;

import dev.holdfast.agent.postgres.wal.SegmentScan.Commit;
import dev.holdfast.model.backup.ClockSkewPeriod;
import dev.holdfast.model.postgres.ClockSkew;
import dev.holdfast.model.postgres.Lsn;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks the timestamps around the commit at which a recovery would stop. If a restored commit is dated after that one,
 * or a later commit before the first that is left out, the clock was set back, and the WAL does not show whether it was
 * wrong before or afterward. A first omitted commit that is dated in the future can be from any time, and a commit that
 * a known skew can have dated may be on the other side of the target. Not thread-safe.
 */
final class CommitOrder {

    private static final int MAX_CHOICES = 8;

    /**
     * Evidence of a wrong clock.
     *
     * @param position the commit at which it showed
     * @param description a sentence
     */
    record Conflict(Lsn position, String description) {}

    /** Where a commit is relative to the target. In the two middle cases, a known skew can reverse its date. */
    private enum Side {
        BEFORE,
        DATED_BEFORE,
        DATED_AFTER,
        AFTER
    }

    private final Instant target;
    private final List<ClockSkewPeriod> skews;
    private final Instant now;
    private final Optional<Commit> stop;
    private final List<Optional<Commit>> choices = new ArrayList<>();
    private Optional<Commit> previous = Optional.empty();
    private Optional<Commit> firstOmitted = Optional.empty();
    private Optional<Commit> lastUpToTarget = Optional.empty();
    private Optional<Conflict> conflict = Optional.empty();

    /** {@code stop} is empty if recovery would stop at the end of the backup. */
    CommitOrder(Instant target, Optional<Commit> stop, Instant now, List<ClockSkewPeriod> skews) {
        this.skews = skews;
        this.now = now;
        this.target = target;
        this.stop = stop;
    }

    /** Adds a commit after the end of the backup. Commits must be added in WAL order, but some may be skipped. */
    void add(Commit commit) {
        if (stop.filter(last -> !last.start().isBefore(commit.start())).isPresent()) {
            compare(commit, stop.orElseThrow());
        } else if (firstOmitted.isPresent()) {
            compare(firstOmitted.get(), commit);
        } else {
            firstOmitted = Optional.of(commit);
            if (commit.time().plus(ClockSkew.TOLERANCE).isBefore(target)) {
                report(
                        commit,
                        "A commit before LSN %s is dated later, but the one at that LSN is dated %s."
                                .formatted(commit.start(), commit.time()));
            } else if (isInFuture(commit)) {
                report(
                        commit,
                        "The next commit, at LSN %s, is dated in the future (%s), so a clock was wrong."
                                .formatted(commit.start(), commit.time()));
            }
        }
        if (Optional.of(commit).equals(stop) || Optional.of(commit).equals(firstOmitted)) {
            findReversingSkew(commit)
                    .ifPresent(skew -> report(
                            commit,
                            "%s It can have dated the commit at LSN %s.".formatted(skew.describe(), commit.start())));
        }
        if (sideOf(commit).compareTo(previousSide()) > 0
                || previous.filter(before -> goesBackward(before, commit)).isPresent()) {
            if (choices.size() == MAX_CHOICES) {
                choices.remove(MAX_CHOICES / 2);
            }
            choices.add(previous);
        }
        previous = Optional.of(commit);
        if (!commit.time().isAfter(target)) {
            lastUpToTarget = previous;
        }
    }

    private Optional<ClockSkewPeriod> findReversingSkew(Commit commit) {
        return skews.stream()
                .filter(skew -> skew.trueTimeOf(commit.time())
                        .filter(time -> time.isAfter(target) != commit.time().isAfter(target))
                        .isPresent())
                .findFirst();
    }

    private Side sideOf(Commit commit) {
        boolean isCertain = findReversingSkew(commit).isEmpty();
        if (commit.time().isAfter(target)) {
            return isCertain ? Side.AFTER : Side.DATED_AFTER;
        }
        return isCertain ? Side.BEFORE : Side.DATED_BEFORE;
    }

    private Side previousSide() {
        return previous.map(this::sideOf).orElse(Side.BEFORE);
    }

    private void compare(Commit earlier, Commit later) {
        if (conflict.isEmpty() && goesBackward(earlier, later)) {
            report(
                    later,
                    "Commit timestamps go backward from %s at LSN %s to %s at LSN %s, so a clock was wrong."
                            .formatted(earlier.time(), earlier.start(), later.time(), later.start()));
        }
    }

    private void report(Commit commit, String description) {
        conflict = conflict.or(() -> Optional.of(new Conflict(commit.start(), description)));
    }

    private boolean isInFuture(Commit commit) {
        return commit.time().minus(ClockSkew.TOLERANCE).isAfter(now);
    }

    private static boolean goesBackward(Commit earlier, Commit later) {
        return later.time().plus(ClockSkew.TOLERANCE).isBefore(earlier.time());
    }

    /** Returns the first evidence that makes the stop uncertain, if any. */
    Optional<Conflict> conflict() {
        return conflict;
    }

    /** Returns the last commit that is not dated after the target. */
    Optional<Commit> lastUpToTarget() {
        return lastUpToTarget;
    }

    /** Returns each commit after which the timestamps pass the target or go backward; empty is the end of the backup. */
    List<Optional<Commit>> choices() {
        List<Optional<Commit>> all = new ArrayList<>(choices);
        if (previousSide() != Side.AFTER || previous.filter(this::isInFuture).isPresent()) {
            all.add(previous);
        }
        return all;
    }
}
