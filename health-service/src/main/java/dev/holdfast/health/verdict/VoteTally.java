package dev.holdfast.health.verdict;

import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.id.NodeId;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The votes on one node.
 *
 * @param expected the number of observers of which a majority is required: the node's {@link ObserverAssignment}, or
 *     all observers while too few can vote
 * @param voters those that are live and not isolated, whether or not they have an opinion on the node
 * @param up number of voters that report UP
 * @param down number of voters that report DOWN
 * @param degraded number of UP voters that report the node as degraded
 */
public record VoteTally(int expected, Set<ObserverId> voters, int up, int down, int degraded) {

    /**
     * Counts only the opinions of the assigned observers. The total is the declared number of observers, or the live
     * number if that is higher. Without a majority of the total, no node is decided, because the remaining observers
     * may be the partitioned ones.
     */
    public static VoteTally of(NodeId node, List<Observer> observers, List<NodeOpinion> opinions) {
        List<Observer> live = observers.stream().filter(Observer::live).toList();
        int declared = live.stream().mapToInt(Observer::declaredObservers).max().orElse(1);
        int all = Math.max(declared, live.size());
        List<Observer> voting = live.stream().filter(Observer::canVote).toList();
        boolean majority = voting.size() > all / 2;
        Set<ObserverId> voters = majority
                ? ObserverAssignment.of(node, voting)
                : voting.stream().map(Observer::id).collect(Collectors.toUnmodifiableSet());
        return new VoteTally(
                majority ? Math.min(all, ObserverAssignment.SIZE) : all,
                voters,
                count(opinions, voters, opinion -> opinion.opinion() == Opinion.UP),
                count(opinions, voters, opinion -> opinion.opinion() == Opinion.DOWN),
                count(opinions, voters, NodeOpinion::degraded));
    }

    public int voterCount() {
        return voters.size();
    }

    /** Returns how many observers must agree. It is a majority of the expected ones, so one of three is not enough. */
    public int quorum() {
        return expected / 2 + 1;
    }

    public boolean hasQuorum() {
        return voterCount() >= quorum();
    }

    /** Describes the votes, the more frequent opinion first: {@code "2 of 3 observers report DOWN, 1 reports UP"}. */
    public String describe() {
        if (up + down == 0) {
            return "no observer has reported yet";
        }
        if (expected == 1) {
            return "the only observer reports " + (down > 0 ? "DOWN" : degraded > 0 ? "UP, but degraded" : "UP");
        }
        String upOpinion = degraded == 0 ? "UP" : "UP (" + degraded + " degraded)";
        return down > up ? describe(down, "DOWN", up, upOpinion) : describe(up, upOpinion, down, "DOWN");
    }

    private String describe(int most, String opinion, int others, String otherOpinion) {
        return most + " of " + expected + " observers" + report(most, opinion)
                + (others == 0 ? "" : ", " + others + report(others, otherOpinion));
    }

    private static String report(int observers, String opinion) {
        return (observers == 1 ? " reports " : " report ") + opinion;
    }

    private static int count(List<NodeOpinion> opinions, Set<ObserverId> voters, Predicate<NodeOpinion> filter) {
        return (int) opinions.stream()
                .filter(opinion -> filter.test(opinion) && voters.contains(opinion.observer()))
                .map(NodeOpinion::observer)
                .distinct()
                .count();
    }
}
