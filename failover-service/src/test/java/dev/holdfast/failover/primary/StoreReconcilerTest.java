package dev.holdfast.failover.primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.holdfast.api.agent.AgentCommand;
import dev.holdfast.api.json.LaterVersion;
import dev.holdfast.api.json.StoredFormat;
import dev.holdfast.failover.agent.NodeAddresses;
import dev.holdfast.failover.primary.api.FailoverCommands.RequestTemplate;
import dev.holdfast.failover.promotion.model.FailoverReadiness;
import dev.holdfast.failover.promotion.model.Member;
import dev.holdfast.failover.promotion.model.OperatorRequest;
import dev.holdfast.failover.storecluster.StoreAgents;
import dev.holdfast.failover.storecluster.StoreJournal;
import dev.holdfast.failover.storecluster.StoreReconciler;
import dev.holdfast.failover.storecluster.consensus.ConsensusException;
import dev.holdfast.failover.storecluster.consensus.ConsensusRegister;
import dev.holdfast.failover.storecluster.decision.StoreRecord;
import dev.holdfast.model.health.HealthStatus;
import dev.holdfast.model.id.ClusterId;
import dev.holdfast.model.id.NodeId;
import dev.holdfast.model.id.RegionId;
import dev.holdfast.model.id.ZoneId;
import dev.holdfast.model.journal.JournalEvent;
import dev.holdfast.model.journal.JournalFilter;
import dev.holdfast.model.network.Endpoint;
import dev.holdfast.model.replication.FailoverPhase;
import dev.holdfast.model.replication.Rejection;
import dev.holdfast.platform.reconciler.Controller;
import dev.holdfast.platform.reconciler.ReconcilerRuntime;
import dev.holdfast.platform.web.Preconditions;
import dev.holdfast.platform.web.WriteRequest;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.databind.JsonNode;

/** Runs two replicas of the store's controller against fake agents and an in-memory register. */
class StoreReconcilerTest {

    private static final ClusterId STORE = StoreAgents.CLUSTER;
    private static final NodeId A = FakeClusters.node(STORE, "a");
    private static final NodeId B = FakeClusters.node(STORE, "b");
    private static final NodeId C = FakeClusters.node(STORE, "c");
    private static final RequestTemplate SWITCHOVER = new RequestTemplate(
            Optional.empty(), epoch -> new OperatorRequest.Switchover(epoch, "me", Optional.of(C), ""));

    private final FakeClusters clusters = new FakeClusters();
    private final ReconcilerRuntime runtime =
            new ReconcilerRuntime(clusters.store, clusters.store, "test", System::nanoTime, new SimpleMeterRegistry());
    private final Register register = new Register();
    private final Replica first = new Replica();
    private final Replica second = new Replica();

    /** Advances with each round, so that the takeover delay costs no real time. */
    private long nanos;

    @BeforeEach
    void bootstrapWithoutTheStore() {
        clusters.declare(STORE.value());
        FakeClusters.nodes(STORE).forEach(node -> clusters.agent(node).detectsUpstreamCrash = true);
        clusters.store.startOutage();
        runUntil(() -> first.isRedundant() && second.isRedundant(), first, second);
        assertThat(first.primary()).isEqualTo(A);
    }

    @AfterEach
    void stop() {
        first.agents.close();
        second.agents.close();
    }

    @Test
    void replacesCrashedPrimaryAndJournalsEachDecisionOnceAfterward() {
        clusters.agent(A).crash();

        runUntil(() -> first.isSteadyWith(B) && second.isSteadyWith(B), first, second);

        assertThat(first.record().primary().fencingToken().epoch()).isEqualTo(2);
        assertThat(first.reconciler.signals())
                .anyMatch(signal -> signal.summary().contains(A + " has an unreachable agent"));
        clusters.store.endOutage();
        runtime.newController(new StoreJournal(first.reconciler)).runOnce();
        runtime.newController(new StoreJournal(second.reconciler)).runOnce();
        JournalFilter filter = JournalFilter.of(Set.of(StoreJournal.Event.STORE_CHANGED), Optional.empty());
        List<JournalEvent> journal = clusters.store.read(view -> view.journal(filter, Optional.empty(), 1000));
        assertThat(journal)
                .extracting(event -> event.entry().evidence().get("event"))
                .containsOnlyOnce("CLUSTER_BOOTSTRAPPED", "FAILOVER_STARTED");
    }

