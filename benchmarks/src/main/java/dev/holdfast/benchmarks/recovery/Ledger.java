package dev.holdfast.benchmarks.recovery;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** What the database contained after each commit, on every timeline. It takes nothing from Holdfast. */
final class Ledger {

    /** The commits that lead to the current data. A restore starts a new branch with a prefix of another. */
    private List<Commit> branch = new ArrayList<>();

    private final NavigableMap<Integer, List<Commit>> branchesByTimeline = new TreeMap<>();

    /**
     * A commit. Its time is known exactly, except for statements that cannot run in a transaction.
     *
     * @param segment the number of the WAL segment in which the transaction began
     * @param tables the rows of each table after the commit, by {@code database.table}
     */
    record Commit(Instant earliest, Instant latest, long segment, Map<String, List<Integer>> tables) {}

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

    /** Returns the contents that are correct at a time: two if it is not known whether a commit preceded it. */
    List<Map<String, List<Integer>>> expectedAt(int timeline, Instant time) {
        List<Map<String, List<Integer>>> expected = new ArrayList<>(List.of(Map.of()));
        for (Commit commit : commits(timeline)) {
            if (!commit.latest().isAfter(time)) {
                expected.clear();
            }
            if (!commit.earliest().isAfter(time)) {
                expected.add(commit.tables());
            }
        }
        return expected;
    }

    /** Continues from a restore to this time, which produced {@code restored}. */
    void restore(int timeline, Instant time, Map<String, List<Integer>> restored) {
        branch = new ArrayList<>(commits(timeline).stream()
                .filter(commit -> !commit.latest().isAfter(time)
                        || (!commit.earliest().isAfter(time) && commit.tables().equals(restored)))
                .toList());
    }
}
