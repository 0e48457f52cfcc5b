package dev.holdfast.failover.availability;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.holdfast.api.gateway.GatewayApi;
import dev.holdfast.api.gateway.RequestOutcomesView;
import dev.holdfast.api.gateway.RequestOutcomesView.FailingNodeView;
import dev.holdfast.api.gateway.RequestOutcomesView.OutcomesInSecond;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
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
import dev.holdfast.model.topology.AvailabilityObjective;
import dev.holdfast.model.topology.AvailabilityObjective.MaintenanceWindow;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.FakeGateway;
import dev.holdfast.platform.store.memory.InMemoryAvailabilityHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
    private final Map<String, GatewayApi> gateways = new HashMap<>();
    private AvailabilityRecorder recorder = new AvailabilityRecorder(history);
    private RequestCollector collector =
            new RequestCollector(FakeGateway.clientOf(() -> gateways), () -> state, history, recorder, _ -> journal);
    private Instant now = START;
    private final Set<String> silent = new HashSet<>();
    private Optional<List<OutcomesInSecond>> direct = Optional.empty();
    private List<FailingNodeView> failing = List.of();

    /** Adds a gateway with ten requests in every second, of which {@code bad} returns the number that fail. */
    private void addGateway(String name, boolean global, int skewSeconds, IntUnaryOperator bad) {
        List<OutcomesInSecond> seconds = IntStream.range(0, 200)
                .mapToObj(second -> new OutcomesInSecond(
                        START.getEpochSecond() + second + skewSeconds,
                        10 - bad.applyAsInt(second),
                        bad.applyAsInt(second),
                        1))
                .toList();
        gateways.put(name, FakeGateway.ofOutcomes(_ -> {
            if (silent.contains(name)) {
                throw new ResourceAccessException("timed out");
            }
            return new RequestOutcomesView(
                    global,
                    Instant.EPOCH,
                    now.plusSeconds(skewSeconds),
                    Map.of(shop.id(), seconds),
                    direct.map(counts -> Map.of(shop.id(), counts)),
                    Optional.of(failing));
        }));
    }

    /** Collects up to this second, exclusive. */
    private Rollup collectUntil(int second) {
        now = START.plusSeconds(second + 3);
        collector.collect(() -> now);
        recorder.flush();
        return history.rollups(List.of(shop.id()), Rollup.Resolution.DAY, Instant.EPOCH).stream()
                .findFirst()
                .orElse(new Rollup(shop.id(), START, START, 0, 0, 0));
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
        collector = new RequestCollector(
                FakeGateway.clientOf(() -> gateways), () -> state, history, recorder, _ -> journal);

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
        addGateway("b", false, 0, _ -> 0);
        silent.add("b");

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
    void keepsOneIncidentAcrossABriefRecovery() {
        List<OutcomesInSecond> served = List.of(
                new OutcomesInSecond(START.getEpochSecond(), 1, 0, 1),
                new OutcomesInSecond(START.getEpochSecond() + 14, 1, 0, 1));
        gateways.put(
                "a",
                FakeGateway.ofOutcomes(_ -> new RequestOutcomesView(
                        false, Instant.EPOCH, now, Map.of(shop.id(), served), Optional.empty(), Optional.empty())));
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
                .containsExactly(tuple(START.plusSeconds(5), START.plusSeconds(30)));
    }

    /** A retry budget lets a few seconds succeed in every ten. */
    @Test
    void endsAnIncidentOnlyAfterAStablePeriod() {
        addGateway("a", false, 0, second -> second > 0 && (second < 50 || second > 100) && second % 10 > 2 ? 8 : 0);
        IntStream.rangeClosed(1, 12).forEach(round -> collectUntil(10 * round));

        assertThat(incidents()).extracting(Incident::failedRequests).containsExactly(112L, 280L);
    }

    @Test
    void keepsOutagesApartThatOnlyBackgroundErrorsConnect() {
        addGateway("a", false, 0, second -> second % 100 >= 5 && second % 100 < 15 ? 10 : second % 3 == 0 ? 1 : 0);
        IntStream.rangeClosed(1, 12).forEach(round -> collectUntil(10 * round));

        assertThat(incidents()).hasSize(2);
    }

    @Test
    void keepsAnIntermittentOutageAndItsCauseAcrossATakeover() {
        addGateway("a", false, 0, second -> second > 0 && second < 40 && second % 10 > 2 ? 8 : 0);
        setOnlyNode(StoreFixtures.healthy("shop-1"));
        failing = List.of(new FailingNodeView(shop.id(), new NodeId("shop-1"), "status-500", false));
        collectUntil(10);
        collectUntil(20);

        failing = List.of();
        recorder = new AvailabilityRecorder(history);
        collector = new RequestCollector(
                FakeGateway.clientOf(() -> gateways), () -> state, history, recorder, _ -> journal);
        collectUntil(30);
        collectUntil(40);

        assertThat(incidents()).singleElement().satisfies(incident -> {
            assertThat(incident.until()).isEqualTo(START.plusSeconds(40));
            assertThat(incident.cause()).contains("status 500");
        });
    }

    @Test
    void keepsItsSignalsWhileEvidenceIsMissing() {
        addGateway("a", false, 0, second -> second == 0 ? 0 : 10);
        setOnlyNode(StoreFixtures.healthy("shop-1"));
        failing = List.of(new FailingNodeView(shop.id(), new NodeId("shop-1"), "stalled", true));
        collectUntil(10);
        silent.add("a");
        IntStream.rangeClosed(2, 6).forEach(round -> collectUntil(10 * round));

        assertThat(collector.signals()).extracting(Signal::value).containsExactly(1L, 1L);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "5, 0"})
    void countsTheErrorsOfAGatewayThatMissesPolls(int missed, int incidents) {
        addGateway("a", false, 0, _ -> 0);
        addGateway("b", false, 0, second -> second >= 12 && second < 17 ? 10 : 0);
        collectUntil(10);
        silent.add("b");
        IntStream.rangeClosed(1, missed).forEach(round -> collectUntil(10 + 10 * round));
        silent.clear();
        collectUntil(70);

        assertThat(collectUntil(80)).extracting(Rollup::good, Rollup::bad).containsExactly(1550L, 50L);
        assertThat(incidents()).hasSize(incidents);
    }

    @Test
    void countsDirectRequestsBesideThoseThroughAGlobalGateway() {
        direct = Optional.of(List.of(new OutcomesInSecond(START.getEpochSecond() + 5, 2, 3, 1)));
        addGateway("global", true, 0, _ -> 0);
        addGateway("regional", false, 0, _ -> 1);

        assertThat(collectUntil(10)).extracting(Rollup::good, Rollup::bad).containsExactly(102L, 3L);
    }

    @Test
    void ignoresErrorsBeforeTheFirstNodeIsReady() {
        addGateway("a", false, 0, second -> second < 15 ? 10 : second == 15 ? 4 : 0);
        collectUntil(10);

        assertThat(collectUntil(20)).extracting(Rollup::good, Rollup::bad).containsExactly(46L, 0L);
        assertThat(incidents()).isEmpty();
        assertThat(collector.signals()).isEmpty();
    }

    @Test
    void reportsANewClusterWhoseReadyNodeFailsEveryRequest() {
        addGateway("a", false, 0, _ -> 10);
        setOnlyNode(StoreFixtures.healthy("shop-1"));
        failing = List.of(new FailingNodeView(shop.id(), new NodeId("shop-1"), "status-500", false));
        collectUntil(10);
        collectUntil(20);

        assertThat(incidents())
                .extracting(Incident::cause)
                .containsExactly(
                        "Requests failed on 1 of the nodes, although no health check did: shop-1 responds with status 500.");
        assertThat(collector.signals())
                .extracting(Signal::rule, Signal::value)
                .containsExactly(tuple(AlertType.CLUSTER_DOWN, 1L));
    }

    @Test
    void reportsAnEjectedNodeThatPassesItsCheck() {
        addGateway("a", false, 0, _ -> 0);
        setOnlyNode(StoreFixtures.healthy("shop-1"));
        failing = List.of(new FailingNodeView(shop.id(), new NodeId("shop-1"), "stalled", true));
        collectUntil(10);
        assertThat(collector.signals()).singleElement().satisfies(signal -> {
            assertThat(signal.rule()).isEqualTo(AlertType.NODE_PROBLEM);
            assertThat(signal.summary()).contains("Node shop-1", "does not respond to requests");
        });

        failing = List.of();
        collectUntil(20);
        assertThat(collector.signals()).extracting(Signal::value).containsExactly(0L);
    }

    @Test
    void excludesAMaintenanceWindow() {
        MaintenanceWindow window = new MaintenanceWindow(START.plusSeconds(4), Duration.ofSeconds(12));
        Cluster planned = new Cluster(
                shop.id(),
                HttpClusterSpec.DEFAULT.withAvailability(
                        Optional.of(new AvailabilityObjective(99.9, 30, List.of(window)))),
                Revision.NONE);
        state = new ClusterState(
                Revision.NONE,
                List.of(),
                Map.of(shop.id(), ClusterSnapshot.of(planned, List.of(), List.of(), Optional.empty())));
        addGateway("a", false, 0, second -> second >= 4 && second < 16 ? 10 : 0);
        collectUntil(10);

        assertThat(collectUntil(20)).extracting(Rollup::good, Rollup::bad).containsExactly(80L, 0L);
        assertThat(incidents()).isEmpty();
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
        Node node = StoreFixtures.node("shop-1", "shop", "eu", "a").withSynchronizedIn(Optional.of(0L));
        state = new ClusterState(
                Revision.NONE,
                List.of(),
                Map.of(shop.id(), ClusterSnapshot.of(shop, List.of(node), List.of(health), Optional.empty())));
    }
}
