package dev.holdfast.region.rollout;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.entry;
import static dev.holdfast.model.StoreFixtures.healthy;
import static dev.holdfast.model.StoreFixtures.node;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.deployment.PodSet;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.model.topology.RegionId;
import dev.holdfast.region.SettableClock;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three pods, of which two shall be left. */
class PodSetsTest {

    private static final ClusterId SHOP = new ClusterId("shop");
    private static final RegionId EU = new RegionId("eu");
    private static final NodeId LEAVING = new NodeId("pod-3");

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
                        Map.of(Node.RELEASE, "7"),
                        pod.id().equals(LEAVING) ? AdminState.DRAINING : AdminState.ENABLED,
                        Optional.of(0L),
                        Revision.NONE));
                change.put(healthy(pod.id().value()));
            }
            return change.workloads().put(new PodSet(SHOP, EU, 7, 2, Set.of(LEAVING), Revision.NONE));
        });
    }

    private PodSets whenKubernetesSays(PodsSeen pods) {
        WorkloadSnapshot.Seen seen =
                new WorkloadSnapshot.Seen(Set.of(), Set.of(), Set.of(), Map.of(), Map.of(EU, Map.of(7L, pods)));
        return new PodSets(store.read(view -> WorkloadSnapshot.of(view, SHOP, seen)), _ -> true);
    }

    @Test
    void whoLeavesIsNoneOfThoseThatRun() {
        PodSets sets = whenKubernetesSays(new PodsSeen(true, 3, Set.of()));
        assertThat(sets.replicas(EU))
                .extracting(Replica::node)
                .containsExactly(new NodeId("pod-1"), new NodeId("pod-2"));
        assertThat(sets.changes().put()).isEmpty();
        assertThat(sets.changes().nodes()).isEqualTo(Map.of(LEAVING, AdminState.DRAINING));
    }

    @Test
    void whoWasToLeaveTakesTrafficAgainWhenAnotherHasEndedInItsPlace() {
        PodSets.Changes changes =
                whenKubernetesSays(new PodsSeen(true, 2, Set.of(LEAVING))).changes();
        assertThat(changes.nodes()).isEqualTo(Map.of(LEAVING, AdminState.ENABLED));
        assertThat(changes.put()).extracting(PodSet::leaving).isEqualTo(List.of(Set.of()));
    }

    @Test
    void whatNobodyWantsIsForgottenOnlyWhenKubernetesHasNothingOfIt() {
        PodSets there = whenKubernetesSays(new PodsSeen(true, 2, Set.of()));
        there.removeAll();
        assertThat(there.changes().deleted()).isEmpty();
        assertThat(there.changes().put()).extracting(PodSet::replicas).containsExactly(0);

        PodSets gone = whenKubernetesSays(PodsSeen.NOTHING);
        gone.removeAll();
        assertThat(gone.changes().deleted()).hasSize(1);
    }
}
