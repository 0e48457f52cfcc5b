package dev.holdfast.health.publication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.holdfast.health.isolation.IsolationSettings;
import dev.holdfast.health.opinion.CheckSample;
import dev.holdfast.health.probe.CheckTarget;
import dev.holdfast.health.watch.OpinionListener;
import dev.holdfast.health.watch.OpinionTracker;
import dev.holdfast.health.watch.RestoredState;
import dev.holdfast.model.check.HealthCheck;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.NodeOpinion;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.health.Opinion;
import dev.holdfast.model.health.ProbeOutcome;
import dev.holdfast.model.health.ProbeResult;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.FailoverTraits;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.Region;
import dev.holdfast.model.traffic.NodeTls;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.ObserverRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** Contract for every store implementation: three observers publish concurrently on real threads. */
abstract class PublishingContract {

    private static final ClusterId CLUSTER = new ClusterId("shop");

    private static final Endpoint ADDRESS = new Endpoint("10.0.0.1", 80);

    static final int NODES = 60;

    private final List<Disposable> opened = new ArrayList<>();

    abstract ClusterStateStore store();

    abstract ObserverRegistry registry();

    /** Returns the clock with which the publishers measure their transactions. */
    InstantSource clock() {
        return InstantSource.system();
    }

    @AfterEach
    void close() {
        opened.forEach(Disposable::dispose);
    }

    /** An observer with simulated checks. */
    private final class Voter implements OpinionListener {

        final OpinionTracker tracker;
        final OpinionPublisher publisher;

        Voter(String name) {
            ObserverId id = new ObserverId(name);
            registry().heartbeat(id, "here", 3);
            tracker = new OpinionTracker(
                    id, new IsolationSettings(Duration.ofSeconds(10), 3), Clock.systemUTC(), this, RestoredState.NONE);
            Scheduler worker = Schedulers.newSingle(name, true);
            publisher = new OpinionPublisher(
                    id,
                    store(),
                    tracker,
                    worker,
                    clock(),
                    new OpinionMetrics(new SimpleMeterRegistry()),
                    RestoredState.NONE);
            opened.add(publisher);
            opened.add(worker);
            tracker.onTargetsChanged(
                    nodes().stream().collect(Collectors.toMap(Function.identity(), PublishingContract::target)));
        }

        void recordChecks(ProbeOutcome outcome, int times) {
            for (int i = 0; i < times; i++) {
                for (NodeId node : nodes()) {
                    Duration now = Duration.ofSeconds(10 + i);
                    tracker.onCheckCompleted(
                            target(node),
                            new CheckSample(outcome, now, now),
                            new ProbeResult(outcome, Clock.systemUTC().instant(), Duration.ZERO, "simulated"));
                }
            }
        }

        @Override
        public void opinionChanged(NodeId node) {
            publisher().onOpinionChanged(node);
        }

        @Override
        public void isolationChanged() {
            publisher().onIsolationChanged();
        }

        @Override
        public void requestUrgentChecks(Set<NodeId> nodes) {}

        @Override
        public void requestRechecks(Set<NodeId> nodes) {}

        private OpinionPublisher publisher() {
            return publisher;
        }
    }

    @Test
    void commitsEachVerdictOnceUnderConcurrentPublishing() throws Exception {
        declare();
        List<Voter> voters = List.of(new Voter("health-1"), new Voter("health-2"), new Voter("health-3"));
        runConcurrently(voters, voter -> voter.recordChecks(ProbeOutcome.SUCCESS, 1));
        await().atMost(Duration.ofSeconds(60)).until(() -> allAre(HealthStatus.HEALTHY) && allOpinionsAgree());
        runConcurrently(voters, voter -> {
            voter.recordChecks(ProbeOutcome.REFUSED, 3);
            voter.publisher.requestReconcile();
        });
        await().atMost(Duration.ofSeconds(60)).until(() -> allAre(HealthStatus.UNHEALTHY) && allOpinionsAgree());

        assertThat(eventsPerNode(EventType.NODE_BECAME_HEALTHY)).hasSize(NODES).containsOnlyKeys(nodes());
        assertThat(eventsPerNode(EventType.NODE_BECAME_HEALTHY).values()).containsOnly(1L);
        assertThat(eventsPerNode(EventType.NODE_BECAME_UNHEALTHY).values()).containsOnly(1L);
        List<NodeHealth> verdicts = store().read(view -> view.health());
        assertThat(verdicts).hasSize(NODES).allMatch(health -> health.incarnation() == 1);
        List<NodeOpinion> opinions = store().read(view -> view.opinions());
        assertThat(opinions).hasSize(3 * NODES).allMatch(opinion -> opinion.opinion() == Opinion.DOWN);
        assertThat(opinions).extracting(NodeOpinion::failedFor).containsOnly(Duration.ofSeconds(2));
        assertThat(events(EventType.NODE_BECAME_UNHEALTHY).getFirst().entry().evidence())
                .containsKeys("quorum", "observers", "incarnation", "votingObservers");
    }

