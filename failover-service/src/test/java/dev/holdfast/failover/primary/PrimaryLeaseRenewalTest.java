package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.failover.agent.AgentCommandDispatcher;
import dev.holdfast.failover.agent.AgentStatusPoller;
import dev.holdfast.failover.agent.PostgresDriver;
import dev.holdfast.failover.availability.AvailabilityRecorder;
import dev.holdfast.failover.consistency.ConsistencyChecker;
import dev.holdfast.failover.hook.HookDispatcher;
import dev.holdfast.failover.pooler.PoolerPauser;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.report.FailoverMetrics;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FencingToken;
import dev.holdfast.model.state.ClusterState;
import dev.holdfast.platform.reconciler.ControllerOptions;
import dev.holdfast.platform.reconciler.ReconcileContext;
import dev.holdfast.platform.reconciler.Reconciler;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.secret.SecretFiles;
import dev.holdfast.platform.store.ClusterStateReplica;
import dev.holdfast.platform.store.memory.InMemoryAvailabilityHistory;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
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
    private final PrimarySupervisor reconciler = new PrimarySupervisor(
            DB,
            clusters.store,
            new PostgresDriver(
                    poller,
                    new AgentCommandDispatcher(DB, clusters.agentClients, poller, Runnable::run, System::nanoTime)),
            new PrimarySupervisor.BackgroundTasks(
                    new HookDispatcher(DB, clusters.web, Runnable::run, System::nanoTime, () -> {}),
                    new ConsistencyChecker(DB, clusters.agentClients, Runnable::run, Duration.ZERO, () -> {}),
                    new DeferrableWork(),
                    new PoolerPauser(
                            new ReconcilerRuntime(
                                    clusters.store,
                                    clusters.store,
                                    "test",
                                    System::nanoTime,
                                    new SimpleMeterRegistry()),
                            () -> ClusterState.EMPTY,
                            SecretFiles.NONE)),
            new FailoverMetrics(
                    new SimpleMeterRegistry(),
                    clusters.store,
                    new AvailabilityRecorder(new InMemoryAvailabilityHistory())));

    private Runnable beforeReconciling = () -> {};
    private long pausedNanos;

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
        ClusterState observed = observe();
        assertThat(renewsLease(observed)).isTrue();

        assertThat(clusters.request(
                                DB,
                                epoch -> new OperatorRequest.Failover(epoch, "me", Optional.empty(), false, "a drill"))
                        .rejection())
                .isEmpty();

        assertThat(renewsLease(observed)).isFalse();
    }

    @Test
    void renewsLeaseWhileCacheLagsBehindAnotherWriter() {
        clusters.await(DB, this::reconcileAndCheckStable);
        ClusterState observed = observe();
        clusters.store.change(change -> {
            ClusterPrimary current = change.primary(DB).orElseThrow();
            FencingToken token = current.record().fencingToken();
            change.record(StoreFixtures.entry(EventType.PRIMARY_CHANGED).about(DB));
            return change.put(new ClusterPrimary(
                    DB,
                    current.record().withFencingToken(new FencingToken(token.epoch(), token.step() + 1)),
                    Optional.empty(),
                    current.version()));
        });

        assertThat(renewsLease(observed)).isTrue();
    }

    @Test
    void replicaThatLostTheStoreGrantsNoLease() {
        clusters.await(DB, this::reconcileAndCheckStable);
        ClusterState observed = observe();
        assertThat(renewsLease(observed)).isTrue();

        beforeReconciling = clusters.store::startOutage;

        assertThat(renewsLease(observed)).isFalse();
    }

    /** A deposed primary of the store still returns the old epoch. */
    @Test
    void replicaWhoseOwnLeaseExpiredDuringAPauseGrantsNoLease() {
        clusters.await(DB, this::reconcileAndCheckStable);
        ClusterState observed = observe();

        beforeReconciling = () -> pausedNanos += Duration.ofMinutes(2).toNanos();

        assertThat(renewsLease(observed)).isFalse();
    }

    @Test
    void idleClusterNeedsNoStoreAccess() {
        clusters.await(DB, this::reconcileAndCheckStable);
        ClusterState observed = observe();
        clusters.await(
                DB,
                () -> Optional.ofNullable(poller.reports().get(A))
                        .flatMap(report -> report.exposure().leaseRemaining())
                        .filter(Duration::isPositive)
                        .isPresent());
        reconcile(observed);

        beforeReconciling = clusters.store::startOutage;

        assertThat(reconcile(observed)).isEqualTo("success");
    }

    private boolean renewsLease(ClusterState observed) {
        clusters.agent(A).lease = EXPIRED;
        clusters.await(
                DB,
                () -> Optional.ofNullable(poller.reports().get(A))
                        .filter(report -> report.exposure().leaseRemaining().equals(EXPIRED))
                        .isPresent());
        reconcile(observed);
        return !clusters.agent(A).lease.equals(EXPIRED);
    }

    /** Reconciles once, and returns whether nothing had to change. */
    private boolean reconcileAndCheckStable() {
        Optional<ClusterPrimary> before = clusters.findPrimary(DB);
        reconcile(observe());
        return before.filter(requirePrimary ->
                                requirePrimary.record().primaryState().reliesOnLease())
                        .isPresent()
                && clusters.findPrimary(DB).equals(before)
                && clusters.agent(DB, "b").isFollowing(clusters.agent(A));
    }

    private ClusterState observe() {
        return clusters.store.read(ClusterStateReplica::readAll);
    }

    /** Reconciles once, with the given state as the cache, and returns the outcome. */
    private String reconcile(ClusterState cache) {
        Reconciler<ClusterId> once = new Reconciler<>() {
            @Override
            public ControllerOptions options() {
                return new ControllerOptions("test", 1, Duration.ofMinutes(1), Duration.ofSeconds(1));
            }

            @Override
            public Set<ClusterId> keys() {
                return Set.of(DB);
            }

            @Override
            public Optional<String> leaseName(ClusterId key) {
                return Optional.of("primary-db");
            }

            @Override
            public Duration reconcile(ClusterId key, ReconcileContext context) {
                beforeReconciling.run();
                reconciler.reconcile(
                        cache, Objects.requireNonNull(cache.clusters().get(key)), context);
                return Duration.ZERO;
            }
        };
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        new ReconcilerRuntime(clusters.store, clusters.store, "test", () -> System.nanoTime() + pausedNanos, registry)
                .newController(once)
                .runOnce();
        String outcome = Objects.requireNonNull(registry.get("holdfast.controller.reconciliations")
                .timer()
                .getId()
                .getTag("outcome"));
        assertThat(outcome).isNotEqualTo("error");
        return outcome;
    }
}
