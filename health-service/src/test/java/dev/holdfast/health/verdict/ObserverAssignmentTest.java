package dev.holdfast.health.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.health.Observer;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.NodeId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ObserverAssignmentTest {

    private static final List<NodeId> NODES =
            IntStream.range(0, 3_000).mapToObj(i -> new NodeId("node-" + i)).toList();

    /** Creates observers spread over three locations. */
    private static List<Observer> observers(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> observer("health-" + i, "zone-" + i % 3, false))
                .toList();
    }

    private static Observer observer(String id, String location, boolean isolated) {
        return new Observer(new ObserverId(id), location, 3, isolated, Instant.EPOCH, true);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void assignsAllObserversWhenThereAreAtMostThree(int count) {
        assertThat(ObserverAssignment.of(NODES.getFirst(), observers(count))).hasSize(count);
    }

    @Test
    void distributesNodesEvenlyAcrossThreeLocations() {
        List<Observer> observers = observers(9);
        Map<ObserverId, Long> shares = NODES.stream()
                .flatMap(node -> ObserverAssignment.of(node, observers).stream())
                .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
        assertThat(shares)
                .hasSize(9)
                .allSatisfy((observer, nodes) -> assertThat(nodes).isBetween(850L, 1_150L));
        Map<ObserverId, String> locations =
                observers.stream().collect(Collectors.toMap(Observer::id, Observer::location));
        assertThat(NODES)
                .allSatisfy(node -> assertThat(
                                ObserverAssignment.of(node, observers).stream().map(locations::get))
                        .doesNotHaveDuplicates()
                        .hasSize(3));
    }

    @Test
    void reassignsOnlyNodesOfRemovedObserver() {
        List<Observer> all = observers(9);
        Observer lost = all.get(4);
        List<Observer> remaining =
                all.stream().filter(observer -> !observer.equals(lost)).toList();
        assertThat(NODES).allSatisfy(node -> {
            Set<ObserverId> before = ObserverAssignment.of(node, all);
            Set<ObserverId> after = ObserverAssignment.of(node, remaining);
            long stayed = before.stream().filter(after::contains).count();
            assertThat(stayed).isEqualTo(before.contains(lost.id()) ? 2 : 3);
        });
    }

    @Test
    void isolatedObserverKeepsCheckingWhileOthersTakeOver() {
        List<Observer> observers = new ArrayList<>(observers(5));
        Observer isolated = observer("health-4", "zone-1", true);
        observers.set(4, isolated);
        assertThat(NODES)
                .allSatisfy(node -> assertThat(observers.stream()
                                .filter(observer -> !observer.equals(isolated))
                                .filter(observer -> ObserverAssignment.assignedTo(observer.id(), observers)
                                        .test(node)))
                        .hasSize(3));
        assertThat(NODES.stream().filter(ObserverAssignment.assignedTo(isolated.id(), observers)))
                .hasSizeBetween(1_500, 2_100);
    }
}
