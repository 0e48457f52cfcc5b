package dev.holdfast.region.discovery;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.healthy;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Node;
import dev.holdfast.region.discovery.DiscoveryDecider.Changes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DiscoveryDeciderTest {

    private static final Node FIRST = joined(pod("web-1", "10.1.0.1"));

    private static final Node SECOND = joined(pod("web-2", "10.1.0.2"));

    private static final DiscoveredNode THIRD = pod("web-3", "10.1.0.3");

    private static DiscoveredNode pod(String name, String address) {
        return new DiscoveredNode(
                new NodeId(name), new Endpoint(address, 8080), Optional.empty(), Optional.empty(), false);
    }

    private static DiscoveredNode terminating(Node node) {
        return new DiscoveredNode(node.id(), node.address(), Optional.empty(), Optional.empty(), true);
    }

    /** Returns the pod as a synchronized node, which receives traffic while it is healthy. */
    private static Node joined(DiscoveredNode pod) {
        return decide(List.of(), List.of(), pod)
                .put()
                .getFirst()
                .withSynchronizedIn(Optional.of(0L))
                .withVersion(new Revision(1));
    }

    private static Changes decide(List<Node> healthy, List<Node> unhealthy, DiscoveredNode... found) {
        ClusterState.ClusterSnapshot clusterSnapshot = ClusterState.ClusterSnapshot.of(
                cluster("shop"),
                Stream.concat(healthy.stream(), unhealthy.stream()).toList(),
                healthy.stream().map(node -> healthy(node.id().value())).toList(),
                Optional.empty());
        return DiscoveryDecider.decide(clusterSnapshot, region("eu", "a"), List.of(found));
    }

    @Test
    void retainsServingNodesUntilReplacementServes() {
        assertThat(decide(List.of(FIRST, SECOND), List.of()).isEmpty()).isTrue();

        Changes rollout = decide(List.of(FIRST, SECOND), List.of(), terminating(FIRST), terminating(SECOND), THIRD);
        assertThat(rollout.delete()).isEmpty();
        assertThat(rollout.put()).extracting(Node::id).containsExactly(THIRD.id());

        assertThat(decide(
                                List.of(FIRST, SECOND, joined(THIRD)),
                                List.of(),
                                terminating(FIRST),
                                terminating(SECOND),
                                THIRD)
                        .put())
                .containsExactlyInAnyOrder(
                        FIRST.withAdminState(AdminState.DRAINING), SECOND.withAdminState(AdminState.DRAINING));
    }

    @Test
    void deletesUnhealthyNodesEvenWithoutReplacement() {
        assertThat(decide(List.of(FIRST), List.of(SECOND)).delete()).containsExactly(SECOND.id());
        assertThat(decide(List.of(), List.of(FIRST, SECOND)).delete())
                .containsExactlyInAnyOrder(FIRST.id(), SECOND.id());
    }

    @Test
    void emptyListingDeletesNoHealthyNode() {
        Node declared = joined(THIRD).withLabels(Map.of());

        assertThat(decide(List.of(declared, FIRST, SECOND.withAdminState(AdminState.MAINTENANCE)), List.of())
                        .delete())
                .isEmpty();
    }

    @Test
    void dualStackPodMapsToOneStableNode() {
        DiscoveredNode other = pod("web-1", "fd00::1");

        assertThat(decide(List.of(), List.of(), pod("web-1", "10.1.0.1"), other).put())
                .hasSize(1);
        for (Node known : List.of(FIRST, joined(other))) {
            assertThat(decide(List.of(), List.of(known), pod("web-1", "10.1.0.1"), other)
                            .isEmpty())
                    .isTrue();
        }
    }

    @Test
    void replacesSameNamePodsOneAtATime() {
        DiscoveredNode first = pod("web-1", "10.1.0.8");
        DiscoveredNode second = pod("web-2", "10.1.0.9");

        assertThat(decide(List.of(FIRST, SECOND), List.of(), first, second).delete())
                .containsExactly(FIRST.id());
        assertThat(decide(List.of(SECOND), List.of(), second).put())
                .singleElement()
                .satisfies(node -> assertThat(node.address().host()).isEqualTo("10.1.0.9"));
    }

    @ParameterizedTest
    @EnumSource(AdminState.class)
    void recreatesNodeWhenPodAddressChanges(AdminState before) {
        Changes changes = decide(
                List.of(FIRST.withAdminState(before), SECOND),
                List.of(),
                pod("web-1", "10.1.0.9"),
                pod("web-2", "10.1.0.2"));

        assertThat(changes.delete()).containsExactly(FIRST.id());
        assertThat(changes.put()).singleElement().satisfies(node -> {
            assertThat(node.address().host()).isEqualTo("10.1.0.9");
            assertThat(node.adminState()).isEqualTo(AdminState.ENABLED);
            assertThat(node.synchronizedIn()).isEmpty();
            assertThat(node.version()).isEqualTo(Revision.NONE);
        });
    }
}
