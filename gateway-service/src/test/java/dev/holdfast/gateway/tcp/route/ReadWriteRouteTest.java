package dev.holdfast.gateway.tcp.route;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.replication.ActiveFailover;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.replication.PrimaryRecord;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.testing.Generator;
import dev.holdfast.testing.SeededTest;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ReadWriteRouteTest {

    private static final TcpTarget ONE = target(1);
    private static final TcpTarget TWO = target(2);

    private static TcpTarget target(int number) {
        return new TcpTarget(new NodeId("n" + number), new Endpoint("10.0.0." + number, 5432));
    }

    private static PostgresClusterBuilder cluster() {
        PostgresClusterBuilder cluster = new PostgresClusterBuilder("orders").readWrite(6000);
        for (TcpTarget target : new TcpTarget[] {ONE, TWO}) {
            cluster.node(target.node().value(), target.address(), Optional.empty());
        }
        return cluster;
    }

    private static ReadWriteRoute route(PostgresClusterBuilder cluster) {
        return ReadWriteRoute.of(cluster.feedCluster(), TrackedPrimary.NONE.advanceTo(cluster.feedPrimary()));
    }

    private static Optional<TcpTarget> choice(TcpRoute route, TcpTarget... tried) {
        return route.choose(Set.of(tried), target -> 0, 0);
    }

    @Test
    void routesToConfirmedPrimary() {
        ReadWriteRoute route = route(cluster().primary(3, "n1"));
        assertThat(choice(route)).contains(ONE);
        assertThat(route.allowsExisting(ONE)).isTrue();
        assertThat(route.allowsExisting(TWO)).isFalse();
        assertThat(route.explanation()).isEqualTo("the primary of epoch 3 is n1");
    }

    @Test
    void hasNoTargetAndKeepsConnectionsWhilePrimaryIsUnknown() {
        ReadWriteRoute route = route(cluster().withoutPrimary());
        assertThat(choice(route)).isEmpty();
        assertThat(route.allowsNew(ONE)).isFalse();
        assertThat(route.allowsExisting(ONE)).isTrue();
    }

    @Test
    void hasNoTargetAndKeepsConnectionsDuringFencing() {
        ReadWriteRoute route = route(cluster()
                .primary(PostgresClusterBuilder.record(
                        new FencingToken(4, 40), "n1", FailoverPhase.FENCING, true, Set.of())));
        assertThat(choice(route)).isEmpty();
        assertThat(route.allowsNew(ONE)).isFalse();
        assertThat(route.allowsExisting(ONE)).isTrue();
        assertThat(route.allowsExisting(TWO)).isFalse();
    }

    @Test
    void admitsConnectionsUntilPoolersArePaused() {
        PrimaryRecord fencing =
                PostgresClusterBuilder.record(new FencingToken(4, 40), "n1", FailoverPhase.FENCING, true, Set.of());
        ActiveFailover switchover = new ActiveFailover(
                ActiveFailover.Kind.SWITCHOVER,
                ONE.node(),
                Instant.EPOCH,
                "test",
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());

        assertThat(choice(route(cluster().primary(fencing.with(Optional.of(switchover.withAwaitingPoolers(true)))))))
                .contains(ONE);
        assertThat(choice(route(cluster().primary(fencing.with(Optional.of(switchover))))))
                .isEmpty();
    }

    @Test
    void closesSessionsOnTheOldPrimaryAsSoonAsAnotherNodeIsDesignated() {
        ReadWriteRoute route = route(cluster()
                .primary(PostgresClusterBuilder.record(
                        new FencingToken(4, 41), "n2", FailoverPhase.PROMOTING, false, Set.of())));
        assertThat(choice(route)).isEmpty();
        assertThat(route.allowsExisting(ONE)).isFalse();
    }

    @Test
    void treatsNewAddressAsDifferentTarget() {
        PostgresClusterBuilder cluster = cluster().primary(3, "n1");
        cluster.node("n1", new Endpoint("10.9.9.9", 5432), Optional.empty());
        assertThat(route(cluster).allowsExisting(ONE)).isFalse();
        assertThat(route(cluster).allowsNew(ONE)).isFalse();
    }

    @Test
    void hasNoTargetWhenPrimaryIsNotClusterMember() {
        ReadWriteRoute route = route(cluster().primary(3, "n1").remove("n1"));
        assertThat(choice(route)).isEmpty();
        assertThat(route.allowsExisting(ONE)).isFalse();
        assertThat(route.explanation()).contains("not a cluster member");
    }

    @Test
    void routesToPrimaryRegardlessOfHealthAndAdminState() {
        ReadWriteRoute route =
                route(cluster().primary(3, "n1").withHealth("n1", false).withAdminState("n1", AdminState.DRAINING));
        assertThat(choice(route)).contains(ONE);
    }

    @Test
    void doesNotOfferAPrimaryThatHasJustRefused() {
        assertThat(choice(route(cluster().primary(3, "n1")), ONE)).isEmpty();
    }

    @SeededTest(seeds = 200)
    void offersOnlyAConfirmedPrimaryThatIsNotBeingReplaced(Generator random) {
        FailoverPhase phase = random.oneOf(FailoverPhase.class);
        boolean confirmed = random.nextBoolean();
        int primary = random.between(1, 3);
        int epoch = random.between(1, 9);
        ReadWriteRoute route = route(cluster()
                .primary(PostgresClusterBuilder.record(
                        new FencingToken(epoch, epoch), "n" + primary, phase, confirmed, Set.of())));
        boolean expected = confirmed
                && primary < 3
                && !EnumSet.of(FailoverPhase.FENCING, FailoverPhase.PROMOTING).contains(phase);
        assertThat(choice(route)).isEqualTo(expected ? Optional.of(target(primary)) : Optional.empty());
        for (TcpTarget target : new TcpTarget[] {ONE, TWO}) {
            assertThat(route.allowsNew(target)).isEqualTo(choice(route).equals(Optional.of(target)));
            assertThat(route.allowsExisting(target)).isEqualTo(target.equals(target(primary)));
        }
    }
}
