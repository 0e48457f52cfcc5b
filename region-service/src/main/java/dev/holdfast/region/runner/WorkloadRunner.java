package dev.holdfast.region.runner;

import dev.holdfast.model.deployment.HostId;
import dev.holdfast.model.deployment.Instance;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.ClusterStateStore;
import dev.holdfast.platform.store.HeldLease;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.region.kubernetes.KubernetesDesk;
import dev.holdfast.region.lease.LeasedLoop;
import dev.holdfast.region.load.Traffic;
import dev.holdfast.region.request.Writes;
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
 * Brings about what {@link WorkloadDecider} decides, on one replica at a time. All that has to outlive it is in the store, each decision in
 * one change; what hosts and gateways say is asked anew by whoever goes on after it.
 */
final class WorkloadRunner extends LeasedLoop {

    private static final Logger log = LoggerFactory.getLogger(WorkloadRunner.class);

    private final ClusterStateStore store;
    private final HostDesk hosts;
    private final KubernetesDesk kubernetes;
    private final GatewayDesk gateways;
    private final Scaler scaler;
    private final Supplier<String> suffixes;
    private final Duration interval;
    private final StepAnswers answers = new StepAnswers();
    private final Map<ClusterId, Integer> homeless = new HashMap<>();
    private @Nullable Workloads known;

    /** @param now by the store's clock */
    private record Seen(Workloads workloads, Instant now) {}

    /**
     * Whom it talks to.
     *
     * @param traffic what gateways have led where, over the last seconds
     */
    record Reach(HostDesk hosts, KubernetesDesk kubernetes, GatewayDesk gateways, Supplier<Traffic> traffic) {}

    /** @param suffixes makes the ends of new instances' ids: a few letters and digits, another one each time */
    WorkloadRunner(
            ClusterStateStore store,
            HeldLease lease,
            Reach reach,
            Supplier<String> suffixes,
            Duration interval,
            ThreadFactory threads) {
        super(lease, threads);
        this.store = store;
        this.hosts = reach.hosts();
        this.kubernetes = reach.kubernetes();
        this.gateways = reach.gateways();
        this.scaler = new Scaler(reach.traffic(), hosts::cpu, kubernetes::seen);
        this.suffixes = suffixes;
        this.interval = interval;
    }

    /** Looks again whenever the state changes, and sooner when somebody has asked this replica for it: users may wait for a way back. */
    WorkloadRunner follow(ClusterStateReplica replica, Writes writes) {
        replica.onChange(state -> wake());
        writes.onWrite(this::wake);
        return this;
    }

    @Override
    protected Duration look() {
        attempt("carrying out deployments", this::step);
        return interval;
    }

    /** One look at everything. Throws as the store does. */
    void step() {
        Seen seen = read();
        Workloads workloads = seen.workloads();
        known = workloads;
        Optional<Lease> held = lease().current();
        if (held.isEmpty() || workloads.snapshots().isEmpty()) {
            // What they say now would be old when this replica has something to do for them again.
            hosts.tell(List.of());
            kubernetes.tell(List.of(), () -> false);
            gateways.ask(List.of());
            return;
        }
        hosts.tell(workloads.hosts());
        kubernetes.tell(workloads.pods(), () -> lease().current().isPresent());
        gateways.ask(workloads.snapshots().stream()
                .filter(WorkloadRunner::concernsGateways)
                .map(WorkloadSnapshot::cluster)
                .toList());
        answers.keepOnly(workloads.snapshots().stream()
                .flatMap(snapshot -> snapshot.current().stream())
                .map(deployed -> deployed.newest().id())
                .collect(Collectors.toSet()));
        Set<HostId> lost = hosts.lost();
        Set<NodeId> ended = hosts.ended();
        workloads
                .snapshots()
                .forEach(snapshot -> mind(snapshot.at(seen.now(), heard(snapshot, lost, ended)), held.get()));
        scaler.scale(workloads, store, held.get());
    }

    private Seen read() {
        Workloads before = known;
        return store.read(view -> new Seen(
                before != null && before.revision().equals(view.revision()) ? before : Workloads.of(view), view.now()));
    }

    /** Whether requests have to end somewhere, or a release is judged by its answers. */
    private static boolean concernsGateways(WorkloadSnapshot snapshot) {
        return snapshot.instances().stream().anyMatch(instance -> instance.state() == Instance.State.DRAINING)
                || snapshot.current()
                        .filter(deployed -> !deployed.newest().state().isFinal())
                        .isPresent();
    }

    private WorkloadSnapshot.Seen heard(WorkloadSnapshot snapshot, Set<HostId> lost, Set<NodeId> ended) {
        Set<NodeId> draining = snapshot.instances().stream()
                .filter(instance -> instance.state() == Instance.State.DRAINING)
                .map(Instance::node)
                .collect(Collectors.toSet());
        return new WorkloadSnapshot.Seen(
                lost,
                gateways.drained(snapshot.cluster(), draining),
                ended,
                snapshot.current()
                        .map(deployed ->
                                answers.since(deployed.newest(), nodes(snapshot), gateways.traffic(snapshot.cluster())))
                        .orElse(Map.of()),
                kubernetes.seen(snapshot.cluster()));
    }

    private static List<Node> nodes(WorkloadSnapshot snapshot) {
        return snapshot.members().map(ClusterState.Members::nodes).orElse(List.of());
    }

    private void mind(WorkloadSnapshot snapshot, Lease held) {
        WorkloadDecider.Decision expected = decide(snapshot);
        tellHomeless(snapshot.cluster(), expected);
        if (!expected.changes()) {
            return;
        }
        // Decided anew on what the store has now: much may have changed since it was read.
        Optional<String> event = store.change(change -> {
            change.requireLease(held);
            WorkloadSnapshot newest = WorkloadSnapshot.of(change, snapshot.cluster(), snapshot.seen());
            WorkloadDecider.Decision decision = decide(newest);
            return decision.changes()
                    ? Optional.of(new WorkloadRecorder(newest, decision).record(change))
                    : Optional.empty();
        });
        event.ifPresent(log::info);
    }

    private WorkloadDecider.Decision decide(WorkloadSnapshot snapshot) {
        return WorkloadDecider.decide(
                snapshot, release -> new NodeId(snapshot.cluster() + "-" + release + "-" + suffixes.get()));
    }

    /** Once for each number in a row: hosts have to be added, or others freed. */
    private void tellHomeless(ClusterId cluster, WorkloadDecider.Decision decision) {
        int missing = decision.homeless().values().stream()
                .mapToInt(Integer::intValue)
                .sum();
        Integer before = missing == 0 ? homeless.remove(cluster) : homeless.put(cluster, missing);
        if (missing > 0 && (before == null || before != missing)) {
            log.warn("{} instances of {} find no host with room: {}", missing, cluster, decision.homeless());
        }
    }
}
