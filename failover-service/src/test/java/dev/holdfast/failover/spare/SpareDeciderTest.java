package dev.holdfast.failover.spare;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.spare.SpareSnapshot.ManagedService;
import dev.holdfast.failover.spare.SpareSnapshot.Member;
import dev.holdfast.failover.spare.SpareSnapshot.State;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ClusterSpares;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SpareDeciderTest {

    private static final Duration STABILIZATION = Duration.ofMinutes(1);

    private Instant now = Instant.parse("2026-01-02T03:04:05Z");
    private final Map<String, Member> members = new TreeMap<>();
    private ClusterSpares stored = ClusterSpares.none(new ClusterId("shop"));
    private int required = 3;
    private boolean paused;

    SpareDeciderTest() {
        for (String node : List.of("a", "b", "c")) {
            node(node, State.SERVING);
        }
        spare("s", 100, State.SERVING);
        spare("t", 200, State.SERVING);
        now = now.plus(Duration.ofHours(1));
    }

    private void node(String id, State state) {
        members.put(id, member(id, 100, false, state));
    }

    private void spare(String id, int priority, State state) {
        members.put(id, member(id, priority, true, state));
    }

    private Member member(String id, int priority, boolean spare, State state) {
        return new Member(new NodeId(id), priority, spare, state, since(state), true, state == State.UNAVAILABLE);
    }

    private Optional<Instant> since(State state) {
        return state == State.SERVING ? Optional.of(now) : Optional.empty();
    }

    private SpareDecision decide() {
        SpareDecision decision = SpareDecider.decide(new SpareSnapshot(
                now,
                required,
                STABILIZATION,
                List.copyOf(members.values()),
                stored,
                paused,
                ManagedService.NONE,
                Map.of()));
        stored = decision.next();
        return decision;
    }

    private List<String> active() {
        return stored.active().stream()
                .map(activation -> activation.spare().value())
                .toList();
    }

    private static List<EventType> types(SpareDecision decision) {
        return decision.events().stream().map(SpareDecision.Event::type).toList();
    }

    @Test
    void sparesStayInactiveWithoutShortfall() {
        assertThat(decide().hasChanges()).isFalse();
        assertThat(active()).isEmpty();
    }

    @Test
    void activatesOneSparePerMissingNodeInPriorityOrder() {
        node("a", State.UNAVAILABLE);
        assertThat(types(decide())).containsExactly(EventType.SPARE_ACTIVATED);
        assertThat(active()).containsExactly("t");
        assertThat(stored.epoch()).isOne();

        node("b", State.UNAVAILABLE);
        decide();
        assertThat(active()).containsExactly("t", "s");
        assertThat(decide().hasChanges()).isFalse();
    }

    @Test
    void releasesSpareAfterStabilizationPeriod() {
        node("a", State.UNAVAILABLE);
        decide();
        now = now.plus(Duration.ofMinutes(10));
        node("a", State.SERVING);
        assertThat(decide().hasChanges()).isFalse();

        now = now.plus(STABILIZATION).minusMillis(1);
        assertThat(decide().hasChanges()).isFalse();
        now = now.plusMillis(1);
        assertThat(types(decide())).containsExactly(EventType.SPARE_RELEASED);
        assertThat(active()).isEmpty();
        assertThat(stored.epoch()).isEqualTo(2);
    }

    @Test
    void keepsSpareWhenNodeFailsAgainDuringStabilization() {
        node("a", State.UNAVAILABLE);
        decide();
        node("a", State.SERVING);
        decide();
        now = now.plus(STABILIZATION.dividedBy(2));
        node("a", State.UNAVAILABLE);
        assertThat(decide().hasChanges()).isFalse();
        assertThat(active()).containsExactly("t");
    }

    @Test
    void releasesFailedSpareOnlyAfterReplacingIt() {
        node("a", State.UNAVAILABLE);
        decide();
        spare("s", 100, State.UNAVAILABLE);
        spare("t", 200, State.UNAVAILABLE);
        assertThat(types(decide())).containsExactly(EventType.SPARES_EXHAUSTED);
        assertThat(active()).containsExactly("t");
        assertThat(stored.shortfall()).isOne();
        assertThat(decide().hasChanges()).isFalse();

        spare("s", 100, State.SERVING);
        assertThat(types(decide()))
                .containsExactly(EventType.SPARE_ACTIVATED, EventType.SPARE_RELEASED, EventType.SPARES_SUFFICIENT);
        assertThat(active()).containsExactly("s");
    }

    @Test
    void activatesSpareOnlyBelowRequiredCount() {
        required = 2;
        node("a", State.UNAVAILABLE);
        assertThat(decide().hasChanges()).isFalse();
        node("b", State.UNAVAILABLE);
        decide();
        assertThat(active()).containsExactly("t");
    }

    @ParameterizedTest
    @EnumSource(
            value = State.class,
            names = {"JOINING", "SERVING"})
    void doesNotReplaceJoiningOrServingNode(State state) {
        node("a", state);
        assertThat(decide().hasChanges()).isFalse();
    }

    @Test
    void doesNotActivateUnhealthySpare() {
        spare("t", 200, State.JOINING);
        node("a", State.UNAVAILABLE);
        decide();
        assertThat(active()).containsExactly("s");
    }

    @Test
    void doesNotActivateSparesWhilePaused() {
        paused = true;
        node("a", State.UNAVAILABLE);
        assertThat(decide().hasChanges()).isFalse();
        paused = false;
        assertThat(decide().hasChanges()).isTrue();
    }

    @Test
    void releasesSpareThatIsNoLongerDeclared() {
        node("a", State.UNAVAILABLE);
        decide();
        members.remove("t");
        node("t", State.SERVING);
        SpareDecision decision = decide();
        assertThat(types(decision)).contains(EventType.SPARE_RELEASED);
        assertThat(active()).isEmpty();
    }

    @Test
    void maximizesCapacityAndConvergesUnderRandomChanges() {
        Random random = new Random(20_260_102);
        for (int step = 0; step < 20_000; step++) {
            now = now.plusSeconds(random.nextInt(40));
            String id = new ArrayList<>(members.keySet()).get(random.nextInt(members.size()));
            Member before = members.get(id);
            State state =
                    List.of(State.SERVING, State.JOINING, State.UNAVAILABLE).get(random.nextInt(3));
            if (before != null && before.state() != state) {
                members.put(id, member(id, before.priority(), before.spare(), state));
            }
            long epoch = stored.epoch();
            SpareDecision decision = decide();

            long unavailable = members.values().stream()
                    .filter(member -> !member.spare() && member.state() == State.UNAVAILABLE)
                    .count();
            long availableSpares = members.values().stream()
                    .filter(member -> member.spare() && member.isServing())
                    .count();
            long serving = members.values().stream()
                    .filter(member -> member.spare() && member.isServing() && stored.isActive(member.id()))
                    .count();
            assertThat(serving).as("step %d", step).isGreaterThanOrEqualTo(Math.min(unavailable, availableSpares));
            assertThat(stored.shortfall()).as("step %d", step).isEqualTo((int) Math.max(0, unavailable - serving));
            assertThat(stored.active()).doesNotHaveDuplicates();
            assertThat(stored.epoch()).isGreaterThanOrEqualTo(epoch);
            assertThat(decision.hasChanges() || stored.epoch() == epoch).isTrue();
            assertThat(decide().hasChanges()).as("step %d", step).isFalse();
        }
    }
}
