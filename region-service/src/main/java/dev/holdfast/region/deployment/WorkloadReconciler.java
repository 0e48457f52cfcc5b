package dev.holdfast.region.deployment;

import dev.holdfast.api.host.InstanceReport;
import dev.holdfast.model.alert.Signal;
import dev.holdfast.model.deployment.PortState;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.signal.SignalSource;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.region.deployment.WorkloadInventory.Workload;
import dev.holdfast.region.deployment.decision.InstanceIds;
import dev.holdfast.region.deployment.decision.ObservedProcesses;
import dev.holdfast.region.deployment.decision.ObservedProcesses.RunningProcess;
import dev.holdfast.region.deployment.decision.WorkloadDecider;
import dev.holdfast.region.deployment.decision.WorkloadSnapshot;
import dev.holdfast.region.deployment.decision.WorkloadSnapshot.ObservedWorkload;
import dev.holdfast.region.deployment.kubernetes.KubernetesDeployer;
import dev.holdfast.region.deployment.kubernetes.PodState;
import dev.holdfast.region.load.TrafficRates;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.status.CurrentHealth;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the decisions of {@link WorkloadDecider} and scales each application, on one replica at a time. All durable
 * state is in the store, and each decision is one transaction. A replica that takes over polls hosts and gateways
 * again. The controller has one worker, so keys share the inventory without locking.
 */
final class WorkloadReconciler implements Reconciler<WorkloadReconciler.Key>, SignalSource {

    private static final Logger log = LoggerFactory.getLogger(WorkloadReconciler.class);

    private static final String NAME = "deployments";

    /** How long deployments stall after the replica that holds the lease crashes. */
    private static final Duration LEASE_DURATION = Duration.ofSeconds(3);

    private static final Key INVENTORY = new InventoryKey();

    private final ClusterStateStore store;
    private final HostDeployer hosts;
    private final KubernetesDeployer kubernetes;
    private final NodeTraffic gateways;
    private final Supplier<TrafficRates> traffic;
    private final Supplier<String> suffixes;
    private final Duration interval;

    @SuppressWarnings("NullAway.Init") // Set by watch.
    private volatile Controller<Key> controller;

    private final Map<ClusterId, ApplicationState> applications = new HashMap<>();
    private final Map<ClusterId, List<Signal>> signals = new ConcurrentHashMap<>();

    /** Counts the changes of the store. Nothing is read while the count stays the same. */
    private final AtomicLong changes = new AtomicLong();

    private Set<Key> keys = Set.of();
    private long keysListedAt = -1;
    private @Nullable Loaded loaded;

    sealed interface Key {}

    /** Loads the inventory and submits it to hosts and Kubernetes clusters, which applications share. */
    private record InventoryKey() implements Key {}

    private record ApplicationKey(ClusterId id) implements Key {}

    /** An inventory, with the change count and the grant of the lease at which it was read and submitted. */
    private record Loaded(WorkloadInventory inventory, long changes, long fencingToken, Instant submittedAt) {}

    /** The in-memory state of one application. */
    private final class ApplicationState {
        private final ReleaseMetrics metrics = new ReleaseMetrics();
        private final Autoscaler autoscaler = new Autoscaler(traffic, hosts::cpuUsage);
        private int unschedulable;
    }

    /**
     * @param traffic supplies the traffic that gateways forwarded in the last few seconds
     * @param suffixes generates a short, unique alphanumeric suffix for each new instance ID
     */
    WorkloadReconciler(
            ReconcilerRuntime runtime,
            HostDeployer hosts,
            KubernetesDeployer kubernetes,
            NodeTraffic gateways,
            Supplier<TrafficRates> traffic,
            Supplier<String> suffixes,
            Duration interval) {
        this.store = runtime.store();
        this.hosts = hosts;
        this.kubernetes = kubernetes;
        this.gateways = gateways;
        this.traffic = traffic;
        this.suffixes = suffixes;
        this.interval = interval;
    }

    /** Reloads the inventory and reconciles all applications as soon as possible. Thread-safe. */
    void onStoreChanged() {
        changes.incrementAndGet();
        controller.refreshKeys();
        controller.wake(INVENTORY);
    }

    @Override
    public ControllerOptions options() {
        return new ControllerOptions(NAME, 1, LEASE_DURATION, interval);
    }

    @Override
    public void watch(Controller<Key> controller, ClusterStateReplica replica) {
        this.controller = controller;
        replica.onChange(_ -> onStoreChanged());
        controller.refreshKeysOnChange(replica);
    }

    @Override
    public Set<Key> keys() {
        long current = changes.get();
        // A replica without the lease needs keys only to compete for it, so outdated ones are sufficient.
        if (current != keysListedAt && (keys.isEmpty() || controller.owns(INVENTORY))) {
            Set<ClusterId> ids = store.read(WorkloadInventory::applicationIds);
            keys = ids.stream()
                    .<Key>flatMap(id -> Stream.of(INVENTORY, new ApplicationKey(id)))
                    .collect(Collectors.toSet());
            keysListedAt = current;
        }
        return keys;
    }

