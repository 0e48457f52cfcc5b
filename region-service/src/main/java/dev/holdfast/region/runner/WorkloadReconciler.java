package dev.holdfast.region.runner;

import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.platform.store.RenewingLease;
import dev.holdfast.platform.write.WriteExecutor;
import dev.holdfast.region.kubernetes.KubernetesDeployer;
import dev.holdfast.region.lease.LeasedReconciler;
import dev.holdfast.region.load.TrafficRates;
import dev.holdfast.region.model.deployment.Instance;
import dev.holdfast.region.rollout.WorkloadDecider;
import dev.holdfast.region.rollout.WorkloadSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the decisions of {@link WorkloadDecider}, on one replica at a time. All durable state is in the store, and
 * each decision is one transaction. A replica that takes over polls hosts and gateways again.
 */
final class WorkloadReconciler extends LeasedReconciler {

    private static final Logger log = LoggerFactory.getLogger(WorkloadReconciler.class);

    private final ClusterStateStore store;
    private final HostDeployer hosts;
    private final KubernetesDeployer kubernetes;
    private final NodeTrafficPoller gateways;
    private final Autoscaler autoscaler;
    private final Supplier<String> suffixes;
    private final Duration interval;
    private final CanaryMetrics canaryMetrics = new CanaryMetrics();
    private final Map<ClusterId, Integer> unschedulable = new HashMap<>();
    private @Nullable WorkloadInventory cached;

    /**
     * The result of one store read.
     *
     * @param now the current time on the store clock
     */
    private record StoreState(WorkloadInventory workloadInventory, Instant now) {}

    /**
     * The external systems that the reconciler uses.
     *
     * @param traffic supplies the traffic that gateways forwarded in the last few seconds
     */
    record Dependencies(
            HostDeployer hosts,
            KubernetesDeployer kubernetes,
            NodeTrafficPoller gateways,
            Supplier<TrafficRates> traffic) {}

    /**
     * Creates the reconciler.
     *
     * @param suffixes generates a short, unique alphanumeric suffix for each new instance ID
     */
    WorkloadReconciler(
            ClusterStateStore store,
            RenewingLease lease,
            Dependencies dependencies,
            Supplier<String> suffixes,
            Duration interval,
            ThreadFactory threads) {
        super(lease, threads);
        this.store = store;
        this.hosts = dependencies.hosts();
        this.kubernetes = dependencies.kubernetes();
        this.gateways = dependencies.gateways();
        this.autoscaler = new Autoscaler(dependencies.traffic(), hosts::cpuUsage, kubernetes::observedPods);
        this.suffixes = suffixes;
        this.interval = interval;
    }

    /**
     * Triggers reconciliation on every state change, and immediately after a write on this replica, because clients
     * might be waiting for a rollback.
     */
    WorkloadReconciler subscribeTo(ClusterStateReplica replica, WriteExecutor writeExecutor) {
        replica.onChange(state -> wakeUp());
        writeExecutor.onWrite(this::wakeUp);
        return this;
    }

    @Override
    protected Duration reconcile() {
        runAndLogErrors("deployment reconciliation", this::reconcileAll);
        return interval;
    }

    /** Reconciles all applications once. Propagates store exceptions. */
    void reconcileAll() {
        StoreState state = readStoreState();
        WorkloadInventory workloadInventory = state.workloadInventory();
        cached = workloadInventory;
        Optional<Lease> held = lease().current();
        if (held.isEmpty() || workloadInventory.snapshots().isEmpty()) {
            // Discard cached observations, which would be stale by the time this replica needs them again.
            hosts.submit(List.of());
            kubernetes.submit(List.of(), () -> false);
            gateways.poll(List.of());
            return;
        }
        hosts.submit(workloadInventory.hosts());
        kubernetes.submit(workloadInventory.pods(), () -> lease().current().isPresent());
        gateways.poll(workloadInventory.snapshots().stream()
                .filter(WorkloadReconciler::needsGatewayTraffic)
                .map(WorkloadSnapshot::cluster)
                .toList());
        canaryMetrics.retainOnly(workloadInventory.snapshots().stream()
                .flatMap(snapshot -> snapshot.deployedApplication().stream())
                .map(deployed -> deployed.newest().id())
                .collect(Collectors.toSet()));
        Set<HostId> lostHosts = hosts.lostHosts();
        Set<NodeId> stoppedInstances = hosts.stoppedInstances();
        workloadInventory
                .snapshots()
                .forEach(snapshot -> reconcileApplication(
                        snapshot.withObservation(state.now(), observe(snapshot, lostHosts, stoppedInstances)),
                        held.get()));
        autoscaler.scale(workloadInventory, store, held.get());
    }

