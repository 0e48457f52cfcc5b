package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.storecluster.decision.StorePlacementDecider;
import dev.holdfast.failover.storecluster.decision.StoreRecord;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.platform.store.ClusterStateReplica;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The primary of the only cluster is in the zone eu/a, and that of the store is its first node. */
class StorePlacementDeciderTest {

    private static final String SERVICE = "service";

    private final FakeClusters clusters = new FakeClusters();

    @BeforeEach
    void bootstrap() {
        ClusterId db = clusters.declare("db");
        reconcileUntil(db, () -> clusters.isFullyRecovered(db));
    }

    private void reconcileUntil(ClusterId cluster, BooleanSupplier condition) {
        try (var _ =
                ControllerReplica.start(clusters, clusters.agentClients, Runnable::run, new SimpleMeterRegistry())) {
            clusters.await(cluster, condition);
        }
    }

    @Test
    void movesToAZoneWithoutAPrimaryOnceThePrimariesHaveSettled() {
        assertThat(decide(SERVICE, Duration.ZERO, "eu/a", "eu/a", "eu/c")).isEmpty();
        assertThat(decide(SERVICE, Duration.ofMinutes(1), "eu/a", "eu/a", "eu/c"))
                .contains(new NodeId("store-2"));
    }

    @Test
    void staysIfItIsApartOrCannotBe() {
        assertThat(decide(SERVICE, Duration.ofMinutes(1), "eu/c", "eu/a", "eu/b"))
                .isEmpty();
        assertThat(decide(SERVICE, Duration.ofMinutes(1), "eu/a", "eu/a", "witness/b"))
                .isEmpty();
    }

    @Test
    void staysWhileAPrimaryDependsOnAWriteLease() {
        ClusterId async = clusters.declare("async");
        clusters.declareAsync(async);
        reconcileUntil(
                async,
                () -> clusters.store
                        .<Optional<ClusterPrimary>>read(view -> view.primary(async))
                        .map(ClusterPrimary::record)
                        .filter(record -> record.phase() == FailoverPhase.STEADY
                                && record.primaryState().lease().isPresent())
                        .isPresent());

        assertThat(decide(SERVICE, Duration.ofMinutes(1), "eu/a", "eu/a", "eu/c"))
                .isEmpty();
    }

    @Test
    void leavesTheChoiceOfAnOperatorForTenMinutes() {
        assertThat(decide("ada", Duration.ofMinutes(8), "eu/a", "eu/b", "eu/c")).isEmpty();
        assertThat(decide("ada", Duration.ofMinutes(10), "eu/a", "eu/b", "eu/c"))
                .isPresent();
    }

    /** The actor has chosen the store's primary a minute ago, and the decision is made after the delay. */
    private Optional<NodeId> decide(String actor, Duration delay, String... locations) {
        List<Member> members = IntStream.range(0, locations.length)
                .mapToObj(index -> {
                    String[] parts = locations[index].split("/", -1);
                    return new Member(
                            new NodeId("store-" + index), new RegionId(parts[0]), new ZoneId(parts[1]), 1, false);
                })
                .toList();
        Instant chosenAt = clusters.now().minusSeconds(60);
        StoreRecord store = StoreRecord.bootstrap(
                PrimaryRecord.initial(members.getFirst().id(), 1, SyncQuorum.NONE, chosenAt), actor, chosenAt);
        return StorePlacementDecider.decide(
                store,
                members,
                clusters.store.read(ClusterStateReplica::readAll),
                SERVICE,
                clusters.now().plus(delay));
    }
}
