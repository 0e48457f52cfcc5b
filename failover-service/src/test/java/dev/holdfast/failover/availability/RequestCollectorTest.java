package dev.holdfast.failover.availability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.api.gateway.RequestOutcomesApi;
import dev.holdfast.api.gateway.RequestOutcomesView;
import dev.holdfast.api.gateway.RequestOutcomesView.OutcomesInSecond;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.availability.Incident;
import dev.holdfast.model.availability.Rollup;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.memory.InMemoryAvailabilityHistory;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.web.client.ResourceAccessException;

class RequestCollectorTest {

    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");

    private final Cluster shop = StoreFixtures.cluster("shop");
    private List<JournalEvent> journal = List.of();
    private ClusterState state = new ClusterState(
            Revision.NONE,
            List.of(),
            Map.of(shop.id(), ClusterSnapshot.of(shop, List.of(), List.of(), Optional.empty())));
    private final InMemoryAvailabilityHistory history = new InMemoryAvailabilityHistory();
    private final Map<String, RequestOutcomesApi> gateways = new HashMap<>();
    private AvailabilityRecorder recorder = new AvailabilityRecorder(history);
    private RequestCollector collector =
            new RequestCollector(() -> gateways, () -> state, history, recorder, _ -> journal);
    private Instant now = START;

    /** Adds a gateway with ten requests in every second, of which {@code bad} returns the number that fail. */
    private void addGateway(String name, boolean global, int skewSeconds, IntUnaryOperator bad) {
        gateways.put(
                name,
                _ -> new RequestOutcomesView(
                        global,
                        Instant.EPOCH,
                        now.plusSeconds(skewSeconds),
                        Map.of(
                                shop.id(),
                                IntStream.range(0, 100)
                                        .mapToObj(second -> new OutcomesInSecond(
                                                START.getEpochSecond() + second + skewSeconds,
                                                10 - bad.applyAsInt(second),
                                                bad.applyAsInt(second),
                                                1))
                                        .toList())));
    }

    /** Collects up to this second, exclusive. */
    private Rollup collectUntil(int second) {
        now = START.plusSeconds(second + 3);
        collector.collect(() -> now);
        recorder.flush();
        return history.rollups(List.of(shop.id()), Rollup.Resolution.DAY, Instant.EPOCH)
                .getFirst();
    }

    private List<Incident> incidents() {
        return history.incidents(List.of(shop.id()), Optional.empty(), 10);
    }

    @Test
    void sumsGatewaysWithDifferentClocksAndKeepsOneIncidentAcrossATakeover() {
        IntUnaryOperator outage = second -> second == 6 ? 4 : second > 6 && second < 25 ? 10 : 0;
        addGateway("a", false, 0, outage);
        addGateway("b", false, 3600, outage);
        collectUntil(10);
        assertThat(incidents()).singleElement().matches(Incident::ongoing);

        recorder = new AvailabilityRecorder(history);
        collector = new RequestCollector(() -> gateways, () -> state, history, recorder, _ -> journal);

        assertThat(collectUntil(70)).isEqualTo(new Rollup(shop.id(), START, START.plusSeconds(70), 1032, 368, 70_000));
        assertThat(incidents()).singleElement().satisfies(incident -> {
            assertThat(incident.duration()).hasMillis(18_400);
            assertThat(incident.ongoing()).isFalse();
        });
    }

    @Test
    void countsRequestsThroughAGlobalGatewayOnce() {
        addGateway("global", true, 0, _ -> 0);
        addGateway("regional", false, 0, _ -> 1);

        assertThat(collectUntil(10)).extracting(Rollup::good, Rollup::bad).containsExactly(100L, 0L);
    }

    @Test
    void timeIsUnobservedWhileAGatewayDoesNotRespond() {
        addGateway("a", false, 0, second -> second == 4 ? 10 : 0);
        gateways.put("b", _ -> {
            throw new ResourceAccessException("refused");
        });

        assertThat(collectUntil(10).observedMillis()).isZero();
        assertThat(incidents()).as("one bad second").isEmpty();
    }

    @Test
    void namesNodesThatRecoveredBeforeTheirOutageWasCollected() {
        addGateway("a", false, 0, second -> second > 1 && second < 8 ? 10 : 0);
        setOnlyNode(StoreFixtures.healthy("shop-1").withSince(START.plusSeconds(8)));
        journal = List.of(new JournalEvent(
                Revision.NONE,
                START.plusSeconds(3),
                Optional.empty(),
                JournalEntry.of(EventType.NODE_BECAME_UNHEALTHY, "health-service", "node shop-1 is UNHEALTHY")));

        collectUntil(10);

        assertThat(incidents())
                .extracting(Incident::cause)
                .containsExactly("Nodes were down: node shop-1 is UNHEALTHY.");
    }

    @Test
    void separatesOutagesWithARecoveryBetweenTwoCollections() {
        List<OutcomesInSecond> served = List.of(new OutcomesInSecond(START.getEpochSecond() + 14, 1, 0, 1));
        gateways.put("a", _ -> new RequestOutcomesView(false, Instant.EPOCH, now, Map.of(shop.id(), served)));
        failOnlyNodeAt(5);
        collectUntil(10);

        journal = List.of(new JournalEvent(
                Revision.NONE,
                START.plusSeconds(14),
                Optional.empty(),
                JournalEntry.of(EventType.NODE_BECAME_HEALTHY, "health-service", "node shop-1 is HEALTHY")
                        .about(shop.id(), new NodeId("shop-1"))));
        failOnlyNodeAt(22);
        collectUntil(20);
        collectUntil(30);

        assertThat(incidents())
                .extracting(Incident::startedAt, Incident::until)
                .containsExactly(
                        tuple(START.plusSeconds(22), START.plusSeconds(30)),
                        tuple(START.plusSeconds(5), START.plusSeconds(14)));
    }

    private void failOnlyNodeAt(int second) {
        setOnlyNode(StoreFixtures.healthy("shop-1")
                .with()
                .status(HealthStatus.UNHEALTHY)
                .decided(Optional.of(HealthStatus.UNHEALTHY))
                .since(START.plusSeconds(second))
                .build());
    }

    private void setOnlyNode(NodeHealth health) {
        Node node = StoreFixtures.node("shop-1", "shop", "eu", "a");
        state = new ClusterState(
                Revision.NONE,
                List.of(),
                Map.of(shop.id(), ClusterSnapshot.of(shop, List.of(node), List.of(health), Optional.empty())));
    }
}
