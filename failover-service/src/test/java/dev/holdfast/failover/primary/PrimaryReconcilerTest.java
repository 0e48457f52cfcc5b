package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.api.agent.AgentAddress;
import dev.holdfast.api.agent.AgentApi;
import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.agent.CommandAction;
import dev.holdfast.api.agent.PostgresState;
import dev.holdfast.failover.agent.AgentClientFactory;
import dev.holdfast.failover.agent.ClusterAgentClient;
import dev.holdfast.failover.primary.api.FailoverCommands;
import dev.holdfast.failover.primary.api.ShutdownDelay;
import dev.holdfast.failover.primary.api.SwitchoverRequest;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.model.StoreFixtures;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.Revision;
import dev.holdfast.model.journal.EventType;
import dev.holdfast.model.replication.ClusterPrimary;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.GlobalPause;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.model.replication.SyncQuorum;
import dev.holdfast.model.state.ClusterState.ClusterSnapshot;
import dev.holdfast.model.topology.AdminState;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.store.StateChange;
import dev.holdfast.platform.store.memory.InMemoryClusterStateStore;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests what the primary reconciler stores, sends and rejects, with an in-memory store and fake agents. */
class PrimaryReconcilerTest {

    private static final ClusterId DB = new ClusterId("db");
    private static final NodeId A = FakeClusters.node(DB, "a");
    private static final NodeId B = FakeClusters.node(DB, "b");
    private static final NodeId C = FakeClusters.node(DB, "c");

    private final FakeClusters fakes = new FakeClusters();
    private final InMemoryClusterStateStore store = fakes.store;
    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final List<AutoCloseable> running = new ArrayList<>();
    private final FailoverCommands commands =
            new FailoverCommands(store, new ClusterAgentClient(fakes.agentClients, System::nanoTime));

