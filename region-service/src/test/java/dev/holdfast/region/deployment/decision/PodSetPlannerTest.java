package dev.holdfast.region.deployment.decision;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.healthy;
import static dev.holdfast.model.StoreFixtures.node;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import dev.holdfast.region.SettableClock;
import dev.holdfast.region.model.deployment.PodSet;
import dev.holdfast.region.store.RegionResources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Uses three pods that are being scaled down to two. */
class PodSetPlannerTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final RegionId EU = new RegionId("eu");
    private static final NodeId DRAINING_POD = new NodeId("pod-3");

    private final InMemoryClusterStateStore store = new InMemoryClusterStateStore(new SettableClock());

    @BeforeEach
    void declare() {
        store.change(change -> {
            change.record(entry(EventType.CLUSTER_DECLARED));
            change.put(region("eu", "a"));
            change.put(cluster("shop"));
            for (int i = 1; i <= 3; i++) {
                Node pod = node("pod-" + i, "shop", "eu", "a");
                change.put(new Node(
                        pod.id(),
                        pod.cluster(),
                        pod.region(),
                        pod.zone(),
                        pod.address(),
                        100,
                        pod.failover(),
                        Map.of(Node.RELEASE_LABEL, "7"),
                        pod.id().equals(DRAINING_POD) ? AdminState.DRAINING : AdminState.ENABLED,
                        Optional.of(0L),
                        Revision.NONE));
                change.put(healthy(pod.id().value()));
            }
            return change.put(RegionResources.POD_SET, new PodSet(SHOP, EU, 7, 2, Set.of(DRAINING_POD), Revision.NONE));
        });
    }

    private PodSetPlanner plannerObserving(ObservedPods pods) {
        WorkloadSnapshot.ObservedWorkload observed = new WorkloadSnapshot.ObservedWorkload(
                Set.of(),
                Set.of(),
                Set.of(),
                Set.of(),
                Set.of(),
                Map.of(),
                Map.of(EU, Map.of(7L, pods)),
                Map.of(),
                ObservedProcesses.NONE);
        return new PodSetPlanner(store.read(view -> WorkloadSnapshot.of(view, SHOP, observed)), _ -> true);
    }

    @Test
    void excludesDrainingPodFromReplicas() {
        PodSetPlanner planner = plannerObserving(new ObservedPods(true, 3, Set.of()));
        assertThat(planner.replicas(EU))
                .extracting(Replica::node)
                .containsExactly(new NodeId("pod-1"), new NodeId("pod-2"));
        assertThat(planner.changes().put()).isEmpty();
        assertThat(planner.changes().nodes()).isEqualTo(Map.of(DRAINING_POD, AdminState.DRAINING));
    }

    @Test
    void reenablesDrainingPodWhenAnotherPodTerminatedInstead() {
        PodSetPlanner.Changes changes = plannerObserving(new ObservedPods(true, 2, Set.of(DRAINING_POD)))
                .changes();
        assertThat(changes.nodes()).isEqualTo(Map.of(DRAINING_POD, AdminState.ENABLED));
        assertThat(changes.put()).extracting(PodSet::draining).isEqualTo(List.of(Set.of()));
    }

    @Test
    void deletesPodSetOnlyAfterKubernetesRemovedIt() {
        PodSetPlanner existing = plannerObserving(new ObservedPods(true, 2, Set.of()));
        existing.removeAll();
        assertThat(existing.changes().deleted()).isEmpty();
        assertThat(existing.changes().put()).extracting(PodSet::replicas).containsExactly(0);

        PodSetPlanner gone = plannerObserving(ObservedPods.ABSENT);
        gone.removeAll();
        assertThat(gone.changes().deleted()).hasSize(1);
    }
}
