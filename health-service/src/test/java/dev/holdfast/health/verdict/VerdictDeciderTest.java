package dev.holdfast.health.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class VerdictDeciderTest {

    private static final NodeId NODE = new NodeId("shop-1");

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    /** A stored observer and its opinion on the node. */
    record Voter(int number, int declared, boolean live, boolean isolated, Optional<Opinion> opinion) {

        ObserverId id() {
            return new ObserverId("health-" + number);
        }

        Observer observer() {
            return new Observer(id(), "zone", declared, isolated, NOW, live);
        }

        boolean votes() {
            return live && !isolated;
        }

        Optional<NodeOpinion> nodeOpinion() {
            return opinion.map(value -> new NodeOpinion(
                    id(),
                    NODE,
                    value,
                    NOW,
                    new ProbeResult(ProbeOutcome.SUCCESS, NOW, Duration.ZERO, "seen"),
                    List.of(),
                    Duration.ZERO));
        }
    }

    @SeededTest
    void equalSnapshotsGiveEqualDecisionsInAnyOrder(Generator random) {
        List<Voter> voters = voters(random);
        Optional<NodeHealth> current = verdicts(random);
        List<Voter> shuffled = new ArrayList<>(voters);
        Collections.shuffle(shuffled, new Random(7));
        assertThat(decide(shuffled, current)).isEqualTo(decide(voters, current));
    }

    @SeededTest
    void decidesOnlyWithAQuorumOfVotingObserversThatAgree(Generator random) {
        List<Voter> voters = voters(random);
        Optional<NodeHealth> current = verdicts(random);
        Optional<NodeHealth> change = decide(voters, current).change();
        long live = voters.stream().filter(Voter::live).count();
        long declared = voters.stream()
                .filter(Voter::live)
                .mapToInt(Voter::declared)
                .max()
                .orElse(1);
        long all = Math.max(live, declared);
        long quorum = Math.min(all, ObserverAssignment.SIZE) / 2 + 1;
        boolean majority = voters.stream().filter(Voter::votes).count() > all / 2;
        change.map(NodeHealth::status).ifPresent(status -> {
            assertThat(majority).isEqualTo(status != HealthStatus.UNKNOWN);
            switch (status) {
                case HEALTHY -> assertThat(votes(voters, Opinion.UP)).isGreaterThanOrEqualTo(quorum);
                case UNHEALTHY -> assertThat(votes(voters, Opinion.DOWN)).isGreaterThanOrEqualTo(quorum);
                case UNKNOWN -> {}
            }
        });
    }

    @SeededTest
    void ignoresOpinionsOfDeadAndIsolatedObservers(Generator random) {
        List<Voter> voters = voters(random);
        Optional<NodeHealth> current = verdicts(random);
        List<Voter> reversed = voters.stream()
                .map(voter -> voter.votes()
                        ? voter
                        : new Voter(
                                voter.number(),
                                voter.declared(),
                                voter.live(),
                                voter.isolated(),
                                voter.opinion().map(VerdictDeciderTest::opposite)))
                .toList();
        assertThat(decide(reversed, current)).isEqualTo(decide(voters, current));
    }

    @SeededTest
    void retainsLastDecisionWhileUnknown(Generator random) {
        List<Voter> voters = voters(random);
        Optional<NodeHealth> current = verdicts(random);
        Optional<NodeHealth> change = decide(voters, current).change();
        change.filter(health -> health.status() == HealthStatus.UNKNOWN).ifPresent(health -> {
            assertThat(health.decided()).isEqualTo(current.flatMap(NodeHealth::decided));
            assertThat(health.routable())
                    .isEqualTo(current.map(NodeHealth::routable).orElse(false));
        });
    }

    @SeededTest
    void incrementsIncarnationOnlyOnUnhealthyVerdict(Generator random) {
        List<Voter> voters = voters(random);
        Optional<NodeHealth> current = verdicts(random);
        long before = current.map(NodeHealth::incarnation).orElse(0L);
        decide(voters, current)
                .change()
                .ifPresent(health -> assertThat(health.incarnation())
                        .isEqualTo(before + (health.status() == HealthStatus.UNHEALTHY ? 1 : 0)));
    }

    @SeededTest
    void decisionIsIdempotent(Generator random) {
        List<Voter> voters = voters(random);
        Optional<NodeHealth> current = verdicts(random);
        Optional<NodeHealth> change = decide(voters, current).change();
        Optional<NodeHealth> after = change.or(() -> current);
        assertThat(decide(voters, after).change()).isEmpty();
        change.ifPresent(health -> assertThat(health.version())
                .isEqualTo(current.map(NodeHealth::version).orElse(Revision.NONE)));
    }

    @Test
    void requiresTwoOfThreeVotes() {
        List<Voter> split = List.of(voter(1, Opinion.DOWN), voter(2, Opinion.UP), voterWithoutOpinion(3));
        assertThat(decide(split, Optional.empty()).change()).isEmpty();
        assertThat(decide(split, Optional.empty()).reason())
                .isEqualTo("no majority: 1 of 3 observers reports UP, 1 reports DOWN");
        List<Voter> agreed = List.of(voter(1, Opinion.DOWN), voter(2, Opinion.DOWN), voterWithoutOpinion(3));
        assertThat(decide(agreed, Optional.empty()).change())
                .map(NodeHealth::status)
                .contains(HealthStatus.UNHEALTHY);
    }

    @Test
    void reasonLeadsWithTheMoreFrequentOpinion() {
        assertThat(verdictFor("dud", Optional.empty()).reason()).endsWith("2 of 3 observers report DOWN, 1 reports UP");
        assertThat(decide(List.of(new Voter(1, 1, true, false, Optional.of(Opinion.DOWN))), Optional.empty())
                        .reason())
                .endsWith("; the only observer reports DOWN");
    }

    @Test
    void hasNoQuorumWhenTwoOfThreeObserversAreLost() {
        List<Voter> alone = List.of(
                voter(1, Opinion.DOWN),
                new Voter(2, 3, false, false, Optional.of(Opinion.DOWN)),
                new Voter(3, 3, true, true, Optional.of(Opinion.DOWN)));
        NodeHealth healthy = new NodeHealth(
                NODE, HealthStatus.HEALTHY, Optional.of(HealthStatus.HEALTHY), 4, NOW, "", new Revision(9), false);
        NodeHealth after = decide(alone, Optional.of(healthy)).change().orElseThrow();
        assertThat(after.status()).isEqualTo(HealthStatus.UNKNOWN);
        assertThat(after.routable()).isTrue();
        assertThat(after.reason())
                .isEqualTo("1 of 3 observers can vote, and a verdict needs 2; the last decision is retained");
    }

    @Test
    void moreLiveObserversThanDeclaredRaiseTheQuorum() {
        List<Voter> undeclared = List.of(
                new Voter(1, 1, true, false, Optional.of(Opinion.DOWN)),
                new Voter(2, 1, true, false, Optional.of(Opinion.UP)),
                new Voter(3, 1, true, false, Optional.of(Opinion.UP)));
        assertThat(decide(undeclared, Optional.empty()).change())
                .map(NodeHealth::status)
                .contains(HealthStatus.HEALTHY);
    }

    /** Each letter is one observer's opinion: u is UP, b is UP and degraded, and d is DOWN. */
    @Test
    void majoritySetsAndClearsDegradedFlag() {
        NodeHealth good = verdictFor("uuu", Optional.empty());
        assertThat(good.degraded()).isFalse();
        assertThat(verdictFor("ubu", Optional.of(good))).isSameAs(good);
        NodeHealth degraded = verdictFor("bub", Optional.of(good));
        assertThat(degraded.degraded()).isTrue();
        assertThat(degraded.routable()).isTrue();
        assertThat(degraded.incarnation()).isEqualTo(good.incarnation());
        assertThat(degraded.reason()).isEqualTo("3 of 3 observers report UP (2 degraded)");
        assertThat(verdictFor("bud", Optional.of(degraded)))
                .as("no majority for either")
                .isSameAs(degraded);
        assertThat(verdictFor("buu", Optional.of(degraded)).degraded()).isFalse();
        NodeHealth down = verdictFor("bdd", Optional.of(degraded));
        assertThat(down.degraded()).isFalse();
        assertThat(verdictFor("bud", Optional.of(down)).degraded()).isFalse();
    }

    private static NodeHealth verdictFor(String votes, Optional<NodeHealth> current) {
        List<Observer> observers = new ArrayList<>();
        List<NodeOpinion> opinions = new ArrayList<>();
        for (int i = 0; i < votes.length(); i++) {
            char vote = votes.charAt(i);
            Voter voter = voter(i, vote == 'd' ? Opinion.DOWN : Opinion.UP);
            ProbeOutcome outcome = vote == 'b' ? ProbeOutcome.DEGRADED : ProbeOutcome.SUCCESS;
            observers.add(voter.observer());
            opinions.add(new NodeOpinion(
                    voter.id(),
                    NODE,
                    voter.opinion().orElseThrow(),
                    NOW,
                    new ProbeResult(outcome, NOW, Duration.ZERO, "seen"),
                    List.of(),
                    Duration.ZERO));
        }
        return VerdictDecider.decide(new VerdictSnapshot(NODE, NOW, observers, opinions, current))
                .change()
                .or(() -> current)
                .orElseThrow();
    }

    private static List<Voter> voters(Generator random) {
        List<Integer> numbers = new ArrayList<>(List.of(1, 2, 3, 4, 5, 6, 7));
        Collections.shuffle(numbers, random);
        return numbers.subList(0, random.between(0, 7)).stream()
                .map(number -> new Voter(
                        number,
                        random.oneOf(List.of(1, 3, 5)),
                        random.withProbability(0.8),
                        random.withProbability(0.2),
                        random.optional(0.8, () -> random.oneOf(Opinion.class))))
                .toList();
    }

    private static Optional<NodeHealth> verdicts(Generator random) {
        HealthStatus status = random.oneOf(HealthStatus.class);
        Optional<HealthStatus> decided = status == HealthStatus.UNKNOWN
                ? random.optional(0.95, () -> random.oneOf(List.of(HealthStatus.HEALTHY, HealthStatus.UNHEALTHY)))
                : Optional.of(status);
        return random.optional(
                0.95,
                () -> new NodeHealth(
                        NODE,
                        status,
                        decided,
                        random.between(0, 5),
                        NOW.minusSeconds(9),
                        "before",
                        new Revision(3),
                        false));
    }

    private static VerdictDecision decide(List<Voter> voters, Optional<NodeHealth> current) {
        return VerdictDecider.decide(new VerdictSnapshot(
                NODE,
                NOW,
                voters.stream().map(Voter::observer).toList(),
                voters.stream().flatMap(voter -> voter.nodeOpinion().stream()).toList(),
                current));
    }

    private static long votes(List<Voter> voters, Opinion opinion) {
        return voters.stream()
                .filter(Voter::votes)
                .filter(voter -> voter.opinion().filter(opinion::equals).isPresent())
                .count();
    }

    private static Opinion opposite(Opinion opinion) {
        return opinion == Opinion.UP ? Opinion.DOWN : Opinion.UP;
    }

    private static Voter voter(int number, Opinion opinion) {
        return new Voter(number, 3, true, false, Optional.of(opinion));
    }

    private static Voter voterWithoutOpinion(int number) {
        return new Voter(number, 3, true, false, Optional.empty());
    }
}