    @Test
    void skipsOnlyConcurrentlyDeletedNode() {
        declare();
        Voter one = new Voter("health-1");
        Voter two = new Voter("health-2");
        NodeId deleted = new NodeId("shop-7");
        store().change(change -> {
            change.record(
                    JournalEntry.of(EventType.NODE_DELETED, "test", "deleted").about(CLUSTER, deleted));
            change.delete(deleted);
            return deleted;
        });
        one.recordChecks(ProbeOutcome.SUCCESS, 1);
        two.recordChecks(ProbeOutcome.SUCCESS, 1);
        await().atMost(Duration.ofSeconds(60)).until(() -> {
            List<NodeHealth> verdicts = store().read(view -> view.health());
            return verdicts.size() == NODES - 1;
        });
        assertThat(eventsPerNode(EventType.NODE_BECAME_HEALTHY)).doesNotContainKey(deleted);
    }

    @Test
    void republishesOpinionsOnRedeclaredNode() throws Exception {
        declare();
        List<Voter> voters = List.of(new Voter("health-1"), new Voter("health-2"), new Voter("health-3"));
        runConcurrently(voters, voter -> voter.recordChecks(ProbeOutcome.SUCCESS, 1));
        await().atMost(Duration.ofSeconds(60)).until(() -> allAre(HealthStatus.HEALTHY) && allOpinionsAgree());
        NodeId node = new NodeId("shop-7");
        store().change(change -> {
            Node known = change.node(node).orElseThrow();
            change.record(JournalEntry.of(EventType.NODE_DECLARED, "test", "redeclared")
                    .about(CLUSTER, node));
            change.delete(node);
            return change.put(newNode(known.region(), known.zone(), node));
        });
        List<NodeOpinion> remaining = store().read(view -> view.opinionsOn(node));
        assertThat(remaining).isEmpty();

        runConcurrently(voters, voter -> voter.publisher.onNodesRedeclared(Set.of(node)));
        await().atMost(Duration.ofSeconds(60)).until(() -> allAre(HealthStatus.HEALTHY) && allOpinionsAgree());
        assertThat(eventsPerNode(EventType.NODE_BECAME_HEALTHY)).containsEntry(node, 2L);
    }

    /** Leaves every node UNHEALTHY, with an UP opinion of {@code health-3}. */
    void failNodesWithoutThirdObserver() throws Exception {
        declare();
        List<Voter> voters = List.of(new Voter("health-1"), new Voter("health-2"), new Voter("health-3"));
        runConcurrently(voters, voter -> voter.recordChecks(ProbeOutcome.SUCCESS, 1));
        await().atMost(Duration.ofSeconds(60)).until(() -> allAre(HealthStatus.HEALTHY) && allOpinionsAgree());
        runConcurrently(voters.subList(0, 2), voter -> voter.recordChecks(ProbeOutcome.REFUSED, 3));
        await().atMost(Duration.ofSeconds(60)).until(() -> allAre(HealthStatus.UNHEALTHY));
        close();
    }

    private boolean allAre(HealthStatus status) {
        List<NodeHealth> verdicts = store().read(view -> view.health());
        return verdicts.size() == NODES && verdicts.stream().allMatch(health -> health.status() == status);
    }

    /** Returns whether the third observer's opinions have also arrived. */
    private boolean allOpinionsAgree() {
        List<NodeOpinion> opinions = store().read(view -> view.opinions());
        Set<Opinion> kinds = opinions.stream().map(NodeOpinion::opinion).collect(Collectors.toSet());
        return opinions.size() == 3 * NODES && kinds.size() == 1;
    }

    private Map<NodeId, Long> eventsPerNode(EventType type) {
        return events(type).stream()
                .collect(Collectors.groupingBy(event -> event.entry().node().orElseThrow(), Collectors.counting()));
    }

    private List<JournalEvent> events(EventType type) {
        JournalFilter filter = new JournalFilter(
                Set.of(type),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        return store().read(view -> view.journal(filter, Optional.empty(), 1_000));
    }

    private static void runConcurrently(List<Voter> voters, java.util.function.Consumer<Voter> action)
            throws InterruptedException {
        List<Thread> threads = voters.stream()
                .map(voter -> Thread.ofVirtual().start(() -> action.accept(voter)))
                .toList();
        for (Thread thread : threads) {
            thread.join();
        }
    }

    private static Set<NodeId> nodes() {
        Set<NodeId> nodes = new HashSet<>();
        for (int i = 1; i <= NODES; i++) {
            nodes.add(new NodeId("shop-" + i));
        }
        return nodes;
    }

    private static CheckTarget target(NodeId node) {
        return new CheckTarget(node, CLUSTER, ADDRESS, HealthCheck.DEFAULT, NodeTls.DEFAULT);
    }

    private void declare() {
        RegionId region = new RegionId("local");
        ZoneId zone = new ZoneId("a");
        HttpClusterSpec settings = HttpClusterSpec.DEFAULT;
        store().change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "declared")
                    .about(region)
                    .about(CLUSTER));
            change.put(new Region(region, "Local", List.of(zone), Map.of(), Revision.NONE));
            change.put(new Cluster(CLUSTER, settings, Revision.NONE));
            change.putNodes(
                    nodes().stream().map(node -> newNode(region, zone, node)).toList());
            return settings;
        });
    }

    private static Node newNode(RegionId region, ZoneId zone, NodeId node) {
        return new Node(
                node,
                CLUSTER,
                region,
                zone,
                ADDRESS,
                1,
                FailoverTraits.DEFAULT,
                Map.of(),
                AdminState.ENABLED,
                Optional.empty(),
                Revision.NONE);
    }
}