    @Test
    void failsOverWithARecordOfALaterVersionAndPreservesItsFields() {
        register.set(Optional.of(LaterVersion.write(first.record())));
        clusters.agent(A).crash();

        runUntil(() -> first.isSteadyWith(B) && second.isSteadyWith(B), first, second);

        JsonNode stored = LaterVersion.JSON.readTree(register.read().value().orElseThrow());
        assertThat(List.of("", "/primary", "/primary/primaryState", "/events/0"))
                .allMatch(object -> stored.at(object).has(LaterVersion.FIELD));
    }

    @ParameterizedTest
    @EnumSource(names = {"FENCING", "PROMOTING", "VERIFYING"})
    void anotherReplicaFinishesTheFailover(FailoverPhase lastPhase) {
        clusters.agent(A).crash();
        runUntil(() -> first.record().primary().phase() == lastPhase, first);

        runUntil(() -> second.isSteadyWith(B), second);

        assertThat(clusters.agent(C).isFollowing(clusters.agent(B))).isTrue();
    }

    @Test
    void operatorCanPromoteTheLastNodeAfterTheNewPrimaryFailsToo() {
        clusters.agent(A).crash();
        runUntil(() -> first.record().primary().phase() == FailoverPhase.VERIFYING, first);
        clusters.agent(B).crash();
        runUntil(() -> first.reconciler.status().observation().verdictOn(B) == HealthStatus.UNHEALTHY);
        runUntil(() -> first.record().primary().blocked().isPresent(), first);

        first.reconciler.submit(
                new RequestTemplate(
                        Optional.empty(),
                        epoch -> new OperatorRequest.Failover(epoch, "me", Optional.empty(), true, "lost")),
                write(false));
        runUntil(
                () -> first.reconciler
                        .status()
                        .observation()
                        .currentReport(C)
                        .filter(report -> report.isDetached())
                        .isPresent(),
                first);
        clusters.advanceClock(Duration.ofSeconds(10));

        runUntil(clusters.agent(C)::isPrimary, first);
    }

    @Test
    void replacesAPrimaryWhoseMachineIsSilent() {
        FakeClusters.nodes(STORE).forEach(node -> clusters.agent(node).detectsUpstreamCrash = false);

        clusters.agent(A).powerOff();

        runUntil(() -> first.isSteadyWith(B), first);
    }

    @Test
    void keepsPrimaryWhoseAgentIsUnreachableWhileStandbysStream() {
        clusters.agent(A).unreachable = true;

        runUntil(() -> first.reconciler.status().observation().currentReport(A).isEmpty(), first);
        first.controller.runOnce();

        assertThat(first.isSteadyWith(A)).isTrue();
        assertThat(first.reconciler.status().problems())
                .containsExactly("the agent of " + A + " does not report a running primary");
    }

    @Test
    void isNotReadyWithoutTheConsensusSystem() {
        register.available = false;

        runUntil(() -> first.reconciler.status().consensusError().isPresent(), first);

        FailoverReadiness readiness = first.reconciler.status().readiness().orElseThrow();
        assertThat(readiness.status()).isEqualTo(FailoverReadiness.Status.NOT_READY);
        assertThat(readiness.summary()).contains("no quorum");
    }

    @Test
    void sendsNoCommandWithoutTheConsensusSystem() {
        List<AgentCommand> before = clusters.agent(B).commands();
        register.available = false;
        clusters.agent(A).crash();

        runUntil(() -> first.reconciler.status().observation().verdictOn(A) == HealthStatus.UNHEALTHY, first);
        // A replica that is leaving the next step to another notices the outage only at its next periodic read.
        runUntil(() -> first.reconciler.status().consensusError().isPresent(), first);
        first.controller.runOnce();

        assertThat(clusters.agent(B).commands()).isEqualTo(before);
        assertThat(first.reconciler.status().problems()).contains("no quorum");
        assertThatThrownBy(() -> first.reconciler.submit(SWITCHOVER, write(false)))
                .hasMessageContaining("no quorum");
        register.available = true;
        runUntil(() -> first.isSteadyWith(B), first);
    }

