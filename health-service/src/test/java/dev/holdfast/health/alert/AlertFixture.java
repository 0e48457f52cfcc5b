package dev.holdfast.health.alert;

import dev.holdfast.health.alert.decision.Alert;
import dev.holdfast.health.alert.decision.ConditionAssessor;
import dev.holdfast.health.alert.decision.Silence;
import dev.holdfast.health.alert.state.AlertResources;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.alert.AlertType;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.health.ObserverId;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.JournalEntry;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.HttpClusterSpec;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ReplicaReports;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Evaluates and delivers alerts step by step, on an in-memory store with a clock that the test advances. */
final class AlertFixture implements ReplicaReports {

    private static final ZoneId ZONE = new ZoneId("a");

    Instant now = Instant.parse("2026-03-01T00:00:00Z");
    final InMemoryClusterStateStore store = new InMemoryClusterStateStore(() -> now);
    final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    final Map<String, Report> reports = new HashMap<>();
    final List<Controller<String>> controllers = new ArrayList<>();
    int liveObservers = 3;
    private int replicas;

    AlertFixture() {
        report();
        publish("region", new Report("region-service", List.of(), List.of()));
        addController(
                "alerts",
                new AlertReconciler(store, this, () -> Optional.of(store.read(ClusterStateReplica::readAll)), meters));
    }

    @Override
    public void publish(String replica, Report report) {
        reports.put(replica, report);
    }

    @Override
    public List<Report> current() {
        return List.copyOf(reports.values());
    }

    /** Replaces the report of failover-service. */
    void report(Signal... signals) {
        publish("failover", new Report(ConditionAssessor.FAILOVER_SERVICE, List.of(signals), List.of()));
    }

    Controller<String> addController(String name, Reconciler<String> reconciler) {
        LongSupplier nanoClock = () -> now.toEpochMilli() * 1_000_000;
        Controller<String> controller = new ReconcilerRuntime(store, store, "replica-" + ++replicas, nanoClock, meters)
                .newController(
                        new ControllerOptions(
                                name, 1, Duration.ofSeconds(15), Duration.ofSeconds(1), Duration.ofSeconds(1)),
                        reconciler);
        controllers.add(controller);
        return controller;
    }

    /** Advances the clock in steps of the evaluation interval, and runs every controller after each step. */
    void run(int seconds) {
        for (long elapsed = 0; elapsed < seconds; elapsed += AlertReconciler.INTERVAL.toSeconds()) {
            now = now.plus(AlertReconciler.INTERVAL);
            for (int observer = 1; observer <= liveObservers; observer++) {
                store.heartbeat(new ObserverId("health-" + observer), "here", 3);
            }
            controllers.forEach(Controller::runOnce);
        }
    }

    /** Declares a cluster with one healthy node in each of the regions, and returns the nodes. */
    List<Node> declare(String cluster, List<String> regions) {
        List<Node> nodes = change(change -> {
            regions.stream()
                    .distinct()
                    .filter(region -> change.region(new RegionId(region)).isEmpty())
                    .forEach(region -> change.put(StoreFixtures.region(region, ZONE.value())));
            change.put(new Cluster(new ClusterId(cluster), HttpClusterSpec.DEFAULT, Revision.NONE));
            return change.putNodes(IntStream.range(0, regions.size())
                    .mapToObj(index ->
                            StoreFixtures.node(cluster + "-" + index, cluster, regions.get(index), ZONE.value()))
                    .toList());
        });
        setHealth(nodes, HealthStatus.HEALTHY);
        return nodes;
    }

    /** Like the observers, keeps the last decision if the status is UNKNOWN. */
    void setHealth(List<Node> nodes, HealthStatus status) {
        change(change -> nodes.stream()
                .map(node -> {
                    Optional<NodeHealth> before = change.health(node.id());
                    return change.put(new NodeHealth(
                            node.id(),
                            status,
                            status == HealthStatus.UNKNOWN ? before.flatMap(NodeHealth::decided) : Optional.of(status),
                            0,
                            now,
                            "test",
                            before.map(NodeHealth::version).orElse(Revision.NONE),
                            false));
                })
                .toList());
    }

    void silence(Map<String, String> labels, Duration duration) {
        change(change -> change.put(
                AlertResources.SILENCE,
                new Silence(
                        change.revision().value(),
                        Optional.empty(),
                        labels,
                        "test",
                        "operator",
                        now,
                        now.plus(duration),
                        Optional.empty(),
                        Revision.NONE)));
    }

    <T> T change(Function<StateChange, T> work) {
        return store.change(change -> {
            change.record(JournalEntry.of(EventType.CLUSTER_DECLARED, "test", "test"));
            return work.apply(change);
        });
    }

    List<Alert> firing() {
        return store.read(view -> view.resources(AlertResources.FIRING));
    }

    List<AlertType> firingRules() {
        return firing().stream().map(Alert::rule).toList();
    }

    List<Alert> resolved() {
        return store.read(view -> AlertResources.resolvedAfter(view, 0, Integer.MAX_VALUE));
    }
}
