package dev.holdfast.gateway.control.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.api.access.ClusterSelection;
import dev.holdfast.api.feed.FeedCluster;
import dev.holdfast.api.feed.RoutingState;
import dev.holdfast.gateway.control.FakeNodeActivity;
import dev.holdfast.gateway.routing.TestClusters;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.model.topology.Cluster;
import dev.holdfast.model.topology.Node;
import dev.holdfast.platform.feed.RoutingProjection;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StatusProjectionTest {

    @Test
    void showsOnlyThePrimaryOfWebhookClusterAsTakingTrafficInPanic() {
        ClusterId id = new ClusterId("c");
        Node primary = TestClusters.node("n0", "a", 1, AdminState.ENABLED);
        Node standby = TestClusters.node("n1", "a", 1, AdminState.ENABLED);
        PrimaryRecord record = PrimaryRecord.initial(primary.id(), 1, SyncQuorum.NONE, Instant.EPOCH);
        FeedCluster cluster = RoutingProjection.of(ClusterState.ClusterSnapshot.of(
                new Cluster(id, TestClusters.service(), Revision.NONE),
                List.of(primary, standby),
                List.of(TestClusters.health(primary.id(), false), TestClusters.health(standby.id(), true)),
                Optional.of(new ClusterPrimary(id, record, Optional.empty(), Revision.NONE))));

        StatusView status = StatusProjection.project(
                RoutingState.EMPTY.withClusters(Map.of(id, cluster)),
                ClusterSelection.ALL,
                _ -> false,
                true,
                Optional.empty(),
                Revision.NONE,
                new FakeNodeActivity()::nodeView,
                _ -> true);

        assertThat(status.clusters().getFirst().members())
                .filteredOn(StatusView.NodeStatus::takesTraffic)
                .extracting(StatusView.NodeStatus::id)
                .containsExactly(primary.id());
    }
}
