package dev.holdfast.failover.availability.decision;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.availability.decision.Writability.State;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.health.NodeHealth;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.Hold;
import dev.holdfast.model.replication.ListenerRedirect;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the availability of the source of an upgrade, whose listeners lead to {@code db18}. */
class WritabilityTest {

    private static final Instant NOW = StoreFixtures.SOME_TIME;
    private static final SyncQuorum QUORUM = new SyncQuorum(1, Set.of(new NodeId("b")));

    private static ClusterPrimary primary(String cluster) {
        PrimaryRecord initial = PrimaryRecord.initial(new NodeId("a"), 1, QUORUM, NOW);
        return new ClusterPrimary(
                new ClusterId(cluster),
                initial.with(initial.primaryState().withSettings(QUORUM, QUORUM, 1)),
                Optional.empty(),
                Revision.NONE);
    }

    private static NodeHealth health(String node, HealthStatus status) {
        return new NodeHealth(
                new NodeId(node),
                status,
                status == HealthStatus.UNKNOWN ? Optional.empty() : Optional.of(status),
                0,
                NOW,
                "",
                Revision.NONE,
                false);
    }

    @ParameterizedTest
    @CsvSource({
        "HEALTHY, HEALTHY, WRITABLE",
        "UNHEALTHY, HEALTHY, UNWRITABLE",
        "HEALTHY, UNHEALTHY, UNWRITABLE",
        "UNKNOWN, HEALTHY, UNKNOWN"
    })
    void followsTheClusterToWhichTheListenersLead(HealthStatus primary, HealthStatus standby, State expected) {
        ClusterSnapshot serving = ClusterSnapshot.of(
                StoreFixtures.cluster("db18"),
                List.of(),
                List.of(health("a", primary), health("b", standby)),
                Optional.of(primary("db18")));
        ClusterPrimary source = primary("db")
                .withRedirect(Optional.of(new ListenerRedirect(new ClusterId("db18"), Optional.empty(), true)));

        assertThat(Writability.ofListeners(NOW, source, _ -> Optional.of(serving))
                        .map(Writability::state))
                .contains(expected);
    }

    @Test
    void countsThePauseOfACutoverAsAnOutage() {
        ClusterPrimary paused =
                primary("db").withHolds(List.of(new Hold(Hold.Type.WRITES_PAUSED, "7", "the listeners move")));

        assertThat(Writability.ofListeners(NOW, paused, _ -> Optional.empty()))
                .contains(Writability.unwritable(NOW, "Writes were paused, because the listeners move."));
        assertThat(Writability.ofListeners(NOW, primary("db"), _ -> Optional.empty()))
                .isEmpty();
    }
}