    private StoreState readStoreState() {
        WorkloadInventory before = cached;
        return store.read(view -> new StoreState(
                before != null && before.revision().equals(view.revision()) ? before : WorkloadInventory.of(view),
                view.now()));
    }

    /** Returns whether instances are draining or a release is being evaluated on its responses. */
    private static boolean needsGatewayTraffic(WorkloadSnapshot snapshot) {
        return snapshot.instances().stream().anyMatch(instance -> instance.state() == Instance.State.DRAINING)
                || snapshot.deployedApplication()
                        .filter(deployed -> !deployed.newest().state().isFinal())
                        .isPresent();
    }

    private WorkloadSnapshot.ObservedWorkload observe(
            WorkloadSnapshot snapshot, Set<HostId> lostHosts, Set<NodeId> stoppedInstances) {
        Set<NodeId> draining = snapshot.instances().stream()
                .filter(instance -> instance.state() == Instance.State.DRAINING)
                .map(Instance::node)
                .collect(Collectors.toSet());
        return new WorkloadSnapshot.ObservedWorkload(
                lostHosts,
                gateways.drainedNodes(snapshot.cluster(), draining),
                stoppedInstances,
                snapshot.deployedApplication()
                        .map(deployed -> canaryMetrics.statsSinceStepStart(
                                deployed.newest(), nodes(snapshot), gateways.traffic(snapshot.cluster())))
                        .orElse(Map.of()),
                kubernetes.observedPods(snapshot.cluster()));
    }

    private static List<Node> nodes(WorkloadSnapshot snapshot) {
        return snapshot.clusterSnapshot()
                .map(ClusterState.ClusterSnapshot::nodes)
                .orElse(List.of());
    }

    private void reconcileApplication(WorkloadSnapshot snapshot, Lease held) {
        WorkloadDecider.Decision expected = decide(snapshot);
        warnIfUnschedulable(snapshot.cluster(), expected);
        if (!expected.hasChanges()) {
            return;
        }
        // Decide again within the transaction, because the state can have changed since it was read.
        Optional<String> event = store.change(change -> {
            change.requireLease(held);
            WorkloadSnapshot newest = WorkloadSnapshot.of(change, snapshot.cluster(), snapshot.observed());
            WorkloadDecider.Decision decision = decide(newest);
            return decision.hasChanges()
                    ? Optional.of(new WorkloadRecorder(newest, decision).record(change))
                    : Optional.empty();
        });
        event.ifPresent(log::info);
    }

    private WorkloadDecider.Decision decide(WorkloadSnapshot snapshot) {
        return WorkloadDecider.decide(
                snapshot, release -> new NodeId(snapshot.cluster() + "-" + release + "-" + suffixes.get()));
    }

    /** Warns whenever the count changes. An operator must add hosts or free capacity. */
    private void warnIfUnschedulable(ClusterId cluster, WorkloadDecider.Decision decision) {
        int missing = decision.unschedulable().values().stream()
                .mapToInt(Integer::intValue)
                .sum();
        Integer before = missing == 0 ? unschedulable.remove(cluster) : unschedulable.put(cluster, missing);
        if (missing > 0 && (before == null || before != missing)) {
            log.warn(
                    "{} instances of application {} are unschedulable because no host has capacity: {}",
                    missing,
                    cluster,
                    decision.unschedulable());
        }
    }
}