    @Override
    public Duration reconcile(Key key, ReconcileContext context) {
        switch (key) {
            case InventoryKey _ -> refreshInventory(context);
            case ApplicationKey(ClusterId id) -> reconcileApplication(id, context);
        }
        return interval;
    }

    @Override
    public List<Signal> signals() {
        return signals.values().stream().flatMap(List::stream).toList();
    }

    @Override
    public void release(Key key) {
        switch (key) {
            case ApplicationKey(ClusterId id) -> {
                applications.remove(id);
                signals.remove(id);
            }
            case InventoryKey _ -> {
                // Observations would be stale by the time this replica needs them again.
                loaded = null;
                hosts.submit(List.of(), Map.of());
                kubernetes.submit(List.of(), Map.of(), () -> false);
                gateways.poll(List.of());
            }
        }
    }

    /** Returns the inventory unless another replica can have held the lease since it was read. */
    private Optional<Loaded> cachedInventory(ReconcileContext context) {
        return Optional.ofNullable(loaded)
                .filter(last -> last.fencingToken() == context.lease().fencingToken());
    }

    private WorkloadInventory refreshInventory(ReconcileContext context) {
        long current = changes.get();
        Optional<Loaded> before = cachedInventory(context);
        // If the reload fails, hosts are not polled, so no application may be decided on the old inventory.
        loaded = null;
        if (before.isEmpty()) {
            // Polling has paused, and that time must not count toward the loss of a host.
            hosts.submit(List.of(), Map.of());
        }
        WorkloadInventory inventory = before.filter(last -> last.changes() == current)
                .map(Loaded::inventory)
                .orElseGet(() -> reload(before.map(Loaded::inventory)));
        loaded = new Loaded(inventory, current, context.lease().fencingToken(), context.now());
        Map<NodeId, Integer> restarts = new HashMap<>();
        inventory
                .workloads()
                .values()
                .forEach(workload -> restarts.putAll(workload.snapshot().pendingRestarts()));
        hosts.submit(inventory.workloads().isEmpty() ? List.of() : inventory.hosts(), restarts);
        kubernetes.submit(inventory.pods(), restarts, () -> controller.holdsLease(INVENTORY));
        gateways.poll(inventory.workloads().values().stream()
                .map(Workload::snapshot)
                .filter(WorkloadReconciler::needsGatewayTraffic)
                .map(WorkloadSnapshot::cluster)
                .toList());
        return inventory;
    }

    private WorkloadInventory reload(Optional<WorkloadInventory> before) {
        WorkloadInventory inventory =
                store.read(view -> before.filter(last -> last.revision().equals(view.revision())
                                && last.failures().isEmpty())
                        .orElseGet(() -> WorkloadInventory.of(view)));
        inventory.workloads().keySet().forEach(id -> controller.wake(new ApplicationKey(id)));
        return inventory;
    }

    private void reconcileApplication(ClusterId id, ReconcileContext context) {
        // Hosts must also be polled while the inventory key backs off after a failure.
        Instant overdue = context.now().minus(interval.multipliedBy(3));
        WorkloadInventory inventory = cachedInventory(context)
                .filter(last -> last.submittedAt().isAfter(overdue))
                .map(Loaded::inventory)
                .orElseGet(() -> refreshInventory(context));
        RuntimeException failure = inventory.failures().get(id);
        if (failure != null) {
            changes.incrementAndGet();
            throw new IllegalStateException("cannot load application " + id, failure);
        }
        Workload workload = inventory.workloads().get(id);
        Optional.ofNullable(workload)
                .flatMap(found -> found.snapshot().deployedApplication())
                .ifPresentOrElse(
                        deployed -> signals.put(id, DeploymentSignals.of(deployed.newest(), context.now())),
                        () -> signals.remove(id));
        if (workload == null) {
            return;
        }
        if (!applications.containsKey(id) && needsGatewayTraffic(workload.snapshot()) && !gateways.hasPolled(id)) {
            // After a takeover, the analysis would be recorded as inconclusive until the first reports arrive.
            return;
        }
        ApplicationState state = applications.computeIfAbsent(id, _ -> new ApplicationState());
        WorkloadSnapshot snapshot = workload.snapshot()
                .withObservation(context.now(), observe(context.now(), workload.snapshot(), state.metrics));
        WorkloadDecider.Decision expected = decide(snapshot);
        warnIfUnschedulable(id, expected, state);
        if (expected.hasChanges()) {
            commit(snapshot, context);
        }
        state.autoscaler.scale(workload, inventory.shifts(), snapshot.observed().pods(), context);
    }

