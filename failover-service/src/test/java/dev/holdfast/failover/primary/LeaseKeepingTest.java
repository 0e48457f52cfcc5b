package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.agent.AgentOrders;
import dev.holdfast.failover.agent.AgentWatch;
import dev.holdfast.failover.agent.PostgresDriver;
import dev.holdfast.failover.consistency.ConsistencyChecks;
import dev.holdfast.failover.hook.DueHooks;
import dev.holdfast.failover.promotion.OperatorRequest;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.store.Lease;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The leases of an async primary as one replica grants them, which looks at the cluster only when the test has it do so. */
class LeaseKeepingTest {

    private static final ClusterId DB = new ClusterId("db");
    private static final NodeId A = PretendedClusters.node(DB, "a");
    private static final Optional<Duration> RUN_OUT = Optional.of(Duration.ZERO);

    private final PretendedClusters world = new PretendedClusters();
    private final AgentWatch watch = new AgentWatch(DB, world.calls, Duration.ofMillis(20), System::nanoTime, () -> {});
    private final PrimaryKeeper keeper = new PrimaryKeeper(
            DB,
            world.store,
            new PostgresDriver(watch, new AgentOrders(DB, world.calls, watch, Runnable::run, System::nanoTime)),
            new PrimaryKeeper.Beside(
                    new DueHooks(DB, world.web, Runnable::run, System::nanoTime, () -> {}),
                    new ConsistencyChecks(DB, world.calls, Runnable::run, Duration.ZERO, () -> {})),
            new FailoverMetrics(new SimpleMeterRegistry(), world.store));
    private final Lease mine =
            world.store.acquire("primary-db", "test", Duration.ofMinutes(1)).orElseThrow();

    LeaseKeepingTest() {
        world.declare(DB.value());
        world.declareAsync(DB);
    }

    @AfterEach
    void stop() {
        keeper.close();
    }

    /** Whoever has begun it waits for the last lease to end, and has reckoned when that is. */
    @Test
    void whoWasHeldUpSinceItReadTheRecordGrantsNoLeaseOnceThereIsANewEpoch() {
        world.await(DB, this::isSettled);
        PrimaryKeeper.Known read = known();
        assertThat(isRenewedBy(read)).isTrue();

        assertThat(world.request(
                                DB,
                                epoch -> new OperatorRequest.Failover(epoch, "me", Optional.empty(), false, "a drill"))
                        .refused())
                .isEmpty();

        assertThat(isRenewedBy(read)).isFalse();
    }

    private boolean isRenewedBy(PrimaryKeeper.Known read) {
        world.agent(A).lease = RUN_OUT;
        world.await(
                DB,
                () -> Optional.ofNullable(watch.reports().get(A))
                        .filter(report -> report.exposure().lease().equals(RUN_OUT))
                        .isPresent());
        keeper.tick(read, mine);
        return !world.agent(A).lease.equals(RUN_OUT);
    }

    /** Looks once, and tells whether there was nothing to change. */
    private boolean isSettled() {
        Optional<ClusterPrimary> before = world.known(DB);
        keeper.tick(known(), mine);
        return before.filter(primary -> primary.record().reign().restsOnLease()).isPresent()
                && world.known(DB).equals(before)
                && world.agent(DB, "b").followsOneOf(world.agent(A));
    }

    private PrimaryKeeper.Known known() {
        return world.store.read(view -> new PrimaryKeeper.Known(
                view.now(), Optional.empty(), view.clusterSnapshot(DB).orElseThrow(), view.primary(DB)));
    }
}
