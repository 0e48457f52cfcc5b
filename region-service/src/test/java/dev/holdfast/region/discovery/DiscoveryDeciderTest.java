package dev.holdfast.region.discovery;

import static dev.holdfast.model.StoreFixtures.cluster;
import static dev.holdfast.model.StoreFixtures.healthy;
import static dev.holdfast.model.StoreFixtures.region;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.journal.Revision;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Endpoint;
import dev.holdfast.model.topology.Node;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.region.discovery.DiscoveryDecider.Changes;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DiscoveryDeciderTest {

    private static final Node FIRST = joined(pod("web-1", "10.1.0.1"));

    private static final Node SECOND = joined(pod("web-2", "10.1.0.2"));

    private static final FoundNode THIRD = pod("web-3", "10.1.0.3");

    private static FoundNode pod(String name, String address) {
        return new FoundNode(new NodeId(name), new Endpoint(address, 8080), Optional.empty(), Optional.empty(), false);
    }

    private static FoundNode ending(Node node) {
        return new FoundNode(node.id(), node.address(), Optional.empty(), Optional.empty(), true);
    }

    /** The pod as a node that takes traffic while it is healthy. */
    private static Node joined(FoundNode pod) {
        return decide(List.of(), List.of(), pod)
                .put()
                .getFirst()
                .withSynchronisedIn(Optional.of(0L))
                .withVersion(new Revision(1));
    }

    private static Changes decide(List<Node> healthy, List<Node> unhealthy, FoundNode... found) {
        ClusterState.Members members = ClusterState.Members.of(
                cluster("shop"),
                Stream.concat(healthy.stream(), unhealthy.stream()).toList(),
                healthy.stream().map(node -> healthy(node.id().value())).toList(),
                Optional.empty());
        return DiscoveryDecider.decide(members, region("eu", "a"), List.of(found));
    }

    @Test
    void nobodyThatServesLeavesBeforeAnotherServes() {
        assertThat(decide(List.of(FIRST, SECOND), List.of()).isNone()).isTrue();

        Changes rollout = decide(List.of(FIRST, SECOND), List.of(), ending(FIRST), ending(SECOND), THIRD);
        assertThat(rollout.delete()).isEmpty();
        assertThat(rollout.put()).extracting(Node::id).containsExactly(THIRD.id());

        assertThat(decide(List.of(FIRST, SECOND, joined(THIRD)), List.of(), ending(FIRST), ending(SECOND), THIRD)
                        .put())
                .containsExactlyInAnyOrder(
                        FIRST.withAdminState(AdminState.DRAINING), SECOND.withAdminState(AdminState.DRAINING));
    }

    @Test
    void whoNoLongerAnswersLeavesAlsoWhenNobodyElseServes() {
        assertThat(decide(List.of(FIRST), List.of(SECOND)).delete()).containsExactly(SECOND.id());
        assertThat(decide(List.of(), List.of(FIRST, SECOND)).delete())
                .containsExactlyInAnyOrder(FIRST.id(), SECOND.id());
    }

    @Test
    void aPodWithTwoAddressesIsOneNodeThatStaysWhereItIs() {
        FoundNode other = pod("web-1", "fd00::1");

        assertThat(decide(List.of(), List.of(), pod("web-1", "10.1.0.1"), other).put())
                .hasSize(1);
        for (Node known : List.of(FIRST, joined(other))) {
            assertThat(decide(List.of(), List.of(known), pod("web-1", "10.1.0.1"), other)
                            .isNone())
                    .isTrue();
        }
    }

    @Test
    void whoMakesRoomForPodsOfTheirNamesDoSoOneAfterTheOther() {
        FoundNode first = pod("web-1", "10.1.0.8");
        FoundNode second = pod("web-2", "10.1.0.9");

        assertThat(decide(List.of(FIRST, SECOND), List.of(), first, second).delete())
                .containsExactly(FIRST.id());
        assertThat(decide(List.of(SECOND), List.of(), second).put())
                .singleElement()
                .satisfies(node -> assertThat(node.address().host()).isEqualTo("10.1.0.9"));
    }

    @ParameterizedTest
    @EnumSource(AdminState.class)
    void aPodOfTheSameNameAtAnotherAddressJoinsAnew(AdminState before) {
        Changes changes = decide(
                List.of(FIRST.withAdminState(before), SECOND),
                List.of(),
                pod("web-1", "10.1.0.9"),
                pod("web-2", "10.1.0.2"));

        assertThat(changes.delete()).containsExactly(FIRST.id());
        assertThat(changes.put()).singleElement().satisfies(node -> {
            assertThat(node.address().host()).isEqualTo("10.1.0.9");
            assertThat(node.adminState()).isEqualTo(AdminState.ENABLED);
            assertThat(node.synchronisedIn()).isEmpty();
            assertThat(node.version()).isEqualTo(Revision.NONE);
        });
    }
}
