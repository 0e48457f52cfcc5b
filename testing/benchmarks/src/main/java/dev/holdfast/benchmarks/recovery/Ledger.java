package dev.holdfast.benchmarks.recovery;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.IntStream;

/** What the database contained after each commit, on every timeline. It takes nothing from Holdfast. */
final class Ledger {

    /** Clocks are compared only at intervals, so the ends of a period of skew are not known exactly. */
    private static final Duration SKEW_MARGIN = Duration.ofSeconds(30);

    /** The commits that lead to the current data. A restore starts a new branch with a prefix of another. */
    private List<Commit> branch = new ArrayList<>();

    private final NavigableMap<Integer, List<Commit>> branchesByTimeline = new TreeMap<>();

    /**
     * A commit. Its time is known exactly, except for statements that cannot run in a transaction.
     *
     * @param skew how far the server's clock, which gave these times, was ahead of the true time
     * @param segment the number of the WAL segment in which the transaction began
     * @param tables the rows of each table after the commit, by {@code database.table}
     */
    record Commit(Instant earliest, Instant latest, Duration skew, long segment, Map<String, List<Integer>> tables) {}

    void add(Commit commit) {
        branch.add(commit);
    }

    /** Records that the primary is on this timeline now. */
    void observe(int timeline) {
        branchesByTimeline.putIfAbsent(timeline, branch);
    }

    Map<String, List<Integer>> tables() {
        return branch.isEmpty() ? Map.of() : branch.getLast().tables();
    }

    /** Returns the commits in the history of a timeline, followed by those of the timelines that promotions added. */
    List<Commit> commits(int timeline) {
        // A timeline that was never observed was left by a promotion in the same step.
        return Objects.requireNonNull(branchesByTimeline.ceilingEntry(timeline), "the cluster never had this timeline")
                .getValue();
    }

    /**
     * Returns the contents that are correct at a time, oldest first. Each includes every commit up to that time. There
     * are several if it is not known whether a commit preceded it, or if a wrong clock and the true time disagree.
     */
    List<Map<String, List<Integer>>> expectedAt(int timeline, Instant time) {
        List<Commit> commits = commits(timeline);
        return correctLengths(commits, time).stream()
                .map(length -> tablesAfter(commits, length))
                .toList();
    }

    /** Returns whether the time is between the date and the true time of a misdated commit, or close to them. */
    boolean isAmbiguous(int timeline, Instant time) {
        return commits(timeline).stream()
                .filter(commit -> !commit.skew().isZero())
                .anyMatch(commit -> {
                    Instant middle = commit.latest().minus(commit.skew().dividedBy(2));
                    Duration radius = commit.skew().abs().dividedBy(2).plus(SKEW_MARGIN);
                    return Duration.between(middle, time).abs().compareTo(radius) <= 0;
                });
    }

    /** Returns all contents that include every commit up to the time, however many later ones they have. */
    List<Map<String, List<Integer>>> expectedFrom(int timeline, Instant time) {
        List<Commit> commits = commits(timeline);
        return IntStream.rangeClosed(correctLengths(commits, time).first(), commits.size())
                .mapToObj(length -> tablesAfter(commits, length))
                .toList();
    }

    /** Continues from a restore to this time, which produced {@code restored}, one of the expected contents. */
    void restore(int timeline, Instant time, Map<String, List<Integer>> restored) {
        List<Commit> commits = commits(timeline);
        int length = correctLengths(commits, time).stream()
                .filter(candidate -> tablesAfter(commits, candidate).equals(restored))
                .findFirst()
                .orElseThrow();
        branch = new ArrayList<>(commits.subList(0, length));
    }

    /** Returns the numbers of commits that a restore to the time may replay, by the server's clock or the true time. */
    private static NavigableSet<Integer> correctLengths(List<Commit> commits, Instant time) {
        NavigableSet<Integer> lengths = correctLengths(commits, _ -> time);
        lengths.addAll(correctLengths(commits, commit -> time.plus(commit.skew())));
        return lengths;
    }

    private static NavigableSet<Integer> correctLengths(List<Commit> commits, Function<Commit, Instant> limit) {
        NavigableSet<Integer> lengths = new TreeSet<>(List.of(0));
        for (int index = 0; index < commits.size(); index++) {
            Commit commit = commits.get(index);
            if (!commit.latest().isAfter(limit.apply(commit))) {
                lengths.clear();
            }
            if (!commit.earliest().isAfter(limit.apply(commit))) {
                lengths.add(index + 1);
            }
        }
        return lengths;
    }

    private static Map<String, List<Integer>> tablesAfter(List<Commit> commits, int length) {
        return length == 0 ? Map.of() : commits.get(length - 1).tables();
    }
}