    @Test
    void switchesOverOnceForARepeatedRequestAndNeverForADryRun() {
        ConsensusRegister.Entry before = register.read();
        first.reconciler.submit(SWITCHOVER, write(true));
        assertThat(register.read()).isEqualTo(before);

        first.reconciler.submit(SWITCHOVER, write(false));
        runUntil(() -> first.isSteadyWith(C), first);

        assertThat(second.reconciler.submit(SWITCHOVER, write(false)).record()).contains(first.record());
    }

    @Test
    void blocksOnARestoredRecordAndAdoptsThePrimaryAfterItIsDeleted() {
        Optional<String> backup = register.read().value();
        first.reconciler.submit(SWITCHOVER, write(false));
        runUntil(() -> first.isSteadyWith(C), first);

        register.set(backup);
        runUntil(() -> first.record().primary().blocked().isPresent(), first);
        assertThat(first.record().primary().blocked()).map(Rejection::code).contains(Rejection.Code.STALE_RECORD);
        assertThat(clusters.agent(C).isPrimary()).isTrue();

        register.set(Optional.empty());
        runUntil(() -> first.isRedundant() && first.isSteadyWith(C), first);
    }

    @Test
    void leavesAForeignValueAlone() {
        register.set(Optional.of("not a record"));

        runUntil(() -> first.reconciler.status().consensusError().isPresent(), first);

        assertThat(first.reconciler.status().problems())
                .contains("the register does not contain a record of the store");
        assertThat(register.read().value()).contains("not a record");
    }

    @Test
    void storedFormatIsPinned() {
        StoredFormat.verify("store-record", StoreRecord.class);
    }

    private static WriteRequest write(boolean dryRun) {
        return new WriteRequest(Optional.of("key"), "POST /api/v1/store/switchover", Preconditions.NONE, dryRun);
    }

    private void runUntil(BooleanSupplier condition, Replica... replicas) {
        await().pollInSameThread()
                .pollInterval(Duration.ofMillis(10))
                .atMost(Duration.ofSeconds(30))
                .until(() -> {
                    nanos += Duration.ofMillis(100).toNanos();
                    Stream.of(replicas).forEach(replica -> replica.controller.runOnce());
                    return condition.getAsBoolean();
                });
    }

    private final class Replica {

        private final Map<NodeId, Endpoint> addresses =
                Stream.of(A, B, C).collect(Collectors.toMap(node -> node, node -> new Endpoint(node.value(), 1)));
        final StoreAgents agents = new StoreAgents(
                Stream.of(A, B, C)
                        .map(node -> new Member(node, new RegionId("eu"), new ZoneId("a"), 1, false))
                        .toList(),
                NodeAddresses.of(StoreAgents.CLUSTER, addresses, addresses),
                new FailoverClients(clusters.agentClients, clusters.web, Runnable::run),
                Duration.ofMillis(5),
                clusters::now,
                System::nanoTime,
                _ -> {});
        final StoreReconciler reconciler = new StoreReconciler(register, agents, () -> nanos);
        final Controller<ClusterId> controller = runtime.newController(reconciler);

        StoreRecord record() {
            return reconciler.status().record().orElseThrow();
        }

        NodeId primary() {
            return record().primary().primaryState().primary();
        }

        boolean isSteadyWith(NodeId node) {
            return record().primary().phase() == FailoverPhase.STEADY
                    && primary().equals(node);
        }

        boolean isRedundant() {
            return reconciler.status().problems().isEmpty()
                    && record().primary().primaryState().guaranteed().standbys().size() == 2
                    && record().events().stream().anyMatch(event -> event.type().equals("PARAMETERS_ROLLED_OUT"));
        }
    }

    private static final class Register implements ConsensusRegister {

        boolean available = true;
        private int version;
        private Optional<String> value = Optional.empty();

        void set(Optional<String> next) {
            value = next;
            version++;
        }

        @Override
        public ConsensusRegister.Entry read() {
            if (!available) {
                throw new ConsensusException("no quorum", null);
            }
            return new ConsensusRegister.Entry(Integer.toString(version), value);
        }

        @Override
        public Optional<String> compareAndSet(String expectedVersion, String next) {
            if (!read().version().equals(expectedVersion)) {
                return Optional.empty();
            }
            set(Optional.of(next));
            return Optional.of(read().version());
        }

        @Override
        public String location() {
            return "register";
        }

        @Override
        public void close() {}
    }
}