    PrimaryReconcilerTest() {
        fakes.declare(DB.value());
    }

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable resource : running) {
            resource.close();
        }
        executor.close();
    }

    @Test
    void bootstrapsPrimaryStandbysAndQuorum() {
        startReplica();

        awaitSteady();

        assertThat(primary().record().primaryState().primary()).isEqualTo(A);
        assertThat(primary().record().primaryState().guaranteed()).isEqualTo(new SyncQuorum(1, Set.of(B, C)));
        assertThat(agent(B).isFollowing(agent(A))).isTrue();
        assertThat(agent(C).isFollowing(agent(A))).isTrue();
        assertThat(eventTypes()).contains(EventType.CLUSTER_BOOTSTRAPPED, EventType.REPLICATION_CHANGED);
    }

    @Test
    void idleDecisionCoversOnlyUnchangedEvidenceForASecond() throws Exception {
        startReplica();
        awaitSteady();
        stop(); // A command in flight would change the evidence.
        running.clear();
        ClusterPrimary stored = primary();
        PrimaryDecisionInput input = currentInput();
        IdleDecision idle = new IdleDecision(stored, input);

        assertThat(idle.covers(stored, currentInput().withNow(input.now()))).isTrue();
        assertThat(idle.covers(stored, input.withNow(input.now().plus(IdleDecision.MAX_AGE))))
                .isFalse();
        assertThat(idle.covers(stored.withVersion(stored.version().next()), input))
                .isFalse();
        agent(A).write(100);
        assertThat(idle.covers(stored, currentInput().withNow(input.now()))).isFalse();
        setVerdict(B, HealthStatus.UNHEALTHY);
        PrimaryDecisionInput unhealthy = currentInput();
        assertThat(new IdleDecision(stored, unhealthy).covers(stored, unhealthy))
                .isFalse();
    }

    private PrimaryDecisionInput currentInput() {
        var reports = new ClusterAgentClient(fakes.agentClients, System::nanoTime)
                .toDecisionReports(commands.queryAgents(DB));
        return store.read(
                view -> PrimaryDecisionInput.of(view, view.clusterSnapshot(DB).orElseThrow(), reports));
    }

    @Test
    void doesNotBootstrapWhileAgentIsUnreachable() throws InterruptedException {
        agent(C).crash();
        startReplica();

        Thread.sleep(300);

        assertThat(agent(A).receivedCommands).isEmpty();
        assertThat(agent(B).receivedCommands).isEmpty();
        assertThat(commands.explain(DB).next()).singleElement().asString().contains("db-c");
    }

    @Test
    void replacesFailedPrimaryAndRejoinsIt() {
        startReplica();
        awaitSteady();
        long epoch = epoch();
        agent(A).write(100);

        agent(A).crash();
        setVerdict(A, HealthStatus.UNHEALTHY);
        await(() -> primary().record().phase() == FailoverPhase.STEADY && epoch() > epoch);

        NodeId promoted = primary().record().primaryState().primary();
        assertThat(promoted).isIn(B, C);
        assertThat(agent(promoted).isPrimary()).isTrue();
        assertThat(eventTypes())
                .containsSubsequence(
                        EventType.PRIMARY_SUSPECTED,
                        EventType.FAILOVER_STARTED,
                        EventType.FAILOVER_PROMOTING,
                        EventType.PRIMARY_CHANGED,
                        EventType.FAILOVER_VERIFYING,
                        EventType.FAILOVER_RECOVERING,
                        EventType.FAILOVER_COMPLETED);

        await(() -> registry.find("holdfast.failover.ended")
                        .tags("cluster", "db", "kind", "automatic_failover", "outcome", "completed")
                        .counter()
                != null);
        assertThat(registry.get("holdfast.failover.outage").timer().count()).isOne();
        assertThat(registry.get("holdfast.failover.epoch").gauge().value()).isEqualTo((double) epoch());

        agent(A).reconnect();
        setVerdict(A, HealthStatus.HEALTHY);
        await(() -> agent(A).isFollowing(agent(promoted))
                && primary().record().primaryState().guaranteed().standbys().contains(A));
    }

    @Test
    void keepsUnhealthyPrimaryUntilItsAgentIsUnreachable() {
        startReplica();
        awaitSteady();
        setVerdict(A, HealthStatus.UNHEALTHY);
        await(() -> primary().record().phase() == FailoverPhase.BLOCKED);
        assertThat(primary().record().blocked().map(Rejection::code)).contains(Rejection.Code.PRIMARY_STILL_SERVING);
        assertThat(commands.explain(DB).blockedReason().map(Rejection::code))
                .contains(Rejection.Code.PRIMARY_STILL_SERVING);
        assertThat(epoch()).isEqualTo(1);

        agent(A).crash();
        await(() -> primary().record().phase() == FailoverPhase.STEADY && epoch() > 1);
        assertThat(primary().record().primaryState().primary()).isIn(B, C);
    }

    @Test
    void shutdownWaitsForRunningSwitchoverAndRejectsAnother() throws Exception {
        ControllerReplica first = startReplica();
        awaitSteady();
        first.close();
        request(epoch -> new OperatorRequest.Switchover(epoch, "me", Optional.of(C), ""));

        Future<Boolean> promotedAtShutdown = executor.submit(() -> {
            new ShutdownDelay(store, commands, System::nanoTime).await(Duration.ofMinutes(1));
            return agent(C).isPrimary();
        });
        startReplica();

        assertThat(promotedAtShutdown.get()).isTrue();
        awaitSteady();
        assertThat(commands.submit(DB, new OperatorRequest.Switchover(epoch(), "me", Optional.of(A), "")))
                .hasValueSatisfying(
                        rejection -> assertThat(rejection.toString()).contains("shutting down"));
    }

    @Test
    void adoptsPrimaryOfRedeclaredCluster() {
        startReplica();
        awaitSteady();
        request(epoch -> new OperatorRequest.Switchover(epoch, "me", Optional.of(C), ""));
        await(() -> agent(C).isPrimary() && fakes.isFullyRecovered(DB));
        long before = epoch();

        fakes.delete(DB);
        fakes.redeclare(DB);
        awaitSteady();

        assertThat(primary().record().primaryState().primary()).isEqualTo(C);
        assertThat(epoch()).isGreaterThan(before);
        agent(C).crash();
        setVerdict(C, HealthStatus.UNHEALTHY);
        await(() -> agent(A).isPrimary() || agent(B).isPrimary());
    }

    @Test
    void blocksOnStaleStoreUntilAcknowledged() {
        startReplica();
        awaitSteady();
        ClusterPrimary backup = primary();
        request(epoch -> new OperatorRequest.Switchover(epoch, "me", Optional.of(C), ""));
        await(() -> agent(C).isPrimary() && fakes.isFullyRecovered(DB));
        long before = epoch();
        change(change -> {
            change.record(StoreFixtures.entry(EventType.REPLICATION_CHANGED).about(DB));
            return change.put(
                    backup.withVersion(change.primary(DB).orElseThrow().version()));
        });
        await(() -> primary().record().blocked().map(Rejection::code).equals(Optional.of(Rejection.Code.STALE_RECORD)));
        assertThat(request(epoch -> new OperatorRequest.Failover(epoch, "me", Optional.of(B), false, "go"))
                        .rejection()
                        .map(Rejection::code))
                .contains(Rejection.Code.STALE_RECORD);
        assertThat(agent(C).isPrimary()).isTrue();

        assertThat(request(epoch -> new OperatorRequest.AcknowledgeFlapping(epoch, "me", Optional.empty()))
                        .rejection())
                .isEmpty();

        awaitSteady();
        assertThat(primary().record().primaryState().primary()).isEqualTo(C);
        assertThat(epoch()).isGreaterThan(before);
    }

    @Test
    void rebalancesClustersToNewReplica() {
        List<ClusterId> clusters = List.of(DB, fakes.declare("db2"), fakes.declare("db3"), fakes.declare("db4"));
        ControllerReplica first = startReplica();
        clusters.forEach(cluster -> fakes.await(cluster, () -> fakes.isFullyRecovered(cluster)));
        assertThat(clusters).allMatch(first::owns);

        ControllerReplica second = startReplica();

        await(() -> clusters.stream().filter(first::owns).count() == 2
                && clusters.stream().filter(second::owns).count() == 2);
    }

    @Test
    void controlsAClusterFromOutsideTheZoneOfItsPrimary() {
        ControllerReplica beside = startReplicaIn("eu/a");
        awaitSteady();

        ControllerReplica apart = startReplicaIn("eu/ab");

        await(() -> apart.owns(DB) && !beside.owns(DB));
    }

    @Test
    void staysBesideAPrimaryThatDependsOnAWriteLease() {
        fakes.declareAsync(DB);
        ControllerReplica beside = startReplicaIn("eu/a");

        await(() -> Optional.ofNullable(beside.cache().state().clusters().get(DB))
                .flatMap(ClusterSnapshot::primary)
                .map(ClusterPrimary::record)
                .filter(record -> record.phase() == FailoverPhase.STEADY
                        && record.primaryState().lease().isPresent())
                .isPresent());

        assertThat(beside.reconciler().avoidsLocation(DB)).isFalse();
    }

    private ControllerReplica startReplicaIn(String location) {
        ControllerReplica replica = ControllerReplica.start(
                fakes, fakes.agentClients, executor, registry, ControllerReplica.TIMINGS, Optional.of(location));
        running.add(replica);
        return replica;
    }

    @Test
    void replacesAPoweredOffPrimaryWithoutAVerdict() {
        startReplica();
        awaitSteady();

        agent(A).powerOff();

        await(() -> agent(B).isPrimary() || agent(C).isPrimary());
    }

    /** The lease of the lost controller outlasts the test, although it has missed its renewal. */
    @Test
    void takesOverAClusterWhosePrimaryIsLostWithItsController() {
        // The first quorum shrinks until the standbys follow, so it is final only if it outlasts the controller.
        await(() -> {
            try (var _ = ControllerReplica.start(fakes, fakes.agentClients, executor, registry)) {
                await(() -> agent(B).isFollowing(agent(A)) && agent(C).isFollowing(agent(A)));
                awaitSteady();
            }
            return fakes.isFullyRecovered(DB);
        });
        assertThat(store.acquire("primary-db", "lost", Duration.ofSeconds(34))).isPresent();
        PrimaryTimings slow = new PrimaryTimings(Duration.ofMillis(20), Duration.ofMinutes(1), Duration.ofMillis(20));
        ControllerReplica other = ControllerReplica.start(fakes, fakes.agentClients, executor, registry, slow);
        running.add(other);
        TakeoverReconciler takeover = new TakeoverReconciler(other.reconciler(), other.cache(), fakes::now);
        Controller<ClusterId> controller = other.runtime().newController(takeover, other.cache());
        running.add(controller::stop);
        controller.start();
        takeover.suspect(_ -> true);
        long before = agent(A).pollCount();
        await(() -> agent(A).pollCount() > before + 2);
        assertThat(other.owns(DB)).isFalse();

        agent(A).powerOff();

        await(() -> agent(B).isPrimary() || agent(C).isPrimary());
    }

    @Test
    void anotherReplicaContinuesFailover() throws Exception {
        ControllerReplica first = startReplica();
        awaitSteady();
        // No candidate can be promoted while commands are lost, so the failover stays unfinished.
        agent(A).crash();
        agent(B).crash();
        agent(C).crash();
        setVerdict(A, HealthStatus.UNHEALTHY);
        agent(C).reconnect();
        agent(C).state = PostgresState.RUNNING;
        startReplica();
        await(() -> primary().record().phase() == FailoverPhase.BLOCKED);
        first.close();
        agent(B).reconnect();
        agent(B).state = PostgresState.RUNNING;

        await(() -> primary().record().phase() == FailoverPhase.STEADY);

        assertThat(primary().record().primaryState().primary()).isIn(B, C);
    }

    @Test
    void sendsNoCommandsWhileStoreIsUnavailable() throws InterruptedException {
        startReplica();
        awaitSteady();
        // A command that was decided before the outage may still be in flight, but it only repeats one of these.
        List<CommandAction> before = actionsOfStandbys();
        store.startOutage();
        agent(A).crash();

        Thread.sleep(300);

        assertThat(actionsOfStandbys()).isSubsetOf(before);
        store.endOutage();
        setVerdict(A, HealthStatus.UNHEALTHY);
        await(() -> !primary().record().primaryState().primary().equals(A)
                && primary().record().phase() == FailoverPhase.STEADY);
    }

    @Test
    void switchesOverToTargetAndRejectsConcurrentRequest() {
        startReplica();
        awaitSteady();

        long initialEpoch = epoch();
        FailoverCommands.Outcome first =
                request(_ -> new OperatorRequest.Switchover(initialEpoch, "me", Optional.of(C), ""));
        FailoverCommands.Outcome second =
                request(_ -> new OperatorRequest.Switchover(initialEpoch, "you", Optional.of(B), ""));

        assertThat(first.rejection()).isEmpty();
        // The first switchover may already have finished.
        assertThat(second.rejection().map(Rejection::code))
                .get()
                .isIn(Rejection.Code.OPERATION_IN_PROGRESS, Rejection.Code.STALE_EPOCH);
        await(() -> agent(C).isPrimary() && fakes.isFullyRecovered(DB));
        assertThat(eventTypes()).contains(EventType.FAILOVER_REJECTED);
    }

    @Test
    void pauseBlocksAutomaticButNotManualFailover() {
        startReplica();
        awaitSteady();
        change(change -> FailoverCommands.pause(change, DB, "me", "upgrade"));
        agent(A).crash();
        setVerdict(A, HealthStatus.UNHEALTHY);

        await(() -> primary().record().phase() == FailoverPhase.BLOCKED);
        assertThat(primary().record().blocked().map(Rejection::code)).contains(Rejection.Code.PAUSED);
        assertThat(agent(B).receivedCommands).noneMatch(command -> command.action() instanceof CommandAction.Detach);

        assertThat(request(epoch -> new OperatorRequest.Failover(epoch, "me", Optional.of(B), false, "go"))
                        .rejection())
                .isEmpty();
        await(() -> agent(B).isPrimary() && primary().record().phase() == FailoverPhase.STEADY);
    }

    @Test
    void currentOwnerStartsScheduledSwitchoverWhenDue() throws Exception {
        ControllerReplica first = startReplica();
        awaitSteady();
        schedule(Duration.ofHours(3), Optional.of(C));
        first.close();
        startReplica();
        fakes.advanceClock(Duration.ofHours(2));
        await(() -> fakes.isFullyRecovered(DB));
        assertThat(primary().scheduled()).isPresent();
        assertThat(epoch()).isEqualTo(1);

        fakes.advanceClock(Duration.ofHours(1));
        await(() -> agent(C).isPrimary() && fakes.isFullyRecovered(DB));

        assertThat(primary().scheduled()).isEmpty();
        assertThat(fakes.events(DB))
                .filteredOn(event -> event.entry().type() == EventType.FAILOVER_STARTED)
                .singleElement()
                .satisfies(event -> assertThat(event.entry().actor()).isEqualTo("me"));
    }

    @Test
    void retriesScheduledSwitchoverForOneMinuteThenRejectsIt() throws InterruptedException {
        startReplica();
        awaitSteady();
        schedule(Duration.ofHours(1), Optional.of(C));
        fakes.setAdminState(C, AdminState.MAINTENANCE);

        fakes.advanceClock(Duration.ofHours(1));
        Thread.sleep(200);
        assertThat(primary().scheduled()).isPresent();
        assertThat(eventTypes()).doesNotContain(EventType.FAILOVER_REJECTED);

        fakes.advanceClock(PrimaryDecision.SCHEDULE_RETRY_PERIOD);
        awaitSkippedSwitchover("NO_CANDIDATE", C + " is not eligible for promotion");
        assertThat(agent(A).isPrimary()).isTrue();
    }

    @Test
    void skipsMissedScheduledSwitchover() throws Exception {
        ControllerReplica first = startReplica();
        awaitSteady();
        schedule(Duration.ofHours(1), Optional.empty());
        first.close();

        fakes.advanceClock(
                Duration.ofHours(1).plus(PrimaryDecision.MAX_SCHEDULE_DELAY).plusSeconds(1));
        startReplica();

        awaitSkippedSwitchover("SCHEDULE_MISSED", "within 5 min");
        assertThat(epoch()).isEqualTo(1);
    }

    @Test
    void skipsScheduledSwitchoverAfterPrimaryChanges() {
        startReplica();
        awaitSteady();
        schedule(Duration.ofHours(1), Optional.of(B));
        request(epoch -> new OperatorRequest.Switchover(epoch, "you", Optional.of(C), ""));
        await(() -> agent(C).isPrimary() && fakes.isFullyRecovered(DB));
        assertThat(primary().scheduled()).isPresent();

        fakes.advanceClock(Duration.ofHours(1));

        awaitSkippedSwitchover("STALE_EPOCH", C + " is now the primary");
        assertThat(agent(C).isPrimary()).isTrue();
    }

    @Test
    void globalPauseAppliesToClusterDeclaredLater() {
        change(change -> {
            change.record(StoreFixtures.entry(EventType.FAILOVER_PAUSED));
            return change.put(new GlobalPause(new ClusterPrimary.Pause("me", "storm", change.now()), Revision.NONE));
        });
        ClusterId later = fakes.declare("later");
        startReplica();
        fakes.await(later, () -> fakes.isFullyRecovered(later));
        NodeId replacedNode = FakeClusters.node(later, "a");

        fakes.agent(replacedNode).crash();
        fakes.setVerdict(later, replacedNode, HealthStatus.UNHEALTHY);
        fakes.await(later, () -> fakes.phase(later) == FailoverPhase.BLOCKED);
        assertThat(fakes.primary(later).record().blocked().map(Rejection::code)).contains(Rejection.Code.PAUSED);
        change(change -> {
            change.record(StoreFixtures.entry(EventType.FAILOVER_RESUMED));
            change.deleteGlobalPause();
            return change.revision();
        });

        fakes.await(later, () -> fakes.phase(later) == FailoverPhase.STEADY && fakes.epoch(later) > 1);
    }

    @Test
    void skipsScheduledSwitchoverWhilePaused() {
        startReplica();
        awaitSteady();
        schedule(Duration.ofHours(1), Optional.empty());
        change(change -> FailoverCommands.pause(change, DB, "you", "upgrade"));

        fakes.advanceClock(Duration.ofHours(1).plus(PrimaryDecision.SCHEDULE_RETRY_PERIOD));

        awaitSkippedSwitchover("PAUSED", "you paused automatic failover: upgrade");
        assertThat(epoch()).isEqualTo(1);
    }

    @Test
    void idleFleetIsPolledLessOftenAndStillFailsOver() {
        List<ClusterId> clusters = new ArrayList<>(List.of(DB));
        while (clusters.size() <= PrimaryReconciler.FULL_RATE_CLUSTERS) {
            clusters.add(fakes.declare("db" + clusters.size()));
        }
        AtomicInteger idlePolls = new AtomicInteger();
        AgentClientFactory agents = new AgentClientFactory() {
            @Override
            public AgentApi clientFor(AgentAddress address) {
                return fakes.agentClients.clientFor(address);
            }

            @Override
            public AgentApi clientFor(AgentAddress address, Duration timeout) {
                idlePolls.addAndGet(address.endpoint().host().equals(A.value()) ? 1 : 0);
                return clientFor(address);
            }
        };
        running.add(ControllerReplica.start(
                fakes,
                agents,
                executor,
                registry,
                new PrimaryTimings(Duration.ofMillis(200), Duration.ofSeconds(10), Duration.ofMillis(250))));
        clusters.forEach(cluster -> fakes.await(cluster, () -> fakes.isFullyRecovered(cluster)));
        await(() -> idlePolls.get() > 1);

        agent(A).crash();
        setVerdict(A, HealthStatus.UNHEALTHY);

        await(() -> primary().record().phase() == FailoverPhase.STEADY && epoch() > 1);
        assertThat(primary().record().primaryState().primary()).isIn(B, C);
    }

    private void schedule(Duration delay, Optional<NodeId> target) {
        SwitchoverRequest request =
                new SwitchoverRequest(target, Optional.of(fakes.now().plus(delay)), Optional.empty(), Optional.empty());
        change(change -> {
            FailoverCommands.Outcome outcome = FailoverCommands.scheduleSwitchover(change, DB, request, false, "me");
            assertThat(outcome.rejection()).isEmpty();
            return outcome;
        });
    }

    private void awaitSkippedSwitchover(String code, String reason) {
        await(() -> primary().scheduled().isEmpty());
        assertThat(fakes.events(DB))
                .filteredOn(event -> event.entry().type() == EventType.FAILOVER_REJECTED)
                .singleElement()
                .satisfies(
                        event -> assertThat(event.entry().message()).contains("that me scheduled for", code, reason));
    }

    @Test
    void throwsForMissingPrimaryOrUnknownCluster() {
        assertThatThrownBy(() -> store.read(view -> FailoverCommands.requirePrimary(view, DB)))
                .hasMessageContaining("has no primary yet");
        assertThatThrownBy(() -> store.read(view -> FailoverCommands.requirePrimary(view, new ClusterId("nowhere"))))
                .hasMessageContaining("does not exist");
    }

    private ControllerReplica startReplica() {
        ControllerReplica replica = ControllerReplica.start(fakes, fakes.agentClients, executor, registry);
        running.add(replica);
        return replica;
    }

    private FailoverCommands.Outcome request(LongFunction<OperatorRequest> request) {
        return fakes.request(DB, request);
    }

    private void change(Function<StateChange, ?> work) {
        store.change(work::apply);
    }

    private void setVerdict(NodeId node, HealthStatus status) {
        fakes.setVerdict(DB, node, status);
    }

    private FakeAgent agent(NodeId node) {
        return fakes.agent(node);
    }

    private ClusterPrimary primary() {
        return fakes.primary(DB);
    }

    private long epoch() {
        return fakes.epoch(DB);
    }

    private List<EventType> eventTypes() {
        return fakes.eventTypes(DB);
    }

    private List<CommandAction> actionsOfStandbys() {
        return Stream.of(B, C)
                .flatMap(node -> agent(node).commands().stream())
                .map(AgentCommand::action)
                .toList();
    }

    private void awaitSteady() {
        await(() -> fakes.isFullyRecovered(DB));
    }

    private void await(BooleanSupplier condition) {
        fakes.await(DB, condition);
    }
}
