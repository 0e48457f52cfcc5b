package dev.holdfast.health.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.health.isolation.IsolationDecision.Connected;
import dev.holdfast.health.isolation.IsolationDecision.Isolated;
import dev.holdfast.health.isolation.IsolationDecision.Undecided;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ObserverIsolationDeciderTest {

    private static final IsolationSettings SETTINGS = new IsolationSettings(Duration.ofSeconds(10), 3);

    private static final Duration NOW = Duration.ofSeconds(100);

    private static final Duration FAILING_SINCE = Duration.ofSeconds(98);

    @SeededTest
    void isolatesOnlyWhenMoreThanHalfFailSuddenly(Generator random) {
        int failing = random.between(0, 20);
        int healthy = random.between(0, 20);
        IsolationDecision decision = decide(false, true, nodes(failing, healthy, 0));
        boolean isolated = failing + healthy >= 3 && failing > healthy;
        assertThat(decision)
                .isEqualTo(
                        isolated
                                ? new Isolated(failing, failing + healthy)
                                : new Connected(failing, failing + healthy));
    }

    @SeededTest
    void rejoinsWhenAtMostHalfFail(Generator random) {
        int failing = random.between(0, 20);
        int healthy = random.between(0, 20);
        assertThat(decide(true, false, nodes(failing, healthy, 0)) instanceof Connected)
                .isEqualTo(failing <= healthy);
    }

    @SeededTest
    void isNotConnectedWhileUncheckedNodesCouldChangeResult(Generator random) {
        int failing = random.between(0, 10);
        int healthy = random.between(0, 10);
        int unchecked = random.between(1, 10);
        IsolationDecision decision = decide(false, true, nodes(failing, healthy, unchecked));
        if (decision instanceof Connected && failing + healthy + unchecked >= 3) {
            assertThat(failing + unchecked).isLessThanOrEqualTo(healthy);
        }
        if (decision instanceof Undecided undecided) {
            assertThat(undecided.nodesToCheck()).hasSize(unchecked);
        }
    }

    @Test
    void decidesOnCheckedNodesAfterTimeout() {
        assertThat(decide(false, false, nodes(3, 2, 6))).isInstanceOf(Isolated.class);
        assertThat(decide(false, false, nodes(2, 3, 6))).isInstanceOf(Connected.class);
    }

    @Test
    void oldFailuresDoNotCauseIsolation() {
        List<NodeReachability> nodes = new ArrayList<>(nodes(1, 1, 0));
        for (int i = 0; i < 5; i++) {
            nodes.add(reachability("old-" + i, Optional.of(Duration.ofSeconds(50)), NOW));
        }
        assertThat(decide(false, true, nodes)).isInstanceOf(Connected.class);
    }

    @Test
    void doesNotRejoinWithoutNewChecks() {
        assertThat(decide(true, false, nodes(0, 1, 2))).isInstanceOf(Isolated.class);
        assertThat(decide(true, false, List.of())).isInstanceOf(Connected.class);
    }

    @Test
    void rejoinsWhenMostNodesFailPersistentlyAndOthersRespond() {
        List<NodeReachability> lost = lost(6, Duration.ofSeconds(69));
        assertThat(decide(true, false, with(lost, responding("fine", Duration.ofSeconds(60)))))
                .isEqualTo(new Connected(6, 7));
        assertThat(decide(true, false, lost)).as("no node responds").isInstanceOf(Isolated.class);
        assertThat(decide(true, false, with(lost, responding("fine", Duration.ofSeconds(80)))))
                .as("a node began to respond only recently")
                .isInstanceOf(Isolated.class);
        assertThat(decide(
                        true, false, with(lost(6, Duration.ofSeconds(80)), responding("fine", Duration.ofSeconds(60)))))
                .as("the failures are not yet persistent")
                .isInstanceOf(Isolated.class);
        NodeReachability unchecked = reachability("fine", Optional.empty(), Duration.ofSeconds(90));
        assertThat(decide(true, false, with(lost, unchecked)))
                .as("the responding node has not been checked since the isolation")
                .isInstanceOf(Isolated.class);
    }

    @Test
    void doesNotRejoinWhileMostRemainingNodesFailIntermittently() {
        List<NodeReachability> nodes =
                with(lost(6, Duration.ofSeconds(60)), responding("fine", Duration.ofSeconds(60)));
        nodes.add(reachability("flaky-1", Optional.of(FAILING_SINCE), FAILING_SINCE));
        assertThat(decide(true, false, nodes)).isInstanceOf(Connected.class);
        nodes.add(reachability("flaky-2", Optional.of(FAILING_SINCE), FAILING_SINCE));
        assertThat(decide(true, false, nodes)).isInstanceOf(Isolated.class);
    }

    private static List<NodeReachability> lost(int count, Duration since) {
        List<NodeReachability> nodes = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            nodes.add(reachability("lost-" + i, Optional.of(since), Duration.ofSeconds(99)));
        }
        return nodes;
    }

    private static NodeReachability responding(String node, Duration since) {
        return new NodeReachability(
                new NodeId(node),
                Optional.empty(),
                Optional.of(since),
                Optional.of(Duration.ofSeconds(99)),
                SETTINGS.window());
    }

    private static List<NodeReachability> with(List<NodeReachability> nodes, NodeReachability another) {
        List<NodeReachability> all = new ArrayList<>(nodes);
        all.add(another);
        return all;
    }

    private static IsolationDecision decide(boolean isolated, boolean canWait, List<NodeReachability> nodes) {
        return ObserverIsolationDecider.decide(
                new IsolationSnapshot(new ReachabilitySummary(NOW, nodes), isolated, FAILING_SINCE, canWait, SETTINGS));
    }

    private static List<NodeReachability> nodes(int failing, int healthy, int unchecked) {
        List<NodeReachability> nodes = new ArrayList<>();
        for (int i = 0; i < failing; i++) {
            nodes.add(reachability("failing-" + i, Optional.of(FAILING_SINCE), FAILING_SINCE));
        }
        for (int i = 0; i < healthy; i++) {
            nodes.add(reachability("fine-" + i, Optional.empty(), Duration.ofSeconds(99)));
        }
        for (int i = 0; i < unchecked; i++) {
            nodes.add(reachability("unchecked-" + i, Optional.empty(), Duration.ofSeconds(90)));
        }
        return nodes;
    }

    private static NodeReachability reachability(String node, Optional<Duration> failingSince, Duration checkedAt) {
        Optional<Duration> respondingSince = failingSince.isPresent() ? Optional.empty() : Optional.of(Duration.ZERO);
        return new NodeReachability(
                new NodeId(node), failingSince, respondingSince, Optional.of(checkedAt), SETTINGS.window());
    }
}