    /** Returns whether instances are draining or a release is being evaluated on its responses. */
    private static boolean needsGatewayTraffic(WorkloadSnapshot snapshot) {
        return snapshot.instances().stream().anyMatch(instance -> instance.state() == Instance.State.DRAINING)
                || snapshot.deployedApplication()
                        .filter(deployed -> !deployed.newest().state().isFinal())
                        .isPresent();
    }

    private ObservedWorkload observe(Instant now, WorkloadSnapshot snapshot, ReleaseMetrics metrics) {
        Set<NodeId> draining = snapshot.instances().stream()
                .filter(instance -> instance.state() == Instance.State.DRAINING)
                .map(Instance::node)
                .collect(Collectors.toSet());
        List<InstanceReport> reports = hosts.reports(snapshot.instances());
        List<PodState> pods = kubernetes.podStates(snapshot.cluster());
        Map<NodeId, Integer> restarts = restartCounts(snapshot, reports, pods);
        return new ObservedWorkload(
                hosts.lostHosts(),
                gateways.drainedNodes(snapshot.cluster(), draining),
                gateways.unroutedNodes(snapshot.cluster(), draining),
                gateways.unroutedByRespondingGateways(snapshot.cluster(), draining),
                hosts.stoppedInstances(),
                snapshot.deployedApplication()
                        .map(deployed -> metrics.observe(
                                now,
                                deployed.newest(),
                                snapshot.nodes(),
                                gateways.trafficByGateway(snapshot.cluster()),
                                gateways.silentGateways(snapshot.cluster()),
                                restarts))
                        .orElse(Map.of()),
                kubernetes.observedPods(snapshot.cluster()),
                restarts,
                processes(reports, pods));
    }

    private static Map<NodeId, Integer> restartCounts(
            WorkloadSnapshot snapshot, List<InstanceReport> reports, List<PodState> pods) {
        Map<NodeId, Integer> restarts = new HashMap<>();
        reports.forEach(report -> restarts.put(report.id(), report.restarts()));
        pods.forEach(pod -> restarts.put(pod.node(), pod.restarts()));
        // A hung process takes until the stop timeout to exit, and a deleted pod never reports a restart.
        snapshot.pendingRestarts()
                .forEach((node, before) ->
                        restarts.computeIfPresent(node, (_, reported) -> Math.max(reported, before + 1)));
        return restarts;
    }

    private ObservedProcesses processes(List<InstanceReport> reports, List<PodState> pods) {
        Map<NodeId, RunningProcess> running = new HashMap<>();
        Map<NodeId, String> failures = new HashMap<>();
        Map<NodeId, PortState> ports = new HashMap<>();
        for (InstanceReport report : reports) {
            report.port().ifPresent(port -> ports.put(report.id(), port.state()));
            if (report.state() == InstanceReport.State.RUNNING) {
                running.put(report.id(), new RunningProcess(report.restarts(), report.since()));
            } else {
                report.detail().ifPresent(detail -> failures.put(report.id(), detail));
            }
        }
        pods.forEach(pod -> pod.runningSince()
                .ifPresent(since -> running.put(pod.node(), new RunningProcess(pod.restarts(), since))));
        pods.forEach(pod -> pod.failure().ifPresent(failure -> failures.put(pod.node(), failure)));
        return new ObservedProcesses(
                running, failures, ports, hosts.occupiedPorts(), hosts.unstartableInstances(), hosts.failingHosts());
    }

    /** Decides again within the transaction, because the state can have changed since it was read. */
    private void commit(WorkloadSnapshot snapshot, ReconcileContext context) {
        // The next refresh must not depend on the state replica to notice this change.
        changes.incrementAndGet();
        Optional<String> event = context.changeStore(change -> {
            // Heartbeats do not change the revision, so only the transaction can tell whether verdicts are stale.
            WorkloadSnapshot newest = WorkloadSnapshot.of(change, snapshot.cluster(), snapshot.observed())
                    .mapCluster(CurrentHealth.of(change));
            WorkloadDecider.Decision decision = decide(newest);
            return decision.hasChanges()
                    ? Optional.of(new WorkloadDecisionWriter(newest, decision).record(change))
                    : Optional.empty();
        });
        event.ifPresent(log::info);
    }

    private WorkloadDecider.Decision decide(WorkloadSnapshot snapshot) {
        return WorkloadDecider.decide(snapshot, release -> InstanceIds.of(snapshot.cluster(), release, suffixes.get()));
    }

    /** Warns whenever the count changes. An operator must add hosts or free capacity. */
    private static void warnIfUnschedulable(
            ClusterId cluster, WorkloadDecider.Decision decision, ApplicationState state) {
        int missing = decision.unschedulable().values().stream()
                .mapToInt(Integer::intValue)
                .sum();
        int before = state.unschedulable;
        state.unschedulable = missing;
        if (missing > 0 && before != missing) {
            log.warn(
                    "{} instances of application {} are unschedulable because no host has capacity and a free port: {}",
                    missing,
                    cluster,
                    decision.unschedulable());
        }
    }
}
