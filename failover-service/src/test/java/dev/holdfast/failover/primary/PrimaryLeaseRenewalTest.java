package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.agent.AgentCommandDispatcher;
import dev.holdfast.failover.agent.AgentStatusPoller;
import dev.holdfast.failover.agent.PostgresDriver;
import dev.holdfast.failover.consistency.ConsistencyChecker;
import dev.holdfast.failover.hook.HookDispatcher;
import dev.holdfast.failover.promotion.OperatorRequest;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.topology.ClusterId;
import dev.holdfast.model.topology.NodeId;
import dev.holdfast.platform.store.Lease;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how a replica renews the lease of an async primary. The test triggers each reconciliation. */
class PrimaryLeaseRenewalTest {

    private static final ClusterId DB = new ClusterId("db");
    private static final NodeId A = FakeClusters.node(DB, "a");
    private static final Optional<Duration> EXPIRED = Optional.of(Duration.ZERO);

    private final FakeClusters clusters = new FakeClusters();
    private final AgentStatusPoller poller =
            new AgentStatusPoller(DB, clusters.agentClients, Duration.ofMillis(20), System::nanoTime, () -> {});
    private final PrimaryReconciler reconciler = new PrimaryReconciler(
            DB,
            clusters.store,
            new PostgresDriver(
                    poller,
                    new AgentCommandDispatcher(DB, clusters.agentClients, poller, Runnable::run, System::nanoTime)),
            new PrimaryReconciler.BackgroundTasks(
                    new HookDispatcher(DB, clusters.web, Runnable::run, System::nanoTime, () -> {}),
                    new ConsistencyChecker(DB, clusters.agentClients, Runnable::run, Duration.ZERO, () -> {})),
            new FailoverMetrics(new SimpleMeterRegistry(), clusters.store));
    private final Lease clusterLease =
            clusters.store.acquire("primary-db", "test", Duration.ofMinutes(1)).orElseThrow();

    PrimaryLeaseRenewalTest() {
        clusters.declare(DB.value());
        clusters.declareAsync(DB);
    }

    @AfterEach
    void stop() {
        reconciler.close();
    }

    /** The replica that started the new epoch has already computed when the last lease expires, and waits for that. */
    @Test
    void pausedReplicaGrantsNoLeaseAfterEpochChanges() {
        clusters.await(DB, this::reconcileAndCheckStable);
        PrimaryReconciler.ObservedState observed = observe();
        assertThat(renewsLease(observed)).isTrue();

        assertThat(clusters.request(
                                DB,
                                epoch -> new OperatorRequest.Failover(epoch, "me", Optional.empty(), false, "a drill"))
                        .rejection())
                .isEmpty();

        assertThat(renewsLease(observed)).isFalse();
    }

    private boolean renewsLease(PrimaryReconciler.ObservedState observed) {
        clusters.agent(A).lease = EXPIRED;
        clusters.await(
                DB,
                () -> Optional.ofNullable(poller.reports().get(A))
                        .filter(report -> report.exposure().leaseRemaining().equals(EXPIRED))
                        .isPresent());
        reconciler.reconcile(observed, clusterLease);
        return !clusters.agent(A).lease.equals(EXPIRED);
    }

    /** Reconciles once, and returns whether nothing had to change. */
    private boolean reconcileAndCheckStable() {
        Optional<ClusterPrimary> before = clusters.findPrimary(DB);
        reconciler.reconcile(observe(), clusterLease);
        return before.filter(requirePrimary ->
                                requirePrimary.record().primaryState().reliesOnLease())
                        .isPresent()
                && clusters.findPrimary(DB).equals(before)
                && clusters.agent(DB, "b").isFollowing(clusters.agent(A));
    }

    private PrimaryReconciler.ObservedState observe() {
        return clusters.store.read(view -> new PrimaryReconciler.ObservedState(
                view.now(), Optional.empty(), view.clusterSnapshot(DB).orElseThrow(), view.primary(DB)));
    }
}
